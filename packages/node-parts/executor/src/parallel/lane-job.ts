/**
 * Encodes a range of a block's transactions as bytes, so that other threads (lanes) can execute it.
 * @module
 */
import { Packer, Unpacker } from '@bcos-ts/protocol/internal/cells'
import type { EthereumTerms, ExecutableTransaction } from '../executable.ts'
import { sealerOf, type SeenHeader } from '../world.ts'

/**
 * What a thread of parallel execution needs to know about the block whose transactions it executes.
 */
export interface LaneBlock {
  readonly header: SeenHeader
  readonly parentNumber: number
  readonly parentHash: Uint8Array
  /** The encoded state of the block's tables, just before the transactions of this job. */
  readonly state: Uint8Array
  readonly isWorkLimited: boolean
  /** Time after which a thread stops executing its transactions. 0 means no limit. */
  readonly limitMs: number
}

/** Transactions that one thread of parallel execution runs together, in the order of the block. */
export interface LaneBatch {
  readonly calls: readonly ExecutableTransaction[]
  /**
   * For each call, the predicted number of temporary objects, such as opened tables, that native
   * contracts create in the block before it. That number determines the addresses of the call's own
   * objects.
   */
  readonly objectsBefore: Float64Array
}

/** Typical sizes of an encoded block and transaction, without state and call data. Used to size the buffer. */
const BLOCK_BYTES = 1024
const TRANSACTION_BYTES = 72

export function packJob(block: LaneBlock, batches: readonly LaneBatch[]): Uint8Array<ArrayBuffer> {
  let bytes = BLOCK_BYTES + block.state.length
  for (const { calls } of batches)
    for (const { data } of calls) bytes += TRANSACTION_BYTES + data.length
  const to = new Packer(bytes)
  to.integer(block.header.number)
  to.big(block.header.timestamp)
  to.big(block.header.gasLimit)
  to.text(sealerOf(block.header) ?? '')
  to.integer(block.parentNumber)
  to.bytes(block.parentHash)
  to.bytes(block.state)
  to.flag(block.isWorkLimited)
  to.integer(block.limitMs)
  to.list(batches, (batch) => to.part(() => packBatch(batch, to)))
  return to.finish()
}

/**
 * Decodes the transactions that were sent to a thread for parallel execution. `bytes` may be shared
 * memory, so each batch is copied before contracts see its data.
 */
export function unpackJob(bytes: Uint8Array): {
  readonly block: LaneBlock
  readonly batchAt: (index: number) => LaneBatch
} {
  const from = new Unpacker(bytes)
  const block = {
    header: {
      number: from.integer(),
      timestamp: from.big(),
      gasLimit: from.big(),
      sealer: 0n,
      sealerList: [from.text()],
    },
    parentNumber: from.integer(),
    parentHash: new Uint8Array(from.bytes()),
    state: from.bytes(),
    isWorkLimited: from.flag(),
    limitMs: from.integer(),
  }
  const batches = from.list(() => from.bytes())
  return { block, batchAt: (index) => unpackBatch(new Unpacker(new Uint8Array(batches[index]!))) }
}

function packBatch({ calls, objectsBefore }: LaneBatch, to: Packer): void {
  let last: ExecutableTransaction | undefined
  to.numbers(objectsBefore)
  to.list(calls, (one) => {
    const isLikeLast =
      last !== undefined &&
      one.to === last.to &&
      one.value === last.value &&
      one.gas === last.gas &&
      one.gasPrice === last.gasPrice
    last = one
    to.flag(isLikeLast)
    if (!isLikeLast) {
      to.name(one.to ?? '')
      to.big(one.value)
      to.big(one.gas)
      to.big(one.gasPrice)
    }
    to.name(one.origin)
    to.bytes(one.data)
    to.flag(one.ethereum !== undefined)
    if (one.ethereum !== undefined) packTerms(one.ethereum, to)
  })
}

function unpackBatch(from: Unpacker): LaneBatch {
  let to: string | undefined
  let [value, gas, gasPrice] = [0n, 0n, 0n]
  const objectsBefore = new Float64Array(from.numbers())
  const calls = from.list(() => {
    if (!from.flag()) {
      to = from.name() || undefined
      value = from.big()
      gas = from.big()
      gasPrice = from.big()
    }
    const origin = from.name()
    const data = from.bytes()
    const ethereum = from.flag() ? unpackTerms(from) : undefined
    return { origin, to, value, data, gas, gasPrice, isSigned: true, ethereum }
  })
  return { calls, objectsBefore }
}

function packTerms(terms: EthereumTerms, to: Packer): void {
  to.flag(terms.chainId !== undefined)
  if (terms.chainId !== undefined) to.big(terms.chainId)
  for (const number of [terms.nonce ?? 0n, terms.maxFeePerGas, terms.maxPriorityFeePerGas])
    to.big(number)
  to.list(terms.accessList, ({ address, slots }) => {
    to.text(address)
    to.list(slots, (slot) => to.big(slot))
  })
  to.list(terms.authorizations, ({ address, yParity, chainId, nonce, r, s }) => {
    to.text(address)
    to.integer(yParity)
    for (const number of [chainId, nonce, r, s]) to.big(number)
  })
}

function unpackTerms(from: Unpacker): EthereumTerms {
  return {
    chainId: from.flag() ? from.big() : undefined,
    nonce: from.big(),
    maxFeePerGas: from.big(),
    maxPriorityFeePerGas: from.big(),
    accessList: from.list(() => ({ address: from.text(), slots: from.list(() => from.big()) })),
    authorizations: from.list(() => ({
      address: from.text(),
      yParity: from.integer(),
      chainId: from.big(),
      nonce: from.big(),
      r: from.big(),
      s: from.big(),
    })),
  }
}
