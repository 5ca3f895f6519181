/**
 * The receipts of a block, encoded once for its root, its storage and the thread that pushes them.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/common/crypto'
import { distinctReceipts } from '../distinct-receipts.ts'
import { hashAdjacent } from '../hash-each.ts'
import type { Receipt } from '../receipt.ts'
import { DEFAULT_RULES, type VersionRules } from '../version.ts'
import { writeReceipt } from './receipt.ts'
import { RlpWriter } from './rlp-writer.ts'

const writer = new RlpWriter()
/** Has only the list whose bytes are in the writer. It is weak, so that a large one is freed with its block. */
let latest = new WeakMap<readonly Receipt[], ReceiptList>()

/** Valid until the next one is made. Equal receipts share their bytes. */
export class ReceiptList {
  /** For each receipt, its position among the distinct ones. */
  readonly positions: readonly number[]
  /** Of all receipts, without the header of a list. */
  readonly byteLength: number
  readonly #hasRemainGas: boolean
  readonly #bytes: Uint8Array
  readonly #starts: Uint32Array
  readonly #lengths: Uint32Array

  constructor(receipts: readonly Receipt[], rules: VersionRules) {
    const { distinct, positions } = distinctReceipts(receipts)
    const starts = new Uint32Array(distinct.length)
    const lengths = new Uint32Array(distinct.length)
    latest = new WeakMap()
    writer.clear()
    distinct.forEach((receipt, at) => {
      starts[at] = writer.length
      writeReceipt(writer, receipt, rules)
      lengths[at] = writer.length - starts[at]
    })
    this.positions = positions
    this.byteLength = positions.reduce((sum, at) => sum + lengths[at]!, 0)
    this.#hasRemainGas = rules.receiptHasRemainGas
    this.#bytes = writer.lend((bytes) => bytes)
    this.#starts = starts
    this.#lengths = lengths
    latest.set(receipts, this)
  }

  /** For receipts that have not changed since their root was computed. */
  static ofExecuted(receipts: readonly Receipt[], rules: VersionRules): ReceiptList {
    const known = latest.get(receipts)
    const isSame = known !== undefined && known.#hasRemainGas === rules.receiptHasRemainGas
    return isSame ? known : new ReceiptList(receipts, rules)
  }

  /** The hashes of the distinct receipts, 32 bytes each. */
  digests(suite: CryptoSuite): Uint8Array {
    return hashAdjacent(this.#bytes, this.#lengths, suite)
  }

  /** Writes {@link byteLength} bytes. */
  write(into: Uint8Array, start: number): void {
    const { length } = this.#lengths
    if (length === this.positions.length) return into.set(this.#bytes, start)
    const distinct = Array.from({ length }, (_, at) => this.encodingAt(at))
    let end = start
    this.positions.forEach((at) => {
      into.set(distinct[at]!, end)
      end += this.#lengths[at]!
    })
  }

  /** Takes one of the {@link positions}. */
  encodingAt(position: number): Uint8Array {
    const start = this.#starts[position]!
    return this.#bytes.subarray(start, start + this.#lengths[position]!)
  }
}

/** Stays valid, because it has no bytes. */
export const NO_RECEIPTS: ReceiptList = /* @__PURE__ */ new ReceiptList([], DEFAULT_RULES)
