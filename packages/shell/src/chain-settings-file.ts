/**
 * The file `relay.json`, which the relay and the console read.
 * @module
 */
import { dirname, resolve } from 'node:path'
import { messageOf, parseJsonText } from '@bcos-ts/common'
import { type ChainSettings, isChainSettings, type NamedChain, openChains } from '@bcos-ts/sdk'
import { readText } from './files.ts'

/** Throws the error that `errorOf` makes for a file that cannot be read or has another form. */
export async function readChainSettings(
  file: string,
  errorOf: (reason: string, cause?: unknown) => Error,
): Promise<ChainSettings> {
  let settings: unknown
  try {
    settings = parseJsonText(await readText(file))
  } catch (error) {
    throw errorOf(messageOf(error), error)
  }
  if (isChainSettings(settings)) return settings
  throw errorOf('it needs chains with name, url, group and account')
}

/** Key files are found from the folder of `file`. Throws `CLI_FILE_UNREADABLE`, and errors of key files. */
export function openChainSettings(
  settings: ChainSettings,
  file: string,
): Promise<readonly NamedChain[]> {
  return openChains(settings, (account) => readText(resolve(dirname(file), account)))
}
