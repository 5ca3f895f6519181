/**
 * Reads in the blocks what became of the nonce of a transaction (protocol/transactions §3). A missing receipt proves
 * nothing, because the node that answers may be behind. The content of a block is the same on every node that has it.
 * @module
 */
import { bareHex, equalBytes, isBcosError, LruMap } from '@bcos-ts/common/internal'
import {
  BLOCK_LIMIT_WINDOW,
  type CryptoSuite,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import type { MinedTransaction } from '../json/transaction.ts'
import type { GroupQueries } from './group-queries.ts'

/** Blocks that are requested at once. */
const BATCH = 8
/** The number of blocks whose nonces are cached. A leader can cancel many transactions of a client with one block, which is then read once. */
const CACHED_BLOCKS = 2 * BATCH
const NUMBERS = ['blockLimit', 'gas', 'gasPrice', 'value'] as const

/** What the chain proves about a transaction. `hash` is that of the committed transaction with its nonce. */
export type NonceUse =
  | { readonly type: 'committed' | 'replaced' | 'nonceUsed'; readonly hash: string }
  | { readonly type: 'expired' }

type Nonces = ReadonlyMap<bigint, MinedTransaction>

/** The nonces of the blocks of one group. */
export class BlockNonces {
  readonly queries: GroupQueries
  readonly #blocks = new LruMap<number, { nonces: Promise<Nonces> | undefined }>(CACHED_BLOCKS)

  constructor(queries: GroupQueries) {
    this.queries = queries
  }

  of(number: number): Promise<Nonces> {
    const entry = this.#blocks.get(number) ?? { nonces: undefined }
    this.#blocks.set(number, entry)
    return (entry.nonces ??= this.#read(number).catch((error: unknown) => {
      entry.nonces = undefined
      throw error
    }))
  }

  /** Reads the nonces of a block. Ethereum transactions are left out, because the nonce of such a transaction belongs to its sender. */
  async #read(number: number): Promise<Nonces> {
    const { transactions } = await this.queries.getFullBlock(number)
    return new Map(
      transactions.filter(({ raw }) => raw === undefined).map((one) => [one.nonce, one]),
    )
  }
}

export interface NonceSearchInit {
  readonly blocks: BlockNonces
  readonly transaction: Transaction
  readonly suite: () => Promise<CryptoSuite>
  /** The height at which the nonce was chosen, if it is known. */
  readonly signedAt: number | undefined
}

/**
 * Searches the blocks for the nonce of a transaction. The transaction can be only in the 1,000 blocks that end with its block limit. Nodes
 * remember a nonce for as many blocks, so at most one of these blocks has the nonce.
 */
export class NonceSearch {
  readonly #init: NonceSearchInit
  /** The blocks that were searched and do not have the nonce. */
  readonly #searched = new Set<number>()

  constructor(init: NonceSearchInit) {
    this.#init = init
  }

  /** What became of the nonce; `undefined` while the chain proves nothing, or when a block cannot be read. */
  async find(): Promise<NonceUse | undefined> {
    try {
      return await this.#search()
    } catch (error) {
      if (!isBcosError(error)) throw error
      return undefined
    }
  }

  async #search(): Promise<NonceUse | undefined> {
    const { blocks, transaction, signedAt = 0 } = this.#init
    const limit = Number(transaction.blockLimit)
    const height = await blocks.queries.getBlockNumber()
    const isOver = height >= limit
    const first = Math.max(1, limit - BLOCK_LIMIT_WINDOW, isOver ? 0 : signedAt)
    const open: number[] = []
    for (let number = Math.min(height, limit); number >= first; number--) {
      if (!this.#searched.has(number)) open.push(number)
    }
    while (open.length > 0) {
      const numbers = open.splice(0, BATCH)
      for (const nonces of await Promise.all(numbers.map((one) => blocks.of(one)))) {
        const user = nonces.get(transaction.nonce)
        if (user !== undefined) return { type: await this.#relationOf(user), hash: user.hash }
      }
      for (const number of numbers) this.#searched.add(number)
    }
    return isOver ? { type: 'expired' } : undefined
  }

  /**
   * How the transaction that has used the nonce relates to the searched one. The same fields with another signature have another hash and
   * the same effect, so they count as `committed`.
   */
  async #relationOf(user: MinedTransaction): Promise<'committed' | 'replaced' | 'nonceUsed'> {
    const { transaction: own, suite } = this.#init
    if (bareHex(user.hash) === own.hashText) return 'committed'
    if (bareHex(user.from) !== own.sender(await suite())) return 'nonceUsed'
    const isSame =
      NUMBERS.every((name) => user[name] === own[name]) &&
      user.groupId === own.groupId &&
      user.chainId === own.chainId &&
      bareHex(user.to) === (own.to ?? ZERO_ADDRESS) &&
      equalBytes(user.input, own.data) &&
      equalBytes(user.extraData, own.extraData)
    return isSame ? 'committed' : 'replaced'
  }
}
