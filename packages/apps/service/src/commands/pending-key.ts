/**
 * Stores the idempotency key of a command until its outcome has been shown. A repetition of the same command finds the key, and so
 * takes effect only once.
 * @module
 */
import { randomUUID } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { removeFile } from '@bcos-ts/common/internal/files'
import { memberPath } from '@bcos-ts/shell/internal/client'
import { fail } from '../errors.ts'
import { digestOf } from '../store/digest.ts'
import { createDurably } from '../store/files.ts'

const KEY = /^command-[\da-f-]{36}$/

export interface PendingKey {
  readonly key: string
  /** Whether this run has created the key, so that no earlier run can have used it. */
  readonly isNew: boolean
  /** Deletes the stored key. The same command then counts as a new one. */
  forget(): void
}

/**
 * Returns the stored idempotency key of a command, or creates one and writes it to disk. Throws `CLI_FILE_UNWRITABLE`
 * if it cannot be written, and `SERVICE_DAMAGED` if the stored key is malformed.
 */
export function pendingKey(folder: string, request: unknown): PendingKey {
  const file = join(memberPath(folder, 'pendingCommands'), digestOf(request))
  const fresh = `command-${randomUUID()}`
  // `createDurably` never overwrites a file, so two equal commands that run at the same time both use the key of the first.
  if (!existsSync(file)) createDurably(file, fresh)
  const key = readFileSync(file, 'utf8')
  if (!KEY.test(key))
    fail(
      'SERVICE_DAMAGED',
      `${file} is damaged; look with "bcos-ts operations --all" whether this command has taken effect, and then remove that file`,
    )
  return { key, isNew: key === fresh, forget: () => removeFile(file) }
}

export function hasPendingKeys(folder: string): boolean {
  const commands = memberPath(folder, 'pendingCommands')
  return existsSync(commands) && readdirSync(commands).length > 0
}
