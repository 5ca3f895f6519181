/**
 * The earlier keys of an owner or auditor. Each change stores the old key, encrypted for the new one.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  equalBytes,
  fromHex,
  toHex,
  utf8,
} from '@bcos-ts/common'
import { copyOfArgument } from '@bcos-ts/common/internal'
import { keccak256 } from '@bcos-ts/crypto/keccak256'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BASE, modulo, pointBytes, readPoint, scalarBytes, times, ZERO } from '../curve/points.ts'
import { bytesOf, type HiddenAssetReader, readAuditor } from '../hidden/contract.ts'
import { publicViewingKey, secretOf } from '../hidden/keys.ts'
import { findSettlementAccount } from './settlement-account.ts'

/** An account, or with the zero address the auditor. */
interface KeyPlace {
  readonly asset: string
  readonly owner: string
}

export interface KeyHolder extends KeyPlace {
  readonly viewingKey: Uint8Array
}

interface KeyChange {
  readonly blockNumber: number
  readonly oldKey: Uint8Array
  readonly newKey: Uint8Array
  /** Empty when the old key was lost. */
  readonly link: Uint8Array
}

/** The present viewing key of a holder, and the earlier ones that it opens. */
export interface KeyRing {
  readonly hasSettlement: boolean
  /** By default for the present key. */
  secretFor(publicKey?: Uint8Array): Uint8Array | undefined
}

/** Newest first. `undefined` in a group without the extension. */
export async function readKeyChanges(
  contract: HiddenAssetReader,
  { asset, owner }: KeyPlace,
): Promise<readonly KeyChange[] | undefined> {
  const settlement = await findSettlementAccount(contract, asset, owner)
  if (settlement === undefined) return undefined
  const changes: KeyChange[] = []
  for (let index = settlement.keyChanges - 1; index >= 0; index--) {
    const [block, oldKey, newKey, link] = await contract.read({
      signature: 'keyChangeAt(string,address,uint256)',
      values: [asset, owner, index],
      outputs: ['uint256', 'bytes', 'bytes', 'bytes'],
    })
    changes.push({
      blockNumber: Number(block),
      oldKey: bytesOf(oldKey),
      newKey: bytesOf(newKey),
      link: bytesOf(link),
    })
  }
  return changes
}

/** Follows the changes of a viewing key back, from the key that the holder has. */
export async function readKeyRing(
  contract: HiddenAssetReader,
  holder: KeyHolder,
): Promise<KeyRing> {
  const own = publicViewingKey(holder.viewingKey)
  const present = holder.owner === ZERO_ADDRESS ? await readAuditor(contract, holder.asset) : own
  const changes = await readKeyChanges(contract, holder)
  const secrets = secretsOf(changes ?? [], holder.viewingKey)
  return {
    hasSettlement: changes !== undefined,
    secretFor: (publicKey = present) => secrets.get(toHex(publicKey)),
  }
}

/** The keys that this key of an auditor has replaced in these assets, for `auditedAmounts`. */
export async function earlierAuditorKeys(
  contract: HiddenAssetReader,
  assets: Iterable<string>,
  viewingKey: Uint8Array,
): Promise<readonly Uint8Array[]> {
  viewingKey = copyOfArgument(viewingKey, 'viewingKey')
  const keys: Uint8Array[] = []
  for (const asset of new Set(assets)) {
    const changes = await readKeyChanges(contract, { asset, owner: ZERO_ADDRESS })
    keys.push(...[...secretsOf(changes ?? [], viewingKey).values()].slice(1))
  }
  return keys
}

/** By their public keys. The chain cannot check a link, so a wrong one is skipped. */
function secretsOf(changes: readonly KeyChange[], viewingKey: Uint8Array): Map<string, Uint8Array> {
  const secrets = new Map([[toHex(publicViewingKey(viewingKey)), viewingKey]])
  for (const { oldKey, newKey, link } of changes) {
    const known = secrets.get(toHex(newKey))
    const old = known && modulo(bytesToBigInt(linked(link, known, oldKey)))
    if (old !== undefined && equalBytes(pointBytes(times(BASE, old)), oldKey))
      secrets.set(toHex(oldKey), scalarBytes(old))
  }
  return secrets
}

/** Turns the old private key into a link, and back. */
export function linked(
  bytes: Uint8Array,
  newKey: Uint8Array,
  oldPublicKey: Uint8Array,
): Uint8Array {
  return masked(bytes, keccak256(concatBytes(utf8('bcos-ts key link v1'), newKey, oldPublicKey)))
}

export function masked(bytes: Uint8Array, mask: Uint8Array): Uint8Array {
  return bytes.map((byte, at) => byte ^ (mask[at] ?? 0))
}

/** 32 bytes that only the holders of two viewing keys can compute, by Diffie and Hellman's method. */
export function sharedSecret(
  viewingKey: Uint8Array,
  other: Uint8Array,
  purpose: Uint8Array,
): Uint8Array {
  const point = times(readPoint(other) ?? ZERO, secretOf(viewingKey))
  return keccak256(concatBytes(utf8('bcos-ts shared secret v1'), pointBytes(point), purpose))
}

/** What the proof of a change is bound to. */
export function changeContext(
  { asset, owner }: KeyPlace,
  changes: number,
  link: Uint8Array,
): Uint8Array {
  const count = bigIntToBytes(BigInt(changes), 8)
  return concatBytes(fromHex(owner), count, Uint8Array.of(link.length), link, utf8(asset))
}
