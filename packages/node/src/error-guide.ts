import { chainDataErrorGuide } from '@bcos-ts/chain-data/internal'
import type { ErrorGuide } from '@bcos-ts/common'
import { workersErrorGuide } from '@bcos-ts/workers/internal'

const NO_START =
  'The node does not start; the last line of `nohup.out` contains the error, exit code 1.'

export const nodeErrorGuide: Readonly<Record<string, ErrorGuide>> = {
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
      'A line is neither section, `key=value` nor a comment that begins with `;` or `#`; or a section or key is duplicated; or a key of access, TLS, encryption or a list of nodes or SDKs is misspelt or outside its section.',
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
  NODE_KEY_ENCRYPTED: {
    cause:
      'A private key file is encrypted, but `storage_security` is disabled or belongs to another data key.',
    evidence: `${NO_START} The file is named.`,
    remedy: 'Restore the section `[storage_security]` with which the key was encrypted.',
  },
  NODE_ENCRYPTION_NOT_OFFERED: {
    cause:
      '`storage_security.enable=true`, and the storage of a group cannot encrypt. As in 2.x, disk encryption does not include database servers. An own storage must declare `encrypt`.',
    evidence: `${NO_START} The file is named.`,
    remedy:
      'Set `storage_security.enable` to false, and enable the encryption of the database server or of the disk.',
  },
  NODE_NOTHING_TO_SERVE: {
    cause:
      '`bcos-ts query-server` reads the database servers of a node. No group of this node uses one, or its database has no blocks yet.',
    evidence: 'The file and the reason are named.',
    remedy:
      'Set `type=mysql` or `type=postgres` in `group.N.ini`, start the node, and then the server for queries.',
  },
  NODE_OWN_THREAD_NOT_OFFERED: {
    cause:
      '`tx_execute.own_thread=true` for a group that must share the thread of the node: its storage has no reader for other threads, the node signs with a signer of the program, or the program passes parts as functions instead of a module.',
    evidence: `${NO_START} File and reason are named. At run time: code \`0x1\` of startGroup.`,
    remedy: 'Remove `own_thread` from `group.N.ini`.',
  },
  NODE_INVALID_PARTS: {
    cause:
      'The module of parts is missing, throws when it is imported, or does not export `defineParts({ … })` as its default. Or its engine is not the one that the genesis files name.',
    evidence: `${NO_START} The module and the reason are named.`,
    remedy:
      'Correct what the reason names. The module is JavaScript, and its path in `parts.module` starts at the folder of `config.ini`. See `docs/guides/assemble-a-node.md`.',
  },
  NODE_FEATURE_NOT_OFFERED: {
    cause:
      'A key of `group.N.ini`, or a command, needs a feature that the storage or the consensus engine of the group does not have.',
    evidence: `${NO_START} A command ends with exit code 1. The feature and the reason are named.`,
    remedy:
      'Remove the key, or choose other parts. `docs/reference/combinations.md` shows what works together.',
  },
  ...chainDataErrorGuide,
  ...workersErrorGuide,
}
