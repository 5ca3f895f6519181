import { fromUtf8, textOfFile } from '@bcos-ts/common'
import { NoPasswordError } from './errors.ts'
import { readBytes } from './files.ts'
import { isTty, type Terminal } from './terminal.ts'

const PASSWORD_LENGTH_MAX = 1024

const ENTER: ReadonlySet<string> = new Set(['\r', '\n', '\u0004'])
const ERASE: ReadonlySet<string> = new Set(['\u0008', '\u007f'])
const INTERRUPT = '\u0003'

/** The first line of a file, which may be empty. Throws `CLI_FILE_UNREADABLE`. */
export async function passwordFromFile(file: string): Promise<string> {
  const [password = ''] = textOfFile(await readBytes(file)).split(/\r\n|\r|\n/)
  return password
}

/** What earlier releases, which knew no GBK, made of this password in a GBK file. They may have encrypted a key with it. */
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
  return fromUtf8(Uint8Array.from(bytes.flat()))
}

/** The password of an existing file, from `passwordFile` or the terminal. May be empty. */
export async function existingPassword(
  terminal: Terminal,
  what: string,
  passwordFile: string | undefined,
): Promise<string> {
  if (passwordFile !== undefined) return passwordFromFile(passwordFile)
  return askPassword(terminal, `Password of ${what}: `)
}

/** The password for a new file, from `passwordFile` or typed twice. */
export async function newPassword(
  terminal: Terminal,
  what: string,
  passwordFile: string | undefined,
): Promise<string> {
  if (passwordFile !== undefined) {
    const given = await passwordFromFile(passwordFile)
    if (given !== '') return given
    throw new NoPasswordError(`the first line of ${passwordFile} is empty`)
  }
  const password = await askPassword(terminal, `Password for ${what}: `)
  if (password === '') throw new NoPasswordError('it may not be empty')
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
