import { toHex } from '@bcos-ts/common'
import { TraceTooLargeError } from '../errors.ts'
import type { StopReason } from '../world.ts'

/** Maximum size of the JSON text of all traces of one request. */
const TEXT_BYTES_MAX = 64 * 1024 * 1024
/** Estimated size of the names and fixed fields of one frame, log, account or slot in JSON. */
const ITEM_BYTES = 200

/** The error text of each stop reason, in geth's words. A revert has none, because it is not the failure of an instruction. */
export const STOP_TEXTS: Readonly<Partial<Record<StopReason, string>>> = {
  outOfGas: 'out of gas',
  badInstruction: 'invalid opcode',
  badJump: 'invalid jump destination',
  stackOverflow: 'stack limit reached',
  stackUnderflow: 'stack underflow',
  invalidMemoryAccess: 'return data out of bounds',
  staticViolation: 'write protection',
  permissionDenied: 'permission denied',
  invalidInput: 'invalid input of a precompiled contract',
}

export const hex = (bytes: Uint8Array): string => `0x${toHex(bytes)}`

export const quantity = (value: bigint | number): string => `0x${value.toString(16)}`

export const word = (value: bigint): string => `0x${value.toString(16).padStart(64, '0')}`

/** Limits the memory of traces. The gas limit does not, because passing the same large data again and again costs little gas. */
export class TraceBudget {
  readonly #bytesMax: number
  #bytes = 0

  constructor(bytesMax: number = TEXT_BYTES_MAX) {
    this.#bytesMax = bytesMax
  }

  /**
   * Adds an item with this many bytes of data to the size of the trace, without checking the limit.
   * Use it where no error may be thrown.
   */
  add(bytes: number): void {
    this.#bytes += ITEM_BYTES + 2 * bytes
  }

  /** Like {@link add}, but throws `EXECUTOR_TRACE_TOO_LARGE` when the limit is exceeded. */
  spend(bytes: number): void {
    this.add(bytes)
    if (this.#bytes > this.#bytesMax) throw new TraceTooLargeError(this.#bytesMax)
  }
}
