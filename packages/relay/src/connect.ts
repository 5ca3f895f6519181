import { to0x } from '@bcos-ts/common'
import { requireSignedBlocks, trustedBlock, type TrustLevel } from '@bcos-ts/light-client'
import type { Address } from '@bcos-ts/protocol'
import { chainHeaderOf, type Client, Contract, type SigningAccount } from '@bcos-ts/sdk'
import { CONTROL_ABI, MESSENGER_ABI, TRUST_ABI } from './abi.ts'
import { compiledContract } from './artifacts.ts'
import type { RelayChain } from './chain-port.ts'
import { encodeSealers } from './encode.ts'
import { UnsupportedSuiteError } from './errors.ts'
import { isOldMessenger } from './old-contracts.ts'

/** Minor version of 2.x that added the native contract for cryptography. */
const CRYPTO_SINCE = 8
const TRUST_DAYS_DEFAULT = 30
const DAY_MS = 86_400_000

/** A chain that may have the contracts already. */
export interface ChainToConnect {
  readonly name: string
  readonly client: Client
  readonly account: SigningAccount
  readonly messenger?: Address | undefined
  readonly courier?: Address | undefined
  /**
   * Deploys the contracts, and is the first guardian of the channel.
   * @default account
   */
  readonly deployer?: SigningAccount | undefined
  /**
   * Accounts of relays with which a failed delivery on this chain is final at once. Guardians need not be named.
   * @default the account if there is a deployer, otherwise none
   */
  readonly relays?: readonly Address[] | undefined
}

/** How much a light client trusts the sealers that it knows. */
export interface TrustOptions {
  /**
   * How many of them must sign a header that lists other sealers.
   * @default 'third'
   */
  readonly trustLevel?: TrustLevel | undefined
  /**
   * The light client expires when its newest header is older. A relay sends one each day.
   * @default 30
   */
  readonly trustDays?: number | undefined
}

/** A new light client and the block that it trusts. Other members compare the block with their own nodes. */
export interface LightClientStart {
  readonly address: Address
  readonly height: number
  /** `0x` text. */
  readonly hash: string
}

/** One end of a channel that was just opened. */
export interface ConnectedChain extends RelayChain {
  /** Number of the new channel on this chain. */
  readonly channel: number
  readonly deployer?: SigningAccount | undefined
  /** The contract on this chain that follows the other one. */
  readonly lightClient?: LightClientStart
}

/**
 * Deploys missing contracts on both chains and opens a channel between them. The light clients start with the newest
 * blocks of the two nodes, so use nodes that you trust. Throws `RELAY_UNSUPPORTED_SUITE` when a chain cannot verify the
 * signatures of the other one, and `LIGHT_INVALID_TRUST` for a chain with Raft.
 */
export async function connectChains(
  one: ChainToConnect,
  other: ChainToConnect,
  options: TrustOptions = {},
): Promise<readonly [ConnectedChain, ConnectedChain]> {
  await checkSuites(one, other)
  for (const chain of [one, other]) await checkConsensus(chain)
  const [first, second] = [await prepare(one), await prepare(other)]
  const here = await openChannel(first, second, options)
  const there = await openChannel(second, first, options)
  await finishChannel(here, there.channel)
  await finishChannel(there, here.channel)
  return [here, there]
}

/** Only the genesis block names the consensus. */
export async function checkConsensus({ client }: Pick<RelayChain, 'client'>): Promise<void> {
  requireSignedBlocks(chainHeaderOf(await client.getBlockHeaderByNumber(0)))
}

/** The native contract 0x5006 computes what the EVM of a chain cannot. */
export async function checkSuites(...chains: readonly ChainToConnect[]): Promise<void> {
  const suites = await Promise.all(chains.map(({ client }) => client.suite()))
  if (suites.every(({ name }) => name === 'standard')) return
  for (const { name, client } of chains) {
    const { supportedVersion } = await client.node.getClientVersion()
    const [major = 0, minor = 0] = supportedVersion.split('.').map(Number)
    if (major === 2 && minor < CRYPTO_SINCE) throw new UnsupportedSuiteError(name, supportedVersion)
  }
}

