/**
 * Parameters of console commands.
 * @module
 */

/** A parameter. Its form is validated and determines the completions. */
export type ParameterKind =
  /** May be empty, as "". */
  | 'text'
  | 'name'
  | 'number'
  | 'amount'
  | 'boolean'
  | 'hash'
  /** Role of an address. */
  | 'address'
  /** The own account of a member. */
  | 'member'
  /** A hidden asset that exists. */
  | 'asset'
  | 'contractAddress'
  | 'deployed'
  /** The same, or an address on another chain. */
  | 'callable'
  | 'nodeId'
  | 'group'
  | 'endpoint'
  | 'contract'
  | 'function'
  | 'account'
  | 'table'
  | 'configKey'
  | 'command'
  | 'file'
  /** `--publish` or `--source`. */
  | 'publish'

export interface Parameter {
  readonly name: string
  readonly kind: ParameterKind
  readonly help: string
  readonly isOptional?: true
  /** Takes all remaining words. */
  readonly isRest?: true
  /** Takes names with commas between them, also with blanks around a comma. */
  readonly isList?: true
  /** Whether the preceding argument contains this one already. */
  readonly isContainedIn?: (before: string) => boolean
}

/** How a command is called. */
export interface CallForm {
  readonly name: string
  readonly parameters: readonly Parameter[]
  /** Whether the argument is the remaining text, as in SQL, instead of words. */
  readonly isText?: true
}

/** The syntax of a command: `call contract address function [arguments...]`. */
export function usageOf({ name, parameters }: CallForm): string {
  const shown = parameters.map((parameter) => {
    const rest = parameter.isRest === true ? `${parameter.name}...` : parameter.name
    return parameter.isOptional === true ? `[${rest}]` : rest
  })
  return [name, ...shown].join(' ')
}
