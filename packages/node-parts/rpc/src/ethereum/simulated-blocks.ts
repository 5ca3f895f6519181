/**
 * `eth_simulateV1` (protocol/ethereum-rpc §3).
 * @module
 */
import { to0x, utf8 } from '@bcos-ts/common'
import { keccak256, standardSuite } from '@bcos-ts/crypto'
import { logBloom, TransactionStatus as Status, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { SimulatedCall, StateInspector } from '@bcos-ts/protocol/internal/ports'
import { addressText, quantity } from '../views/format.ts'
import { openListing } from './block-listing.ts'
import type { Context, Params } from './context.ts'
import { refusedAs } from './errors.ts'
import { failureOf } from './failures.ts'
import { isHeadTag, knownBlock, readFlag, readObject } from './params.ts'
import { planBlocks, type PlannedBlock, type PlannedCall } from './planned-blocks.ts'
import { chainIdOf, hasExtension } from './settings.ts'
import { EMPTY_TRIE, headerView, typedMembers, word } from './views.ts'

/** An account with this nonce can send no more (EIP-2681). */
const NONCE_MAX = 2n ** 64n - 1n
/** The error numbers that execution-apis gives to transactions that cannot start. */
const REFUSALS: Readonly<Record<number, number>> = {
  [Status.outOfGasIntrinsic]: -38_013,
  [Status.notEnoughCash]: -38_014,
  [Status.invalidFormat]: -38_025,
}

/** Answers `eth_simulateV1`. `nextMs` is the time of the next real block. */
export async function simulateBlocks(
  context: Context,
  [given, tag]: Params,
  inspector: StateInspector,
  nextMs: bigint,
): Promise<JsonValue> {
  const { chain } = context.group
  const request = readObject(given, 'simulation')
  const flag = (key: string): boolean => readFlag(request[key], key)
  const block = knownBlock(chain, tag)
  const parent = headerView(context, openListing(context, block))
  const blocks = planBlocks(request, chain, block, isHeadTag(tag) ? nextMs : 0n)
  const results = await inspector.simulateBlocks({
    block,
    blocks,
    logsPayments: flag('traceTransfers'),
    checksSenders: flag('validation'),
  })
  const chainId = flag('returnFullTransactions') ? chainIdOf(chain) : undefined
  return blocks.map((one, at) => {
    if (hasExtension(chain, block + 1)) assertValid(one, results[at]!, flag('validation'))
    assertGasFits(one, results[at]!)
    return Object.assign(
      {},
      parent,
      headerOf(one, results[at]!),
      contentOf(one, results[at]!, chainId),
    )
  })
}

/** Throws for a simulated transaction that no block would take, which fails the whole request. */
function assertValid(
  { header, calls }: PlannedBlock,
  results: readonly SimulatedCall[],
  isStrict: boolean,
): void {
  for (const [at, result] of results.entries()) {
    const { nonce = result.nonce, maxFeePerGas = 0n } = calls[at]!
    const refusal = (number: number, text: string) =>
      refusedAs(number, `${text} (call ${at} of block ${header.number})`)
    if (isStrict && nonce !== result.nonce) {
      throw nonce < result.nonce
        ? refusal(-38_010, 'nonce too low')
        : refusal(-38_011, 'nonce too high')
    }
    if (isStrict && nonce >= NONCE_MAX) throw refusal(-32_603, 'nonce has max value')
    if ((isStrict || maxFeePerGas > 0n) && maxFeePerGas < header.baseFee) {
      throw refusal(-38_012, 'max fee per gas less than block base fee')
    }
    if (result.gas === 0n)
      throw refusal(REFUSALS[result.status] ?? -32_000, failureOf(result).message)
  }
}

/** Throws when the calls of a block together exceed the gas limit that the request has given it. */
function assertGasFits({ header, calls }: PlannedBlock, results: readonly SimulatedCall[]): void {
  let gasLeft = header.gasLimit
  if (gasLeft === undefined) return
  for (const [at, result] of results.entries()) {
    if ((calls[at]!.gas ?? gasOf(result)) > gasLeft)
      throw refusedAs(-38_015, `block gas limit reached (call ${at} of block ${header.number})`)
    gasLeft -= gasOf(result)
  }
}

/** The gas of a simulated call, at least 0. Refunds of 2.x can make it negative. */
const gasOf = ({ gas }: SimulatedCall): bigint => (BigInt.asIntN(256, gas) < 0n ? 0n : gas)

/** The header fields of a simulated block that differ from those of the real parent. */
function headerOf(
  { header, hash, parentHash }: PlannedBlock,
  results: readonly SimulatedCall[],
): JsonObject {
  const root = results.length === 0 ? EMPTY_TRIE : to0x(ZERO_HASH)
  return {
    baseFeePerGas: quantity(header.baseFee),
    ...(header.gasLimit !== undefined && { gasLimit: quantity(header.gasLimit) }),
    gasUsed: quantity(results.reduce((sum, one) => sum + gasOf(one), 0n)),
    hash: to0x(hash),
    logsBloom: to0x(
      logBloom(
        results.flatMap(({ logs }) => logs),
        standardSuite,
      ),
    ),
    ...(header.coinbase !== undefined && { miner: addressText(header.coinbase) }),
    mixHash: word(header.prevRandao ?? 0n),
    number: quantity(header.number),
    parentHash: to0x(parentHash),
    receiptsRoot: root,
    size: '0x0',
    stateRoot: to0x(ZERO_HASH),
    timestamp: quantity(header.timestamp / 1000n),
    transactionsRoot: root,
    uncles: [],
  }
}

/** The calls and transactions of a simulated block. With `chainId`, the transactions are complete objects instead of hashes. */
function contentOf(
  block: PlannedBlock,
  results: readonly SimulatedCall[],
  chainId: bigint | undefined,
): JsonObject {
  const { number, timestamp, baseFee } = block.header
  const transactions: JsonValue[] = []
  let logIndex = 0
  const calls = results.map((result, at) => {
    const place = {
      blockHash: to0x(block.hash),
      blockNumber: quantity(number),
      blockTimestamp: quantity(timestamp / 1000n),
      transactionIndex: quantity(at),
    }
    const hash = to0x(keccak256(utf8(`${place.blockHash} ${at}`)))
    transactions.push(
      chainId === undefined
        ? hash
        : { ...unsignedView(block.calls[at]!, result, chainId, baseFee), ...place, hash },
    )
    const logs = result.logs.map(({ address, topics, data }) => ({
      address: addressText(address),
      ...place,
      data: to0x(data),
      logIndex: quantity(logIndex++),
      removed: false,
      topics: topics.map(to0x),
      transactionHash: hash,
    }))
    const error = result.status === Status.none ? undefined : errorView(result)
    return {
      error,
      gasUsed: quantity(gasOf(result)),
      logs,
      returnData: to0x(result.output),
      status: error === undefined ? '0x1' : '0x0',
    }
  })
  return { calls, transactions }
}

function errorView(result: SimulatedCall): JsonObject {
  const { code, number, message } = failureOf(result)
  return code === 'RPC_ETH_REVERTED'
    ? { code: number, message, data: to0x(result.output) }
    : { code: -32_015, message: `vm execution error: ${message}` }
}

function unsignedView(
  call: PlannedCall,
  { nonce, gasLimit }: SimulatedCall,
  chainId: bigint,
  baseFee: bigint,
): JsonObject {
  const {
    maxFeePerGas = 0n,
    maxPriorityFeePerGas = 0n,
    accessList = [],
    authorizations = [],
  } = call
  const terms = { chainId, nonce, maxFeePerGas, maxPriorityFeePerGas, accessList, authorizations }
  const price = baseFee === 0n ? 0n : baseFee + maxPriorityFeePerGas
  return {
    ...typedMembers(
      { ...terms, type: authorizations.length > 0 ? 4 : 2 },
      0,
      price < maxFeePerGas ? price : maxFeePerGas,
    ),
    from: addressText(call.from),
    gas: quantity(gasLimit),
    input: to0x(call.data),
    r: '0x0',
    s: '0x0',
    to: call.to === undefined ? null : addressText(call.to),
    value: quantity(call.value),
  }
}
