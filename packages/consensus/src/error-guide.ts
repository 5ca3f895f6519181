import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  CONSENSUS_INVALID_PACKET: {
    cause: 'A peer sent malformed bytes as a consensus packet, or an inconsistent proposal.',
    evidence:
      'The message is dropped and this reason is logged. The connection stays, and consensus continues with the others.',
    remedy:
      'Nothing on this node. If one sealer does this repeatedly, compare its release, `supported_version` and `[consensus]` keys with yours.',
  },
  CONSENSUS_INVALID_ORDERER: {
    cause:
      'A program gave `createOrderer` a position that is no member, a key twice, a hash of another length than 32 bytes, an async function where the answer is needed at once, a `sign` that does not belong to its key, or the store of another log. Or the member needs `snapshots`, or a store with `remove`.',
    evidence:
      '`createOrderer` or `start` throws this error, or `onFailure` gets it. Its message says which.',
    remedy:
      'Give all members the same list of founders, the same `name`, `protocol` and `snapshots`, and each its own key and its own store.',
  },
  CONSENSUS_VALUE_REFUSED: {
    cause:
      'A value for `order` is invalid or longer than 1 MiB, 32 MiB of values are waiting, the member does not run or was removed, or the signal was already aborted. Or a change of the members would leave too few running ones for a quorum, the member is a learner, it keeps too many idempotency keys, or its clock has passed the deadline of the key.',
    evidence: '`order` rejects at once. No member will deliver the value.',
    remedy:
      'Correct the value, start the members, or wait for earlier values. Then order it again.',
  },
  CONSENSUS_OUTCOME_UNKNOWN: {
    cause:
      'The time of `order` ran out, its signal was aborted, or the member stopped or was removed before it delivered the value. A timeout usually means that no quorum is connected.',
    evidence:
      '`order` rejects, and `details.reason` is `timeout`, `abort`, `stop` or `removal`. The group may still deliver the value.',
    remedy:
      'Repeat a `call` with the same `key` and value: it takes effect once. Without a key, order the value again only if that does no harm.',
  },
  CONSENSUS_KEY_REUSED: {
    cause: 'Two calls of an orderer have the same idempotency key and different values.',
    evidence: '`call` rejects. The first value has taken effect, and this one has not.',
    remedy:
      'Repeat a call with the same bytes, without a new time or random number in them. Give each new call a new key.',
  },
  CONSENSUS_RETRY_TOO_LATE: {
    cause:
      'A call of an orderer has the idempotency key of an earlier call whose result is no longer kept: `timeouts.keyMs` has passed, or newer results of the same member have filled 256 MiB.',
    evidence: '`call` rejects. The earlier call has taken effect, and this one has not.',
    remedy:
      'Do not repeat the call, and read the state instead. Never use a key for a second purpose. If clients retry this late, raise `timeouts.keyMs`.',
  },
  CONSENSUS_KEY_EXPIRED: {
    cause:
      'An idempotency key begins with `valid-until:` and a deadline, and the clocks of a majority of the voters have passed that deadline.',
    evidence:
      '`call` rejects. No call with this key takes effect from now on, but an earlier one may have.',
    remedy:
      'Read the state. Only if it lacks the effect, call again with a new key. If the key is new, check the clock of its client, and that the deadline is in milliseconds since 1970. If the clocks of the voters have been far ahead, use keys without a deadline until that time.',
  },
  CONSENSUS_RESULT_LOST: {
    cause:
      'A member got its own call without a key within a snapshot, or a call was repeated whose result is longer than 64 KiB or is no plain data.',
    evidence: '`call` rejects, although its value has taken effect.',
    remedy:
      'Do not repeat the call, and read the state instead. Give calls a key, and let `deliver` return short, plain data.',
  },
  CONSENSUS_READ_FAILED: {
    cause:
      'No quorum has answered a `read` in time, its signal was aborted, or the member does not run or was removed.',
    evidence: '`read` or `backup` rejects. Nothing has changed.',
    remedy: 'Repeat it, also at another member. `status()` shows who is connected.',
  },
  CONSENSUS_STATE_DIFFERS: {
    cause:
      'The members of an orderer have saved different snapshots after the same values. `deliver` or `save` depends on the time, on chance or on the member, `load` has not restored everything, or the members run different programs.',
    evidence:
      'The member stops, and `onFailure` gets this error. `details.position` is the number of values in the snapshot. `details.resultPosition` is the first position whose results of `deliver` differ, and `details.resultMembers` has the numbers of the members that differ there. The position is `null` if no compared result differs: then suspect `save`, `load`, or state that no result shows. The log since the last signed snapshot is kept.',
    remedy:
      'Repair the program, then create a new orderer with the same store: it loads the last signed snapshot and delivers the log after it again. To change what `save` returns, name both forms in `snapshots.formats`.',
  },
  CONSENSUS_STORE_DAMAGED: {
    cause:
      'A record in the store of an orderer cannot be read, or other records show that it is missing. The disk has failed, keys were removed, or `put` is not atomic and durable. A damaged snapshot causes this error only in a group of one member, because it is fetched again.',
    evidence: '`start` rejects, and `details.key` names the record. The store is unchanged.',
    remedy:
      'Keep the store. Call `removeMember` at the others, and add the member with a new key and a new store. With its old key, an empty store or an older copy could contradict its votes and lose a confirmed value.',
  },
  CONSENSUS_HISTORY_DIFFERS: {
    cause:
      'Members of an orderer have committed different batches with the same number. A member has voted after the loss of its votes, too many members have cheated, or a store is of an earlier group with the same keys and `name`.',
    evidence:
      'A member that no quorum agrees with stops, and `onFailure` gets this error. The others warn, and ignore that member.',
    remedy:
      'Keep all stores. Start a copy of each without a connection, and compare the values that they deliver. Order those that the continuing history lacks again. Then remove the stopped member, and add it with a new key and a new store.',
  },
  CONSENSUS_VOTES_CORRUPT: {
    cause:
      "No record of this member's own votes can be read. A node has them in `data/groupN/pbft/votes.0` and `votes.1`, for Raft in `raft`, or in its database server. An orderer has them in its store. A member that votes without them could contradict its earlier votes.",
    evidence:
      'The node does not start: `nohup.out` ends with this code, exit code 1. `start` of an orderer rejects.',
    remedy:
      'Wait until all other sealers run and are connected. Rename only the two files, or set a new `db_name`, and start the node. Keep the rest of `data/groupN`: it tells the node which block it may have voted on, and the node sits that block out unless no block is possible without it. An orderer, or a node with its own store of votes, would vote at once and could undo a confirmed value: remove that member from its group, and add it with a new key.',
  },
  CONSENSUS_HOST_FAILED: {
    cause:
      'The disk refused a vote or a block: it is full, read-only, or the database was closed while the node used it. In a program with `createOrderer`, the store failed, or `deliver`, `save`, `load`, `sign` or `hash` threw.',
    evidence:
      'A `fatal` line in the log, `consensus stopped at height …`; the node ends with exit code 1. An orderer passes the error to `onFailure`, or its `start` rejects with it. Its `cause` is the original exception.',
    remedy:
      'Free the disk or repair the file system, then start the node: nothing that was acknowledged is lost. For an orderer, repair the store or the program, then create a new orderer with the same store: it loads its snapshot and delivers the log after it again.',
  },
}

/** What `code` can be in the errors of this package. */
export type ConsensusErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const consensusErrorGuide: Readonly<Record<ConsensusErrorCode, ErrorGuide>> = GUIDE
