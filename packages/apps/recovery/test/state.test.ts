// @module-tag system
/** The copies of the history of state, the index and the journal. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { systemRandom, toHex } from '@bcos-ts/common'
import { indexFolder } from '@bcos-ts/indexer'
import { ARCHIVED_FORMAT, Entries } from '@bcos-ts/indexer/internal'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import {
  findLostData,
  restoreData,
  sealerFilesOf,
  untilHoldsEnd,
} from '@bcos-ts/provision/internal'
import { Journal, padded } from '@bcos-ts/service/internal'
import { readLevelFolder } from '@bcos-ts/storage-crud/level'
import { afterAll, beforeEach, expect, it } from 'vitest'
import { bytesOf } from '../src/backup-index.ts'
import { filesOfCopy, unpackCopy } from '../src/folder-copy.ts'
import { lastBlockOf, readBackup } from '../src/internal.ts'
import { restoreBlocks } from '../src/restore-data.ts'
import { Member } from './member.ts'

const member = await Member.create('standard')
const { folder } = member
const [JOURNAL, DATA] = [join(folder, 'service/local/journal'), join(folder, 'node0/data/group1')]
const SCANNED = 'counter/1/scanned/0xab'
const hold = () => sealerFilesOf(folder, 1)
const newest = () => readBackup(member.keys, {}, member.clock)
const logFile = () =>
  join(
    JOURNAL,
    readdirSync(JOURNAL).find((name) => name.endsWith('.log'))!,
  )
/** The journal writes the key `stamp` by itself. */
const keysIn = (path: string) =>
  Array.from(readLevelFolder(path)!.entries(), ({ key }) => key).filter(
    (key) => key !== 'stamp' && key !== 'format',
  )

beforeEach(() => member.reset())
afterAll(() => member.dispose())

async function partsOf(name: string) {
  const { repository, index } = await newest()
  const files = await filesOfCopy(repository, index.copies![name]!.pages)
  return [...files.values()].flatMap(({ parts }) => parts)
}

async function losePart(name: string): Promise<void> {
  const [part] = await partsOf(name)
  rmSync(member.stored().find((file) => file.endsWith(part!.name))!)
}

async function scanTo(height: number): Promise<void> {
  const journal = (await Journal.open(JOURNAL, () => {}))!
  for (const value of [0, height]) await journal.write([[SCANNED, String(value)]])
  await journal.close()
}

/** Restores the only sealer beside members that have block 5, and resolves with the report. */
async function restoreWith(
  answers: readonly string[],
  interruptedAt?: string,
  sealedAlone = interruptedAt === undefined ? [] : [1],
): Promise<string> {
  const backup = await newest()
  const lines: string[] = []
  const { hash } = lastBlockOf(backup, 1)!
  const blockHashes = async () =>
    answers.map((from) => ({ from, height: 5, hash: from === 'same' ? hash : '00' }))
  // Without the word of the log, the blocks or the genesis file show that the node seals alone.
  const found = { shared: [1], continuing: [], sealedAlone }
  const losses = {
    isMachineLost: false,
    isFormerMember: false,
    settings: { isGuomi: false },
    members: { found, blockHashes },
  }
  const onReport = (text: string) => void lines.push(text)
  const onProgress = (text: string): void => {
    if (interruptedAt !== undefined && text.includes(interruptedAt)) throw new Error('interrupted')
  }
  const run = { folder, backup, losses, request: {}, onProgress, onReport }
  await restoreData(run, await findLostData(run))
  return lines.join('\n')
}

it('restores history, index and scanned height', async () => {
  await member.addBlock()
  await scanTo(2)
  await member.backUp()
  const stateOf = () => [readFileSync(join(DATA, 'history/0.undo')), keysIn(join(DATA, 'index'))]
  const before = stateOf()
  rmSync(member.machine, { recursive: true })
  await member.recover()
  expect(stateOf()).toEqual(before)
  expect(keysIn(JOURNAL)).toContain(SCANNED)
})

it('copies one moment of a journal that is being written, and later only what is new', async () => {
  const journal = (await Journal.open(JOURNAL, () => {}))!
  const [filling, copy] = [toHex(systemRandom.bytes(20_000)), join(member.root, 'copy')]
  const all = Array.from({ length: 300 }, (_, at) => padded(at))
  const writing = (async () => {
    for (const key of all) await journal.write([[key, filling]])
  })()
  for (let round = 0; round < 2; round++) {
    const { copies } = await member.backUp()
    await unpackCopy((await newest()).repository, copies!['journal']!, copy, () => {})
    const keys = keysIn(copy)
    expect(keys).toEqual(all.slice(0, keys.length))
  }
  await writing
  await journal.close()
  await member.backUp()
  const before = new Set((await partsOf('journal')).map(({ name }) => name))
  appendFileSync(logFile(), 'more')
  await member.backUp()
  const added = (await partsOf('journal')).filter(({ name }) => !before.has(name))
  expect(bytesOf(added)).toBeLessThan(filling.length)
})

