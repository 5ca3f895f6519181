/**
 * Replaces the unencrypted journal of a member whose folder is encrypted by an encrypted copy. It can be repeated after
 * an interruption.
 * @module
 */
import { existsSync, rmSync } from 'node:fs'
import { moveFile } from '@bcos-ts/common/internal/files'
import { fail } from '../errors.ts'
import { exchangeFoldersOf, type Journal, STAMP } from '../store/journal.ts'
import { openMigratedJournal } from './migrate-journal.ts'

const ALL = { gt: '', lt: '\u{10FFFF}' }
const WRITTEN_AT_ONCE = 2000
/** The keys that are not copied, because they describe the files of a journal and not its content. */
const OWN_KEYS: ReadonlySet<string> = new Set(['format', 'original', STAMP])

const remove = (folder: string): void => rmSync(folder, { recursive: true, force: true })

async function withJournal<T>(folder: string, work: (journal: Journal) => Promise<T>): Promise<T> {
  const journal =
    (await openMigratedJournal(folder, () => {})) ??
    fail(
      'SERVICE_UNAVAILABLE',
      `a web console or a command has the journal ${folder} open; end it, and repeat this`,
    )
  try {
    return await work(journal)
  } finally {
    await journal.close()
  }
}

/**
 * Encrypts the journal in `folder`. Throws `SERVICE_UNAVAILABLE` while a program has the journal open, and
 * `SERVICE_DAMAGED` if the journal is damaged or the copy differs from it.
 */
export async function encryptJournal(
  folder: string,
  onCount: (records: number) => void,
): Promise<void> {
  const [draft, oldFolder] = exchangeFoldersOf(folder)
  if (!existsSync(folder) && !existsSync(oldFolder)) return remove(draft)
  const isCopied = await withJournal(folder, async (plain) => {
    if (plain.isEncrypted) return false
    // Remove the leftovers of an earlier run, the old unencrypted folder first. If that folder still existed beside a
    // half-written copy, the next start would take the copy for a finished one.
    for (const one of [oldFolder, draft]) remove(one)
    await withJournal(draft, (copy) => copyRecords(plain, copy, onCount))
    await withJournal(draft, (copy) => compare(plain, copy, draft))
    return true
  })
  if (isCopied) {
    moveFile(folder, oldFolder)
    moveFile(draft, folder)
  }
  // Delete the temporary folders, which may hold unencrypted data. An interrupted recovery can have left `.copy` and
  // `.restoring`.
  for (const one of [draft, oldFolder, `${folder}.copy`, `${folder}.restoring`]) remove(one)
}

async function copyRecords(
  plain: Journal,
  copy: Journal,
  onCount: (records: number) => void,
): Promise<void> {
  let count = 0
  for await (const record of plain.entries(ALL)) {
    if (OWN_KEYS.has(record[0])) continue
    const written = copy.write([record])
    if (++count % WRITTEN_AT_ONCE > 0) continue
    await written
    onCount(count)
  }
  // An original journal knows every transaction that the service has signed. So does this complete copy of it, so mark it as
  // the original too.
  await (plain.copyId === undefined ? copy.markAsOriginal() : copy.write([]))
}

async function compare(plain: Journal, copy: Journal, draft: string): Promise<void> {
  for await (const [key, value] of plain.entries(ALL))
    if (!OWN_KEYS.has(key) && copy.get(key) !== value)
      fail('SERVICE_DAMAGED', `${draft} differs from the journal, which stays; check the disk`)
}
