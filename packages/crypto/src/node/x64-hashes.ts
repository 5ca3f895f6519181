import { equalBytes } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { HashEngine } from '../hash.ts'
import { hashMany, hashOneByOne, lengthsArgument } from '../many.ts'
import type { NativeHash } from './x64-ecdsa.ts'

/** The message lengths of the self-test: more messages than lanes, with lengths around the blocks of 64 and 136 bytes. */
const TESTED_LENGTHS = Uint32Array.of(0, 1, 135, 136, 137, 64, 300, 272, 271, 32, 55, 56)
/** Minimum size of an input for the native hash. For fewer bytes, a call of native code costs more than it saves. */
const SHORT_BYTES = 256
/** The longest message that a length of 32 bits describes. */
const LENGTH_MAX = 0xffff_ffff

/**
 * Gives batches and long messages to a hash of the x64 engine, and the rest to `short`, a tested engine. Returns
 * `undefined` where that hash is missing or its results differ.
 */
export function withNativeHash(
  short: HashEngine,
  native: NativeHash | undefined,
  name = 'x64 (native)',
): HashEngine | undefined {
  if (native === undefined) return undefined
  // Reused buffers for single calls. A copy through them is cheaper than passing new small arrays, which Node.js moves out of its heap
  // before native code sees them.
  const one = { length: new Uint32Array(1), digest: new Uint8Array(32) }
  const engine: Required<HashEngine> = {
    engine: `${short.engine}, ${name} from ${SHORT_BYTES} bytes`,
    hash(message) {
      message = bytesArgument(message, 'message')
      if (message.length < SHORT_BYTES || message.length > LENGTH_MAX) return short.hash(message)
      one.length[0] = message.length
      native(message, one.length, one.digest)
      return one.digest.slice()
    },
    hashMany(messages, lengths) {
      messages = bytesArgument(messages, 'messages')
      lengths = lengthsArgument(lengths, messages)
      if (messages.length < SHORT_BYTES) return hashMany(short, messages, lengths)
      const digests = new Uint8Array(32 * lengths.length)
      native(messages, lengths, digests)
      return digests
    },
  }
  const total = TESTED_LENGTHS.reduce((sum, length) => sum + length)
  const messages = Uint8Array.from({ length: total }, (_, i) => i % 251)
  const expected = hashOneByOne(short, messages, TESTED_LENGTHS)
  const isRight =
    equalBytes(engine.hashMany(messages, TESTED_LENGTHS), expected) &&
    equalBytes(engine.hash(messages), short.hash(messages))
  return isRight ? engine : undefined
}
