import { wasmKeccak256, wasmPointSums } from '@bcos-ts/crypto/internal/wasm'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { type PointSums, portablePointSums } from '@bcos-ts/crypto/point-sums'
import { x64PointSums } from '#native-points'

let engine: PointSums | undefined
let hash: ((message: Uint8Array) => Uint8Array) | undefined

/** The fastest engine of this platform. One for each thread, because it keeps tables of a megabyte. */
export function ownPointSums(): PointSums {
  engine ??= createPointSums()
  return engine
}

/** A further engine, with slots of its own. */
export function createPointSums(): PointSums {
  return x64PointSums() ?? wasmPointSums() ?? portablePointSums()
}

/** The same result as `keccak256`, from the fastest engine of this platform. */
export function fastKeccak256(message: Uint8Array): Uint8Array {
  hash ??= wasmKeccak256()?.hash ?? keccak256
  return hash(message)
}
