import type { ErrorGuide } from '@bcos-ts/common'

const NO_START =
  'The node does not start; the last line of `nohup.out` contains the error, exit code 1.'

const GUIDE = {
  CONFIG_UNREADABLE: {
    cause:
      'A configuration, key or certificate file, or the folder of the groups, is missing or not readable.',
    evidence: `${NO_START} At run time: \`Signal refused, nothing was changed\` in the log.`,
    remedy:
      'Check the path after `-c`, the paths in `config.ini` (relative to its folder), and the file permissions.',
  },
  CONFIG_OTHER_GROUP: {
    cause: 'The number in the name of a genesis file differs from the `group.id` in the file.',
    evidence: `${NO_START} At run time: code \`0x1\` of startGroup with the file.`,
    remedy:
      'Rename the file to `group.N.genesis` with the number in it, or restore the original file.',
  },
  CONFIG_LATER_RELEASE: {
    cause:
      '`config.ini` contains keys of FISCO BCOS 3.x, which has other files, protocols and blocks.',
    evidence: `${NO_START} File and key are named.`,
    remedy:
      'Use a 3.x node. For a 2.x chain, copy `config.ini` from one of its nodes, or create one with `bcos-ts build-chain`.',
  },
  CONFIG_EMPTY_GENESIS: {
    cause:
      'A file `group.N.genesis` is empty, for example because the disk was full or a copy was interrupted.',
    evidence: `${NO_START} The file is named.`,
    remedy:
      'Copy the file from another member of the group, where it is identical, and start the node again.',
  },
  CONFIG_SYNTAX: {
    cause:
      'A line is neither section, `key=value` nor a comment that begins with `;` or `#`; or a section or key is duplicated.',
    evidence: `${NO_START} File and line are named.`,
    remedy:
      'Repair that line. A comment after a value is part of the value: put it on its own line.',
  },
  CONFIG_INVALID_VALUE: {
    cause: 'A value is invalid. C++ nodes silently use the default; this node stops.',
    evidence: `${NO_START} File, line, key and the expected form are named. At run time, after a signal, it is in the log, and the former list stays.`,
    remedy: 'Write the value in the expected form, or remove the line to use the default.',
  },
  CONFIG_MISSING_KEY: {
    cause: 'A required key is missing.',
    evidence: `${NO_START} File and key are named.`,
    remedy: 'Add the key. `docs/reference/configuration.md` lists all keys.',
  },
  NODE_GUOMI_TRANSPORT: {
    cause: 'Deprecated and never thrown: nodes support national TLS.',
    evidence: 'None. The code exists for programs that import `GuomiTransportError`.',
    remedy: 'Remove `GuomiTransportError` from your program.',
  },
  NODE_KEY_MANAGER: {
    cause:
      '`storage_security` is enabled, but the key manager cannot be reached, or does not know the `cipher_data_key`.',
    evidence: `${NO_START} The node waits a minute for a key manager that is not reachable; the log shows this.`,
    remedy:
      'Start the key manager with the super key with which `cipher_data_key` was created, and check `key_manager_ip` and `key_manager_port`.',
  },
  NODE_KEY_ENCRYPTED: {
    cause:
      'A private key file is encrypted, but `storage_security` is disabled or belongs to another data key.',
    evidence: `${NO_START} The file is named.`,
    remedy: 'Restore the section `[storage_security]` with which the key was encrypted.',
  },
  NODE_ENCRYPTION_NOT_OFFERED: {
    cause:
      '`storage_security.enable=true`, and a group has `type=mysql` or `type=postgres`. As in 2.x, disk encryption does not include database servers.',
    evidence: `${NO_START} The file is named.`,
    remedy:
      'Set `storage_security.enable` to false, and enable the encryption of the database server.',
  },
  NODE_NOTHING_TO_SERVE: {
    cause:
      '`bcos-ts query-server` reads the database servers of a node. No group of this node uses one, or its database has no blocks yet.',
    evidence: 'The file and the reason are named.',
    remedy:
      'Set `type=mysql` or `type=postgres` in `group.N.ini`, start the node, and then the server for queries.',
  },
  NODE_BACKUP_RUNNING: {
    cause:
      'A running node reads one backup of a group at a time, so that it keeps its disk and processor for blocks. `backup`, `export` and `verify` of the same node were started together.',
    evidence: 'The command shows it and ends with exit code 1.',
    remedy: 'Repeat the command later, or use another node, or the backups with `--backups`.',
  },
  NODE_ARCHIVE_COPY: {
    cause:
      'A file in the target of `bcos-ts archive` differs from the blocks of the node. It is incomplete or damaged, or it belongs to another node or chain.',
    evidence:
      'The command names the file and ends with exit code 1. The blocks stay in the database.',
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
      '`A download ended early` in the log with the reason. The command reports an incomplete backup.',
    remedy: 'Repair what the reason names, and repeat the command.',
  },
  NODE_OWN_THREAD_NOT_OFFERED: {
    cause:
      '`tx_execute.own_thread=true` for a group that must share the thread of the node: its data are in a database server, the key of the node is in a hardware module, or the program replaces parts of its groups.',
    evidence: `${NO_START} File and reason are named. At run time: code \`0x1\` of startGroup.`,
    remedy: 'Remove `own_thread` from `group.N.ini`.',
  },
  NODE_OWN_THREAD: {
    cause:
      'The thread of a group with `tx_execute.own_thread=true` has ended, for example because its memory was used up, or the group is stopping.',
    evidence:
      '`The group has failed and starts again` in the log with the reason. Clients get error -32603 or -40001 in the meantime. The other groups continue.',
    remedy:
      'Repeat the request. If the group fails repeatedly, repair what the reason names, or report it.',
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
}

export type NodeErrorCode = keyof typeof GUIDE

export const nodeErrorGuide: Readonly<Record<NodeErrorCode, ErrorGuide>> = GUIDE
