/**
 * What no committed block may contain, whoever has proposed it. Written independently of the checks of sealers.
 * @module
 */
import type { Block, BlockHeader, Transaction } from '@bcos-ts/protocol'
import { DIFFERING_GAS, ENDLESS_GAS } from './model/transaction.ts'

const BLOCKS_AHEAD_MAX = 1000n
/** Fifteen seconds, and one for the precision of status messages. */
const AHEAD_MAX_MS = 16_000

export interface ContentRulesInit {
  readonly groupId: number
  /** No honest clock has been later than this. */
  readonly latestTimeMs: () => number
}

export class ContentRules {
  readonly #init: ContentRulesInit
  /** Clients of the simulator never use a nonce again. */
  readonly #nonces = new Set<string>()

  constructor(init: ContentRulesInit) {
    this.#init = init
  }

  /** The first broken rule. Call it once for each block. `rotations`: the number of leading rotation transactions. */
  violation(
    { header, transactions }: Block,
    parent: BlockHeader | undefined,
    rotations: number,
  ): string | undefined {
    const faults = transactions.slice(rotations).map((one) => this.#faultOf(one, header.number))
    return faults.find((fault) => fault !== undefined) ?? this.#faultOfHeader(header, parent)
  }

  #faultOf(transaction: Transaction, number: number): string | undefined {
    const { nonceText, chainId, groupId, blockLimit, gas } = transaction
    if (this.#nonces.has(nonceText)) return 'repeats a nonce'
    this.#nonces.add(nonceText)
    if (chainId !== 1n) return 'has a transaction of another chain'
    if (groupId !== BigInt(this.#init.groupId)) return 'has a transaction of another group'
    if (blockLimit < BigInt(number)) return 'has an expired transaction'
    if (blockLimit >= BigInt(number) + BLOCKS_AHEAD_MAX) return 'has a premature transaction'
    if (gas === DIFFERING_GAS) return 'has a transaction with differing results'
    return gas === ENDLESS_GAS ? 'needs too much work' : undefined
  }

  #faultOfHeader(header: BlockHeader, parent: BlockHeader | undefined): string | undefined {
    const { timestamp, gasLimit, extraData } = header
    if (gasLimit !== 0n || extraData.length > 0) return 'has a forged header'
    if (parent === undefined) return undefined
    if (timestamp <= parent.timestamp) return 'is not later than its parent'
    const isAhead = Number(timestamp) > this.#init.latestTimeMs() + AHEAD_MAX_MS
    return isAhead && timestamp > parent.timestamp + 1n ? 'is from the future' : undefined
  }
}
