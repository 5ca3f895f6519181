/**
 * Shared parts of Ethereum's precompiled contracts, for all chain versions.
 * @module
 */
import { bytesToBigInt, concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'

/** Cryptographic functions of the contracts. They return `undefined` for invalid input. */
export interface EthereumCrypto {
  readonly keccak256: (message: Uint8Array) => Uint8Array
  readonly sha256: (message: Uint8Array) => Uint8Array
  readonly ripemd160: (message: Uint8Array) => Uint8Array
  /** Public key (64 bytes) of a secp256k1 signature r || s || v of 65 bytes. */
  readonly recoverSecp256k1: (signature: Uint8Array, digest: Uint8Array) => Uint8Array | undefined
  readonly bn254Add: (input: Uint8Array) => Uint8Array | undefined
  readonly bn254Mul: (input: Uint8Array) => Uint8Array | undefined
  readonly bn254Pairing: (input: Uint8Array) => Uint8Array | undefined
  /** The compression function F of BLAKE2 (EIP-152), for an input of 213 bytes. */
  readonly blake2F: (input: Uint8Array) => Uint8Array | undefined
  /** The curves for groups with the extension `ethereum`, such as `osakaCurves` of `@bcos-ts/crypto/node`. */
  readonly osaka?: OsakaCrypto | undefined
}

/** The curves of Osaka. Inputs have the length and encoding of their contracts, and `undefined` means an invalid one. */
export interface OsakaCrypto {
  /** Verifies a KZG proof (EIP-4844). The input is z, y, commitment and proof, without the versioned hash. */
  readonly verifyKzg: (input: Uint8Array) => boolean
  /** Verifies a signature on the curve P-256 (EIP-7951). */
  readonly verifyP256: (input: Uint8Array) => boolean
  /** Adds two points of G1 on BLS12-381. EIP-2537 defines this function and the other `bls…` functions. */
  readonly blsAddG1: (input: Uint8Array) => Uint8Array | undefined
  readonly blsAddG2: (input: Uint8Array) => Uint8Array | undefined
  readonly blsSumG1: (input: Uint8Array) => Uint8Array | undefined
  readonly blsSumG2: (input: Uint8Array) => Uint8Array | undefined
  readonly blsMapG1: (input: Uint8Array) => Uint8Array | undefined
  readonly blsMapG2: (input: Uint8Array) => Uint8Array | undefined
  readonly blsPairing: (input: Uint8Array) => Uint8Array | undefined
}

export interface EthereumContract {
  readonly gas: (input: Uint8Array) => bigint
  /** The real cost of a call of this contract, in gas of ordinary instructions. */
  readonly work: (input: Uint8Array) => number
  readonly run: (input: Uint8Array) => Uint8Array | undefined
}

export const WORD_BYTES = 32

/** Bytes `[from, from + length)`, with zeros after the end of the input. */
export function slice(input: Uint8Array, from: number, length: number): Uint8Array {
  const part = new Uint8Array(length)
  part.set(input.subarray(Math.min(from, input.length), Math.min(from + length, input.length)))
  return part
}

export const wordAt = (input: Uint8Array, index: number): bigint =>
  bytesToBigInt(slice(input, WORD_BYTES * index, WORD_BYTES))

export const leftPadded = (bytes: Uint8Array): Uint8Array =>
  concatBytes(new Uint8Array(WORD_BYTES - bytes.length), bytes)

/**
 * The price of a precompiled contract: its gas, and its work as `factor` times that gas. The factor is needed because gas prices assume
 * native code.
 */
export function priced(
  gas: EthereumContract['gas'],
  factor: number,
): Omit<EthereumContract, 'run'> {
  return { gas, work: (input) => factor * Number(gas(input)) }
}

/** Half the order of secp256k1. Ethereum's own contract also accepts larger values of s. */
export const LARGEST_S = 0x7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0n

/** The contract `ecrecover`. An invalid signature gives an empty result and not a failure. `hash` converts the key to an address. */
export function recover(
  crypto: EthereumCrypto,
  hash: (message: Uint8Array) => Uint8Array = crypto.keccak256,
): EthereumContract['run'] {
  return (input) => {
    const v = wordAt(input, 1)
    if ((v !== 27n && v !== 28n) || wordAt(input, 3) > LARGEST_S) return EMPTY_BYTES
    const signature = concatBytes(slice(input, 64, 64), Uint8Array.of(Number(v - 27n)))
    const key = crypto.recoverSecp256k1(signature, slice(input, 0, WORD_BYTES))
    return key === undefined ? EMPTY_BYTES : leftPadded(hash(key).subarray(12))
  }
}