it('takes nothing from a journal that has seen later blocks than the node gets', async () => {
  await member.addBlock()
  await scanTo(2)
  const [part] = (await member.backUp()).groups[1]!.chain.at(-1)!.parts
  rmSync(member.stored().find((file) => file.endsWith(part!.name))!)
  rmSync(member.machine, { recursive: true })
  await member.recover({ skipsDamaged: true })
  expect([await member.height(), keysIn(JOURNAL)]).toEqual([1, []])
})

it('neither opens nor leaves out the journal of a newer release', async () => {
  const journal = (await Journal.open(JOURNAL, () => {}))!
  await journal.write([['format', '4']])
  await journal.close()
  const refusal = { code: 'PROTOCOL_NEWER_DATA' }
  await expect(Journal.open(JOURNAL, () => {})).rejects.toMatchObject(refusal)
  await member.backUp()
  rmSync(member.machine, { recursive: true })
  await expect(member.recover()).rejects.toMatchObject(refusal)
})

it.each(['backup', 'machine'])('leaves out a journal that was damaged on the %s', async (where) => {
  await scanTo(1)
  if (where === 'machine') writeFileSync(logFile(), readFileSync(logFile()).fill(0, 25, 30))
  await member.backUp()
  if (where === 'backup') await losePart('journal')
  rmSync(member.machine, { recursive: true })
  await member.recover()
  expect(member.report).toContain('Left out: the journal')
  expect([await member.height(), existsSync(JOURNAL)]).toEqual([1, false])
})

it.each([
  [['same'], undefined, 1, 'up to block 1'],
  [['same'], '1/index', 1, 'The node builds it from its blocks'],
  [['same'], '1/history', undefined, 'lacks its history of state'],
  [['same', 'other'], undefined, undefined, 'the member at other has another block 1'],
  [[], undefined, undefined, 'no member confirms block 1'],
])('follows the answers %j of the members, with %s lost', async (answers, lost, height, line) => {
  if (lost !== undefined) await losePart(lost)
  member.remove('node0/data')
  expect(await restoreWith(answers)).toContain(line)
  expect(await member.height()).toBe(height)
  // The only sealer must not replace the four later blocks.
  expect(hold().reportedHeight()).toBe(answers.length > 0 ? 5 : 0)
})

it.each([[[]], [['other']]])(
  'keeps the blocks of the only sealer after the answers %j',
  async (answers) => {
    member.remove('node0/data')
    expect(await restoreWith(answers, undefined, [1])).toContain('up to block 1')
  },
)

it.each([1, 2])('finishes an interrupted restore, and keeps block %i', async (height) => {
  const history = readFileSync(join(DATA, 'history/0.undo'))
  member.remove('node0/data')
  await expect(restoreWith(['same'], 'reading the blocks')).rejects.toThrow('interrupted')
  // The hold is there before any block.
  rmSync(hold().recoveryFile)
  await restoreBlocks(await newest(), (await member.open()).node.group(1), '')
  mkdirSync(join(DATA, 'index.restoring'))
  if (height === 2) await member.addBlock()
  const report = await restoreWith(['same'])
  expect(report).toContain(
    `${height === 1 ? 'Restored' : 'Not restored'} after an interruption: the index`,
  )
  const undo = join(DATA, 'history/0.undo')
  expect(existsSync(undo) && readFileSync(undo).equals(history)).toBe(height === 1)
  expect([await member.height(), hold().reportedHeight()]).toEqual([height, 5])
  expect(readdirSync(DATA).join()).not.toContain('restoring')
})

it('waits for reported blocks only while they arrive and the votes are held', async () => {
  const timers = {
    after: (_: number, run: () => void) => {
      queueMicrotask(run)
      return () => {}
    },
  }
  const wait = (heightOf: () => Promise<number>) =>
    untilHoldsEnd(folder, [1], { heightOf, timers, onProgress: () => {} })
  hold().beginRecovery(5)
  await expect(wait(async () => 2)).rejects.toThrow(/stayed at block 2.*delete .*blocks.awaited/)
  let polls = 0
  await wait(async () => {
    if (++polls === 5000) hold().endRecovery()
    return Math.floor(polls / 1000)
  })
  expect(polls).toBe(5000)
  await wait(async () => 2)
})

it.each([false, true])(
  'leaves out an index only if it needs the empty archive: %s',
  async (isArchived) => {
    const file = 'node0/conf/group.1.ini'
    member.write(file, withKeys(member.read(file), 'storage', { archive: join(folder, 'old') }))
    if (isArchived) {
      const store = indexFolder(join(DATA, 'index')).open()
      await store.start()
      const entries = new Entries(store)
      entries.setJson('head', { format: ARCHIVED_FORMAT })
      await entries.flush()
      await store.stop()
    }
    await member.backUp()
    member.remove('node0/data')
    await member.recover()
    expect(existsSync(join(DATA, 'index'))).toBe(!isArchived)
  },
)

it('keeps the journal of a group while backups leave the group out', async () => {
  await scanTo(1)
  await member.backUp()
  renameSync(DATA, join(member.root, 'away'))
  for (const height of [2, 3]) {
    await scanTo(height)
    await member.backUp()
  }
  rmSync(member.machine, { recursive: true })
  await member.recover()
  expect(keysIn(JOURNAL)).toContain(SCANNED)
  expect(Object.keys((await member.backUp()).copies!)).not.toContain('1/journal')
})
