import { BcosError, type ErrorDetails, messageOf } from '@bcos-ts/common/internal'
import type { ConsensusErrorCode } from './error-guide.ts'

export type { ConsensusErrorCode }

/** Base class of the errors of this package. Tell them apart by `code`. */
export class ConsensusError<
  TCode extends ConsensusErrorCode = ConsensusErrorCode,
  TDetails extends ErrorDetails = ErrorDetails,
> extends BcosError<TCode, TDetails> {
  override readonly name = 'ConsensusError'
}

/** Bytes from a peer that are no packet of consensus; `part` is the first that does not fit. */
export class InvalidPacketError extends ConsensusError<
  'CONSENSUS_INVALID_PACKET',
  { readonly part: string; readonly reason: string }
> {
  constructor(part: string, reason: string, cause?: unknown) {
    super('CONSENSUS_INVALID_PACKET', `invalid consensus packet, ${part}: ${reason}`, {
      details: { part, reason },
      cause,
    })
  }
}

/**
 * Records of own votes exist, but none can be read. Taking part without them could break an earlier promise,
 * so the engine does not start.
 */
export class CorruptVotesError extends ConsensusError<
  'CONSENSUS_VOTES_CORRUPT',
  { readonly records: number }
> {
  constructor(records: number, cause?: unknown) {
    super(
      'CONSENSUS_VOTES_CORRUPT',
      `no record of this member's own votes can be read (${records} found). On a node, wait until all other sealers run and are ` +
        'connected, rename only the files votes.0 and votes.1 or set a new db_name, and start it: it sits out the block that it may ' +
        'have voted on. An orderer, or a node with its own store of votes, would vote at once: remove that member from its group, ' +
        'and add it with a new key',
      { details: { records }, cause },
    )
  }
}

/** The members, the hash or the store of `createOrderer` cannot be used. */
export class InvalidOrdererError extends ConsensusError<
  'CONSENSUS_INVALID_ORDERER',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super('CONSENSUS_INVALID_ORDERER', `this member cannot order values: ${reason}`, {
      details: { reason },
    })
  }
}

/** `order` has not proposed its value, so no member will deliver it. */
export class ValueRefusedError extends ConsensusError<
  'CONSENSUS_VALUE_REFUSED',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown) {
    super('CONSENSUS_VALUE_REFUSED', `the value was not proposed: ${reason}`, {
      details: { reason },
      cause,
    })
  }
}

/** `order` has proposed its value, and no longer waits for it. */
export class OutcomeUnknownError extends ConsensusError<
  'CONSENSUS_OUTCOME_UNKNOWN',
  { readonly reason: 'timeout' | 'abort' | 'stop' | 'removal' }
> {
  constructor(reason: 'timeout' | 'abort' | 'stop' | 'removal', cause?: unknown, hint?: string) {
    super(
      'CONSENSUS_OUTCOME_UNKNOWN',
      `the wait for a value has ended (${reason}); the group may still deliver it${hint === undefined ? '' : `. ${hint}`}`,
      { details: { reason }, cause },
    )
  }
}

/** An earlier call has used this idempotency key for another value. The new value is not delivered. */
export class KeyReusedError extends ConsensusError<'CONSENSUS_KEY_REUSED'> {
  constructor() {
    super(
      'CONSENSUS_KEY_REUSED',
      'an earlier call has used this key for another value, so this value is not delivered; repeat a call with the same bytes, and give a new call a new key',
      { details: {} },
    )
  }
}

/** A call with this idempotency key has taken effect so long ago that its result is gone. The new value is not delivered. */
export class RetryTooLateError extends ConsensusError<'CONSENSUS_RETRY_TOO_LATE'> {
  constructor() {
    super(
      'CONSENSUS_RETRY_TOO_LATE',
      'an earlier call with this key has taken effect, and its result is no longer kept, so this value is not delivered; read the state, and give only a new call a new key',
      { details: {} },
    )
  }
}

/** The deadline of an idempotency key has passed. No call with it is delivered any more. */
export class KeyExpiredError extends ConsensusError<'CONSENSUS_KEY_EXPIRED'> {
  constructor() {
    super(
      'CONSENSUS_KEY_EXPIRED',
      'the deadline of this key has passed, so no call with it is delivered any more; read the state to learn whether an earlier one has taken effect',
      { details: {} },
    )
  }
}

