import { bytesToBigInt, Emitter, EMPTY_BYTES } from '@bcos-ts/common'
import { encodeSigned, type HashText, SEALED_BYTES_MAX, type Transaction } from '@bcos-ts/protocol'
import type { ImportResult } from '@bcos-ts/protocol/ports'
import { NO_SIGNATURE } from './suite.ts'

const VALUE_BYTES_MAX = 1 << 20
/** More than a waiting value needs beside its own bytes, in its encoding and in memory. */
const OVERHEAD_BYTES = 512
const MEMBER_BYTES_MAX = 32 << 20

const ZEROS = { gasPrice: 0n, gas: 0n, blockLimit: 0n, value: 0n, chainId: 0n, groupId: 0n }

/** PBFT orders transactions, so a value is the data of one. The nonce distinguishes equal values. */
export function encodeValue(data: Uint8Array, nonce: Uint8Array): Uint8Array {
  const fields = { ...ZEROS, nonce: bytesToBigInt(nonce), to: undefined, extraData: EMPTY_BYTES }
  return encodeSigned({ ...fields, data }, NO_SIGNATURE)
}

const costOf = ({ raw }: Transaction): number => raw.length + OVERHEAD_BYTES

/** The values that wait for a batch, with a limit for each member that sends them. */
export class ValuePool {
  readonly #isValid: (value: Uint8Array) => boolean
  readonly #waiting = new Map<HashText, { transaction: Transaction; from: number }>()
  readonly #bytesOfMember = new Map<number, number>()
  readonly #ordered = new Set<HashText>()
  readonly #added = new Emitter<Transaction>()

  constructor(isValid: (value: Uint8Array) => boolean) {
    this.#isValid = isValid
  }

  add(transaction: Transaction, from: number): boolean {
    const bytes = (this.#bytesOfMember.get(from) ?? 0) + costOf(transaction)
    if (bytes > MEMBER_BYTES_MAX || this.#waiting.has(transaction.hashText)) return false
    if (!this.#mayOrder(transaction)) return false
    this.#bytesOfMember.set(from, bytes)
    this.#waiting.set(transaction.hashText, { transaction, from })
    this.#added.emit(transaction)
    return true
  }

  markOrdered(hash: HashText): void {
    this.#ordered.add(hash)
    const { transaction, from = 0 } = this.#waiting.get(hash) ?? {}
    if (transaction === undefined) return
    this.#waiting.delete(hash)
    this.#bytesOfMember.set(from, (this.#bytesOfMember.get(from) ?? 0) - costOf(transaction))
  }

  get(hash: HashText): Transaction | undefined {
    return this.#waiting.get(hash)?.transaction
  }

  size(): number {
    return this.#waiting.size
  }

  fetch(limit: number): readonly Transaction[] {
    const batch: Transaction[] = []
    let bytes = 0
    for (const { transaction } of this.#waiting.values()) {
      bytes += transaction.raw.length
      if (batch.length === limit || bytes > SEALED_BYTES_MAX) break
      batch.push(transaction)
    }
    return batch
  }

  checkProposal(batch: readonly Transaction[]): string | undefined {
    const hashes = new Set(batch.map(({ hashText }) => hashText))
    if (hashes.size < batch.length) return 'it repeats a value'
    const bytes = batch.reduce((sum, { raw }) => sum + raw.length, 0)
    if (bytes > SEALED_BYTES_MAX) return 'it is too large'
    return batch.every((one) => this.#mayOrder(one)) ? undefined : 'a value is invalid or ordered'
  }

  onAdded(listener: (transaction: Transaction, from: undefined) => void): () => void {
    return this.#added.on((transaction) => listener(transaction, undefined))
  }

  /** The engine keeps the values that it has requested for a proposal. */
  import(): ImportResult {
    return { status: 0, reason: '' }
  }

  /** Values are not executed, so none needs too much work. */
  dropForWork(): void {}

  #mayOrder({ hashText, raw, data }: Transaction): boolean {
    const isSmall = data.length <= VALUE_BYTES_MAX && raw.length <= data.length + OVERHEAD_BYTES
    return isSmall && !this.#ordered.has(hashText) && this.#isValid(data)
  }
}
