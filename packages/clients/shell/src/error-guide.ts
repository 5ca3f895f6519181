import type { ErrorGuide } from '@bcos-ts/common'

const GUIDE = {
  CLI_USAGE: {
    cause: 'An argument is invalid, or two arguments contradict each other.',
    evidence: 'The message names the option, file or line; exit code 2.',
    remedy: 'Correct the argument. Add `--help` to the command to see its options.',
  },
  CLI_UNSUPPORTED_FLAG: {
    cause: 'A flag of `build_chain.sh` is not supported.',
    evidence: '`… is not supported: …` with the reason; exit code 2.',
    remedy: 'Remove the flag. The message names an alternative if there is one.',
  },
  CLI_OUTPUT_EXISTS: {
    cause: 'The output file or folder exists. The command never overwrites files.',
    evidence: '`… already exists`; exit code 1, nothing was written.',
    remedy: 'Choose another path. The existing one may hold keys that cannot be created again.',
  },
  CLI_FILE_UNREADABLE: {
    cause: 'A file is missing, not readable, too large, or has a different format.',
    evidence: '`cannot read …` with the reason; exit code 1.',
    remedy: 'Check the path and the file permissions.',
  },
  CLI_FILE_UNWRITABLE: {
    cause: 'A file cannot be written, because of missing permissions or a full or read-only disk.',
    evidence: '`cannot write …` with the reason; exit code 1.',
    remedy: 'Check the permissions of the folder, and the free disk space.',
  },
  CLI_MEMBER_LOCKED: {
    cause:
      'The folder of the member is encrypted, and its key manager cannot be reached or does not return its data key. No file is damaged.',
    evidence:
      '`the keys in … are encrypted, and …`; exit code 1. Node, agent and web console wait for a key manager that is not reachable, and log that.',
    remedy:
      'Start the key manager with its super key, and check `storage_security` in `node0/config.ini`. If the super key is lost, run `bcos-ts recover` with `--key-manager`.',
  },
  CLI_NO_PASSWORD: {
    cause:
      'A password is needed but there is no terminal to enter it, a new password is empty, or its two entries differ.',
    evidence: '`no password: …`; exit code 1.',
    remedy:
      'Enter the password in a terminal, or put it into the first line of a file and add `--password-file`.',
  },
  CLI_PORT_IN_USE: {
    cause: 'A port of the chain in that folder is in use, by this chain or another program.',
    evidence: '`bcos-ts demo` ends with exit code 1 and names the port and the folder.',
    remedy:
      'Stop the program that uses the port, or choose another folder with `--output`. A new chain uses free ports.',
  },
  CLI_NODE_ENDED: {
    cause:
      'A node that the command has started has ended, for example because another program has taken its port.',
    evidence:
      '`bcos-ts demo` ends with exit code 1, and repeats the last error of that node from its `nohup.out`.',
    remedy:
      'Remove the cause of that error, and run the command again. A new chain in another `--output` uses free ports.',
  },
  CLI_NODE_NOT_ADDED: {
    cause:
      'The files of the new node were created, but the node does not start, cannot connect to the chain, or was refused by a group.',
    evidence: '`bcos-ts add-node` ends with exit code 1 and names the step and the reason.',
    remedy:
      'Check the node with `bcos-ts doctor FOLDER`. When it runs and is connected, call `addObserver` and `addSealer` with its node id in the console. If the group restricts this, use an account with the permission.',
  },
  CLI_PROBE_FAILED: {
    cause:
      'A server that `bcos-ts doctor` or another command has asked does not answer, or is not a node.',
    evidence: 'A row of the table, with the reason from the system or from TLS.',
    remedy: 'Follow the advice in that row.',
  },
  CLI_SOLIDITY_NOT_FOUND: {
    cause:
      'The contracts folder has no contract of that name, the path does not exist, or an import cannot be found.',
    evidence:
      'The console commands `deploy`, `deployByCNS` and `call` print the error with the folders that they searched.',
    remedy: 'Use the path of the file, or set the folder with `--contracts`.',
  },
  CLI_BENCH_FAILED: {
    cause:
      'The chain does not produce blocks, cannot be prepared for the measurement, or one of its nodes does not answer.',
    evidence: 'The message contains the reason and the address of the node.',
    remedy:
      'Check the logs of the nodes. Send less load (`--concurrency`, `--rate`), or correct the addresses in `--rpc`.',
  },
  CLI_SIMULATION_ENDED: {
    cause:
      'One of the processes of `bcos-ts simulate --jobs` was killed, ran out of memory, or failed.',
    evidence:
      'The output contains the last lines of the process and the seed that it was running; exit code 1.',
    remedy: 'Run that seed alone, or all seeds with fewer `--jobs`.',
  },
  CLI_SOLIDITY_FAILED: {
    cause: 'The compiler rejected the contract.',
    evidence: 'The console prints the message of the compiler with file, line and reason.',
    remedy: 'Correct the contract at that line.',
  },
  CLI_SOLIDITY_STORAGE_CONFLICT: {
    cause:
      'A new version of a contract has moved, renamed, retyped or removed something that its deployed version stores. Behind a proxy, it would read wrong values.',
    evidence:
      '`bcos-ts compile --upgrade-from` names each variable and member, and writes no artifact.',
    remedy:
      'Keep all stored variables, members and enum values as they are, and add new ones at the end. A struct can grow in a mapping, but not in an array.',
  },
  CLI_SOLIDITY_VERSION: {
    cause: 'The `pragma` of the contract or of its imports excludes all included compilers.',
    evidence: 'The console prints the versions of the included compilers.',
    remedy:
      'Allow one of these versions in the pragma, or use another compiler and give its ABI and bytecode to the console.',
  },
  CLI_SOLIDITY_NOT_INSTALLED: {
    cause:
      'The folder `compilers` of `@bcos-ts/solidity` lacks the compiler, as after bundling the package.',
    evidence: 'The message names the version and its package.',
    remedy: 'Install `@bcos-ts/solidity` again, or run the `npm install` command of the message.',
  },
  CONSOLE_UNKNOWN_COMMAND: {
    cause: 'The console has no command of that name.',
    evidence: 'The console prints the most similar names; exit code 2 with `-c`.',
    remedy: 'Enter `help` to see all commands.',
  },
  CONSOLE_LINE_SYNTAX: {
    cause: 'A quote or a bracket in the line is not closed, or the line does not decode.',
    evidence: 'The console prints the position; exit code 2 with `-c`.',
    remedy:
      'Close it, or put text with such characters in quotes. Save a script in UTF-8, or name its encoding with `--encoding`.',
  },
  CONSOLE_ARGUMENT: {
    cause: 'An argument of a command is missing or invalid, or there are too many.',
    evidence: 'The console prints the expected form and the usage; exit code 2 with `-c`.',
    remedy: 'Enter `help COMMAND` to see the arguments and an example.',
  },
  CONSOLE_ABI_VALUE: {
    cause: 'A value does not have the type that the contract expects.',
    evidence: 'The console prints the expected form; exit code 2 with `-c`.',
    remedy:
      'Write the value in the expected form: `[1,2]` for arrays, `0x…` for bytes, `"…"` for text with spaces.',
  },
  CONSOLE_SQL_SYNTAX: {
    cause: 'An SQL statement has a syntax error.',
    evidence: 'The console prints the position and what it expects there; exit code 2 with `-c`.',
    remedy: 'Enter `help select` for an example. A statement can use one table, and no joins.',
  },
  CONSOLE_SQL_MEANING: {
    cause:
      'A statement does not match the table: the key is missing, a field does not exist, or the table would drop a condition or compare it wrongly.',
    evidence: 'The console prints the error before it sends anything.',
    remedy: 'Check the fields with `desc TABLE`. Every statement needs the key of its rows.',
  },
  CONSOLE_STATE: {
    cause: 'The command needs another account, a deployed contract or another group.',
    evidence: 'The console prints the error before it sends anything.',
    remedy: 'Follow the message: load an account, use an address, or switch the group.',
  },
  CONSOLE_NODE_REFUSED: {
    cause: 'The node refused to change its groups or peers.',
    evidence: 'The console prints the code and the message of the node.',
    remedy: 'Run `bcos-ts explain` with the code, such as `GROUP_STOPPED`.',
  },
  CONSOLE_NOT_FOUND: {
    cause: 'The chain has no entry for this hash, name or address.',
    evidence: 'The console prints the error; exit code 1 with `-c`.',
    remedy: 'Check the value, and the current group (`switch`).',
  },
  CONSOLE_CONTRACT_REFUSED: {
    cause: 'A native contract returned a negative code and changed nothing.',
    evidence: 'The console prints the code and its meaning. The transaction is in a block.',
    remedy: 'Run `bcos-ts explain` with the code.',
  },
}

/** The values of `code` in the errors of the command and the console. */
export type CliErrorCode = keyof typeof GUIDE

/** Cause, evidence and remedy of each `CLI_` and `CONSOLE_` code, as `bcos-ts explain` prints them. */
export const cliErrorGuide: Readonly<Record<CliErrorCode, ErrorGuide>> = GUIDE
