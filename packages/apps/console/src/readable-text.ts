import { LineSyntaxError } from './errors.ts'

/** What decoders leave of bytes in another encoding. */
const UNREADABLE = /[\uFFFD\0]/

/** A chain keeps garbled text for good. Throws `CONSOLE_LINE_SYNTAX`. */
export function assertReadable(command: string): void {
  const at = command.search(UNREADABLE)
  if (at < 0) return
  throw new LineSyntaxError(
    at + 1,
    'this text does not decode; save a script in UTF-8 or name its encoding, such as --encoding gbk or --encoding utf-16le, or set the terminal to UTF-8',
  )
}
