import { compareBytes, equalBytes, isBcosError, messageOf, utf8 } from '@bcos-ts/common/internal'
import type {
  ByteRange,
  ByteReader,
  ByteStore,
  ByteView,
  ByteWrite,
  StoreCipher,
} from '@bcos-ts/protocol/ports'
import { CorruptStorageError, NotEncryptedError, WrongDataKeyError } from '../errors.ts'
import { asKey, asRange, asWrite } from './store-arguments.ts'

export type { StoreCipher }

/**
 * The only readable key of an encrypted database. Its value depends on the data key, so that a wrong one is noticed. It collides with no
 * row, because no table has an empty name.
 */
export const ENCRYPTION_MARK: Uint8Array = utf8('\0encrypted')

/**
 * Encrypts keys and values, and detects changed ones. Ranges return the entries in any order. `place` is the folder or
 * address of the database, for error messages.
 */
export function encryptedStore(inner: ByteStore, cipher: StoreCipher, place: string): ByteStore {
  return {
    isUnordered: true,
    start: async () => {
      await inner.start()
      try {
        await checkMark(inner, cipher, place)
      } catch (error) {
        await inner.stop()
        throw error
      }
    },
    stop: () => inner.stop(),
    ...encryptedReader(inner, cipher),
    write: (batch) => inner.write(sealed(batch, cipher)),
    view: (): ByteView => {
      const view = inner.view()
      return { ...encryptedReader(view, cipher), close: () => view.close() }
    },
  }
}

async function checkMark(inner: ByteStore, cipher: StoreCipher, place: string): Promise<void> {
  const expected = cipher.hide(ENCRYPTION_MARK)
  const mark = inner.get(ENCRYPTION_MARK)
  if (mark !== undefined) {
    if (!equalBytes(mark, expected)) throw new WrongDataKeyError(place)
    return
  }
  for await (const _ of inner.range()) throw new NotEncryptedError(place)
  await inner.write([{ key: ENCRYPTION_MARK, value: expected }])
}

function encryptedReader(inner: ByteReader, cipher: StoreCipher): ByteReader {
  return {
    get(key) {
      const value = inner.get(cipher.hide(asKey(key)))
      return value === undefined ? undefined : opened(value, cipher).value
    },
    async *range(range?: ByteRange) {
      const { from, to } = asRange(range)
      for await (const [key, value] of inner.range()) {
        if (equalBytes(key, ENCRYPTION_MARK)) continue
        const entry = opened(value, cipher)
        const isBefore = from !== undefined && compareBytes(entry.name, from) < 0
        if (isBefore || (to !== undefined && compareBytes(entry.name, to) >= 0)) continue
        yield [entry.name, entry.value] as const
      }
    },
  }
}

function opened(value: Uint8Array, cipher: StoreCipher): ReturnType<StoreCipher['open']> {
  try {
    return cipher.open(value)
  } catch (error) {
    if (!isBcosError(error)) throw error
    throw new CorruptStorageError('(encrypted)', messageOf(error), error)
  }
}

function* sealed(batch: Iterable<ByteWrite>, cipher: StoreCipher): Iterable<ByteWrite> {
  for (const write of batch) {
    const { key, value } = asWrite(write)
    yield {
      key: cipher.hide(key),
      value: value === undefined ? undefined : cipher.seal({ name: key, value }),
    }
  }
}
