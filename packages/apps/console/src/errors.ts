import { CliError } from '@bcos-ts/shell'

export class UnknownCommandError extends CliError<
  'CONSOLE_UNKNOWN_COMMAND',
  { readonly command: string }
> {
  constructor(command: string, nearest: readonly string[]) {
    const advice =
      nearest.length === 0 ? 'help lists all commands' : `did you mean ${nearest.join(' or ')}?`
    super('CONSOLE_UNKNOWN_COMMAND', `no command ${command}: ${advice}`, { details: { command } })
  }
}

/** A line with invalid syntax. `position` counts characters from 1. */
export class LineSyntaxError extends CliError<
  'CONSOLE_LINE_SYNTAX',
  { readonly position: number }
> {
  constructor(position: number, reason: string) {
    super('CONSOLE_LINE_SYNTAX', `at character ${position}: ${reason}`, { details: { position } })
  }
}

/** A missing or invalid argument. */
export class ArgumentError extends CliError<
  'CONSOLE_ARGUMENT',
  { readonly command: string; readonly parameter: string }
> {
  constructor(command: string, parameter: string, reason: string) {
    super('CONSOLE_ARGUMENT', `${command}: ${reason}`, { details: { command, parameter } })
  }
}

/** A value that does not match its ABI type. `name` is that of the contract's parameter. */
export class AbiArgumentError extends CliError<
  'CONSOLE_ABI_VALUE',
  { readonly name: string; readonly type: string }
> {
  constructor(name: string, type: string, reason: string) {
    super('CONSOLE_ABI_VALUE', `${name} (${type}): ${reason}`, { details: { name, type } })
  }
}

/** Unsupported or invalid SQL. `position` counts characters from 1. */
export class SqlSyntaxError extends CliError<'CONSOLE_SQL_SYNTAX', { readonly position: number }> {
  constructor(position: number, reason: string) {
    super('CONSOLE_SQL_SYNTAX', `SQL, at character ${position}: ${reason}`, {
      details: { position },
    })
  }
}

/** Valid SQL that does not match the table. */
export class SqlMeaningError extends CliError<'CONSOLE_SQL_MEANING', { readonly table: string }> {
  constructor(table: string, reason: string) {
    super('CONSOLE_SQL_MEANING', `table ${table}: ${reason}`, { details: { table } })
  }
}

/** Missing state of the console: an account, a deployed contract, or a file. */
export class ConsoleStateError extends CliError<'CONSOLE_STATE', { readonly what: string }> {
  constructor(what: string, reason: string) {
    super('CONSOLE_STATE', `${what}: ${reason}`, { details: { what } })
  }
}

/** An error code of a node for a management operation. */
export class NodeRefusalError extends CliError<
  'CONSOLE_NODE_REFUSED',
  { readonly method: string; readonly nodeCode: string }
> {
  constructor(method: string, nodeCode: string, message: string) {
    super('CONSOLE_NODE_REFUSED', `${method}: ${message} (${nodeCode})`, {
      details: { method, nodeCode },
    })
  }
}

/** The node does not know the hash. */
export class NotFoundError extends CliError<'CONSOLE_NOT_FOUND', { readonly what: string }> {
  constructor(what: string, advice: string) {
    super('CONSOLE_NOT_FOUND', `there is no ${what}: ${advice}`, { details: { what } })
  }
}

/** A negative result code of a native contract. */
export class ContractRefusalError extends CliError<
  'CONSOLE_CONTRACT_REFUSED',
  { readonly command: string; readonly resultCode: number; readonly transactionHash: string | null }
> {
  constructor(
    command: string,
    {
      code,
      message,
      advice,
    }: { readonly code: number; readonly message: string; readonly advice?: string | undefined },
    transactionHash: string | null,
  ) {
    const end = advice === undefined ? '' : `: ${advice}`
    super('CONSOLE_CONTRACT_REFUSED', `${command} is refused: ${message} (${code})${end}`, {
      details: { command, resultCode: code, transactionHash },
    })
  }
}
