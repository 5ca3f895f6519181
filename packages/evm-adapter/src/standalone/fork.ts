/**
 * Creates an EVM on the state of one block of a node.
 * @module
 */
import { EMPTY_BYTES, recordOf, toHex, typeNameOf } from '@bcos-ts/common/internal'
import type { StandaloneContract } from '@bcos-ts/protocol/internal/parts'
import { ForkNodeError } from '../errors.ts'
import { assertNames, refuse, toUnsigned } from './arguments.ts'
import { defaultSuite } from './cryptography.ts'
import { createEvm, type Evm, type EvmOptions } from './evm.ts'
import { NodeSource, quantity } from './node-source.ts'
import { resultsOf, type RpcEndpoint, sendAll } from './rpc-batches.ts'

/** The settings of a fork's EVM, and of its requests. The chain decides the other options of an EVM. */
export interface ForkOptions<TNative extends StandaloneContract = StandaloneContract> extends Pick<
  EvmOptions<TNative>,
  'gas' | 'suite' | 'curves' | 'contracts'
> {
  /** HTTP headers of each request, such as `authorization`. @default none */
  readonly headers?: Readonly<Record<string, string>> | undefined
  /** The most JSON-RPC requests in one HTTP request. With 1, the node gets no batches. @default 100 */
  readonly batchSize?: number | undefined
  /** The time for one HTTP request. @default 30_000 */
  readonly timeoutMs?: number | undefined
}

/** The number of a block, its hash, or a tag. */
export type ForkBlock = bigint | number | `0x${string}` | 'latest' | 'safe' | 'finalized'

const FORK_OPTIONS = ['gas', 'suite', 'curves', 'contracts', 'headers', 'batchSize', 'timeoutMs']
const BATCH_SIZE = 100
const TIMEOUT_MS = 30_000

/** Code that returns three words: the hash of no bytes, the chain id, and the time. */
const PROBE_CODE = '0x60008020600052466020524260405260606000f3'
const PROBE_ADDRESS = `0x${'f0'.repeat(20)}`

/**
 * An EVM with the state, the chain id, the number and the time of a block. `url` is the HTTP address of a node with Ethereum's
 * JSON-RPC. Run calls in `fork.fetching`. Throws `EVM_FORK_FAILED`.
 */
export async function forkOf<TNative extends StandaloneContract = StandaloneContract>(
  url: string,
  block: ForkBlock = 'latest',
  options: ForkOptions<TNative> = {},
): Promise<Evm<TNative>> {
  assertNames('the options of a fork', options, FORK_OPTIONS)
  const { gas, suite = defaultSuite(), curves, contracts } = options
  const endpoint = endpointOf(url, options)
  const [header, chainId] = await resultsOf(endpoint, requestOf(block), ['eth_chainId'])
  const { number, hash, timestamp } = recordOf(header)
  if (typeof hash !== 'string') throw new ForkNodeError(`does not have the block ${block}`)
  const blockNumber = numberIn('the number of the block', number)
  const pinned = { number: quantity(blockNumber), hash }
  const probe = await probeOf(endpoint, pinned.number)
  // Contracts see the chain id 0 only under the rules of 2.x.
  const is2x = probe?.chainId === 0n
  const rules = is2x ? { hardfork: '2.x' as const } : { chainId: numberIn('eth_chainId', chainId) }
  const state = new NodeSource(endpoint, pinned)
  const evm = createEvm({ gas, suite, curves, contracts, state, ...rules })
  if (probe !== undefined && probe.emptyHash !== toHex(suite.hash(EMPTY_BYTES)))
    refuse('suite', 'that of the chain, such as guomiSuite of @bcos-ts/crypto', suite.name)
  evm.setBlock({ blockNumber, timestamp: is2x ? probe.time : numberIn('its time', timestamp) })
  return evm
}

function endpointOf(url: string, options: ForkOptions): RpcEndpoint {
  const { headers = {}, batchSize = BATCH_SIZE, timeoutMs = TIMEOUT_MS } = options
  if (typeof url !== 'string' || !/^https?:\/\/[^/@\s]+(?:\/\S*)?$/i.test(url))
    refuse(
      'url',
      'an address with http:// or https://. Pass a password in the option headers',
      'another one',
    )
  if (
    typeNameOf(headers) !== 'Object' ||
    Object.values(headers).some((one) => typeof one !== 'string')
  )
    refuse('headers', 'an object with texts', 'another value')
  for (const [name, value] of Object.entries({ batchSize, timeoutMs })) {
    if (!Number.isInteger(value) || value < 1 || value >= 2 ** 31)
      refuse(name, 'a whole number from 1 to 2^31 - 1', value)
  }
  return { url, headers: { ...headers }, batchSize, timeoutMs }
}

function requestOf(block: ForkBlock): [method: string, block: string, hasTransactions: false] {
  if (typeof block !== 'string')
    return ['eth_getBlockByNumber', quantity(toUnsigned('block', block, 53)), false]
  if (/^0x[\da-f]{64}$/i.test(block)) return ['eth_getBlockByHash', block, false]
  if (/^(?:latest|safe|finalized|0x[\da-f]{1,13})$/.test(block))
    return ['eth_getBlockByNumber', block, false]
  return refuse('block', 'a number, a hash, "latest", "safe" or "finalized"', block)
}

function numberIn(subject: string, value: unknown): bigint {
  if (typeof value === 'string' && /^0x[\da-f]+$/i.test(value)) return BigInt(value)
  throw new ForkNodeError(`gave no number for ${subject}`)
}

/** What contracts see in a block of a bcos-ts node, whose chain may have the rules of 2.x. `undefined` for another node. */
async function probeOf(endpoint: RpcEndpoint, block: string) {
  const [client] = await sendAll(endpoint, [['web3_clientVersion']])
  if (typeof client !== 'string' || !client.includes('bcos-ts')) return undefined
  const overrides = { [PROBE_ADDRESS]: { code: PROBE_CODE } }
  const [output] = await resultsOf(endpoint, ['eth_call', { to: PROBE_ADDRESS }, block, overrides])
  const [emptyHash, ...numbers] = String(output).slice(2).match(/.{64}/g) ?? []
  const numberAt = (at: number): bigint => numberIn('eth_call', `0x${numbers[at]}`)
  return { emptyHash, chainId: numberAt(0), time: numberAt(1) }
}
