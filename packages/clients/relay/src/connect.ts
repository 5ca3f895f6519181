import { to0x } from '@bcos-ts/common'
import { requireSignedBlocks } from '@bcos-ts/light-client'
import type { Address } from '@bcos-ts/protocol'
import { chainHeaderOf, type Client, Contract, type SigningAccount } from '@bcos-ts/sdk'
import { MESSENGER_ABI } from './abi.ts'
import type { RelayChain } from './chain-port.ts'
import {
  connectEnd,
  deployLightClient,
  creationOf,
  directly,
  openEnd,
  trustIn,
  type TrustOptions,
} from './end-steps.ts'
import { UnsupportedSuiteError } from './errors.ts'

/** The minor version of FISCO BCOS 2.x that added the native contract for cryptography (0x5006). */
const CRYPTO_SINCE = 8

/** A chain to connect. Give `messenger` and `courier` if these contracts are already deployed on it. */
export interface ChainToConnect {
  readonly name: string
  readonly client: Client
  readonly account: SigningAccount
  readonly messenger?: Address | undefined
  readonly courier?: Address | undefined
  /**
   * The account that deploys the contracts, and becomes the first administrator (guardian) of this end of the channel.
   * @default account
   */
  readonly deployer?: SigningAccount | undefined
  /**
   * The trusted relay accounts on this chain: if one of them delivers a message whose receiver fails, that failure is
   * final at once. The channel's administrators (guardians) are trusted without being listed.
   * @default the account if there is a deployer, otherwise none
   */
  readonly relays?: readonly Address[] | undefined
}

/**
 * A new light client and the block that it starts from. Other members should compare that block with their own nodes.
 */
export interface LightClientStart {
  readonly address: Address
  readonly height: number
  /** The hash of the trusted block, in hexadecimal with `0x`. */
  readonly hash: string
}

/** One end of a channel that was just opened. */
export interface ConnectedChain extends RelayChain {
  /** Number of the new channel on this chain. */
  readonly channel: number
  readonly deployer?: SigningAccount | undefined
  /** The light client contract on this chain, which verifies the other chain's blocks. */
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
  for (const [end, remote] of [
    [here, there],
    [there, here],
  ] as const)
    await connectEnd(end, [end.channel, remote.channel], directly(asDeployer(end)))
  return [here, there]
}

/**
 * Throws `LIGHT_INVALID_TRUST` for a chain with Raft, whose blocks a light client cannot verify. Reads the genesis
 * block, because no other header names the consensus.
 */
export async function checkConsensus({ client }: Pick<RelayChain, 'client'>): Promise<void> {
  requireSignedBlocks(chainHeaderOf(await client.getBlockHeaderByNumber(0)))
}

/**
 * Throws `RELAY_UNSUPPORTED_SUITE` if any chain uses national cryptography and a chain is older than 2.8.0. Verifying
 * across suites needs the native contract 0x5006, which older chains lack.
 */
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

/** Deploys the contracts `Messenger` and `Courier` unless the chain already has them. */
export async function prepare(chain: ChainToConnect): Promise<PreparedChain> {
  const deployer = asDeployer(chain)
  const deploy = async (name: string) =>
    (await directly(deployer)(name, () => creationOf(deployer, name))).address
  const messenger = chain.messenger ?? (await deploy('Messenger'))
  return { ...chain, messenger, courier: chain.courier ?? (await deploy('Courier')) }
}

/** Returns a copy of `chain` that signs with its deployer's account, if it has one. */
export function asDeployer<TChain extends ChainToConnect>(chain: TChain): TChain {
  return { ...chain, account: chain.deployer ?? chain.account }
}

async function openChannel(
  here: PreparedChain,
  there: RelayChain,
  options: TrustOptions,
): Promise<ConnectedChain> {
  const [take, start] = [directly(asDeployer(here)), await trustIn(there)]
  const { address } = await deployLightClient(here, () => Promise.resolve(start), options, take)
  const { relays = here.deployer === undefined ? [] : [here.account.address] } = here
  const { result } = await openEnd(here, { client: address, remote: there.messenger, relays }, take)
  const lightClient = { address, height: start[0], hash: to0x(start[1]) }
  return { ...here, lightClient, channel: result }
}

/** The `Messenger` contract of a chain, called with the relay's account. */
export function messengerOf({
  messenger,
  client,
  account,
}: RelayChain): Contract<typeof MESSENGER_ABI> {
  return new Contract(messenger, { client, account, abi: MESSENGER_ABI })
}
