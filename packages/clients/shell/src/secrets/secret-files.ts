/**
 * The one place that encrypts and opens the secret files of a member (protocol/key-files §5).
 *
 * Invariants:
 * - A file shows whether it is encrypted, so plain and encrypted files can be read side by side.
 * - The place and the content of a file decide whether it is encrypted, and not its writer.
 * - A missing data key throws `CLI_MEMBER_LOCKED`, and never looks like damage.
 * @module
 */
import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { relative, sep } from 'node:path'
import { isHex, textOfFile, textOfSettings, utf8 } from '@bcos-ts/common/internal'
import { UnreadableFileError } from '../errors.ts'
import { kindOfMemberPath, MEMBER_FOLDER } from '../member-folder.ts'
import { LOGIN_NAMES } from '../member-logins.ts'
import type { MemberCipher } from './member-cipher.ts'
import { cipherOf, encryptedMemberOf, knownCiphers, memberKeyId, unlockFor } from './unlock.ts'

const START = 'bcos-ts-encrypted-1:'
const LINE = /^bcos-ts-encrypted-1:(\w+):([\w+/]+=*)\s*$/
const NODE_KEY = /^node0\/conf\/(?:(?:next|channel_cert|origin_cert)\/)?(?:gm|gmen)?node\.key$/
/** What a repair, an editor or a killed writer leaves beside a file. */
const COPY_END = /(?:\.(?:former(?:\.\d+)?|[0-9a-f]{8}\.new|bak|old|orig)|~)$/
const KEY_END = /\.(?:key|pem|p12|secret)$/
const PEM_KEY = /^-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----\s/m

type Content = string | Uint8Array

const bufferOf = (content: Content): Buffer =>
  typeof content === 'string'
    ? Buffer.from(content)
    : Buffer.from(content.buffer, content.byteOffset, content.length)

/** With slashes, from the folder of a member. */
export const pathIn = (folder: string, file: string): string =>
  relative(folder, file).replaceAll(sep, '/')

/** Whether a file or a line has the encrypted form. */
export const isSealed = (content: Content): boolean =>
  bufferOf(content.slice(0, START.length)).toString('latin1') === START

/** Whether the file at this path from the folder of a member reveals a key or another secret. The address of a key in an HSM is none. */
export function isPlainSecret(path: string, content: Content): boolean {
  const [text, original] = [textOfFile(bufferOf(content)).trim(), path.replace(COPY_END, '')]
  if (text === '' || isSealed(content) || text.startsWith('pkcs11:')) return false
  if (hasSecretsInJson(original)) return true
  const kind = kindOfMemberPath(original)
  // Other programs read these themselves, and other members choose some of their texts.
  if (kind === 'setting' || kind === 'derived') return false
  return PEM_KEY.test(text) || (kind === 'key' ? KEY_END.test(original) : original.endsWith('.p12'))
}

/** The settings of the service have the secrets of former root keys. Webhooks have their own, and messages about payments. A relay has access tokens. */
export const hasSecretsInJson = (path: string): boolean =>
  [MEMBER_FOLDER.serviceSettings, MEMBER_FOLDER.relayChains].some((one) => one.path === path) ||
  (path.startsWith(`${MEMBER_FOLDER.partners.path}/`) && path.endsWith('.json')) ||
  path.endsWith(`/${LOGIN_NAMES.alerts}`)

/** One line of text, without its line break. */
export function sealLine(cipher: MemberCipher, content: Content): string {
  const sealed = cipher.seal('file', bufferOf(content))
  return `${START}${cipher.id}:${bufferOf(sealed).toString('base64')}`
}

/** What to write into a file: encrypted if it is a secret of an encrypted member. Needs {@link unlockMember}. */
export function sealSecret(file: string, content: Content): Content {
  const folder = encryptedMemberOf(file)
  if (folder === undefined || !isPlainSecret(pathIn(folder, file), content)) return content
  return NODE_KEY.test(pathIn(folder, file))
    ? cipherOf(folder).sealNodeKey(textOfFile(bufferOf(content)))
    : `${sealLine(cipherOf(folder), content)}\n`
}

/** {@link sealSecret}, which first gets the data key if the file needs it. Throws `CLI_MEMBER_LOCKED`. */
export async function unlockAndSeal(file: string, content: Content): Promise<Content> {
  const folder = encryptedMemberOf(file)
  if (folder === undefined || !isPlainSecret(pathIn(folder, file), content)) return content
  await unlockFor(file)
  return sealSecret(file, content)
}

/** The plain content of a file, or of one of its lines. Needs {@link unlockMember}. Throws `CLI_FILE_UNREADABLE` for damage. */
export function openSecret(file: string, content: Uint8Array): Uint8Array {
  if (!isSealed(content)) return content
  const [, id, sealed = ''] = LINE.exec(bufferOf(content).toString('latin1')) ?? []
  const opened = id && cipherWithId(file, id).open(Buffer.from(sealed, 'base64'))
  if (opened) return opened.value
  throw new UnreadableFileError(file, 'its encrypted content is damaged')
}

/** {@link openSecret}, which first gets the data key if the file needs it. */
export async function unlockAndOpen(file: string, content: Uint8Array): Promise<Uint8Array> {
  if (isSealed(content)) await unlockFor(file)
  return openSecret(file, content)
}

function cipherWithId(file: string, id: string): MemberCipher {
  const known = knownCiphers.get(id)
  if (known !== undefined) return known
  const folder = encryptedMemberOf(file)
  if (folder !== undefined && memberKeyId(folder) === id) return cipherOf(folder)
  throw new UnreadableFileError(
    file,
    'it is encrypted, and opens only in the folder of its member, with the config.ini of that member; "bcos-ts encrypt FILE --plain-copy NEW" makes a readable copy there',
  )
}

/** Reads any file of a member, also a key of its node. Needs {@link unlockMember}. Throws as {@link openSecret} does, and the errors of the system. */
export function readSecret(file: string): Uint8Array {
  const content = readFileSync(file)
  const isNodeKey =
    file.replace(COPY_END, '').endsWith('node.key') && isHex(content.toString('latin1').trim())
  const folder = isNodeKey ? encryptedMemberOf(file) : undefined
  if (folder === undefined) return openSecret(file, content)
  const pem = cipherOf(folder).openNodeKey(content.toString('latin1'))
  if (pem !== undefined) return utf8(pem)
  throw new UnreadableFileError(file, 'its encrypted content is damaged')
}

/** {@link readSecret} for a text. */
export const readSecretText = (file: string): string => textOfSettings(readSecret(file))
