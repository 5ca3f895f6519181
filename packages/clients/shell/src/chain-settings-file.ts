/**
 * The file `relay.json`, which the relay and the console read.
 * @module
 */
import { dirname, resolve } from 'node:path'
import { messageOf, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import {
  type ChainSettings,
  isChainSettings,
  type NamedChain,
  openChains,
} from '@bcos-ts/sdk/internal'
import { readPemText, readText } from './files.ts'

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
  const { chains } = recordOf(settings)
  if (!Array.isArray(chains)) throw errorOf(NEEDED)
  const read = { ...recordOf(settings), chains: chains.map(withNumberedGroup) }
  if (isChainSettings(read)) return read
  const faults = chains.map((chain) => faultOf(withNumberedGroup(chain)))
  const index = faults.findIndex((fault) => fault !== undefined)
  throw errorOf(`chain ${index + 1}: ${faults[index]}; ${NEEDED}`)
}

const NEEDED = 'it needs chains with name, url, group and account'
const SOUND = { name: '', url: '', group: 1, account: '' }
const FORMS: Readonly<Record<string, string>> = {
  group: 'a whole number',
  remoteAccounts: 'an object with texts',
}

function withNumberedGroup(chain: unknown): Readonly<Record<string, unknown>> {
  const { group } = recordOf(chain)
  const isDigits = typeof group === 'string' && /^\s*\d+\s*$/.test(group)
  return { ...recordOf(chain), ...(isDigits && { group: Number(group) }) }
}

/** Names the first member that is missing or has another form. Values are not shown, because a URL may have a password. */
function faultOf(chain: Readonly<Record<string, unknown>>): string | undefined {
  const key = Object.keys({ ...SOUND, ...chain }).find(
    (one) => !isChainSettings({ chains: [{ ...SOUND, [one]: chain[one] }] }),
  )
  if (key === undefined) return undefined
  return `"${key}" ${key in chain ? `must be ${FORMS[key] ?? 'a text in quotes'}` : 'is missing'}`
}

/** Key files are found from the folder of `file`. Throws `CLI_FILE_UNREADABLE`, and errors of key files. */
export function openChainSettings(
  settings: ChainSettings,
  file: string,
): Promise<readonly NamedChain[]> {
  return openChains(settings, (account) => readPemText(resolve(dirname(file), account)))
}
