/**
 * Presents any signature scheme as the suite of a chain.
 * @module
 */
import { bytesToBigInt, EMPTY_BYTES } from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import type { NodeId } from '@bcos-ts/protocol'
import type { CryptoSuite, KeyPair } from '@bcos-ts/protocol/ports'
import type { OrdererInit } from './init.ts'

/** The signature of the transactions that contain values. */
export const NO_SIGNATURE: Uint8Array = new Uint8Array(65)
/** The user's function signs, so the engine has no key. */
export const NO_KEYS: KeyPair = { secretKey: EMPTY_BYTES, publicKey: EMPTY_BYTES }

/** Node ids have 64 bytes and keys have any length, so the id of a member is its position. */
export function idOf(member: number): NodeId {
  return member.toString(16).padStart(128, '0')
}

export function memberOf(id: NodeId): number {
  return Number.parseInt(id, 16)
}

/** A promise is no answer. As a truthy value, it would accept everything. */
export const isYes = (answer: unknown): boolean => typeof answer !== 'object' && Boolean(answer)

export function suiteOf(init: OrdererInit, members: readonly Uint8Array[]): CryptoSuite {
  return {
    name: 'standard',
    signatureBytes: NO_SIGNATURE.length,
    engines: {},
    hash: (bytes) => copyOfArgument(init.hash(bytes), 'the result of hash'),
    sign: (digest) => copyOfArgument(init.sign(digest), 'the result of sign'),
    verify(signature, digest, id) {
      const publicKey = members[Number(bytesToBigInt(id))]
      try {
        return publicKey !== undefined && isYes(init.verify(signature, digest, publicKey))
      } catch {
        return false
      }
    },
    // Votes are counted by member, so a second form of a signature gains nothing.
    isWellFormed: () => true,
    // Values have no sender.
    recover: () => EMPTY_BYTES,
    address: () => new Uint8Array(20),
    keyPair: () => NO_KEYS,
  }
}
