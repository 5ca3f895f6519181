import { trustedBlock } from '@bcos-ts/light-client'
import type { Address } from '@bcos-ts/protocol'
import { chainHeaderOf, type Client, Contract, type SigningAccount } from '@bcos-ts/sdk'
import { MESSENGER_ABI } from './abi.ts'
import type { RelayChain } from './chain-port.ts'
import { compiledContract } from './contract-sources.ts'
import { encodeSealers } from './encode.ts'
import { UnsupportedSuiteError } from './errors.ts'

/** Minor version of 2.x that added the native contract for cryptography. */
const CRYPTO_SINCE = 8

/** A chain that may have the contracts already. */
export interface ChainToConnect {
  readonly name: string
  readonly client: Client
  readonly account: SigningAccount
  readonly messenger?: Address | undefined
  readonly courier?: Address | undefined
}

export interface ConnectedChain extends RelayChain {
  /** Number of the new channel on this chain. */
  readonly channel: number
}

/**
 * Deploys missing contracts on both chains and opens a channel between them. The light clients start with the newest
 * blocks of the two nodes, so use nodes that you trust. Throws `RELAY_UNSUPPORTED_SUITE` when a chain cannot verify the
 * signatures of the other one.
 */
export async function connectChains(
  one: ChainToConnect,
  other: ChainToConnect,
): Promise<readonly [ConnectedChain, ConnectedChain]> {
  await checkSuites(one, other)
  const [first, second] = [await prepare(one), await prepare(other)]
  const channels = [await openChannel(first, second), await openChannel(second, first)] as const
  await messengerOf(first).send('connect', channels[0], channels[1])
  await messengerOf(second).send('connect', channels[1], channels[0])
  return [
    { ...first, channel: channels[0] },
    { ...second, channel: channels[1] },
  ]
}

/** The native contract 0x5006 computes what the EVM of a chain cannot. */
async function checkSuites(...chains: readonly ChainToConnect[]): Promise<void> {
  const suites = await Promise.all(chains.map(({ client }) => client.suite()))
  if (suites.every(({ name }) => name === 'standard')) return
  for (const { name, client } of chains) {
    const { supportedVersion } = await client.node.getClientVersion()
    const [major = 0, minor = 0] = supportedVersion.split('.').map(Number)
    if (major === 2 && minor < CRYPTO_SINCE) throw new UnsupportedSuiteError(name, supportedVersion)
  }
}

/** Deploys the contracts that a chain lacks. */
export async function prepare(chain: ChainToConnect): Promise<RelayChain> {
  const messenger = chain.messenger ?? (await deploy(chain, 'Messenger'))
  const courier = chain.courier ?? (await deploy(chain, 'Courier'))
  return { ...chain, messenger, courier }
}

async function deploy(
  { client, account }: ChainToConnect,
  name: string,
  args: readonly (number | boolean | Uint8Array)[] = [],
): Promise<Address> {
  const { abi, code } = await compiledContract(name, account.suite.name)
  return (await Contract.deploy({ client, account, abi }, code, args)).address
}

/** Arguments for a `LightClient` that starts with the newest block of a chain. */
export async function trustIn(
  there: RelayChain,
): Promise<readonly [number, Uint8Array, Uint8Array, boolean]> {
  const number = await there.client.getBlockNumber()
  const header = chainHeaderOf(await there.client.getBlockHeaderByNumber(number))
  const suite = await there.client.suite()
  const { hash, sealers } = trustedBlock(header, suite)
  return [number, hash, encodeSealers(sealers), suite.name === 'guomi']
}

async function openChannel(here: RelayChain, there: RelayChain): Promise<number> {
  const client = await deploy(here, 'LightClient', await trustIn(there))
  const { values } = await messengerOf(here).send('open', client, there.messenger)
  return Number(values[0])
}

export function messengerOf({
  messenger,
  client,
  account,
}: RelayChain): Contract<typeof MESSENGER_ABI> {
  return new Contract(messenger, { client, account, abi: MESSENGER_ABI })
}
