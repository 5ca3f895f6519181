import { bytesArgument } from '@bcos-ts/common/internal'
import { assertRoom, FACTOR_BYTES, POINT_BYTES, type PointSums } from '../point-sums.ts'
import { SECP256K1_WASM } from './binaries/secp256k1.ts'
import { wasmSource } from './load.ts'

/** Exports of `wasm/sums.ts`. The memory never grows. */
interface SumExports {
  readonly memory: { readonly buffer: ArrayBuffer }
  prepare(): void
  pointsAt(): number
  factorsAt(): number
  readPoints(slot: number, count: number): number
  sumPoints(slot: number, count: number): number
}

const source = /* @__PURE__ */ wasmSource<SumExports>(SECP256K1_WASM)

/**
 * Sums of points in WebAssembly; `undefined` where the platform has none or refuses to compile 24 KB synchronously. Each
 * result has slots of its own.
 */
export function wasmPointSums(): PointSums | undefined {
  const exports = source.instance()
  return exports && engineOf(exports)
}

/** Sums of points in WebAssembly, compiled asynchronously for the main thread of a browser. */
export async function loadWasmPointSums(): Promise<PointSums | undefined> {
  const exports = await source.load()
  return exports && engineOf(exports)
}

function engineOf(exports: SumExports): PointSums {
  exports.prepare()
  const memory = new Uint8Array(exports.memory.buffer)
  const points = exports.pointsAt()
  const factors = exports.factorsAt()
  return {
    engine: 'wasm',
    read(slot, bytes) {
      bytes = bytesArgument(bytes, 'points')
      const count = bytes.length / POINT_BYTES
      assertRoom(slot, count)
      memory.set(bytes, points)
      return exports.readPoints(slot, count) === 1
    },
    sum(slot, bytes) {
      bytes = bytesArgument(bytes, 'factors')
      const count = bytes.length / FACTOR_BYTES
      assertRoom(slot, count)
      memory.set(bytes, factors)
      if (exports.sumPoints(slot, count) !== 1) return undefined
      return memory.slice(points, points + POINT_BYTES)
    },
  }
}
