import { existsSync, writeFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import {
  ACCOUNT_FOLDER_DEFAULT,
  createAccountFile,
  openChainSettings,
  readChainSettings,
  UsageError,
} from '@bcos-ts/console/shell'
import { InvalidSettingsError, type RelayChain } from '@bcos-ts/relay'
import {
  type ChainSetting,
  type ChainSettings,
  Client,
  httpTransport,
} from '@bcos-ts/sdk'

/** `undefined` for a missing file. Throws `RELAY_INVALID_SETTINGS`. */
export async function readRelayFile(file: string): Promise<ChainSettings | undefined> {
  if (!existsSync(file)) return undefined
  return readChainSettings(file, (reason, cause) => new InvalidSettingsError(file, reason, cause))
}

export function writeRelayFile(file: string, settings: ChainSettings): void {
  writeFileSync(file, `${JSON.stringify(settings, null, 2)}\n`)
}

/** Creates an account for a chain, next to the settings. Returns its path from there. */
export async function createRelayAccount(
  file: string,
  { url, group }: Pick<ChainSetting, 'url' | 'group'>,
): Promise<string> {
  const place = dirname(resolve(file))
  const client = new Client({ transport: httpTransport({ url }), groupId: group })
  const { name: suite } = await client.suite()
  const created = await createAccountFile({
    folder: resolve(place, ACCOUNT_FOLDER_DEFAULT),
    suite,
    format: 'pem',
    askPassword: () => Promise.resolve(''),
  })
  return relative(place, created.file)
}

/** The chains of a relay. Throws `CLI_USAGE` for a missing file. */
export async function relayChainsIn(file: string): Promise<readonly RelayChain[]> {
  const settings = await readRelayFile(file)
  if (settings === undefined) {
    throw new UsageError('--file', `${file} does not exist; create it with bcos-ts relay connect`)
  }
  const chains = await openChainSettings(settings, file)
  return chains.map(({ name, client, account, messenger = '', courier = '' }) => ({
    name,
    client,
    account,
    messenger,
    courier,
  }))
}
