import type { ErrorGuide } from '@bcos-ts/common'

const NO_START =
  'The node does not start; the last line of `nohup.out` contains the error, exit code 1.'

const GUIDE = {
  NODE_KEY_MANAGER: {
    cause:
      '`storage_security` is enabled, but the key manager cannot be reached, or does not know the `cipher_data_key`.',
    evidence: `${NO_START} The node waits a minute for a key manager that is not reachable; the log shows this.`,
    remedy:
      'Start the key manager with the super key with which `cipher_data_key` was created, and check `key_manager_ip` and `key_manager_port`.',
  },
  NODE_BACKUP_RUNNING: {
    cause:
      'A running node reads one backup of a group at a time, so that it keeps its disk and processor for blocks. `backup`, `export` and `verify` of the same node were started together.',
    evidence: 'The command shows it and ends with exit code 1.',
    remedy: 'Repeat the command later, or use another node, or the backups with `--backups`.',
  },
  NODE_ARCHIVE_COPY: {
    cause:
      'A file in the archive differs from the blocks of the node. It is incomplete or damaged, or it belongs to another chain or has another data key.',
    evidence:
      'The command names the file and ends with exit code 1; a node with `storage.keep_blocks` logs it. The blocks stay in the database.',
    remedy:
      'If the file belongs to another node, use another folder. Otherwise move it away and repeat the command.',
  },
  NODE_OTHER_HISTORY: {
    cause:
      'The folder has a backup whose last block is not in the chain of the node. It is of another chain, or the node was restored to an earlier block. A series with both could not be restored.',
    evidence: '`bcos-ts backup` names the file and ends with exit code 1. Nothing was written.',
    remedy:
      'If the node is still downloading blocks, repeat the command later. Otherwise use a new folder, which begins with a full backup.',
  },
  NODE_BACKUP_FAILED: {
    cause:
      'The database or an archived block could not be read, or the group was stopped during the backup.',
    evidence:
      '`A download ended early` in the log with the reason. The command shows that reason too.',
    remedy: 'Repair what the reason names, and repeat the command.',
  },
  NODE_TARGET_UNWRITABLE: {
    cause: 'The disk to which `backup`, `export` or `archive` writes is full or read-only.',
    evidence:
      'The command names the folder and ends with exit code 1. Its unfinished files are removed, and earlier ones stay.',
    remedy: 'Make room on that disk or choose another folder, and repeat the command.',
  },
  NODE_INVALID_DIFFERENCE: {
    cause: 'A file `difference-<height>.json` in the data folder of a group is damaged.',
    evidence: 'From `bcos-ts difference`, exit code 1, with the file.',
    remedy:
      'Remove the file and start the node. It writes a new report if the block still differs.',
  },
  REPLAY_INVALID_RECORDING: {
    cause: 'The folder contains no recording, or one with a damaged line.',
    evidence: '`… is not a recording that can be replayed: …`, exit code 2.',
    remedy: 'Use a folder that contains `blocks.jsonl.gz`.',
  },
  NODE_DATABASE_NOT_EMPTY: {
    cause:
      '`bcos-ts restore` or `bcos-ts move` would fill a database on a server that has blocks. They may be the only copy, or old data from before a move.',
    evidence:
      'The command names the database and ends with exit code 1. Its rows stay as they are.',
    remedy:
      'Name a new database: `db_name` in `group.N.ini` for `restore`, `--db-name` for `move`. Drop the former one when you no longer need it.',
  },
  NODE_MOVE_FAILED: {
    cause:
      'The group has no blocks yet, or the new database returned other rows than `bcos-ts move` had written.',
    evidence:
      'The command names the reason and ends with exit code 1. The node still uses its former storage.',
    remedy:
      'For a group without blocks, change `[storage]` in `group.N.ini`. Otherwise drop the copy, make sure that no other program writes to that database, and repeat the command.',
  },
  NODE_DATA_MOVED: {
    cause:
      '`group.N.ini` names a database that `bcos-ts move` has left behind. With its old blocks and votes, the node could vote twice at one height. `moved-from` in the data folder of the group lists such databases.',
    evidence: `${NO_START} A move ends with exit code 1.`,
    remedy:
      'Name the new database in `group.N.ini`, and use `bcos-ts move` to go back. If the node has not run since the move, you can delete `moved-from` instead.',
  },
  NODE_IMPORT_FAILED: {
    cause:
      'The folder of a group has the RocksDB of a C++ node, which cannot be taken over. That node still runs, the disk is too small for the copy, the data key is missing or wrong, blocks are missing, or that node has continued with other blocks than this one.',
    evidence: `${NO_START} The files of the C++ node are unchanged, and it can be started again.`,
    remedy:
      'Repair what the message names and start the node: the import continues. If other members have the chain, you can move `data/groupN` away instead, and the node downloads the blocks.',
  },
  NODE_OTHER_PARTS: {
    cause:
      'The data of a group were written by another storage, or with a virtual machine or native contracts that this node lacks. Or a native contract of this node would execute stored blocks differently: it is new or changed, and its `since` is not above their height. `parts.json` in the data folder of the group lists them.',
    evidence: `${NO_START} A command ends with exit code 1. Nothing was changed.`,
    remedy:
      'Name the module as `parts.module` in `config.ini`, where the node and all commands find it. Keep each version of a contract that has begun, and give a new one a later block as `since`. Between LevelDB and RocksDB, use `bcos-ts move --to embedded --engine`. To move a group to another storage, back it up, stop the node, move `block` and `parts.json` out of that folder, and restore it with the new parts.',
  },
}

/** Help for the errors of this package. */
export const chainDataErrorGuide: Readonly<Record<keyof typeof GUIDE, ErrorGuide>> = GUIDE
