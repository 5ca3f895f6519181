/**
 * Readers of options that several commands have.
 * @module
 */
import { parseCount, wholeNumber } from '@bcos-ts/shell/internal/client'

const PORT_MAX = 65_535
const DAYS_MAX = 365_000

/** Collects the values of an option that can be repeated. */
export function append(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** A port to listen on; 0 is any free one. Throws `CLI_USAGE`. */
export function portOf(option: string, text: string, min = 0): number {
  return wholeNumber(option, text, { min, max: PORT_MAX })
}

/** The validity of certificates. Throws `CLI_USAGE`. */
export function daysOf(option: string, text: string): number {
  return parseCount(text, option, { min: 1, max: DAYS_MAX })
}

/** Lines of a help text, with names on the left. */
export function helpList(entries: readonly (readonly [name: string, text: string])[]): string {
  const width = Math.max(...entries.map(([name]) => name.length))
  return entries.map(([name, text]) => `  ${name.padEnd(width)}  ${text}`).join('\n')
}

/** The option of the commands that read a payment list, a script, a password or a passphrase from a file. */
export const ENCODING = [
  '--encoding <name>',
  'of text files without a byte-order mark, such as gbk (default: utf-8)',
] as const

/** Options of the commands that connect to a JSON-RPC address. */
export const TOKEN_FILE = [
  '--token-file <file>',
  'file with an access token or a JWT for the node',
] as const
export const CA_FILE = ['--ca-file <file>', 'certificate authority of a node with TLS'] as const
