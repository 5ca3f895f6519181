import { bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import type { CHash, Hash } from '@noble/hashes/utils.js'

/** Makes a hash of @noble/hashes take the same bytes, and throw the same errors, as the other engines. */
export function checkedHash<T extends Hash<T>>(hash: CHash<T>): CHash<T> {
  const atOnce = (message: unknown) => hash(bytesArgument(message, 'message'))
  return Object.assign(atOnce, hash, { create: () => checkedStream(hash.create()) })
}

function checkedStream<T extends Hash<T>>(stream: T): T {
  const methods: T = Object.getPrototypeOf(stream)
  const open = (): T => {
    if (!Reflect.get(stream, 'destroyed')) return stream
    throw new InvalidArgumentError('the hash', 'has ended: create another one after digest()')
  }
  stream.update = (message) => methods.update.call(open(), bytesArgument(message, 'message'))
  stream.digest = () => methods.digest.call(open())
  stream.clone = () => checkedStream(methods.clone.call(stream))
  return stream
}
