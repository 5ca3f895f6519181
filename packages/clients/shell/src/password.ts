import { fromUtf8Document, textOfFile } from '@bcos-ts/common/internal'
import { readingIn } from './encoding.ts'
import { NoPasswordError, UsageError } from './errors.ts'
import { readBytes } from './files.ts'
import { isTty, type Terminal } from './terminal.ts'

const PASSWORD_LENGTH_MAX = 1024
const WAYS_ON =
  'save it in UTF-8, or name its encoding, such as --encoding gbk or --encoding utf-16le'

const ENTER: ReadonlySet<string> = new Set(['\r', '\n', '\u0004'])
const ERASE: ReadonlySet<string> = new Set(['\u0008', '\u007f'])
const INTERRUPT = '\u0003'

/** The flags that name the file of a password. */
export interface PasswordFlags {
  readonly passwordFile?: string | undefined
  /** The encoding of a file without a byte-order mark, by default UTF-8. */
  readonly encoding?: string | undefined
}

/** A file with a password or a passphrase. */
interface SecretFile {
  readonly file: string
  readonly encoding: string | undefined
  /** Whether all lines count, and not only the first. */
  readonly isWhole?: boolean
}

const partOf = (text: string, { isWhole }: SecretFile): string =>
  isWhole === true ? text : (text.split(/[\r\n]/, 1)[0] ?? '')

const isReadable = (text: string): boolean => !/[\uFFFD\0]/.test(text)

function undecodable({ file, encoding = 'UTF-8' }: SecretFile): UsageError {
  return new UsageError(file, `it is not ${encoding} text; ${WAYS_ON}`)
}

/** Reads a password that will protect something. It may be empty. Throws `CLI_FILE_UNREADABLE` and `CLI_USAGE`. */
export async function readNewSecret(source: SecretFile): Promise<string> {
  const bytes = await readBytes(source.file)
  const secret = partOf(textOfFile(bytes, await readingIn(source.encoding)), source)
  if (!isReadable(secret)) throw undecodable(source)
  return secret
}

/**
 * Reads a password that the caller verifies by opening what it protects. Without an encoding, a file that is not UTF-8
 * is therefore tried as GBK, or as UTF-16 if one of its first two bytes is zero. Throws like {@link readNewSecret}.
 */
export async function readKnownSecret(source: SecretFile, terminal?: Terminal): Promise<string> {
  if (source.encoding !== undefined) return readNewSecret(source)
  const bytes = await readBytes(source.file)
  const secret = partOf(textOfFile(bytes), source)
  if (isReadable(secret)) return secret
  const inGbk = partOf(textOfFile(bytes, await readingIn('gbk')), source)
  if (!isReadable(inGbk)) throw undecodable(source)
  terminal?.errors.write(`${source.file} is not UTF-8 text, so GBK is tried; ${WAYS_ON}.\n`)
  return inGbk
}

/** The GBK bytes of a password, decoded as UTF-8. A stored key can be encrypted with that text. */
export function formerReadingOf(password: string): string {
  if (!/\P{ASCII}/u.test(password)) return password
  const decoder = new TextDecoder('gbk')
  const bytesOf = new Map<string, readonly number[]>()
  for (let lead = 0x81; lead < 0xff; lead++) {
    for (let trail = 0x40; trail < 0xff; trail++) {
      bytesOf.set(decoder.decode(Uint8Array.of(lead, trail)), [lead, trail])
    }
  }
  const bytes = Array.from(password, (one) => bytesOf.get(one) ?? [one.charCodeAt(0)])
  return fromUtf8Document(Uint8Array.from(bytes.flat()))
}

/** The password of an existing file, from `passwordFile` or the terminal. May be empty. */
export async function existingPassword(
  terminal: Terminal,
  what: string,
  { passwordFile, encoding }: PasswordFlags,
): Promise<string> {
  if (passwordFile !== undefined) return readKnownSecret({ file: passwordFile, encoding }, terminal)
  return askPassword(terminal, `Password of ${what}: `)
}

/** The password for a new file, from `passwordFile` or typed twice. */
export async function newPassword(
  terminal: Terminal,
  what: string,
  { passwordFile, encoding }: PasswordFlags,
): Promise<string> {
  if (passwordFile !== undefined) {
    const given = await readNewSecret({ file: passwordFile, encoding })
    if (given !== '') return given
    throw new NoPasswordError(`the first line of ${passwordFile} is empty`)
  }
  const password = await askPassword(terminal, `Password for ${what}: `)
  if (password === '') throw new NoPasswordError('it may not be empty')
  if (!isReadable(password)) throw new NoPasswordError('set the terminal to UTF-8')
  const again = await askPassword(terminal, 'The same again: ')
  if (password !== again) throw new NoPasswordError('the two entries differ')
  return password
}

/** Asks on a terminal without showing the input. Throws `CLI_NO_PASSWORD`. */
export async function askPassword(terminal: Terminal, question: string): Promise<string> {
  const { input } = terminal
  if (!isTty(input) || input.setRawMode === undefined) {
    throw new NoPasswordError('there is no terminal to ask for it; use --password-file')
  }
  terminal.errors.write(question)
  input.setRawMode(true)
  try {
    return await readHiddenLine(terminal)
  } finally {
    input.setRawMode(false)
    terminal.errors.write('\n')
  }
}

async function readHiddenLine({ input }: Terminal): Promise<string> {
  return new Promise((resolve, reject) => {
    let typed: readonly string[] = []
    const leave = (): void => {
      input.off('data', onData)
      input.off('end', onEnd)
      input.pause()
    }
    const onEnd = (): void => {
      leave()
      reject(new NoPasswordError('the input has ended'))
    }
    const onData = (chunk: Uint8Array | string): void => {
      const text = typeof chunk === 'string' ? chunk : new TextDecoder().decode(chunk)
      // By code points, so that a character is deleted completely.
      for (const character of text) {
        if (ENTER.has(character)) {
          leave()
          return resolve(typed.join(''))
        }
        if (character === INTERRUPT) {
          leave()
          return reject(new NoPasswordError('interrupted'))
        }
        typed = ERASE.has(character) ? typed.slice(0, -1) : [...typed, character]
        if (typed.length > PASSWORD_LENGTH_MAX) return onEnd()
      }
    }
    input.on('data', onData)
    input.on('end', onEnd)
    input.resume()
  })
}
