/**
 * Compression of P2P frames. The library only compresses: a literal of negative length sends its reader into an endless
 * loop.
 * @module
 */
import { decodeSnappy, messageOf } from '@bcos-ts/common'
import { compress } from 'snappyjs'
import { InvalidFrameError } from './errors.ts'

export function snappyCompress(bytes: Uint8Array): Uint8Array {
  return compress(bytes)
}

/** Throws {@link InvalidFrameError}, for a result above `bytesMax` before any allocation. */
export function snappyUncompress(block: Uint8Array, bytesMax: number): Uint8Array {
  try {
    return decodeSnappy(block, bytesMax)
  } catch (error) {
    throw new InvalidFrameError(messageOf(error))
  }
}
