/**
 * A snapshot is the state of the application in parts, and a manifest. The manifest has the hashes of the parts and the
 * orderer's own state: `[log id, header of the last batch, log state, size, [hash, …]]`. From log format 2 on, the size of the kept calls follows, which end the bytes. A certificate is the manifest
 * with the signatures of a quorum: `[manifest, [[member, signature], …]]`.
 * @module
 */
import { equalBytes, fromHex, sleep, toHex } from '@bcos-ts/common/internal'
import {
  type BlockHeader,
  decodeHeader,
  decodeList,
  encodeBytes,
  encodeHeader,
  encodeInteger,
  encodeList,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import type { SavedState } from './application.ts'
import { stringsOf } from './bundle.ts'
import type { Context } from './context.ts'
import { decodeLogState, encodeLogState, type LogState } from './log-state.ts'

export const PART_BYTES: number = 1 << 19
/** The number of parts that are hashed before yielding to the event loop. */
const PARTS_IN_A_TURN = 16
const SIGNATURES_MAX = 10_000

export interface Manifest {
  readonly bytes: Uint8Array
  readonly hash: Uint8Array
  readonly logId: Uint8Array
  readonly header: BlockHeader
  readonly state: LogState
  readonly size: number
  readonly callsSize: number
  readonly partHashes: readonly Uint8Array[]
}

export interface Certificate extends Manifest {
  readonly signatures: ReadonlyMap<NodeId, Uint8Array>
}

/** The part of a certificate that the check of its signatures needs. */
export type SignedManifest = Pick<Certificate, 'bytes' | 'hash' | 'header' | 'signatures'>

export function partOf(data: Uint8Array, index: number): Uint8Array {
  return data.subarray(index * PART_BYTES, (index + 1) * PART_BYTES)
}

export function isPartOf(
  { partHashes }: Manifest,
  { index, part }: { readonly index: number; readonly part: Uint8Array },
  { keyring }: Context,
): boolean {
  const expected = partHashes[index]
  return expected !== undefined && equalBytes(keyring.suite.hash(part), expected)
}

export async function manifestOf(
  { data, callsSize }: SavedState,
  { header, state }: Pick<Manifest, 'header' | 'state'>,
  context: Context,
): Promise<Manifest> {
  const { logId, keyring, timers } = context
  const partHashes: Uint8Array[] = []
  for (let index = 0; index * PART_BYTES < data.length; index++) {
    partHashes.push(keyring.suite.hash(partOf(data, index)))
    if (partHashes.length % PARTS_IN_A_TURN === 0) await sleep(timers, 0)
  }
  const bytes = encodeList([
    encodeBytes(logId),
    encodeHeader(header),
    encodeLogState(state),
    encodeInteger(data.length),
    encodeList(partHashes.map(encodeBytes)),
    ...(state.format === 1 ? [] : [encodeInteger(callsSize)]),
  ])
  const hash = keyring.suite.hash(bytes)
  return { bytes, hash, logId, header, state, size: data.length, callsSize, partHashes }
}

/** What a member signs for the manifest with this hash. */
export function snapshotDigest(batch: number, hash: Uint8Array, context: Context): Uint8Array {
  return context.keyring.digest('snapshot', context.logId, encodeInteger(batch), hash)
}

export function encodeCertificate({ bytes, signatures }: Certificate): Uint8Array {
  const rows = [...signatures].map(([id, signature]) =>
    encodeList([fromHex(id), signature].map(encodeBytes)),
  )
  return encodeList([bytes, encodeList(rows)])
}

/** Decodes a certificate as far as the check of its signatures needs, without checking them. Throws a typed error for malformed bytes. */
export function decodeSignedManifest(certificate: Uint8Array, context: Context): SignedManifest {
  const items = decodeList(certificate, 2)
  const rows = items.list(1, SIGNATURES_MAX)
  const signatures = rows.items.map((_, i) => rows.list(i, 2))
  return {
    bytes: items.raw(0),
    hash: context.keyring.suite.hash(items.raw(0)),
    header: decodeHeader(items.list(0).list(1)),
    signatures: new Map(signatures.map((row) => [toHex(row.bytes(0)), row.bytes(1)])),
  }
}

/** Decodes the rest of a manifest. That can take long, so verify the signatures of a peer's manifest first. */
export function certificateOf(signed: SignedManifest, context: Context): Certificate {
  const manifest = decodeList(signed.bytes)
  return {
    ...signed,
    logId: manifest.bytes(0),
    state: decodeLogState(manifest.list(2), context),
    size: manifest.number(3),
    callsSize: manifest.length > 5 ? manifest.number(5) : 0,
    partHashes: stringsOf(manifest.list(4)),
  }
}

/** The manifest with its valid signatures only, if they are those of a quorum of the members after its batch. */
export function verifyCertificate(
  certificate: SignedManifest,
  members: readonly NodeId[],
  context: Context,
): SignedManifest | undefined {
  const digest = snapshotDigest(certificate.header.number, certificate.hash, context)
  const signatures = new Map<NodeId, Uint8Array>()
  for (const id of members) {
    const signature = certificate.signatures.get(id)
    if (signature && context.keyring.verify(signature, digest, id)) signatures.set(id, signature)
  }
  const isEnough = signatures.size >= context.protocol.quorum(members.length)
  return isEnough ? { ...certificate, signatures } : undefined
}
