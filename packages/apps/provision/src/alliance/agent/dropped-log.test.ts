import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { RefusedError } from '@bcos-ts/alliance/internal'
import { expect, it, onTestFinished } from 'vitest'
import { withLastEntries } from './dropped-log.ts'

const entryAt = (timeMs: number) => ({ timeMs, bytes: Uint8Array.of(timeMs) })

/** The node shows one entry at a time. Once it is dropped, it answers only while the file exists. */
function nodeWithLog() {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = join(folder, 'group.1.past')
  const node = { isDropped: false, entries: [entryAt(0)] }
  const read = async (from: number) => {
    if (node.isDropped && !existsSync(file)) throw new RefusedError('the node is dropped')
    return node.entries.slice(from, from + 1)
  }
  const rest = { post: async () => {}, verify: async () => {}, blockAt: async () => 1 }
  return { node, file, log: withLastEntries({ read, ...rest }, file) }
}

it('shows the entries that have come with the drop, and then refuses', async () => {
  const { node, file, log } = nodeWithLog()
  expect(await log.read(1)).toEqual([])
  node.entries.push(entryAt(1), entryAt(2))
  node.isDropped = true
  expect(await log.read(1)).toEqual([entryAt(1), entryAt(2)])
  await expect(log.read(3)).rejects.toThrow('the node is dropped')
  expect(existsSync(file)).toBe(false)
})

it('shows no old log of a node that is not in the ledger yet, unless its operator asks for that', async () => {
  const { node, file, log } = nodeWithLog()
  node.isDropped = true
  await expect(log.read(0)).rejects.toThrow('the node is dropped')
  writeFileSync(file, '')
  expect(await log.read(0)).toEqual([entryAt(0)])
})
