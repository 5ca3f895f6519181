/**
 * Keeps a program that runs unattended from locking its token. A wrong PIN is recorded in a file, so that a restart does
 * not try it again.
 * @module
 */
import { scryptSync } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createFile, makeFolder, removeFile } from '@bcos-ts/common/internal/files'
import { WrongPinError } from '../errors.ts'
import { meaningOf, ReturnCode } from './return-codes.ts'
import type { TokenSession } from './session.ts'

/**
 * The content of the record of a refused PIN, if the token's own flags show that refusal too. The token clears those flags when it gets a
 * new PIN, and at any login.
 */
const FLAGGED = 'flagged\n'

/** The refused PINs that this process has recorded, by the names of their records, in case no folder is writable. */
const RECORDS = new Map<string, Refusal>()

interface Refusal {
  readonly text: string
  readonly file?: string
}

export class PinGuard {
  #last = { pin: '', token: '', name: '' }

  /** Logs in with a PIN, unless it was refused before. Throws `CRYPTO_WRONG_PIN`. A locked PIN is not recorded, because it can be unlocked. */
  logIn(session: TokenSession, pin: string): void {
    const { label, has } = session.token
    const { isLocked, hasFailures } = session.pinState()
    if (isLocked) throw new WrongPinError(label, meaningOf(ReturnCode.pinLocked))
    const name = this.#nameOf(pin, `${label} ${has['serial']}`)
    const refusal = RECORDS.get(name) ?? readRefusal(name)
    if (refusal !== undefined && (refusal.text !== FLAGGED || hasFailures)) {
      const remedy = refusal.file === undefined ? 'restart' : `remove ${refusal.file}`
      const reason = `${meaningOf(ReturnCode.pinIncorrect)}; to try the same one again, ${remedy}`
      throw new WrongPinError(label, reason)
    }
    RECORDS.delete(name)
    if (refusal?.file !== undefined) removeFile(refusal.file)
    try {
      session.logIn(pin)
    } finally {
      this.noteRefusal(session)
    }
  }

  /** Records the PIN of the last login, if the token has called it wrong in this session. */
  noteRefusal(session: TokenSession): void {
    if (!session.hasWrongPin) return
    let text = ''
    try {
      if (session.pinState().hasFailures) text = FLAGGED
    } finally {
      const { name } = this.#last
      if (!filesOf(name).some((file) => tryWrite(file, text))) RECORDS.set(name, { text })
    }
  }

  /** The name of the record of a refused PIN. It uses a slow hash, because a wrong PIN may be similar to the right one. */
  #nameOf(pin: string, token: string): string {
    if (pin !== this.#last.pin || token !== this.#last.token)
      this.#last = { pin, token, name: `refused-pin-${scryptSync(pin, token, 16).toString('hex')}` }
    return this.#last.name
  }
}

/** The paths of a record: in the user's state folder, and in a temporary one in case the home folder is missing or read-only. */
function filesOf(name: string): readonly string[] {
  const temporary = join(tmpdir(), `bcos-ts-${process.getuid?.() ?? 'user'}`, name)
  try {
    const state = process.env['XDG_STATE_HOME'] || join(homedir(), '.local', 'state')
    return [join(state, 'bcos-ts', name), temporary]
  } catch {
    return [temporary]
  }
}

function readRefusal(name: string): Refusal | undefined {
  for (const file of filesOf(name)) {
    try {
      return { file, text: readFileSync(file, 'utf8') }
    } catch {
      // The record may be in the next file.
    }
  }
  return undefined
}

function tryWrite(file: string, text: string): boolean {
  try {
    makeFolder(dirname(file), 0o700)
    return createFile(file, text, 0o600)
  } catch {
    // An empty file counts as a refusal too, and usually fits on a full disk.
    return text !== '' && tryWrite(file, '')
  }
}
