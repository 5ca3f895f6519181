import { bytesArgument } from '@bcos-ts/common/internal'
import type { HashEngine } from '../hash.ts'

/** The message length from which OpenSSL computes SM3: its faster rounds then outweigh its more expensive call. */
const LONG_MESSAGE_BYTES = 2048

/** SM3 in WebAssembly for short messages and by OpenSSL for long ones, or the one that is available. */
export function sm3BySize(
  wasm: HashEngine | undefined,
  openssl: HashEngine | undefined,
): HashEngine | undefined {
  if (wasm === undefined || openssl === undefined) return wasm ?? openssl
  return {
    ...wasm,
    engine: `${wasm.engine}, ${openssl.engine} from ${LONG_MESSAGE_BYTES} bytes`,
    hash: (message) =>
      bytesArgument(message, 'message').length < LONG_MESSAGE_BYTES
        ? wasm.hash(message)
        : openssl.hash(message),
  }
}
