/**
 * Checks the arguments of byte stores, so that all of them read and refuse the same types.
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import type { ByteRange, ByteWrite } from '@bcos-ts/protocol/ports'

export const asKey = (key: Uint8Array): Uint8Array => bytesArgument(key, 'key')

export function asWrite(write: ByteWrite): ByteWrite {
  const key = asKey(write.key)
  const value = write.value === undefined ? undefined : bytesArgument(write.value, 'value')
  return key === write.key && value === write.value ? write : { key, value }
}

/** Checks a range and copies its bounds, because a range is read after the call has returned. */
export function asRange({ from, to }: ByteRange = {}): ByteRange {
  return { from: copyBound(from, 'from'), to: copyBound(to, 'to') }
}

function copyBound(bound: Uint8Array | undefined, name: string): Uint8Array | undefined {
  return bound === undefined ? undefined : new Uint8Array(bytesArgument(bound, name))
}
