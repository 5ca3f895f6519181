import { chmodSync, existsSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, relative, resolve } from 'node:path'
import { recordOf } from '@bcos-ts/common/internal'
import { syncFolder } from '@bcos-ts/common/internal/files'
import { type Signer, signerOf, standardSuite } from '@bcos-ts/crypto/internal'
import { openKeyFile } from '@bcos-ts/crypto/key-file'
import {
  accountFromPem,
  type ChainSetting,
  Client,
  httpTransport,
  type SigningAccount,
} from '@bcos-ts/sdk/internal'
import {
  ACCOUNT_FOLDER_DEFAULT,
  createAccountFile,
  readAuthority,
  readBytes,
  readChainSettings,
  readPemText,
  UsageError,
} from '@bcos-ts/shell/internal'
import type { RelayChain } from '../chain-port.ts'
import { InvalidSettingsError, ReadOnlyChainError } from '../errors.ts'
import type { EthereumAccess } from '../ethereum/ethereum-node.ts'
import type { EthereumChain } from '../ethereum/ethereum-port.ts'

const ETHEREUM_KEYS = ['name', 'url', 'account', 'messenger'] as const
/** The timeout for requests to Ethereum. It is long because a gas estimate executes the transaction many times. */
const ETHEREUM_TIMEOUT_MS = 60_000

type EthereumSetting = Readonly<Record<(typeof ETHEREUM_KEYS)[number], string>> &
  Pick<ChainSetting, 'caFile'>

/**
 * The folder for new relay keys. It is separate from the default accounts folder, because the interactive console signs
 * with the first key that it finds there, and must not use the relay's.
 */
const RELAY_ACCOUNT_FOLDER = 'relay-account'
/**
 * The folder for new chain accounts if the default accounts folder already exists. A key that is added to the default
 * folder could become the one with which the interactive console signs.
 */
const OTHER_ACCOUNT_FOLDER = 'chain-account'

/** The entry for one 2.x chain in `relay.json`. */
export interface RelayChainSetting extends ChainSetting {
  /**
   * The key file of the account that relays. Contracts that receive messages run with that account's permissions.
   * @default account
   */
  readonly relayAccount?: string
  /**
   * Marks a partner's chain. This relay only reads it, because the partner's own relay delivers there.
   * @default false
   */
  readonly isReadOnly?: boolean
  /**
   * The numbers of the channels whose problems raise alerts. Anybody can open other channels, and the relay serves
   * those too.
   * @default all
   */
  readonly channels?: readonly number[] | undefined
}

/** A chain's settings before its account has been created, so `account` is optional. */
export type NamedSetting = Omit<RelayChainSetting, 'account'> &
  Partial<Pick<ChainSetting, 'account'>>

export interface RelaySettings {
  readonly chains: readonly RelayChainSetting[]
  /** Ethereum chains, which only receive. The console and the SDK ignore this key. */
  readonly ethereumChains?: readonly EthereumSetting[]
}

/**
 * Reads and validates a relay's settings file. Returns `undefined` if it does not exist. Throws
 * `RELAY_INVALID_SETTINGS` if it is invalid.
 */
export async function readRelayFile(file: string): Promise<RelaySettings | undefined> {
  if (!existsSync(file)) return undefined
  const settings = await readChainSettings(
    file,
    (reason, cause) => new InvalidSettingsError(file, reason, cause),
  )
  if (!settings.chains.every(hasValidRelayAccount)) {
    throw new InvalidSettingsError(file, 'relayAccount must be the path of a key file')
  }
  if (!settings.chains.every(hasValidChannels))
    throw new InvalidSettingsError(file, 'channels must be a list of numbers, such as [0]')
  const others = 'ethereumChains' in settings ? settings.ethereumChains : []
  if (Array.isArray(others) && others.every(isEthereumSetting)) return settings
  throw new InvalidSettingsError(file, `each of ethereumChains needs ${ETHEREUM_KEYS.join(', ')}`)
}

function hasValidRelayAccount(chain: ChainSetting): boolean {
  return !('relayAccount' in chain) || typeof chain.relayAccount === 'string'
}

function hasValidChannels(chain: ChainSetting): boolean {
  const { channels = [] } = recordOf(chain)
  return Array.isArray(channels) && channels.every((one) => Number.isSafeInteger(one))
}

function isEthereumSetting(value: unknown): boolean {
  return (
    typeof (recordOf(value)['caFile'] ?? '') === 'string' &&
    ETHEREUM_KEYS.every((key) => typeof recordOf(value)[key] === 'string')
  )
}

export function writeRelayFile(file: string, settings: RelaySettings): void {
  write(file, settings)
  rmSync(triedFileOf(file), { force: true })
}

/** Writes a settings file durably. If a URL in it may contain a password or token, only the owner can read the file. */
function write(file: string, settings: RelaySettings): void {
  const { chains, ethereumChains = [] } = settings
  const isSecret = [...chains, ...ethereumChains].some(({ url }) => /[@?]/.test(url))
  if (isSecret && existsSync(file)) chmodSync(file, 0o600)
  writeFileSync(file, `${JSON.stringify(settings, null, 2)}\n`, {
    mode: isSecret ? 0o600 : 0o666,
    flush: true,
  })
  syncFolder(dirname(file))
}

async function addressOf({ url, caFile }: Pick<ChainSetting, 'url' | 'caFile'>, file: string) {
  return { url, ca: caFile && (await readAuthority(resolve(dirname(file), caFile))) }
}

/** The file that records the accounts of an unfinished `relay connect`, so that the next attempt reuses them. */
const triedFileOf = (file: string): string => `${file}.partial`

