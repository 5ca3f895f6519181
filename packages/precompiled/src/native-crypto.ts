/**
 * Cryptography for two native contracts. It is the same on standard and guomi chains.
 * @module
 */
import { type ByteText, textToUtf8, utf8ToText } from '@bcos-ts/common'

/** The cryptography that native contracts need. Its functions return `false` or `undefined` for invalid input and never throw. */
export interface NativeCrypto {
  /** The Keccak-256 hash of a message, 32 bytes. */
  keccak256(message: Uint8Array): Uint8Array
  /** The SM3 hash of a message, 32 bytes. */
  sm3(message: Uint8Array): Uint8Array
  /** Whether `r || s` (64 bytes) is the SM2 signature over the message by `x || y` (64 bytes). */
  verifySm2(signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean
  /** The 32 random bytes of a valid proof; `undefined` for an invalid one (protocol/system-contracts §13). */
  verifyVrf(claim: VrfClaim): Uint8Array | undefined
}

/** The texts of a call with a VRF proof: hexadecimal digits, and a proof of three numbers separated by `|`. */
export interface VrfClaim {
  readonly publicKey: string
  readonly input: string
  readonly proof: string
}

/** Decodes a proof from call data. Its texts end at the first NUL; `undefined` when one is not UTF-8, or begins with U+FEFF. */
export function claimOf(texts: {
  readonly publicKey: ByteText
  readonly input: ByteText
  readonly proof: ByteText
}): VrfClaim | undefined {
  const publicKey = ordinaryText(texts.publicKey)
  const input = ordinaryText(texts.input)
  const proof = ordinaryText(texts.proof)
  if (publicKey === undefined || input === undefined || proof === undefined) return undefined
  return { publicKey, input, proof }
}

function ordinaryText(bytes: ByteText): string | undefined {
  const [whole = ''] = bytes.split('\0', 1)
  const text = textToUtf8(whole)
  // Receipts of existing chains depend on the refusal of a leading U+FEFF.
  if (text.startsWith('\uFEFF')) return undefined
  // The decoder replaces invalid UTF-8, so encoding the result again gives other bytes.
  return utf8ToText(text) === whole ? text : undefined
}

/** Milliseconds for one verification on a slow processor. */
export const WORK_MS = { sm2: 0.5, vrf: 15 } as const
