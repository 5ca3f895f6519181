/**
 * Key schedule: SM2 key agreement (GB/T 32918.3), and the derivation of TLS 1.2 with SM3 (protocol/national-tls §1,
 * GB/T 38636-2020 §6.5).
 * @module
 */
import { concatBytes, utf8 } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { agreedPoint } from '@bcos-ts/crypto/internal/agreement'
import { sm2Z } from '@bcos-ts/crypto/internal/sm2'
import {
  type Sm2Multiplier,
  portableSm2Multiplier,
  sm2Kdf,
} from '@bcos-ts/crypto/internal/sm2-encryption'
import { Alert, refusal } from './alert.ts'
import type { RecordEngine } from './engine-ports.ts'
import type { Suite } from './profile.ts'

export const PRE_MASTER_BYTES = 48
const MASTER_BYTES = 48
const CIPHER_KEY_BYTES = 16
const FINISHED_BYTES = 12
const HASH_BYTES = 32
/** Lengths of the other keys of one direction. The nonce of GCM starts with `salt`. */
const LENGTHS = { cbc: { mac: 32, salt: 0 }, gcm: { mac: 0, salt: 4 } } as const

export type { KeyPair }

export interface Agreement {
  readonly own: { readonly encryption: KeyPair; readonly ephemeral: KeyPair }
  /** Public keys. */
  readonly peer: { readonly encryption: Uint8Array; readonly ephemeral: Uint8Array }
  /** Whether this side is side A of the standard. */
  readonly isInitiator: boolean
}

export function preMasterSecret(
  { own, peer, isInitiator }: Agreement,
  multiplier: Pick<Sm2Multiplier, 'multiply'> = portableSm2Multiplier,
): Uint8Array {
  const shared = agreedPoint(
    { static: own.encryption, ephemeral: own.ephemeral },
    { static: peer.encryption, ephemeral: peer.ephemeral },
    multiplier,
  )
  if (shared === undefined)
    throw refusal(
      'a key is not a point of the curve, or gives no common key',
      Alert.illegalParameter,
    )
  const ownZ = sm2Z(own.encryption.publicKey)
  const peerZ = sm2Z(peer.encryption)
  const identities = isInitiator ? [ownZ, peerZ] : [peerZ, ownZ]
  return sm2Kdf(concatBytes(shared, ...identities), PRE_MASTER_BYTES)
}

/** The pseudo-random function of TLS 1.2 (RFC 5246 §5). */
function expand(
  engine: RecordEngine,
  secret: Uint8Array,
  {
    label,
    seed,
    length,
  }: { readonly label: string; readonly seed: Uint8Array; readonly length: number },
): Uint8Array {
  const start = concatBytes(utf8(label), seed)
  const pieces: Uint8Array[] = []
  let a = engine.hmac(secret, start)
  for (let made = 0; made < length; made += HASH_BYTES) {
    pieces.push(engine.hmac(secret, a, start))
    a = engine.hmac(secret, a)
  }
  return concatBytes(...pieces).subarray(0, length)
}

export interface Randoms {
  readonly client: Uint8Array
  readonly server: Uint8Array
}

export function masterSecret(
  engine: RecordEngine,
  preMaster: Uint8Array,
  { client, server }: Randoms,
): Uint8Array {
  return expand(engine, preMaster, {
    label: 'master secret',
    seed: concatBytes(client, server),
    length: MASTER_BYTES,
  })
}

export interface DirectionKeys {
  /** Empty for GCM. */
  readonly mac: Uint8Array
  readonly cipher: Uint8Array
  /** Empty for CBC. */
  readonly salt: Uint8Array
}

export interface SessionKeys {
  readonly client: DirectionKeys
  readonly server: DirectionKeys
}

export function sessionKeys(
  engine: RecordEngine,
  master: Uint8Array,
  { client, server, mode }: Randoms & Pick<Suite, 'mode'>,
): SessionKeys {
  const { mac, salt } = LENGTHS[mode]
  const lengths = [mac, mac, CIPHER_KEY_BYTES, CIPHER_KEY_BYTES, salt, salt]
  const block = expand(engine, master, {
    label: 'key expansion',
    seed: concatBytes(server, client),
    length: lengths.reduce((sum, length) => sum + length, 0),
  })
  let at = 0
  const next = (length: number): Uint8Array => block.subarray(at, (at += length))
  const [clientMac, serverMac] = [next(mac), next(mac)]
  const [clientKey, serverKey] = [next(CIPHER_KEY_BYTES), next(CIPHER_KEY_BYTES)]
  return {
    client: { mac: clientMac, cipher: clientKey, salt: next(salt) },
    server: { mac: serverMac, cipher: serverKey, salt: next(salt) },
  }
}

/** Content of a Finished message: a digest of the handshake. */
export function finishedOf(
  engine: RecordEngine,
  master: Uint8Array,
  by: { readonly isClient: boolean; readonly transcript: Uint8Array },
): Uint8Array {
  const label = by.isClient ? 'client finished' : 'server finished'
  return expand(engine, master, { label, seed: engine.hash(by.transcript), length: FINISHED_BYTES })
}