/**
 * Returns the chains' settings with any missing accounts created. A chain that already has a messenger keeps its relay
 * account. New accounts are recorded beside the settings file, so that an operator can grant them permissions and then
 * connect again.
 */
export async function withAccounts(
  chains: readonly NamedSetting[],
  file: string,
): Promise<readonly RelayChainSetting[]> {
  const tried = (await readRelayFile(triedFileOf(file)))?.chains ?? []
  const hasOwnKeys = existsSync(resolve(dirname(file), ACCOUNT_FOLDER_DEFAULT))
  const folder = hasOwnKeys ? OTHER_ACCOUNT_FOLDER : ACCOUNT_FOLDER_DEFAULT
  const settings: RelayChainSetting[] = []
  for (const chain of chains) {
    const earlier = tried.find(({ name, url }) => name === chain.name && url === chain.url)
    const account = chain.account ?? earlier?.account ?? (await createAccount(file, folder, chain))
    if (chain.relayAccount !== undefined || chain.messenger !== undefined) {
      settings.push({ ...chain, account })
      continue
    }
    const relayAccount =
      earlier?.relayAccount ?? (await createAccount(file, RELAY_ACCOUNT_FOLDER, chain))
    settings.push({ ...chain, account, relayAccount })
  }
  write(triedFileOf(file), { chains: settings })
  return settings
}

/** Creates a key file for a chain in `folder`, beside the settings file. Returns its path relative to the settings. */
async function createAccount(
  file: string,
  folder: string,
  { group, ...chain }: NamedSetting,
): Promise<string> {
  const place = dirname(resolve(file))
  const client = new Client({
    transport: httpTransport(await addressOf(chain, file)),
    groupId: group,
  })
  const { name: suite } = await client.suite()
  const created = await createAccountFile({
    folder: resolve(place, folder),
    suite,
    format: 'pem',
    askPassword: () => Promise.resolve(''),
  })
  return relative(place, created.file)
}

/**
 * Loads the key for an Ethereum chain, and creates its transport. Throws if the key file is unreadable, or has no
 * secp256k1 key.
 */
export async function openEthereumChain(
  { name, account, ...chain }: Omit<EthereumSetting, 'messenger'>,
  file: string,
): Promise<EthereumAccess> {
  const signer = await readSigner(resolve(dirname(file), account))
  return {
    name,
    signer,
    transport: httpTransport({ ...(await addressOf(chain, file)), timeoutMs: ETHEREUM_TIMEOUT_MS }),
  }
}

async function readSigner(file: string): Promise<Signer> {
  const key = openKeyFile(await readBytes(file), { curve: 'secp256k1' }).open()
  if (key.curve !== 'secp256k1') throw new UsageError(file, 'Ethereum needs a key of secp256k1')
  return signerOf(standardSuite.keyPair(key.secretKey), standardSuite)
}

/** Opens the Ethereum chains that the settings file names, with their keys. */
export async function ethereumChainsIn(file: string): Promise<readonly EthereumChain[]> {
  const chains: EthereumChain[] = []
  for (const chain of (await readRelayFile(file))?.ethereumChains ?? []) {
    chains.push({ ...(await openEthereumChain(chain, file)), messenger: chain.messenger })
  }
  return chains
}

/** Reads an account's key from a PEM or DER file without a password. Throws if the file is unreadable or has no such key. */
export async function readAccountKey(file: string): Promise<SigningAccount> {
  return accountFromPem(await readPemText(file))
}

export function relayAccountOf(chain: RelayChainSetting, file: string): Promise<SigningAccount> {
  return readAccountKey(resolve(dirname(file), chain.relayAccount ?? chain.account))
}

/**
 * Opens the 2.x chains that the settings file names, each with its relay account. No other keys are read. Throws
 * `CLI_USAGE` if the file is missing.
 */
export async function relayChainsIn(file: string): Promise<readonly RelayChain[]> {
  const chains = await settingsIn(file)
  return Promise.all(chains.map(async (one) => chainOf(one, await relayAccountOf(one, file), file)))
}

/**
 * Opens the chain `name` of the settings file with the key of a channel's administrator (guardian): the file `key`, or
 * by default the chain's `account`.
 */
export async function guardianIn(file: string, name: string, key?: string): Promise<RelayChain> {
  const chain = chainNamed(await settingsIn(file), name)
  return chainOf(chain, await readAccountKey(key ?? resolve(dirname(file), chain.account)), file)
}

/** Finds the chain called `name`. Throws `CLI_USAGE` if there is none. */
export function chainNamed<TChain extends { readonly name: string }>(
  chains: readonly TChain[],
  name: string,
): TChain {
  const found = chains.find((chain) => chain.name === name)
  if (found !== undefined) return found
  const names = chains.map((chain) => chain.name).join(', ')
  throw new UsageError(name, `the chains of 2.x in the settings are: ${names}`)
}

async function settingsIn(file: string): Promise<readonly RelayChainSetting[]> {
  const settings = await readRelayFile(file)
  if (settings !== undefined) return settings.chains
  throw new UsageError(
    '--file',
    `${file} does not exist; create it with bcos-ts relay connect, or name a file of the folder partners`,
  )
}

async function chainOf(
  setting: RelayChainSetting,
  account: SigningAccount,
  file: string,
): Promise<RelayChain> {
  const { name, group, messenger = '', courier = '', channels } = setting
  const client = new Client({
    transport: httpTransport(await addressOf(setting, file)),
    groupId: group,
  })
  const chain = { name, client, account, messenger, courier, channels }
  if (setting.isReadOnly !== true) return chain
  const { address, publicKey, suite } = account
  const sign = (): never => {
    throw new ReadOnlyChainError(name)
  }
  return { ...chain, account: { address, publicKey, suite, sign } }
}
