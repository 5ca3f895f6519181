import { BcosError } from '@bcos-ts/common'

/** Failures of synchronisation: a malformed packet, a different result, or a snapshot that is not the chain's. */
export type SyncErrorCode = 'SYNC_INVALID_PACKET' | 'SYNC_EXECUTION_DIFFERS' | 'SYNC_FALSE_SNAPSHOT'

/** Invalid packet of block or transaction synchronisation, or one beyond its limits. */
export class InvalidSyncPacketError extends BcosError<
  'SYNC_INVALID_PACKET',
  { readonly packet: string; readonly reason: string }
> {
  override readonly name = 'InvalidSyncPacketError'

  constructor(packet: string, reason: string, cause?: unknown) {
    super('SYNC_INVALID_PACKET', `invalid sync packet (${packet}): ${reason}`, {
      details: { packet, reason },
      cause,
    })
  }
}

/** The group has committed a block whose execution result differs on this node. This node adds no further blocks. */
export class ExecutionDiffersError extends BcosError<
  'SYNC_EXECUTION_DIFFERS',
  { readonly number: number; readonly hash: string }
> {
  override readonly name = 'ExecutionDiffersError'

  constructor(number: number, hash: string) {
    super(
      'SYNC_EXECUTION_DIFFERS',
      `block ${number} (${hash}) was committed by the group, but has another result here; this node adds no block of ` +
        'the group until its program or data are repaired and it is restarted; see bcos-ts difference',
      { details: { number, hash } },
    )
  }
}

/** Data of a peer that do not belong to the snapshot, or a snapshot that contradicts the blocks. */
export class FalseSnapshotError extends BcosError<
  'SYNC_FALSE_SNAPSHOT',
  { readonly reason: string }
> {
  override readonly name = 'FalseSnapshotError'

  constructor(reason: string, cause?: unknown) {
    super('SYNC_FALSE_SNAPSHOT', `the snapshot is false: ${reason}`, { details: { reason }, cause })
  }
}