/** A call has taken effect, but this member does not have its result. */
export class ResultLostError extends ConsensusError<
  'CONSENSUS_RESULT_LOST',
  { readonly reason: string }
> {
  constructor(reason: string) {
    super(
      'CONSENSUS_RESULT_LOST',
      `the call has taken effect, but this member lacks its result, because ${reason}; do not repeat it, and read the state instead`,
      { details: { reason } },
    )
  }
}

/** `read` or `backup` has no result. It has changed nothing. */
export class ReadFailedError extends ConsensusError<
  'CONSENSUS_READ_FAILED',
  { readonly reason: string }
> {
  constructor(reason: string, cause?: unknown, hint?: string) {
    super(
      'CONSENSUS_READ_FAILED',
      `the read has ended without a result (${reason}); repeat it, also at another member${hint === undefined ? '' : `. ${hint}`}`,
      { details: { reason }, cause },
    )
  }
}

/** The numbers of the members whose results of `deliver` first differ from those of this member at one position. */
export interface ResultDifference {
  readonly position: number
  readonly members: readonly number[]
}

/** A text such as `first at position 3 from those of member 1 and member 2`. */
export function describeDifferences(differences: readonly ResultDifference[]): string {
  return differences
    .map(
      ({ position, members }) =>
        `first at position ${position} from those of member ${members.join(' and member ')}`,
    )
    .join(', and ')
}

/** So many members have signed other snapshots that no quorum can agree with this one. */
export class StateDiffersError extends ConsensusError<
  'CONSENSUS_STATE_DIFFERS',
  {
    readonly position: number
    readonly members: number
    /** The first position whose results of `deliver` differ, or `null` if none is known. */
    readonly resultPosition: number | null
    /** The numbers of the members whose results differ at that position, such as `0,1,3`. */
    readonly resultMembers: string
    /** Each position with its members, such as `2:3 7:0,1`. A member that cheats can take the first place, but hides no other. */
    readonly differingResults: string
  }
> {
  /** `differences` begins with the lowest position. */
  constructor(position: number, members: number, differences: readonly ResultDifference[] = []) {
    const [first] = differences
    const results = first
      ? `, and its results of deliver differ ${describeDifferences(differences)}`
      : ''
    const details = {
      position,
      members,
      resultPosition: first?.position ?? null,
      resultMembers: first?.members.join() ?? '',
      differingResults: differences.map((one) => `${one.position}:${one.members.join()}`).join(' '),
    }
    super(
      'CONSENSUS_STATE_DIFFERS',
      `after ${position} values, the snapshot of this member differs from that of ${members} others${results}; make deliver and save ` +
        'depend on the values alone, and start it again. To change what save returns, use snapshots.formats',
      { details },
    )
  }
}

/** A record in the store of an orderer cannot be read, or is missing. The member does not start. */
export class StoreDamagedError extends ConsensusError<
  'CONSENSUS_STORE_DAMAGED',
  { readonly key: string }
> {
  constructor(key: string, problem: 'damaged' | 'missing', cause?: unknown) {
    super(
      'CONSENSUS_STORE_DAMAGED',
      `the record ${key} in the store of this member is ${problem}; keep the store as it is, remove this member at the ` +
        'others, and add it with a new key and a new store',
      { details: { key }, cause },
    )
  }
}

/** Other members of an orderer have committed other batches than this one, and no quorum agrees with it. */
export class HistoryDiffersError extends ConsensusError<
  'CONSENSUS_HISTORY_DIFFERS',
  { readonly batch: number }
> {
  constructor(batch: number, witness: string) {
    super(
      'CONSENSUS_HISTORY_DIFFERS',
      `the log of this member up to batch ${batch} contradicts ${witness}; keep all stores, because each history may ` +
        'have confirmed values that the other lacks',
      { details: { batch } },
    )
  }
}

/** The disk, the ledger or the `deliver` of an orderer failed; the engine has stopped before it could say what it could not keep. */
export class HostFailedError extends ConsensusError<
  'CONSENSUS_HOST_FAILED',
  { readonly action: string; readonly height: number }
> {
  constructor(action: string, height: number, cause: unknown) {
    super(
      'CONSENSUS_HOST_FAILED',
      `consensus stopped at height ${height}: ${action} failed (${messageOf(cause)}); repair the cause and restart`,
      { details: { action, height }, cause },
    )
  }
}
