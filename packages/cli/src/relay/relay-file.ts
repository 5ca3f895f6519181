import { existsSync, writeFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { utf8 } from '@bcos-ts/common'
import {
  ACCOUNT_FOLDER_DEFAULT,
  createAccountFile,
  openChainSettings,
  readChainSettings,
  readText,
  UsageError,
} from '@bcos-ts/console/shell'
import { type Signer, signerOf, standardSuite } from '@bcos-ts/crypto'
import { openKeyFile } from '@bcos-ts/crypto/key-file'
import {
  type EthereumAccess,
  type EthereumChain,
  InvalidSettingsError,
  type RelayChain,
} from '@bcos-ts/relay'
import { type ChainSetting, type ChainSettings, Client, httpTransport } from '@bcos-ts/sdk'

const ETHEREUM_KEYS = ['name', 'url', 'account', 'messenger'] as const
/** An estimate of gas runs a transaction many times. */
const ETHEREUM_TIMEOUT_MS = 60_000

type EthereumSetting = Readonly<Record<(typeof ETHEREUM_KEYS)[number], string>>

export interface RelaySettings extends ChainSettings {
  /** Chains that only receive. The console and the SDK ignore them. */
  readonly ethereumChains?: readonly EthereumSetting[]
}

/** `undefined` for a missing file. Throws `RELAY_INVALID_SETTINGS`. */
export async function readRelayFile(file: string): Promise<RelaySettings | undefined> {
  if (!existsSync(file)) return undefined
  const settings = await readChainSettings(
    file,
    (reason, cause) => new InvalidSettingsError(file, reason, cause),
  )
  const others = 'ethereumChains' in settings ? settings.ethereumChains : []
  if (Array.isArray(others) && others.every(isEthereumSetting)) return settings
  throw new InvalidSettingsError(file, `each of ethereumChains needs ${ETHEREUM_KEYS.join(', ')}`)
}

function isEthereumSetting(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return false
  return ETHEREUM_KEYS.every((key) => typeof Reflect.get(value, key) === 'string')
}

export function writeRelayFile(file: string, settings: RelaySettings): void {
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

/** Throws `CLI_FILE_UNREADABLE`, and errors of key files. */
export async function openEthereumChain(
  { name, url, account }: Omit<EthereumSetting, 'messenger'>,
  file: string,
): Promise<EthereumAccess> {
  const signer = await readSigner(resolve(dirname(file), account))
  return { name, signer, transport: httpTransport({ url, timeoutMs: ETHEREUM_TIMEOUT_MS }) }
}

async function readSigner(file: string): Promise<Signer> {
  const key = openKeyFile(utf8(await readText(file)), { curve: 'secp256k1' }).open()
  if (key.curve !== 'secp256k1') throw new UsageError(file, 'Ethereum needs a key of secp256k1')
  return signerOf(standardSuite.keyPair(key.secretKey), standardSuite)
}

export async function ethereumChainsIn(file: string): Promise<readonly EthereumChain[]> {
  const chains: EthereumChain[] = []
  for (const chain of (await readRelayFile(file))?.ethereumChains ?? []) {
    chains.push({ ...(await openEthereumChain(chain, file)), messenger: chain.messenger })
  }
  return chains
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
