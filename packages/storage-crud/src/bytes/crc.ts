import { crc32 as crc32OfZlib } from 'node:zlib'

const SLICES = 8
/** Length from which a call into native code is faster. */
const NATIVE_FROM = 512

/** Builds the lookup tables of a CRC. Table k advances a byte by k further bytes, so that one step processes eight bytes. */
function makeTables(polynomial: number): Int32Array {
  const tables = new Int32Array(256 * SLICES)
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ polynomial : crc >>> 1
    tables[byte] = crc
  }
  for (let at = 256; at < tables.length; at++) {
    const before = tables[at - 256]!
    tables[at] = (before >>> 8) ^ tables[before & 0xff]!
  }
  return tables
}

/** The polynomial of CRC-32C, the checksum in LevelDB's files, which Node's zlib does not have. */
const POLYNOMIAL_32C = 0x82f63b78
const checksum32c = checksumWith(makeTables(POLYNOMIAL_32C))
const checksum32 = checksumWith(makeTables(0xedb88320))

/** CRC-32 as in zlib. `before` is that of earlier bytes. */
export function crc32(bytes: Uint8Array, from: number, to: number, before = 0): number {
  if (to - from < NATIVE_FROM) return checksum32(bytes, from, to, before)
  return crc32OfZlib(bytes.subarray(from, to), before)
}

function checksumWith(tables: Int32Array) {
  return (bytes: Uint8Array, from: number, to: number, before: number): number => {
    let crc = ~before
    let at = from
    for (; at + SLICES <= to; at += SLICES) {
      crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
      crc =
        tables[0x700 | (crc & 0xff)]! ^
        tables[0x600 | ((crc >>> 8) & 0xff)]! ^
        tables[0x500 | ((crc >>> 16) & 0xff)]! ^
        tables[0x400 | (crc >>> 24)]! ^
        tables[0x300 | bytes[at + 4]!]! ^
        tables[0x200 | bytes[at + 5]!]! ^
        tables[0x100 | bytes[at + 6]!]! ^
        tables[bytes[at + 7]!]!
    }
    for (; at < to; at++) crc = tables[(crc ^ bytes[at]!) & 0xff]! ^ (crc >>> 8)
    return ~crc >>> 0
  }
}

const MASK_DELTA = 0xa282ead8

/** CRC-32C in the masked form that LevelDB stores, because a checksum over bytes that contain checksums would be weak. */
export function maskedCrc32c(bytes: Uint8Array): number {
  const crc = checksum32c(bytes, 0, bytes.length, 0)
  return (((crc >>> 15) | (crc << 17)) + MASK_DELTA) >>> 0
}

function unmasked(masked: number): number {
  const rotated = (masked - MASK_DELTA) >>> 0
  return ((rotated >>> 17) | (rotated << 15)) >>> 0
}

/** Whether some prefix of the bytes has this masked checksum. */
export function hasPrefixWithCrc32c(bytes: Uint8Array, masked: number): boolean {
  const wanted = unmasked(masked)
  for (let at = 0, crc = 0; at < bytes.length; at++) {
    crc = checksum32c(bytes, at, at + 1, crc)
    if (crc === wanted) return true
  }
  return false
}

/** Whether the bytes would have this masked checksum after a change of at most one bit, in them or in the checksum. */
export function isWithinOneBitOfCrc32c(bytes: Uint8Array, masked: number): boolean {
  const actual = maskedCrc32c(bytes)
  const changed = actual ^ masked
  if ((changed & (changed - 1)) === 0) return true
  // A CRC is linear: what a changed bit does to it depends only on the distance of that bit from the end.
  const syndrome = unmasked(actual) ^ unmasked(masked)
  for (let distance = 0, effect = 1; distance < 8 * bytes.length; distance++) {
    effect = effect & 1 ? (effect >>> 1) ^ POLYNOMIAL_32C : effect >>> 1
    if (effect === syndrome) return true
  }
  return false
}
