/**
 * Converts signatures between r || s (64 bytes) and `SEQUENCE { INTEGER r, INTEGER s }`, the form of OpenSSL and of
 * certificates for ECDSA and SM2 (SEC 1 §C.5, GB/T 35276-2017 §7.3).
 * @module
 */
import { bytesArgument } from '@bcos-ts/common/internal'
import { assertChoice } from '../arguments.ts'
import type { Bytes } from '../bytes.ts'

function integerOf(value: Uint8Array): Uint8Array {
  let start = 0
  while (start < value.length - 1 && value[start] === 0) start++
  // A zero byte comes first when the top bit is set. Otherwise the number would be negative.
  const pad = (value[start] ?? 0) >= 0x80 ? 1 : 0
  const encoded = new Uint8Array(2 + pad + value.length - start)
  encoded[0] = 0x02
  encoded[1] = encoded.length - 2
  encoded.set(value.subarray(start), 2 + pad)
  return encoded
}

/** DER of r || s (64 bytes). The recovery id or the key that follows them on a chain is left out. */
export function signatureToDer(signature: Uint8Array): Bytes {
  signature = bytesArgument(signature, 'signature')
  assertChoice(signature.length, 'the length of the signature', [64, 65, 128])
  const r = integerOf(signature.subarray(0, 32))
  const s = integerOf(signature.subarray(32, 64))
  const der = new Uint8Array(2 + r.length + s.length)
  der[0] = 0x30
  der[1] = r.length + s.length
  der.set(r, 2)
  der.set(s, 2 + r.length)
  return der
}

/** Copies the INTEGER at `at` into 32 bytes. Returns its end, or -1 for an invalid integer. */
function readInteger(der: Uint8Array, at: number, target: Uint8Array): number {
  const length = der[at + 1] ?? 0
  if (der[at] !== 0x02 || length === 0 || length > 33) return -1
  let start = at + 2
  const end = start + length
  const first = der[start] ?? 0x80
  if (end > der.length || first >= 0x80) return -1
  if (first === 0 && length > 1) {
    if ((der[start + 1] ?? 0) < 0x80) return -1
    start++
  }
  if (end - start > 32) return -1
  target.set(der.subarray(start, end), 32 - (end - start))
  return end
}

/** r || s of strict DER with values below 2^256; `undefined` for anything else. */
export function signatureFromDer(der: Uint8Array): Bytes | undefined {
  der = bytesArgument(der, 'der')
  if (der[0] !== 0x30 || der[1] !== der.length - 2) return undefined
  const signature = new Uint8Array(64)
  const middle = readInteger(der, 2, signature.subarray(0, 32))
  if (middle < 0) return undefined
  const end = readInteger(der, middle, signature.subarray(32))
  return end === der.length ? signature : undefined
}
