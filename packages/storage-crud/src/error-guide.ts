import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  STORAGE_OPEN_FAILED: {
    cause:
      'The database of a group cannot be opened. In most cases another process uses it, because the same node is already running. Other causes are file permissions, a full disk or damaged files. A database server refuses a wrong password, a user without rights, and TLS that does not match.',
    evidence:
      'The node does not start: `cannot open the database at data/groupN/block: …` in `nohup.out` and as `fatal` in the log, exit code 1.',
    remedy:
      'If the message names a process, stop it. For a database server, the message ends with what to change. Otherwise check the owner and the permissions of `data/`, and the free disk space.',
  },
  STORAGE_CORRUPT: {
    cause:
      'A value in the database has a wrong checksum or an invalid format. The disk, or a copy of the folder, is damaged.',
    evidence:
      'The message names the table. It is in `nohup.out` if the node does not start, or in the log when the row is read.',
    remedy:
      'Stop the node, rename `data/groupN/block`, keep the folder with the votes, and start the node. With a database server, drop the database instead. The node downloads the blocks from its peers. A group with one node needs a backup. Never empty the store of an orderer or put an older copy back: remove that member from its group, and add it with a new key.',
  },
  STORAGE_DAMAGED: {
    cause:
      'Files of the database are missing, truncated or have a wrong checksum. The node does not open such a database, because LevelDB could lose more data.',
    evidence:
      'The node does not start; `nohup.out` and the log name the file. Older files of a large database are checked while the node runs, which then stops with this error. For a damaged file `NNNNNN.blocks` it continues. `bcos-ts doctor` and the metric `bcos_damaged_files` show what a running node has found.',
    remedy:
      'Run the command in the message. It renames the database, and the node downloads the blocks from its peers. A group with one node needs a backup instead. Never empty the store of an orderer or put an older copy back: remove that member from its group, and add it with a new key.',
  },
  STORAGE_ENCRYPTED: {
    cause:
      'The database of a group is encrypted, but the program has no data key, because `storage_security.enable` is false.',
    evidence: 'The node or the command does not start; the message names the folder, exit code 1.',
    remedy:
      'Restore the section `[storage_security]` of `config.ini` as it was when the database was created.',
  },
  STORAGE_NOT_ENCRYPTED: {
    cause:
      '`storage_security.enable` is true, but the database was created without encryption. The node does not mix both.',
    evidence: 'The node does not start; the message names the folder, exit code 1.',
    remedy:
      'Stop the node and run `bcos-ts encrypt` with its folder. Or rename `data/groupN/block`, and the node downloads the blocks from its peers.',
  },
  STORAGE_WRONG_KEY: {
    cause:
      'The key manager returned another data key than the one that the database was encrypted with. `cipher_data_key` or the super key has changed.',
    evidence: 'The node does not start; the message names the folder, exit code 1.',
    remedy:
      'Restore `cipher_data_key` in `config.ini`, and start the key manager with its former super key. Nothing was changed in the database.',
  },
  STORAGE_HISTORY_GAP: {
    cause: 'A file in the folder `history` of a group was removed, or damaged by a loss of power.',
    evidence: 'Programs that use a `HistoryReader` see it. Clients get `EXECUTOR_NO_HISTORY`.',
    remedy: 'Ask another node for the blocks before this one. The chain itself is not affected.',
  },
  STORAGE_READ_FAILED: {
    cause:
      'The storage failed during the execution of a transaction, for example with an error of the disk or of an own storage engine.',
    evidence:
      'The log has the table and the reason. The block is not committed on this node, and a call gets an error.',
    remedy:
      'Repair what the reason names, and start the node again. It continues with the same block.',
  },
  STORAGE_WRITE_FAILED: {
    cause:
      'A block could not be written to the disk, because it is full (`No space left on device`), read-only (`Read-only file system`) or defective (`Input/output error`).',
    evidence:
      'The log and `bcos-ts doctor` show the reason with its code, such as `ENOSPC` or `EROFS`. The node still answers clients but writes nothing. After other disk errors it ends with exit code 1.',
    remedy:
      'Free disk space, or repair the file system. A running node continues by itself; start a node that has ended. No committed block is lost, and the node downloads the missing ones.',
  },
  STORAGE_UNKNOWN_DATA: {
    cause:
      'The data folder of a group contains files of another program, or data of a C++ node that are damaged, in an unknown format, or not imported yet. A new chain beside them would sign other blocks with the same key.',
    evidence:
      'The node does not start, and `doctor`, `backup` and `restore` refuse the folder. The message names what was found. Nothing was changed.',
    remedy:
      'Commands work after the first start of the node, which imports a RocksDB. If that start refuses it, start and stop the C++ node once. If other members have the chain, you can move `data/groupN` away and start the node: it downloads the blocks. If this is the only copy, keep running the C++ node, and let a new node join it.',
  },
  STORAGE_INVALID_BACKUP: {
    cause:
      'A backup file is truncated, damaged, encrypted with another data key, from another chain, or an earlier file of its series is missing.',
    evidence:
      'From `bcos-ts restore`, `verify` or `export`, with the file, exit code 1. Nothing was changed.',
    remedy: 'Use another copy of the file, or an earlier backup.',
  },
  STORAGE_UNAVAILABLE: {
    cause:
      'The database server of a group with `type=mysql`, `postgres` or `mongodb` does not answer, is restarting, is full, or refuses a statement. Or a replica without the newest blocks has replaced it.',
    evidence:
      'The log has `The database does not answer or refuses a write` with the reason. Clients get this error for data that are not in memory. The group makes no progress on this node, and the other nodes continue.',
    remedy:
      'Start the database server, or free its disk. The group then continues by itself and fetches the missing blocks from its peers.',
  },
  STORAGE_LEASE_LOST: {
    cause:
      'Another process of the same node has taken over the database, because this one had not reached it for some seconds or was paused.',
    evidence:
      'The node ends with exit code 1. The message names the process and the machine that use the database now.',
    remedy:
      'None if the node was moved on purpose. Otherwise end the other process and start this node again. Nothing of this process was written after the change.',
  },
  STORAGE_IN_USE: {
    cause: 'The database of a group is used by another running process.',
    evidence:
      'The node does not start. The message names the process and its machine, which has used the database in the last seconds.',
    remedy:
      'Stop the other process. If it belongs to another node or group, set another `db_name` in `group.N.ini`.',
  },
  STORAGE_OTHER_OWNER: {
    cause:
      'Two nodes, or two groups of a node, have the same `db_name`, or the database is a copy of that of another node.',
    evidence: 'The node does not start. The message names the owner of the database.',
    remedy:
      "Set a database of its own for each node and group. In a copy for a new node, run `DELETE FROM _bcos_ts_data_ WHERE name = 'votes'; UPDATE _bcos_ts_state_ SET owner = ''` first.",
  },
  STORAGE_ARCHIVE: {
    cause:
      'An old block was moved to a file by `bcos-ts archive`, and the file is missing, damaged or not in the place of the settings. For an object storage, the server may also refuse the credentials or be unreachable.',
    evidence:
      'JSON-RPC answers of old blocks, transactions and receipts, with the file; the log when a peer requests such a block. New blocks are not affected.',
    remedy:
      'Copy the file from a backup or from the archive of another node of the group, or correct `storage.archive` in `group.N.ini`. For an object storage, check the variables `AWS_…` of the node and the connection to the server.',
  },
  STORAGE_ARCHIVE_LOADING: {
    cause: 'An old block is in an object storage, and is loaded at its first use.',
    evidence:
      'Only programs that read the storage themselves see it. JSON-RPC answers after the block has arrived.',
    remedy:
      'Wait for `ready` of the error and repeat the read. `whenLoaded` of `@bcos-ts/common` does both.',
  },
  STORAGE_BLOCK_GAP: {
    cause:
      'A program tried to write a block that is not the next one, for example because another commit came first. Or it kept reading through tables whose rows a later commit has changed. Nothing was written.',
    evidence: 'Only programs that use a storage directly see this error.',
    remedy:
      'Write blocks in order, starting after `committedBlock()`. If another commit came first, repeat the reads and changes in a new block.',
  },
  STORAGE_NOT_OPEN: {
    cause: 'A program used a storage before `start()` or after `stop()`.',
    evidence: 'Thrown to the program that uses the storage.',
    remedy: 'Start a storage before the parts that read it, and stop it last.',
  },
  STORAGE_UNORDERED: {
    cause:
      'A program called `table.keys` on a storage without an order of keys: an encrypted one, or a driver of its own without `rowsOf`.',
    evidence: 'Thrown to the program that lists the keys.',
    remedy:
      'Keep the list of keys as rows of one key. In a driver of your own, implement `rowsOf`, or use `createByteTables`.',
  },
  STATE_NOT_UNICODE_KEY: {
    cause:
      '`table.keys` met a key whose bytes are not UTF-8, so `select` could not find it. Only `createBlockTables` writes such keys.',
    evidence: 'Thrown to the program that lists the keys. `details.key` is the key as byte text.',
    remedy:
      'With `createBlockTables`, remove the rows of that key, and insert them under `utf8ToText(text)`.',
  },
  STATE_NOT_BYTE_TEXT: {
    cause:
      'A table name, field name, key or value is not a string, or has a character above 255. Tables store bytes, one for each character.',
    evidence:
      'Thrown to a program that uses the tables or a storage itself. Nothing is written. In a custom native contract, the call fails with status 21.',
    remedy:
      'Store a number as `String(number)`. The tables of `beginBlock` take any Unicode text. Elsewhere, store it as `bytesToText(utf8(text))`, and read with `fromUtf8(textToBytes(value))`. These functions are in `@bcos-ts/common`.',
  },
  STATE_FINISHED: {
    cause:
      'A program wrote to the tables of a block, rolled them back or finished them after their `finish`. No batch would contain that change.',
    evidence: 'Only programs that use the tables directly see this error.',
    remedy: 'Commit the batch, and call `createBlockTables` for the next block.',
  },
  STATE_NOT_AUTHORIZED: {
    cause: 'A program wrote or created a table on behalf of an account that the access list lacks.',
    evidence: 'Only programs that use the tables directly see this error. Nothing was written.',
    remedy: 'Write as an account of `table.accessList`, or ask `table.isAuthorized(writer)` first.',
  },
  STATE_REVERTED_TABLE: {
    cause:
      'A program wrote to a table whose creation a rollback has undone. No later block would find these rows.',
    evidence: 'Only programs that use the tables directly see this error. Nothing was written.',
    remedy:
      'Create tables before the first step that can fail, or create and open the table again.',
  },
  STATE_STALE_SAVEPOINT: {
    cause:
      'A program rolled back to a value that `savepoint()` of this block did not return, to a savepoint before the running step, or to one that `endTransaction()` or an earlier rollback has discarded.',
    evidence: 'Only programs that use the tables directly see this error. Nothing was rolled back.',
    remedy:
      'Take a new savepoint in each transaction, and roll back inner savepoints before outer ones.',
  },
  STATE_UNDECLARED_FIELD: {
    cause: 'A row was written with a field that its table does not declare.',
    evidence:
      'Receipt with status 21 (`0x15`) and the text `PrecompiledError`, for a transaction to a table or to CRUD.',
    remedy:
      'Compare the fields with `desc` of CRUD (0x1002). Field names are case sensitive; a table cannot get further fields.',
  },
}

/** What `code` can be in the errors of this package. */
export type StorageErrorCode = keyof typeof GUIDE

/** Cause and remedy for each error code of this package. */
export const storageErrorGuide: Readonly<Record<StorageErrorCode, ErrorGuide>> = GUIDE
