import { NodeError } from '../node-error.ts'

/** A line of an INI file cannot be parsed. */
export class ConfigSyntaxError extends NodeError<
  'CONFIG_SYNTAX',
  { readonly file: string; readonly line: number; readonly reason: string }
> {
  constructor(file: string, line: number, reason: string) {
    super('CONFIG_SYNTAX', `${file}:${line}: ${reason}`, { details: { file, line, reason } })
  }
}

/** Invalid value of a key, with its position and the expected form. */
export class InvalidValueError extends NodeError<
  'CONFIG_INVALID_VALUE',
  {
    readonly file: string
    readonly line: number
    readonly key: string
    readonly value: string
    readonly expected: string
  }
> {
  constructor(place: {
    readonly file: string
    readonly line: number
    readonly key: string
    readonly value: string
    readonly expected: string
  }) {
    super(
      'CONFIG_INVALID_VALUE',
      `${place.file}:${place.line}: ${place.key} is "${place.value}", expected ${place.expected}`,
      { details: place },
    )
  }
}

/** A configuration file lacks a key that has no default. */
export class MissingKeyError extends NodeError<
  'CONFIG_MISSING_KEY',
  { readonly file: string; readonly key: string; readonly expected: string }
> {
  constructor(file: string, key: string, expected: string) {
    super('CONFIG_MISSING_KEY', `${file}: ${key} is missing, expected ${expected}`, {
      details: { file, key, expected },
    })
  }
}

/** The genesis file is missing. Without it, the node would create a new group. */
export class EmptyGenesisError extends NodeError<
  'CONFIG_EMPTY_GENESIS',
  { readonly file: string }
> {
  constructor(file: string) {
    super(
      'CONFIG_EMPTY_GENESIS',
      `${file} is empty; copy it from another member of the group, where it is the same`,
      { details: { file } },
    )
  }
}