type PreparedChain = RelayChain & Pick<ChainToConnect, 'deployer' | 'relays'>

/** Deploys the contracts that a chain lacks. */
export async function prepare(chain: ChainToConnect): Promise<PreparedChain> {
  const messenger = chain.messenger ?? (await deploy(chain, 'Messenger'))
  const courier = chain.courier ?? (await deploy(chain, 'Courier'))
  return { ...chain, messenger, courier }
}

/** The chain with the account that deploys. */
export function asDeployer<TChain extends ChainToConnect>(chain: TChain): TChain {
  return { ...chain, account: chain.deployer ?? chain.account }
}

async function deploy(
  chain: ChainToConnect,
  name: string,
  args: readonly (number | boolean | Uint8Array)[] = [],
): Promise<Address> {
  const { client, account } = asDeployer(chain)
  const { abi, code } = await compiledContract(name, account.suite.name)
  return (await Contract.deploy({ client, account, abi }, code, args)).address
}

/** Arguments for a `LightClient` that starts with a block of a chain, by default the newest. */
export async function trustIn(
  there: RelayChain,
  height?: number,
): Promise<readonly [number, Uint8Array, Uint8Array, boolean]> {
  const number = height ?? (await there.client.getBlockNumber())
  const header = chainHeaderOf(await there.client.getBlockHeaderByNumber(number))
  const suite = await there.client.suite()
  const { hash, sealers } = trustedBlock(header, suite)
  return [number, hash, encodeSealers(sealers), suite.name === 'guomi']
}

/** Arguments for `configure` of a `LightClient`; `undefined` for its defaults. */
export function trustArguments(options: TrustOptions): readonly [boolean, number] | undefined {
  const { trustLevel = 'third', trustDays = TRUST_DAYS_DEFAULT } = options
  if (trustLevel === 'third' && trustDays === TRUST_DAYS_DEFAULT) return undefined
  return [trustLevel === 'quorum', Math.round(trustDays * DAY_MS)]
}

/** Deploys a `LightClient` that starts with the newest block of `there`. */
export async function deployLightClient(
  here: PreparedChain,
  there: RelayChain,
  options: TrustOptions,
): Promise<LightClientStart> {
  const trust = await trustIn(there)
  const address = await deploy(here, 'LightClient', trust)
  const args = trustArguments(options)
  if (args !== undefined) {
    const { client, account } = asDeployer(here)
    await new Contract(address, { client, account, abi: TRUST_ABI }).send('configure', ...args)
  }
  return { address, height: trust[0], hash: to0x(trust[1]) }
}

async function openChannel(
  here: PreparedChain,
  there: RelayChain,
  options: TrustOptions,
): Promise<PreparedChain & ConnectedChain> {
  const lightClient = await deployLightClient(here, there, options)
  const messenger = messengerOf(asDeployer(here))
  const { values } = await messenger.send('open', lightClient.address, there.messenger)
  return { ...here, lightClient, channel: Number(values[0]) }
}

/** Connects an end with the other one, and names its relays. */
async function finishChannel(
  end: PreparedChain & ConnectedChain,
  remoteChannel: number,
): Promise<void> {
  const { client, messenger, channel, deployer } = end
  const { relays = deployer === undefined ? [] : [end.account.address] } = end
  const { account } = asDeployer(end)
  await messengerOf(asDeployer(end)).send('connect', channel, remoteChannel)
  if (relays.length === 0 || (await isOldMessenger(client, messenger))) return
  const control = new Contract(messenger, { client, account, abi: CONTROL_ABI })
  await control.send('setRelays', channel, relays)
}

export function messengerOf({
  messenger,
  client,
  account,
}: RelayChain): Contract<typeof MESSENGER_ABI> {
  return new Contract(messenger, { client, account, abi: MESSENGER_ABI })
}
