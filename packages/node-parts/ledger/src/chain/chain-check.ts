import { equalBytes, isBcosError, messageOf, textToBytes, toHex } from '@bcos-ts/common/internal'
import {
  type CryptoSuite,
  decodeBlock,
  type DecodedBlock,
  type NodeId,
  SystemTableName as Name,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { assertContent } from './block-content.ts'
import { CorruptChainError } from './errors.ts'
import { FIRST_BLOCK } from './older-blocks.ts'

const HASH_BYTES = 32

/**
 * Checks the blocks of a chain from its rows in any order: that every block has the hash that it is stored under,
 * contains the transactions and receipts of its header, and that all blocks lead from the head to block 0.
 */
export class ChainCheck {
  readonly #suite: CryptoSuite
  readonly #rules: VersionRules
  readonly #onBlock: ((decoded: DecodedBlock) => void) | undefined
  /** The hash of each block, by block number. */
  readonly #hashes = new HashList()
  readonly #parents = new HashList()
  /** The sealer list of each block, by block number. Equal lists share one array. */
  readonly #sealers: (readonly NodeId[])[] = []
  readonly #sealerLists = new Map<string, readonly NodeId[]>()
  #blocks = 0
  #transactions = 0
  #first = 1

  /** `onBlock` receives each block whose content is checked. */
  constructor(
    { suite, rules }: { readonly suite: CryptoSuite; readonly rules: VersionRules },
    onBlock?: (decoded: DecodedBlock) => void,
  ) {
    this.#onBlock = onBlock
    this.#suite = suite
    this.#rules = rules
  }

  get blocks(): number {
    return this.#blocks
  }

  get transactions(): number {
    return this.#transactions
  }

  /** The chain must have every block from this number on. A node that joined from a snapshot gets older blocks later. */
  get first(): number {
    return this.#first
  }

  /** Checks and records the block that these rows store. Rows of other tables are ignored. Throws `LEDGER_CORRUPT`. */
  add({ table, key, rows }: RowsOfKey): void {
    if (table === Name.currentState && key === FIRST_BLOCK) {
      this.#first = Number(rows.at(-1)?.fields.get('value'))
    }
    if (table !== Name.hashToBlock) return
    const decoded = this.#decode(key, textToBytes(rows.at(-1)?.fields.get('value') ?? ''))
    if (toHex(decoded.hash) !== key) {
      const { number } = decoded.block.header
      throw new CorruptChainError(`block ${number}: its hash is not that of its header`)
    }
    this.#note(decoded)
  }

  /** Adds an encoded block, and returns its number. Throws `LEDGER_CORRUPT`. */
  addBlock(bytes: Uint8Array): number {
    const decoded = this.#decode('of a peer', bytes)
    this.#note(decoded)
    return decoded.block.header.number
  }

  #note({ block, hash }: DecodedBlock): void {
    const { header, transactions } = block
    const { number } = header
    assertContent(block, this.#suite, this.#rules)
    this.#hashes.set(number, hash)
    this.#parents.set(number, header.parentHash)
    this.#sealers[number] = this.#shared(header.sealerList)
    this.#blocks += 1
    this.#transactions += transactions.length
    this.#onBlock?.({ block, hash })
  }

  hashOf(number: number): Uint8Array | undefined {
    return this.#hashes.get(number)
  }

  /** The list of sealers in the header of a block. Blocks with equal lists return the same array. */
  sealersOf(number: number): readonly NodeId[] {
    return this.#sealers[number] ?? []
  }

  /** Throws `LEDGER_CORRUPT` when a block is missing, or does not follow the one before it. */
  finish(height: number, headHash: Uint8Array): void {
    const number = this.firstWrong(height, headHash)
    if (number === undefined) return
    if (this.#hashes.get(number) === undefined) {
      throw new CorruptChainError(`block ${number} is missing`)
    }
    throw new CorruptChainError(`block ${number} is not the parent of block ${number + 1}`)
  }

  /**
   * The highest block that is missing or is not the parent of the next one; `undefined` when all blocks lead from the
   * head to block 0, or to {@link first} while older ones are not there yet.
   */
  firstWrong(height: number, headHash: Uint8Array): number | undefined {
    let expected = headHash
    const end = this.#first > 1 ? Math.min(this.#first, height) : 0
    for (let number = height; number >= end; number--) {
      const hash = this.#hashes.get(number)
      if (hash === undefined || !equalBytes(hash, expected)) return number
      expected = this.#parents.get(number) ?? expected
    }
    return undefined
  }

  #shared(list: readonly NodeId[]): readonly NodeId[] {
    const text = list.join()
    const known = this.#sealerLists.get(text)
    if (known !== undefined) return known
    this.#sealerLists.set(text, list)
    return list
  }

  #decode(name: string, bytes: Uint8Array): DecodedBlock {
    try {
      return decodeBlock(bytes, this.#suite)
    } catch (error) {
      if (!isBcosError(error)) throw error
      throw new CorruptChainError(`block ${name} cannot be read (${messageOf(error)})`, error)
    }
  }
}

/** Hashes by block number. A map would need ten times the memory. */
class HashList {
  #bytes = new Uint8Array(1024 * HASH_BYTES)
  #isSet = new Uint8Array(1024)

  set(number: number, hash: Uint8Array): void {
    if (number >= this.#isSet.length) {
      const length = 2 * (number + 1)
      const [bytes, isSet] = [new Uint8Array(length * HASH_BYTES), new Uint8Array(length)]
      bytes.set(this.#bytes)
      isSet.set(this.#isSet)
      this.#bytes = bytes
      this.#isSet = isSet
    }
    this.#bytes.set(hash, number * HASH_BYTES)
    this.#isSet[number] = 1
  }

  get(number: number): Uint8Array | undefined {
    if (this.#isSet[number] !== 1) return undefined
    return this.#bytes.subarray(number * HASH_BYTES, (number + 1) * HASH_BYTES)
  }
}
