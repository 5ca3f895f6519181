/**
 * Connects chains, and records their accounts and contracts in the settings of a relay.
 * @module
 */
import { dirname, relative } from 'node:path'
import { openChainSettings } from '@bcos-ts/shell/internal'
import { connectAccounts } from '../connect-accounts.ts'
import { type ChainToConnect, connectChains, type ConnectedChain } from '../connect.ts'
import type { TrustOptions } from '../end-steps.ts'
import { ReadOnlyChainError } from '../errors.ts'
import { connectToEthereum } from '../ethereum/connect-to-ethereum.ts'
import {
  type NamedSetting,
  openEthereumChain,
  readAccountKey,
  readRelayFile,
  relayAccountOf,
  type RelayChainSetting,
  withAccounts,
  writeRelayFile,
} from './relay-file.ts'

/** How chains are connected, and where that is saved. */
export interface ConnectOptions {
  /** The path of the relay's settings file. New keys are created in folders beside it. */
  readonly file: string
  /** Key files of the accounts that deploy, by the name of their chain. */
  readonly deployers: ReadonlyMap<string, string>
  readonly trust: TrustOptions
  /** Called when the accounts are ready and the deployment begins. */
  readonly onDeploy: () => void
}

/**
 * Opens a channel between two chains, deploys a `RemoteAccount` on each, and saves the result in the settings file.
 * Throws the errors of `connectChains`, and file errors.
 */
export async function connectAndSave(
  wanted: readonly [NamedSetting, NamedSetting],
  { file, deployers, trust, onDeploy }: ConnectOptions,
): Promise<readonly [ConnectedChain, ConnectedChain]> {
  const before = await readRelayFile(file)
  const partner = before?.chains.find(({ isReadOnly }) => isReadOnly)
  if (partner !== undefined) throw new ReadOnlyChainError(partner.name)
  const settings = await withAccounts(wanted, file)
  const [one, other] = await openToConnect(settings, deployers, file)
  if (one === undefined || other === undefined) throw new RangeError('two chains are opened')
  onDeploy()
  const connected = await connectChains(one, other, trust)
  const remote = await connectAccounts(...connected)
  let chains = before?.chains ?? []
  for (const [index, setting] of settings.entries()) {
    const { messenger, courier, channel = 0 } = connected[index] ?? {}
    const accounts = new Map(Object.entries(setting.remoteAccounts ?? {}))
    accounts.set(settings[1 - index]?.name ?? '', remote[index] ?? '')
    const remoteAccounts = Object.fromEntries(accounts)
    chains = withChain(chains, {
      ...withChannel(setting, channel),
      messenger,
      courier,
      remoteAccounts,
    })
  }
  writeRelayFile(file, { ...before, chains })
  return connected
}

/** Opens a channel to an Ethereum chain. `key` is the key file of the account that pays there. */
export async function connectEthereumAndSave(
  wanted: NamedSetting,
  { name, key, ...address }: Readonly<Record<'name' | 'url' | 'key', string> & { caFile?: string }>,
  { file, deployers, trust, onDeploy }: ConnectOptions,
): ReturnType<typeof connectToEthereum> {
  const { chains = [], ethereumChains = [] } = (await readRelayFile(file)) ?? {}
  const known = ethereumChains.find((one) => one.name === name)
  const target = { name, caFile: known?.caFile, ...address, account: relative(dirname(file), key) }
  const access = await openEthereumChain(target, file)
  const settings = await withAccounts([wanted], file)
  const [[setting], [source]] = [settings, await openToConnect(settings, deployers, file)]
  if (setting === undefined || source === undefined) throw new RangeError('one chain is opened')
  onDeploy()
  const ends = await connectToEthereum(source, { ...access, messenger: known?.messenger }, trust)
  const [{ messenger, courier, channel }, there] = ends
  writeRelayFile(file, {
    chains: withChain(chains, { ...withChannel(setting, channel), messenger, courier }),
    ethereumChains: withChain(ethereumChains, { ...target, messenger: there.messenger }),
  })
  return ends
}

async function openToConnect(
  settings: readonly RelayChainSetting[],
  deployers: ReadonlyMap<string, string>,
  file: string,
): Promise<readonly ChainToConnect[]> {
  const chains: ChainToConnect[] = []
  for (const setting of settings) {
    const key = deployers.get(setting.name)
    const deployer = key === undefined ? undefined : await readAccountKey(key)
    const relays = [(await relayAccountOf(setting, file)).address]
    for (const chain of await openChainSettings({ chains: [setting] }, file)) {
      chains.push({ ...chain, deployer, relays })
    }
  }
  return chains
}

/**
 * Adds `channel` to the channels that the relay watches. Existing settings without such a list stay without one, since
 * that means "watch all".
 */
function withChannel(setting: RelayChainSetting, channel: number): RelayChainSetting {
  const known = setting.messenger === undefined ? [] : setting.channels
  return { ...setting, channels: known && [...known, channel] }
}

function withChain<T extends { readonly name: string }>(known: readonly T[], chain: T): T[] {
  return [...known.filter(({ name }) => name !== chain.name), chain]
}
