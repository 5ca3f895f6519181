/**
 * The value of a key in the RocksDB of a C++ node: its rows as a binary archive of Boost (protocol/storage-engines §3).
 * @module
 */
import { bytesToText, type ByteText, textToBytes } from '@bcos-ts/common'
import type { StoredRow } from '@bcos-ts/protocol/ports'
import type { RawRow } from '@bcos-ts/storage-crud/level'

const SIGNATURE = textToBytes('\x16\0\0\0\0\0\0\0serialization::archive')
/** After the version of the library, which differs between releases: sizes of numbers, byte order, and a class header. */
const PLATFORM = textToBytes('\x04\x08\x04\x08\x01\0\0\0\0\0\0\0\0')
const PLATFORM_AT = SIGNATURE.length + 2
/** Before the first value of each class. */
const CLASS_BYTES = 5
/** After the number of items of a list. */
const ITEM_VERSION_BYTES = 4

const [ID, NUMBER, STATUS] = [textToBytes('_id_'), textToBytes('_num_'), textToBytes('_status_')]

function hasAt(bytes: Uint8Array, at: number, part: Uint8Array): boolean {
  for (let i = 0; i < part.length; i++) if (bytes[at + i] !== part[i]) return false
  return true
}

/** Encrypted values begin otherwise. */
export const isArchive = (bytes: Uint8Array): boolean => hasAt(bytes, 0, SIGNATURE)

/**
 * Reads one value after the other, and is itself the row that it has read last. An import reads millions, so it allocates
 * nothing. Throws a RangeError for invalid bytes.
 */
export class ArchiveReader implements RawRow {
  bytes: Uint8Array = new Uint8Array(0)
  id = 0
  blockNumber = 0
  isRemoved = false
  fieldCount = 0
  readonly spans: number[] = []
  #at = 0
  #left = 0
  #classBytes = 0

  /** For bytes that {@link isArchive} accepts. Returns the number of rows. */
  open(bytes: Uint8Array): number {
    if (!hasAt(bytes, PLATFORM_AT, PLATFORM)) {
      throw new RangeError('its archive is not that of a 64-bit little-endian program')
    }
    this.bytes = bytes
    this.#at = PLATFORM_AT + PLATFORM.length
    this.#left = this.#size()
    this.#at += ITEM_VERSION_BYTES
    this.#classBytes = CLASS_BYTES
    return this.#left
  }

  nextRow(): void {
    const { bytes, spans } = this
    this.#at += this.#classBytes
    const count = this.#size()
    this.#at += ITEM_VERSION_BYTES + this.#classBytes
    this.#classBytes = 0
    let status = -1
    this.id = -1
    this.blockNumber = -1
    this.fieldCount = 0
    for (let i = 0; i < count; i++) {
      const name = this.#skipText()
      const nameBytes = this.#at - name
      const value = this.#skipText()
      if (nameBytes === 4 && hasAt(bytes, name, ID)) this.id = this.#decimal(value)
      else if (nameBytes === 5 && hasAt(bytes, name, NUMBER))
        this.blockNumber = this.#decimal(value)
      else if (nameBytes === 8 && hasAt(bytes, name, STATUS)) status = this.#decimal(value)
      else {
        const first = 4 * this.fieldCount++
        spans[first] = name
        spans[first + 1] = name + nameBytes
        spans[first + 2] = value
        spans[first + 3] = this.#at
      }
    }
    if (Math.min(this.id, this.blockNumber, status) < 0) {
      throw new RangeError('a row has no valid _id_, _num_ or _status_')
    }
    this.isRemoved = status !== 0
    if (--this.#left === 0 && this.#at !== bytes.length) {
      throw new RangeError('its archive has another length')
    }
  }

  /** The value of a field of the row. */
  field(name: Uint8Array): Uint8Array | undefined {
    const { spans, bytes } = this
    for (let at = 0; at < 4 * this.fieldCount; at += 4) {
      const isIt = name.length === spans[at + 1]! - spans[at]! && hasAt(bytes, spans[at]!, name)
      if (isIt) return bytes.subarray(spans[at + 2], spans[at + 3])
    }
    return undefined
  }

  /** A copy of the row. */
  stored(): StoredRow {
    const { id, blockNumber, isRemoved, spans, bytes } = this
    const text = (at: number): ByteText => bytesToText(bytes.subarray(spans[at], spans[at + 1]))
    const fields = new Map<string, ByteText>()
    for (let at = 0; at < 4 * this.fieldCount; at += 4) fields.set(text(at), text(at + 2))
    return { id, blockNumber, isRemoved, fields }
  }

  /** Returns its start. */
  #skipText(): number {
    const length = this.#size()
    this.#at += length
    return this.#at - length
  }

  /** A length or a count of 64 bits. Neither can exceed the remaining bytes. */
  #size(): number {
    const { bytes } = this
    const at = this.#at
    this.#at += 8
    const size =
      bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
    const high = bytes[at + 4]! | bytes[at + 5]! | bytes[at + 6]! | bytes[at + 7]!
    if (high !== 0 || size < 0 || this.#at + size > bytes.length) {
      throw new RangeError('its archive is cut off')
    }
    return size
  }

  /** -1 for other text. */
  #decimal(start: number): number {
    let value = start < this.#at ? 0 : -1
    for (let at = start; at < this.#at; at++) {
      const digit = this.bytes[at]! - 48
      if (digit < 0 || digit > 9) return -1
      value = 10 * value + digit
    }
    return value
  }
}
