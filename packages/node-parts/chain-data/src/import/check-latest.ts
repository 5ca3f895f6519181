/**
 * Checks what a node relies on at once: the nonces that refuse repeated transactions, and the newest signatures.
 * @module
 */
import { createHash } from 'node:crypto'
import { type ByteText, equalBytes, fromHex, isBcosError, textToBytes } from '@bcos-ts/common'
import {
  BLOCK_LIMIT_WINDOW,
  decodeBlock,
  type DecodedBlock,
  decodeHeader,
  decodeList,
  decodeSignatures,
  encodeList,
  encodeNonces,
  splitTransactionList,
  SystemTableName as Name,
} from '@bcos-ts/protocol/internal'
import { ImportFailedError } from '../errors.ts'
import { SignatureCheck, signsBlocks } from '../verify/signature-check.ts'
import type { HeaderCheckInit } from './check-headers.ts'

const digestOf = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex')

/** The first item of a transaction in its usual encoding. Decoding would hash it, which is too slow. */
function nonceOf(transaction: Uint8Array): Uint8Array {
  const at = 1 + Math.max(0, transaction[0]! - 0xf7)
  return transaction.subarray(at, at + 1 + Math.max(0, (transaction[at] ?? 0) - 0x80))
}

/** Methods throw `NODE_IMPORT_FAILED`. */
export class LatestCheck {
  readonly #init: HeaderCheckInit
  readonly #first: number
  /** Digests of nonces by the hash of their block. */
  readonly #nonces = new Map<string, string>()

  constructor(init: HeaderCheckInit) {
    this.#init = init
    this.#first = Math.max(1, init.chain.height - BLOCK_LIMIT_WINDOW)
  }

  /** Takes a block while it is copied, which saves reading it again. */
  note(hash: string, block: Uint8Array): void {
    this.#reading(hash, () => {
      const items = decodeList(block)
      if (items.list(0).number(6) < this.#first) return
      this.#nonces.set(
        hash,
        digestOf(encodeList(splitTransactionList(items.bytes(1)).map(nonceOf))),
      )
    })
  }

  /** Call it when the chain of headers is checked. */
  finish(): void {
    const { chain, genesis, suite } = this.#init
    for (let number = this.#first; number <= chain.height; number++) {
      const hash = this.#value(Name.numberToHash, String(number)) ?? ''
      if (!this.#nonces.has(hash)) this.note(hash, this.#block(hash))
      const stored = textToBytes(this.#value(Name.blockToNonces, String(number)) ?? '\xc0')
      if (digestOf(stored) === this.#nonces.get(hash)) continue
      if (equalBytes(stored, encodeNonces(this.#decoded(hash).block.transactions))) continue
      throw this.#failure(`the stored nonces of block ${number} are not those of its transactions`)
    }
    if (chain.height < 1 || !signsBlocks(genesis)) return
    const newest = this.#value(Name.numberToHash, String(chain.height)) ?? ''
    const [header, signatures] = this.#reading(newest, () => {
      const items = decodeList(this.#block(newest))
      return [decodeHeader(items.list(0)), decodeSignatures(items.list(3))] as const
    })
    // Whether a chain may be without signatures shows only in all its blocks, which `verify` reads.
    if (signatures.length === 0) return
    const refusal = new SignatureCheck(suite).refusal(header, fromHex(newest), signatures)
    if (refusal !== undefined) throw this.#failure(refusal)
  }

  #reading<T>(hash: string, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (!isBcosError(error)) throw error
      throw this.#failure(`the block ${hash} cannot be read (${error.message})`)
    }
  }

  #decoded(hash: string): DecodedBlock {
    return this.#reading(hash, () => decodeBlock(this.#block(hash), this.#init.suite))
  }

  #block(hash: string): Uint8Array {
    return textToBytes(this.#value(Name.hashToBlock, hash) ?? '')
  }

  #value(table: string, key: ByteText): ByteText | undefined {
    const row = this.#init.draft.select(table, key).find(({ isRemoved }) => !isRemoved)
    return row?.fields.get('value')
  }

  #failure(reason: string): ImportFailedError {
    const remedy = 'use another copy of the data, or move them away and synchronise'
    return new ImportFailedError(this.#init.dataFolder, `${reason}; ${remedy}`)
  }
}
