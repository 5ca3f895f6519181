/**
 * Whether a member is encrypted, and the data keys that this thread has got. A plain member costs one read of `config.ini`.
 * @module
 */
import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { isBcosError, textOfFile } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import type { KeyManagerOptions } from '@bcos-ts/secure-link/internal'
import { MemberLockedError } from '../errors.ts'
import { memberPath } from '../member-folder.ts'
import type { MemberCipher } from './member-cipher.ts'

/** By their ids. So a program that runs needs its key manager no more, as a node does. The member test gives each program its own. */
export const knownCiphers: Map<string, MemberCipher> = new Map()

/** `undefined` for a member whose files are plain, even if its node is encrypted. */
export function memberKeyId(folder: string): string | undefined {
  const file = memberPath(folder, 'config')
  return existsSync(file) ? keyIdIn(textOfFile(readFileSync(file))) : undefined
}

/** The same for the text of a `config.ini`. */
export const keyIdIn = (config: string): string | undefined =>
  /^[ \t]*member_key_id[ \t]*=[ \t]*(\w+)/m.exec(config)?.[1]

/** The folder of the encrypted member that contains a path, also through a link. */
export function encryptedMemberOf(path: string): string | undefined {
  return (
    memberAbove(resolve(path)) ?? (existsSync(path) ? memberAbove(realpathSync(path)) : undefined)
  )
}

function memberAbove(path: string): string | undefined {
  const folder = dirname(path)
  if (folder === path) return undefined
  if (!existsSync(memberPath(folder, 'config'))) return memberAbove(folder)
  try {
    return memberKeyId(folder) === undefined ? undefined : folder
  } catch {
    // The node of another user must not stop a command that writes below its folder.
    return undefined
  }
}

/**
 * Gets the data key of an encrypted member, and resolves with `undefined` for any other. Call it before the synchronous functions
 * for secret files. Without `options`, the key manager gets one attempt. Throws `CLI_MEMBER_LOCKED`.
 */
export async function unlockMember(
  folder: string,
  options: KeyManagerOptions = { waitMs: 0 },
): Promise<MemberCipher | undefined> {
  const id = memberKeyId(folder)
  if (id === undefined) return undefined
  if (!knownCiphers.has(id)) {
    const { requestMemberCipher } = await import('./member-cipher.ts')
    knownCiphers.set(id, await requestMemberCipher(folder, id, options))
  }
  return knownCiphers.get(id)
}

/** {@link unlockMember} for the member that contains a path, if there is one. */
export async function unlockFor(path: string): Promise<MemberCipher | undefined> {
  const folder = encryptedMemberOf(path)
  return folder === undefined ? undefined : unlockMember(folder)
}

/** Opens the files of a data key without its key manager, as a recovery must. */
export async function unlockWith(suite: SuiteName, dataKey: Uint8Array): Promise<MemberCipher> {
  const cipher = await (await import('./member-cipher.ts')).createMemberCipher(suite, dataKey)
  knownCiphers.set(cipher.id, cipher)
  return cipher
}

/** The cipher of an encrypted member, after {@link unlockMember}. Throws `CLI_MEMBER_LOCKED` before that. */
export function cipherOf(folder: string): MemberCipher {
  const cipher = knownCiphers.get(memberKeyId(folder) ?? '')
  if (cipher !== undefined) return cipher
  throw new MemberLockedError(folder, 'this program has not asked the key manager; start it again')
}

/** Code that passes over an unreadable file must throw such an error on, because that file is intact. */
export const isLocked = (error: unknown): boolean => isBcosError(error, 'CLI_MEMBER_LOCKED')
