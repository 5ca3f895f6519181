/**
 * The record layer (RFC 5246 §6, GB/T 38636-2020 §6.3): parts of up to 16 KiB, encrypted with SM4.
 * @module
 */
import { concatBytes, EMPTY_BYTES, isBcosError, type RandomSource } from '@bcos-ts/common/internal'
import type { GcmCipher } from '@bcos-ts/crypto/internal/sm4-gcm'
import type { LinkFailedError } from '../failure.ts'
import { Alert, refusal } from './alert.ts'
import { BLOCK_BYTES, type RecordEngine } from './engine-ports.ts'
import type { DirectionKeys } from './key-schedule.ts'
import type { Profile, Suite } from './profile.ts'

export const RecordType = { changeCipherSpec: 20, alert: 21, handshake: 22, data: 23 } as const

const HEADER_BYTES = 5
export const CONTENT_BYTES_MAX = 16_384
const RECORD_BYTES_MAX = CONTENT_BYTES_MAX + 2048
const MAC_BYTES = 32
/** Block size of SM3. */
const HASH_BLOCK_BYTES = 64
/** Part of the nonce of GCM that each record contains. */
const NONCE_BYTES = 8
const TAG_BYTES = 16
/** Sequence number, type, version and length: what is authenticated besides the content. */
const HEAD_BYTES = 13

export interface TlsRecord {
  readonly type: number
  readonly body: Uint8Array
}

/** The header of a record with the given content. */
export function encodeHeader(
  version: number,
  type: number,
  content: readonly Uint8Array[],
): Uint8Array {
  const length = content.reduce((sum, part) => sum + part.length, 0)
  return Uint8Array.of(type, version >> 8, version, length >> 8, length)
}

/** Splits received bytes into records. Buffers less than one record. */
export class RecordReader {
  readonly #profile: Profile
  #rest: Uint8Array = EMPTY_BYTES
  #isFirst = true

  constructor(profile: Profile) {
    this.#profile = profile
  }

  push(bytes: Uint8Array): readonly TlsRecord[] {
    const all = this.#rest.length === 0 ? bytes : concatBytes(this.#rest, bytes)
    const records: TlsRecord[] = []
    let at = 0
    while (all.length - at >= HEADER_BYTES) {
      const type = all[at]!
      this.#checkVersion(all[at + 1]! * 256 + all[at + 2]!)
      const length = all[at + 3]! * 256 + all[at + 4]!
      if (length > RECORD_BYTES_MAX) {
        throw refusal('a record is too long', Alert.recordOverflow)
      }
      const end = at + HEADER_BYTES + length
      if (end > all.length) break
      records.push({ type, body: all.subarray(at + HEADER_BYTES, end) })
      at = end
      this.#isFirst = false
    }
    this.#rest = at === all.length ? EMPTY_BYTES : new Uint8Array(all.subarray(at))
    return records
  }

  #checkVersion(found: number): void {
    const { protocol, version } = this.#profile
    // The first record of TLS may have any version of TLS 1.
    if (found === version || (this.#isFirst && version >> 8 === 3 && found >> 8 === 3)) return
    const isOther = this.#isFirst && (found >> 8 === 3 || found >> 8 === 1)
    const reason = isOther
      ? `the peer uses ${found >> 8 === 3 ? 'TLS' : 'TLCP'} instead of ${protocol}`
      : `the peer does not speak ${protocol}`
    throw refusal(reason, Alert.protocolVersion)
  }
}

/** One direction of an encrypted link. */
export interface RecordCipher {
  /** The encrypted content, in parts, so that large records are copied once. */
  encrypt(record: TlsRecord, random: RandomSource): readonly Uint8Array[]
  /** Uses one alert for all errors. */
  decrypt(record: TlsRecord): TlsRecord
}

export function recordCipher(
  engine: RecordEngine,
  keys: DirectionKeys,
  suite: Pick<Profile, 'version'> & Pick<Suite, 'mode'>,
): RecordCipher {
  const Cipher = suite.mode === 'gcm' ? GcmRecordCipher : CbcRecordCipher
  return new Cipher(engine, keys, suite.version)
}

/** Numbers the records of one direction. */
class Sequence {
  readonly #version: number
  #next = 0n

  constructor(version: number) {
    this.#version = version
  }

