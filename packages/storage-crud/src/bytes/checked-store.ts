import type { ByteRange, ByteReader, ByteStore, ByteView, ByteWrite } from '@bcos-ts/protocol/ports'
import { CorruptStorageError } from '../errors.ts'
import { crc32 } from './crc.ts'
import { type Scratch, SpareScratch } from './scratch.ts'
import { asKey, asWrite } from './store-arguments.ts'

/**
 * First byte of a value with a checksum. Values of format 1 have no checksum and start with 0 or 1. The mark differs from both in at least
 * three bits, so that a damaged byte does not turn one kind of value into the other.
 */
const MARK = 0xc5
const CHECK_BYTES = 4
const HEADER_BYTES = 1 + CHECK_BYTES

/**
 * Adds a checksum over key and value to every value: `mark | CRC-32 | value`. Values without a checksum are returned
 * unchanged.
 */
export function checkedStore(inner: ByteStore): ByteStore {
  const spare = new SpareScratch()
  return {
    isUnordered: inner.isUnordered ?? false,
    start: () => inner.start(),
    stop: () => inner.stop(),
    ...checkedReader(inner),
    write: (batch) => inner.write(sealed(batch, spare)),
    view: (): ByteView => {
      const view = inner.view()
      return { ...checkedReader(view), close: () => view.close() }
    },
  }
}

function checkedReader(inner: ByteReader): ByteReader {
  return {
    get(given) {
      const key = asKey(given)
      const value = inner.get(key)
      return value === undefined ? undefined : checkedValue(key, value)
    },
    async *range(range?: ByteRange) {
      for await (const [key, value] of inner.range(range))
        yield [key, checkedValue(key, value)] as const
    },
  }
}

function* sealed(batch: Iterable<ByteWrite>, spare: SpareScratch): Iterable<ByteWrite> {
  const scratch = spare.take()
  for (const write of batch) {
    const { key, value } = asWrite(write)
    yield { key, value: value && withCheck(key, value, scratch) }
  }
  spare.release(scratch)
}

function withCheck(key: Uint8Array, value: Uint8Array, scratch: Scratch): Uint8Array {
  const end = HEADER_BYTES + value.length
  const bytes = scratch.reserve(end)
  bytes[0] = MARK
  bytes.set(value, HEADER_BYTES)
  writeCheck(bytes, crc32(key, 0, key.length, crc32(value, 0, value.length)))
  return scratch.first(end)
}

function writeCheck(bytes: Uint8Array, check: number): void {
  for (let i = 0; i < CHECK_BYTES; i++) bytes[1 + i] = check >>> (8 * i)
}

/** The value without its checksum. Throws `STORAGE_CORRUPT`. */
export function checkedValue(key: Uint8Array, value: Uint8Array): Uint8Array {
  if (value[0] !== MARK) return value
  const check = crc32(key, 0, key.length, crc32(value, HEADER_BYTES, value.length))
  for (let i = 0; i < CHECK_BYTES; i++) {
    if (value[1 + i] !== ((check >>> (8 * i)) & 0xff)) {
      throw new CorruptStorageError('(bytes)', 'the checksum of a value does not fit')
    }
  }
  return value.subarray(HEADER_BYTES)
}
