import type { ErrorGuide } from '@bcos-ts/common'
import type { ChainErrorCode } from './chain/errors.ts'
import type { GroupStoppedError } from './errors.ts'
import type { SyncErrorCode } from './sync/errors.ts'

export type LedgerErrorCode = ChainErrorCode | SyncErrorCode | GroupStoppedError['code']

/** Cause and remedy for each error code of this package. */
export const ledgerErrorGuide: Readonly<Record<LedgerErrorCode, ErrorGuide>> = {
  LEDGER_OTHER_GENESIS: {
    cause:
      'The genesis block in the data folder differs from `group.N.genesis`. The file was changed, the folder belongs to another chain, or an older release has stored that block without knowing an extension of the file.',
    evidence:
      'The node does not start; both genesis hashes are in the message, in `nohup.out` and in the log. Exit code 1.',
    remedy:
      'Restore the genesis file that all members of the group have. For a new chain, or if an older release has never joined this group, use an empty data folder.',
  },
  LEDGER_CORRUPT: {
    cause: 'Stored blocks, transactions and receipts are inconsistent.',
    evidence: '`the stored chain is damaged: …` at the start, or when the block is read.',
    remedy:
      'Stop the node. Rename the folder of the database in `data/groupN`, or set a new `db_name`, and keep the votes and documents. The node then downloads the blocks; a group with one node needs a backup. Check the disk.',
  },
  LEDGER_NOT_NEXT_BLOCK: {
    cause:
      'A block does not extend the head of the chain: it arrived twice, or a peer sent another one.',
    evidence: 'Inside the node; the log says `block cannot be added` when synchronisation met it.',
    remedy: 'Nothing: nothing was written, and the right block is requested again.',
  },
  LEDGER_BLOCK_PENDING: {
    cause:
      'The node joined its group from a snapshot a short time ago. It takes part already, and downloads the older blocks in the background.',
    evidence:
      'The message contains the lowest block that the node has. The log shows `Older blocks` with the number of missing ones.',
    remedy:
      'Ask another node for the block, or wait. If the number of missing blocks does not decrease, connect the node to members that have all blocks.',
  },
  LEDGER_GROUP_STOPPED: {
    cause:
      'A block was committed by the group while this node was stopping it. The block was not written.',
    evidence: 'In the log while a node or a group stops.',
    remedy: 'Nothing: the block comes from the peers after the next start.',
  },
  SYNC_EXECUTION_DIFFERS: {
    cause:
      'A block that a quorum has signed has another state root, receipts root or hash when this node executes it: its program has another rule than the group, its data are damaged, or parallel execution differs from serial execution.',
    evidence:
      'One line in the log at level error, and a reminder every half an hour. `bcos-ts why-stuck` says `halted`; `data/groupN/difference-<height>.json`, `bcos-ts difference` and JSON-RPC `getExecutionDifference` show the first different receipt and row. The height does not increase; everything else continues.',
    remedy:
      'Read the report (docs/guides/execution-differs.md). Upgrade the program, or remove `data/groupN` and synchronise again, then start the node: it executes the block again.',
  },
  SYNC_FALSE_SNAPSHOT: {
    cause:
      'A peer sent a piece with another content than its hash, or a snapshot that contradicts the blocks of the group.',
    evidence:
      'Log at level warn: `False snapshot: the peer is not asked again`, with the node id of the peer.',
    remedy:
      'Nothing on this node: it uses other peers, or executes the blocks. Check the disk and the release of that peer.',
  },
  SYNC_INVALID_PACKET: {
    cause: 'A peer sent an invalid packet of block and transaction synchronisation.',
    evidence: 'Log at level debug: `invalid packet`, with the node id of the peer.',
    remedy:
      'Nothing on this node. If this repeats with the same peer, compare its release and `supported_version`.',
  },
}
