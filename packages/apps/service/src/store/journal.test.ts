import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ClassicLevel } from 'classic-level'
import { expect, it, onTestFinished, vi } from 'vitest'
import { Journal } from './journal.ts'

async function run<T>(folder: string, work: (journal: Journal) => Promise<T> | T): Promise<T> {
  const journal = (await Journal.open(folder, () => {}))!
  try {
    return await work(journal)
  } finally {
    await journal.close()
  }
}

/** A start that writes, as the service does. */
const copyIdOf = (folder: string) =>
  run(folder, (journal) => journal.write([['key', 'value']]).then(() => journal.copyId))

async function original(): Promise<{ readonly folder: string; readonly copy: string }> {
  const root = mkdtempSync(join(tmpdir(), 'journal-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const folder = join(root, 'journal')
  await run(folder, (journal) => journal.markAsOriginal())
  return { folder, copy: join(root, 'copy') }
}

/** The clock of the file system is coarse, so this repeats until it shows the change. */
function chmod(folder: string): void {
  const changedAt = () => statSync(join(folder, 'LOCK'), { bigint: true }).ctimeNs
  for (const before = changedAt(); changedAt() === before;)
    execFileSync('chmod', ['-R', 'u+r', folder])
}

it('a journal keeps its identity through chmod, also if it is a copy', async () => {
  const { folder, copy } = await original()
  cpSync(folder, copy, { recursive: true })
  const id = await copyIdOf(copy)
  expect(id).toBeDefined()
  for (let round = 0; round < 2; round++) {
    for (const one of [folder, copy]) chmod(one)
    expect([await copyIdOf(folder), await copyIdOf(copy)]).toEqual([undefined, id])
  }
})

it('a journal is a copy after its backup was written over its files', async () => {
  const { folder, copy } = await original()
  await run(folder, async (journal) => {
    await journal.write([['key', 'early']])
    execFileSync('cp', ['-a', folder, copy])
    await journal.write([['key', 'late']])
  })
  chmod(folder)
  execFileSync('cp', ['-a', `${copy}/.`, folder])
  expect(await copyIdOf(folder)).toBeDefined()
})

it('a journal erases a range without the unsynced `clear` of LevelDB', async () => {
  const clear = vi.spyOn(ClassicLevel.prototype, 'clear')
  onTestFinished(() => clear.mockRestore())
  const { folder } = await original()
  const keys = Array.from({ length: 2500 }, (_, at) => `sums/${at}`)
  await run(folder, async (journal) => {
    await journal.write([...keys, 'terms'].map((key) => [key, 'value']))
    await journal.erase({ gt: 'sums/', lt: 'sums/~' })
  })
  const kept = await run(folder, (journal) => [...keys, 'terms'].filter((key) => journal.get(key)))
  expect(kept).toEqual(['terms'])
  expect(clear).not.toHaveBeenCalled()
})
