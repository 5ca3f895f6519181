/**
 * XXH3 with 64 bits and without a seed, the default checksum of tables from RocksDB 7.8 on.
 * That of hash-wasm starts asynchronously, and `readLevelFolder` is synchronous.
 * @module
 */
import { fromHex } from '@bcos-ts/common'

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.length)

const SECRET = viewOf(
  fromHex(
    'b8fe6c3923a44bbe7c01812cf721ad1cded46de9839097db7240a4a4b7b3671fcb79e64eccc0e578825ad07dccff7221' +
      'b8084674f743248ee03590e6813a264c3c2852bb91c300cb88d0658b1b532ea371644897a20df94e3819ef46a9deacd8' +
      'a8fa763fe39c343ff9dcbbc7c70b4f1d8a51e04bcdb45931c89f7ec9d9787364eac5ac8334d3ebc3c581a0fffa1363eb' +
      '170ddd51b7f0da49d316552629d4689e2b16be587d47a1fc8ff8b8d17ad031ce45cb3a8f95160428afd7fbcabb4b407e',
  ).slice(),
)
const PRIME_32 = 0x9e3779b1n
const PRIME_64 = 0x9e3779b185ebca87n
const FIRST_SUMS = [
  0xc2b2ae3dn,
  PRIME_64,
  0xc2b2ae3d27d4eb4fn,
  0x165667b19e3779f9n,
  0x85ebca77c2b2ae63n,
  0x85ebca77n,
  0x27d4eb2f165667c5n,
  PRIME_32,
]
const STRIPE_BYTES = 64
const STRIPES_PER_BLOCK = 16

const u64 = (value: bigint): bigint => BigInt.asUintN(64, value)
const secret = (at: number): bigint => SECRET.getBigUint64(at, true)

function fold(a: bigint, b: bigint): bigint {
  const product = a * b
  return u64(product) ^ (product >> 64n)
}

function avalanche(value: bigint): bigint {
  const mixed = u64((u64(value) ^ (u64(value) >> 37n)) * 0x165667919e3779f9n)
  return mixed ^ (mixed >> 32n)
}

/** The XXH3 hash of 64 bits. Throws a RangeError for fewer than 4 bytes, which no block of a table has. */
export function xxh3(bytes: Uint8Array): bigint {
  const [view, { length }] = [viewOf(bytes), bytes]
  if (length <= 16) return length <= 8 ? ofTiny(view, length) : ofShort(view, length)
  if (length > 240) return ofLong(view, length)
  const mix = (at: number, key: number): bigint =>
    fold(
      view.getBigUint64(at, true) ^ secret(key),
      view.getBigUint64(at + 8, true) ^ secret(key + 8),
    )
  let sum = BigInt(length) * PRIME_64
  if (length <= 128) {
    for (let at = 0; 2 * at < length; at += 16)
      sum += mix(at, 2 * at) + mix(length - 16 - at, 2 * at + 16)
    return avalanche(sum)
  }
  for (let at = 0; at < 128; at += 16) sum += mix(at, at)
  sum = avalanche(sum)
  for (let at = 128; at + 16 <= length; at += 16) sum += mix(at, at - 125)
  return avalanche(sum + mix(length - 16, 119))
}

function ofTiny(view: DataView, length: number): bigint {
  const both = (BigInt(view.getUint32(0, true)) << 32n) + BigInt(view.getUint32(length - 4, true))
  const keyed = both ^ secret(8) ^ secret(16)
  const rotated = (bits: bigint): bigint => u64(keyed << bits) | (keyed >> (64n - bits))
  const first = u64((keyed ^ rotated(49n) ^ rotated(24n)) * 0x9fb21c651e98df25n)
  const second = u64((first ^ ((first >> 35n) + BigInt(length))) * 0x9fb21c651e98df25n)
  return second ^ (second >> 28n)
}

function ofShort(view: DataView, length: number): bigint {
  const low = view.getBigUint64(0, true) ^ secret(24) ^ secret(32)
  const high = view.getBigUint64(length - 8, true) ^ secret(40) ^ secret(48)
  const swapped = view.getBigUint64(0) ^ SECRET.getBigUint64(24) ^ SECRET.getBigUint64(32)
  return avalanche(BigInt(length) + swapped + high + fold(low, high))
}

function ofLong(view: DataView, length: number): bigint {
  // What the stripes of one block add to the eight sums, as low and high halves whose carries wait.
  const halves = new Float64Array(16)
  const settled = (sum: bigint, lane: number): bigint =>
    u64(sum + BigInt(halves[2 * lane]!) + (BigInt(halves[2 * lane + 1]!) << 32n))
  let sums = FIRST_SUMS
  for (let stripe = 0; (stripe + 1) * STRIPE_BYTES < length; stripe++) {
    addStripe(halves, view, stripe * STRIPE_BYTES, 8 * (stripe % STRIPES_PER_BLOCK))
    if ((stripe + 1) % STRIPES_PER_BLOCK !== 0) continue
    sums = sums
      .map(settled)
      .map((sum, lane) => u64((sum ^ (sum >> 47n) ^ secret(128 + 8 * lane)) * PRIME_32))
    halves.fill(0)
  }
  addStripe(halves, view, length - STRIPE_BYTES, 121)
  const keyed = sums.map((sum, lane) => settled(sum, lane) ^ secret(11 + 8 * lane))
  let result = BigInt(length) * PRIME_64
  for (let lane = 0; lane < 8; lane += 2) result += fold(keyed[lane]!, keyed[lane + 1]!)
  return avalanche(result)
}

function addStripe(halves: Float64Array, view: DataView, at: number, key: number): void {
  for (let half = 0; half < 16; half += 2) {
    const low = view.getUint32(at + 4 * half, true)
    const high = view.getUint32(at + 4 * half + 4, true)
    const a = (low ^ SECRET.getUint32(key + 4 * half, true)) >>> 0
    const b = (high ^ SECRET.getUint32(key + 4 * half + 4, true)) >>> 0
    const productLow = Math.imul(a, b) >>> 0
    halves[half ^ 2]! += low
    halves[(half ^ 2) + 1]! += high
    halves[half]! += productLow
    // The error of the rounded product is far below half a unit of its high half.
    halves[half + 1]! += Math.floor((a * b - productLow) / 2 ** 32 + 0.5)
  }
}
