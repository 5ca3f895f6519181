/**
 * Help for one error. Every package has a table from its error codes to these entries, typed so that a missing entry
 * does not compile.
 */
export interface ErrorGuide {
  /** What happened, and why it can happen. */
  readonly cause: string
  /** Where it is visible: a line of a log or terminal, an answer, an exit code. */
  readonly evidence: string
  /** What to do. */
  readonly remedy: string
}

/** Help for an error that clients see as a number. */
export interface NumberedGuide extends ErrorGuide {
  readonly number: number
}

/** Cause and remedy for the errors of arguments, which every library can throw. */
export const commonErrorGuide: Readonly<
  Record<'COMMON_INVALID_ARGUMENT' | 'COMMON_INVALID_HEX', ErrorGuide>
> = {
  COMMON_INVALID_ARGUMENT: {
    cause:
      'A program has passed an argument of a wrong type, size or range to a library, such as text in the place of bytes.',
    evidence:
      'The call throws. The message and `details.argument` name the argument, but never show its value.',
    remedy:
      'Pass what the message asks for. `utf8` and `fromHex` of `@bcos-ts/common` turn text into bytes, and `new Uint8Array(buffer)` does that for an ArrayBuffer.',
  },
  COMMON_INVALID_HEX: {
    cause: 'Hexadecimal text has an odd number of digits, or a character that is no digit.',
    evidence: 'The call throws. The message shows the start of the text.',
    remedy: 'Pass two digits for each byte, with or without 0x, and without spaces or line breaks.',
  },
}