  /** The authenticated head of the next record. */
  head(type: number, length: number): Uint8Array {
    const head = new Uint8Array(HEAD_BYTES)
    const view = new DataView(head.buffer)
    view.setBigUint64(0, this.#next++)
    view.setUint8(8, type)
    view.setUint16(9, this.#version)
    view.setUint16(11, length)
    return head
  }
}

/** SM4-CBC over an HMAC with SM3. */
class CbcRecordCipher implements RecordCipher {
  readonly #engine: RecordEngine
  readonly #keys: DirectionKeys
  readonly #sequence: Sequence

  constructor(engine: RecordEngine, keys: DirectionKeys, version: number) {
    this.#engine = engine
    this.#keys = keys
    this.#sequence = new Sequence(version)
  }

  encrypt({ type, body }: TlsRecord, random: RandomSource): readonly Uint8Array[] {
    const mac = this.#engine.hmac(this.#keys.mac, this.#sequence.head(type, body.length), body)
    const length = body.length + MAC_BYTES
    const padding = BLOCK_BYTES - (length % BLOCK_BYTES)
    const plain = new Uint8Array(length + padding).fill(padding - 1, length)
    plain.set(body)
    plain.set(mac, body.length)
    const iv = random.bytes(BLOCK_BYTES)
    return [iv, this.#engine.encryptCbc(this.#keys.cipher, iv, plain)]
  }

  /**
   * Does the same number of steps for every padding, valid or not, and hashes the same number of blocks, so that its time
   * does not reveal the cause of an error.
   */
  decrypt({ type, body }: TlsRecord): TlsRecord {
    const isWhole = body.length >= 4 * BLOCK_BYTES && body.length % BLOCK_BYTES === 0
    if (!isWhole) throw badRecord()
    const iv = body.subarray(0, BLOCK_BYTES)
    const plain = this.#engine.decryptCbc(this.#keys.cipher, iv, body.subarray(BLOCK_BYTES))
    const longest = plain.length - MAC_BYTES - 1
    const paddingByte = plain.at(-1) ?? 0
    let fault = paddingByte > longest ? 1 : 0
    const padding = fault === 0 ? paddingByte : 0
    for (let i = 1; i <= Math.min(256, plain.length); i++) {
      const isPadding = i <= padding + 1 ? 0xff : 0
      fault |= (plain[plain.length - i]! ^ padding) & isPadding
    }
    const length = longest - padding
    const content = plain.subarray(0, length)
    const head = this.#sequence.head(type, length)
    const expected = this.#engine.hmac(this.#keys.mac, head, content)
    this.#spend(hashBlocks(longest) - hashBlocks(length))
    for (let i = 0; i < MAC_BYTES; i++) fault |= expected[i]! ^ plain[length + i]!
    if (fault !== 0) throw badRecord()
    return { type, body: checkedContent(content) }
  }

  /** Hashes the blocks that the padding has saved. The call itself takes time too, so it is always made. */
  #spend(blocks: number): void {
    this.#engine.hmac(this.#keys.mac, new Uint8Array(HASH_BLOCK_BYTES * blocks))
  }
}

/** Blocks of the inner hash of an HMAC over a head and content, whose padding has at least 9 bytes. */
function hashBlocks(contentBytes: number): number {
  return Math.ceil((HEAD_BYTES + contentBytes + 9) / HASH_BLOCK_BYTES)
}

/** SM4-GCM. The nonce is the sequence number, so it never repeats. */
class GcmRecordCipher implements RecordCipher {
  readonly #cipher: GcmCipher
  readonly #salt: Uint8Array
  readonly #sequence: Sequence

  constructor(engine: RecordEngine, { cipher, salt }: DirectionKeys, version: number) {
    this.#cipher = engine.gcm.withKey(cipher)
    this.#salt = salt
    this.#sequence = new Sequence(version)
  }

  encrypt({ type, body }: TlsRecord): readonly Uint8Array[] {
    const head = this.#sequence.head(type, body.length)
    const nonce = head.subarray(0, NONCE_BYTES)
    return [nonce, this.#cipher.seal(concatBytes(this.#salt, nonce), body, head)]
  }

  decrypt({ type, body }: TlsRecord): TlsRecord {
    const length = body.length - NONCE_BYTES - TAG_BYTES
    if (length < 0) throw badRecord()
    const nonce = concatBytes(this.#salt, body.subarray(0, NONCE_BYTES))
    const head = this.#sequence.head(type, length)
    try {
      const content = this.#cipher.open(nonce, body.subarray(NONCE_BYTES), head)
      return { type, body: checkedContent(content) }
    } catch (error) {
      if (isBcosError(error, 'CRYPTO_CIPHER')) throw badRecord()
      throw error
    }
  }
}

function checkedContent(content: Uint8Array): Uint8Array {
  if (content.length <= CONTENT_BYTES_MAX) return content
  throw refusal('a record is too long', Alert.recordOverflow)
}

function badRecord(): LinkFailedError {
  return refusal('a record is damaged', Alert.badRecordMac)
}
