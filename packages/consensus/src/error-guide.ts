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
      'A program gave `createOrderer` a position that is no member, a key twice, a hash of another length than 32 bytes, or the store of another log.',
    evidence: '`createOrderer` or `start` throws this error. Its message says which.',
    remedy:
      'Give all members the same list of distinct keys and the same `name`, and each its own position and its own store.',
  },
  CONSENSUS_VOTES_CORRUPT: {
    cause:
      "Both records of this node's own votes (`data/groupN/pbft/votes.0` and `votes.1`, for Raft in `raft`) are unreadable. A node that votes without them could contradict its earlier votes.",
    evidence: 'The node does not start: `nohup.out` ends with this code, exit code 1.',
    remedy:
      'Remove the two files and start the node: it votes again when its group has committed the next block.',
  },
  CONSENSUS_HOST_FAILED: {
    cause:
      'The disk refused a vote or a block: it is full, read-only, or the database was closed while the node used it.',
    evidence:
      'A `fatal` line in the log, `consensus stopped at height …`; the node ends with exit code 1.',
    remedy:
      'Free the disk or repair the file system, then start the node: nothing that was acknowledged is lost.',
  },
}

/** What `code` can be in the errors of this package. */
export type ConsensusErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const consensusErrorGuide: Readonly<Record<ConsensusErrorCode, ErrorGuide>> = GUIDE
