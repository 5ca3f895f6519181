/**
 * Compares the rows that follow from blocks with the blocks: hashes by number, nonces, and places of transactions.
 *
 * Rows come in any order, so each block keeps only sums of digests. A transaction that is in the chain twice has one row,
 * so a different sum of places is only a suspicion, which further passes decide.
 * @module
 */
import { createHash, randomUUID } from 'node:crypto'
import { bytesToText, type ByteText, textToBytes, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { CorruptChainError } from '@bcos-ts/ledger/internal'
import {
  decodeBlock,
  type DecodedBlock,
  encodeNonces,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import { settledTransactions } from '@bcos-ts/protocol/internal/ethereum'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'

const DIGEST_BYTES = 6
const MODULUS = 2 ** (8 * DIGEST_BYTES)
const SUSPECTS_PER_PASS = 200
/** The node reads a missing row as this empty list. */
const NO_NONCES = '\xc0'

type Digests = Readonly<Record<'ofBlock' | 'ofRow', number[]>>

const differs = ({ ofBlock, ofRow }: Digests, number: number): boolean =>
  ofBlock[number] !== (ofRow[number] ?? 0)

export interface IndexRange {
  readonly first: number
  readonly height: number
  /** The same rows again. */
  readonly reopen: () => Promise<AsyncIterable<RowsOfKey>>
}

/** The row that the node reads. */
const fieldsOf = ({ rows }: RowsOfKey) => rows.find(({ isRemoved }) => !isRemoved)?.fields

function placeOf(one: RowsOfKey): { readonly number: number; readonly index: number } | undefined {
  const fields = one.table === Name.txHashToBlock ? fieldsOf(one) : undefined
  return fields && { number: Number(fields.get('value')), index: Number(fields.get('index')) }
}

export class IndexCheck {
  readonly #suite: CryptoSuite
  /** Unknown to whoever made the rows, who therefore cannot choose some with the same sum. */
  readonly #salt = randomUUID()
  /** Digests by number. In a series of backups a key can come again, and then replaces the earlier one. */
  readonly #hashes: Digests = { ofBlock: [], ofRow: [] }
  readonly #nonces: Digests = { ofBlock: [], ofRow: [] }
  /** By number: digests from the block, minus those of the stored rows. */
  readonly #places: number[] = []

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  addBlock({ block, hash }: DecodedBlock): void {
    const { header, transactions } = block
    const { number } = header
    this.#hashes.ofBlock[number] = this.#digest(toHex(hash))
    this.#nonces.ofBlock[number] = this.#digest(bytesToText(encodeNonces(transactions)))
    for (const [hashText, index] of settledTransactions(block)) {
      this.#count(number, this.#digest(`${index} ${hashText}`))
    }
  }

  add(one: RowsOfKey): void {
    const { table, key } = one
    const place = placeOf(one)
    if (place !== undefined) {
      this.#count(place.number, -this.#digest(`${place.index} ${key}`))
    } else if (table === Name.numberToHash || table === Name.blockToNonces) {
      const value = fieldsOf(one)?.get('value')
      if (value === undefined || String(Number(key)) !== key) return
      const { ofRow } = table === Name.numberToHash ? this.#hashes : this.#nonces
      ofRow[Number(key)] = this.#digest(value)
    }
  }

  /** Throws `LEDGER_CORRUPT`. */
  async finish(range: IndexRange, hashOf: (number: number) => string): Promise<void> {
    const suspects: string[] = []
    for (let number = range.first; number <= range.height; number++) {
      if (differs(this.#hashes, number)) throw wrongRow(Name.numberToHash, `block ${number}`)
      if (differs(this.#nonces, number)) throw wrongRow(Name.blockToNonces, `block ${number}`)
      if (this.#places[number]) suspects.push(hashOf(number))
    }
    for (let at = 0; at < suspects.length; at += SUSPECTS_PER_PASS) {
      await this.#comparePlaces(new Set(suspects.slice(at, at + SUSPECTS_PER_PASS)), range)
    }
  }

  /** A row that points to a block outside of `hashes` is judged with that block. */
  async #comparePlaces(hashes: ReadonlySet<string>, range: IndexRange): Promise<void> {
    const blocks = new Map<number, ReadonlyMap<number, string>>()
    for await (const { table, key, rows } of await range.reopen()) {
      if (table !== Name.hashToBlock || !hashes.has(key)) continue
      const bytes = textToBytes(rows.at(-1)?.fields.get('value') ?? '')
      const { block } = decodeBlock(bytes, this.#suite)
      const places = settledTransactions(block).map(([hash, index]) => [index, hash] as const)
      blocks.set(block.header.number, new Map(places))
    }
    const unlisted = new Set([...blocks.values()].flatMap((places) => Array.from(places.values())))
    for await (const one of await range.reopen()) {
      const place = placeOf(one)
      if (place === undefined) continue
      const { number, index } = place
      if (blocks.has(number) && blocks.get(number)?.get(index) !== one.key) {
        throw wrongRow(Name.txHashToBlock, `transaction ${JSON.stringify(one.key.slice(0, 64))}`)
      }
      const isJudged = Number.isInteger(number) && number >= range.first && number <= range.height
      if (isJudged) unlisted.delete(one.key)
    }
    for (const hash of unlisted) throw wrongRow(Name.txHashToBlock, `transaction "${hash}"`)
  }

  #count(number: number, digest: number): void {
    this.#places[number] = ((this.#places[number] ?? 0) + digest) % MODULUS
  }

  #digest(text: ByteText): number {
    if (text === NO_NONCES) return 0
    const hash = createHash('sha256').update(this.#salt).update(text, 'latin1')
    return hash.digest().readUIntBE(0, DIGEST_BYTES)
  }
}

const wrongRow = (table: string, what: string): CorruptChainError =>
  new CorruptChainError(`the row of ${what} in table ${table} is missing or was changed`)
