/**
 * Encrypts all secrets in a member's folder with its node's data key. Repeating it after an interruption is safe.
 * Two rules ensure that no data is lost. `config.ini` names the data key before any file is encrypted with it, and from
 * then on all new secrets are encrypted. A plain file is replaced only after its encrypted copy has been read back from
 * the disk.
 * @module
 */
import { createHash } from 'node:crypto'
import { existsSync, openAsBlob, readFileSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { messageOf, textOfFile } from '@bcos-ts/common/internal'
import {
  moveFile,
  removeDrafts,
  removeFile,
  replaceFileAsync,
} from '@bcos-ts/common/internal/files'
import { type EncryptNodeInit, planNodeEncryption, writeSecurity } from '@bcos-ts/node/internal'
import {
  MEMBER_FOLDER,
  memberPath,
  readLoginPlaces,
  unwritable,
  UnwritableFileError,
} from '@bcos-ts/shell/internal'
import {
  hasSealedPieces,
  isSealed,
  type MemberCipher,
  openPieces,
  pathIn,
  readSecret,
  sealPieces,
  sealSecret,
  unlockMember,
  unlockWith,
} from '@bcos-ts/shell/internal/secrets'
import { hasAgentProcess } from '../agent-status.ts'
import { keyBackupOf } from '../keys/key-backup.ts'
import { runScript } from '../keys/next-node.ts'
import { ACTION_LOG, hasPlainLine, openedLines, sealedLines } from './log-lines.ts'
import { filesBelow, findPlainFiles } from './plain-files.ts'

const READ_BYTES = 1_048_576
const COPY_END = '.00000000.new'

/** The options of {@link encryptMember}. The member's node must be stopped. */
export interface EncryptMemberInit extends Omit<EncryptNodeInit, 'configFile'> {
  readonly folder: string
  /**
   * Encrypts the journal of the member's service. The caller supplies it, because this package does not import the
   * service.
   */
  readonly encryptJournal: (folder: string, onCount: (records: number) => void) => Promise<void>
  readonly onWarning: (text: string) => void
}

type Stream = Iterable<string | Uint8Array> | AsyncIterable<string | Uint8Array>

/**
 * Encrypts a member's node, keys, journal, uploads and logs of actions. A running agent and managed web console are
 * stopped for the duration. Throws the errors of `encryptNode`, `CLI_…`, `RECOVERY_…` and `SERVICE_…`.
 */
export async function encryptMember(init: EncryptMemberInit): Promise<void> {
  const { folder, suite } = init
  const configFile = memberPath(folder, 'config')
  const encryptNode = await planNodeEncryption({ ...init, configFile })
  // Fail here if the folder is already encrypted with a data key that cannot be loaded. It must not get a second one.
  await unlockMember(folder)
  // The backups must take the data key, so find out now whether they can be written.
  await keyBackupOf(folder).backUp()
  const running = [
    ...(existsSync(memberPath(folder, 'consoleLink')) ? [memberPath(folder, 'keptConsole')] : []),
    ...(hasAgentProcess(folder) ? [memberPath(folder, 'agent')] : []),
  ]
  try {
    for (const place of running) await runScript(join(place, 'stop.sh'))
    const cipher = await unlockWith(suite.name, await encryptNode())
    writeSecurity(configFile, { member_key_id: cipher.id })
    // A recovery learns from this backup that the member is encrypted, and gets the data key from it.
    await keyBackupOf(folder).backUp()
    await encryptFiles(init, cipher)
  } finally {
    for (const place of running.toReversed())
      await runScript(join(place, 'start.sh')).catch((error: unknown) =>
        init.onWarning(messageOf(error)),
      )
  }
}

async function encryptFiles(init: EncryptMemberInit, cipher: MemberCipher): Promise<void> {
  const { folder, progress } = init
  const journal = memberPath(folder, 'journal')
  // Encrypt the journal first: getting its lock proves that no service is running.
  await init.encryptJournal(journal, (count) => progress?.(journal, count))
  for (const file of findPlainFiles(folder).own) {
    const plain = readFileSync(file)
    const sealed = sealSecret(file, plain)
    // A node key is encrypted as decoded text, whatever encoding its file had. So compare with that text.
    const expected = isSealed(sealed) ? plain : textOfFile(plain)
    await exchange(file, [sealed], [expected], (copy) => [readSecret(copy)])
  }
  for (const file of filesBelow(memberPath(folder, 'uploads'), (one) => one.includes(COPY_END)))
    if (!(await hasSealedPieces(cipher, await openAsBlob(file))))
      await exchange(file, sealPieces(cipher, piecesOf(file)), piecesOf(file), piecesOf)
  for (const file of actionLogsOf(folder))
    if (await hasPlainLine(file))
      await exchange(file, sealedLines(cipher, file), openedLines(file), openedLines)
}

/**
 * Replaces `file` with its encrypted content, after checking that a written copy decrypts to `plain`. The copy is named
 * like a temporary file, so if a killed run leaves it behind, the service and the backups ignore it.
 */
async function exchange(
  file: string,
  sealed: Stream,
  plain: Stream,
  read: (copy: string) => Stream,
): Promise<void> {
  const copy = `${file}${COPY_END}`
  removeDrafts(copy)
  try {
    await replaceFileAsync(copy, all(sealed), statSync(file).mode).catch(unwritable(copy))
    if ((await digestOf(read(copy))) !== (await digestOf(plain)))
      throw new UnwritableFileError(copy, `it differs from ${file}, which stays; check the disk`)
    moveFile(copy, file)
  } finally {
    removeFile(copy)
  }
}

async function* all(pieces: Stream): AsyncGenerator<string | Uint8Array> {
  yield* pieces
}

async function digestOf(pieces: Stream): Promise<string> {
  const hash = createHash('sha256')
  for await (const piece of pieces) hash.update(piece)
  return hash.digest('hex')
}

async function* piecesOf(file: string): AsyncGenerator<Uint8Array> {
  const content = await openPieces(file)
  for (let at = 0; at < content.size; at += READ_BYTES)
    yield new Uint8Array(await content.slice(at, at + READ_BYTES).arrayBuffer())
}

/** Finds the web consoles' logs of actions that lie inside the member's folder. */
function actionLogsOf(folder: string): readonly string[] {
  const places = new Set([MEMBER_FOLDER.webConsole.path, ...readLoginPlaces(folder).dataFolders])
  return [...places]
    .map((path) => resolve(folder, path))
    .filter((place) => !pathIn(folder, place).startsWith('..'))
    .flatMap((place) => filesBelow(place))
    .filter((file) => ACTION_LOG.test(basename(file)))
}
