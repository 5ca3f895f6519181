import { toHex } from '@bcos-ts/common'
import { TraceTooLargeError } from '../errors.ts'

/** Of the JSON text of all traces of one request. */
const TEXT_BYTES_MAX = 128 * 1024 * 1024
/** The names and fixed fields of a frame, log, account or slot. */
const ITEM_BYTES = 200

export const hex = (bytes: Uint8Array): string => `0x${toHex(bytes)}`

export const quantity = (value: bigint | number): string => `0x${value.toString(16)}`

export const word = (value: bigint): string => `0x${value.toString(16).padStart(64, '0')}`

/** Limits the memory of traces: little gas pays for passing the same large data again and again. */
export class TraceBudget {
  #bytes = 0

  /** Counts an item with so many bytes of data. For places where an error must not be thrown. */
  add(bytes: number): void {
    this.#bytes += ITEM_BYTES + 2 * bytes
  }

  /** The same. Throws `EXECUTOR_TRACE_TOO_LARGE`. */
  spend(bytes: number): void {
    this.add(bytes)
    if (this.#bytes > TEXT_BYTES_MAX) throw new TraceTooLargeError(TEXT_BYTES_MAX)
  }
}
