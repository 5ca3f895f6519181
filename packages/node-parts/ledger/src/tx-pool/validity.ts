/**
 * Checks whether a transaction is valid in the next block. Unlike the pool's local limits per
 * sender, these rules also apply to the proposals of other nodes.
 * @module
 */
import {
  type Address,
  BLOCK_LIMIT_WINDOW,
  PROPOSED_BYTES_MAX,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import { isHeartbeat } from '@bcos-ts/protocol/internal/ethereum'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { SlotIndex } from '../slots/slot-index.ts'
import { NO_SLOT, type Slot } from '../slots/slot-list.ts'
import type { EthereumRules } from './ethereum-rules.ts'
import type { TxPoolComponents, TxPoolInit } from './init.ts'
import { dataBytesOf, refusalOfLength } from './length.ts'
import type { Fingerprint } from './nonce-segment.ts'
import type { NonceWindow } from './nonce-window.ts'
import { PoolResult } from './results.ts'
import type { Waiting } from './waiting.ts'

/** Not a valid nonce: C++ nodes use this value for a field that they cannot read. */
const INVALID_NONCE = 'f'.repeat(64)

export class Validity {
  readonly #components: TxPoolComponents
  readonly #chainId: bigint
  readonly #groupId: bigint
  readonly #used: NonceWindow
  readonly #ethereum: EthereumRules
  /** The nonces of the proposal that is being checked. */
  readonly #proposed = new SlotIndex()

  constructor(
    init: TxPoolInit,
    components: TxPoolComponents,
    used: NonceWindow,
    ethereum: EthereumRules,
  ) {
    this.#components = components
    this.#chainId = BigInt(init.chainId)
    this.#groupId = BigInt(init.groupId)
    this.#used = used
    this.#ethereum = ethereum
  }

  checkProposal(
    transactions: readonly Transaction[],
    waiting: Waiting,
    anyGroup?: Transaction,
  ): string | undefined {
    const counters = new Map<Address, bigint>()
    let bytes = 0
    this.#proposed.clear()
    for (let index = 0; index < transactions.length; index++) {
      const transaction = transactions[index]!
      const { ethereum } = transaction
      const slot = waiting.slotOf(transaction)
      const isAdmitted = slot !== NO_SLOT && waiting.transaction(slot) === transaction
      let refusal = refusalOfLength(transaction)
      if (ethereum !== undefined) {
        refusal ??= this.#ethereum.refusalInProposal(transaction, ethereum, counters)
      } else if (isAdmitted && !isHeartbeat(transaction)) {
        refusal ??= this.#refusalOfWaiting(waiting, slot, index)
      } else refusal ??= this.#refusalOfOther(transaction, index, anyGroup)
      if (refusal !== undefined) return `transaction ${transaction.hashText}: ${refusal.reason}`
      bytes += isAdmitted ? waiting.size(slot) - transaction.raw.length : dataBytesOf(transaction)
    }
    return bytes > PROPOSED_BYTES_MAX ? `its transactions have ${bytes} bytes` : undefined
  }

  /** Checks a proposed transaction that is in the pool. Only its nonce and block limit can have become invalid since its admission. */
  #refusalOfWaiting(waiting: Waiting, slot: Slot, index: number): ImportResult | undefined {
    if (this.#isRepeated(waiting.nonce(slot), index) || waiting.isNonceUsed(slot))
      return PoolResult.nonceUsed
    return this.#refusalOfLimit(waiting.blockLimit(slot))
  }

  #refusalOfOther(
    transaction: Transaction,
    index: number,
    anyGroup: Transaction | undefined,
  ): ImportResult | undefined {
    const nonce = this.#used.fingerprintOf(transaction)
    if (this.#isRepeated(nonce, index)) return PoolResult.nonceUsed
    return (
      this.refusalOfAge(transaction, nonce) ??
      (transaction === anyGroup ? undefined : this.refusalOfGroup(transaction))
    )
  }

  #isRepeated({ high, low }: Fingerprint, index: number): boolean {
    if (this.#proposed.find(high, low) !== NO_SLOT) return true
    this.#proposed.add(index, high, low)
    return false
  }

  /**
   * Refuses a used nonce, or a block limit (the last block that may contain the transaction) that
   * has passed or is too far ahead. Together these checks prevent a replay.
   */
  refusalOfAge(transaction: Transaction, nonce: Fingerprint): ImportResult | undefined {
    const isInvalid =
      transaction.raw[transaction.nonceStart] === 0xff && transaction.nonceText === INVALID_NONCE
    if (isInvalid || this.#used.has(nonce)) return PoolResult.nonceUsed
    return this.#refusalOfLimit(transaction.blockLimitNumber)
  }

  /**
   * Refuses a transaction whose block limit has passed, or is more than `BLOCK_LIMIT_WINDOW` blocks
   * ahead. A limit that is too large for an exact `number` is far beyond that anyway.
   */
  #refusalOfLimit(blockLimit: number): ImportResult | undefined {
    const height = this.#components.chain.height()
    const highest = this.#components.highest?.() ?? height
    const isInWindow = blockLimit > height && blockLimit <= highest + BLOCK_LIMIT_WINDOW
    return isInWindow ? undefined : PoolResult.blockLimit
  }

  refusalOfSignature(transaction: Transaction): ImportResult | undefined {
    const { suite } = this.#components
    const isSigned = transaction.isWellFormed(suite) && transaction.sender(suite) !== undefined
    return isSigned ? undefined : PoolResult.malformed
  }

  refusalOfGroup(transaction: Transaction): ImportResult | undefined {
    if (transaction.chainId !== this.#chainId) return PoolResult.invalidChainId
    if (transaction.groupId !== this.#groupId) return PoolResult.invalidGroupId
    return isHeartbeat(transaction) ? this.#ethereum.refusalOfHeartbeat(transaction) : undefined
  }
}
