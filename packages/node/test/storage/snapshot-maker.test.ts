// @module-tag system
/** The snapshots of a running group whose thread for them never comes in time. */
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { openPiece, openSnapshots, PieceFiles } from '@bcos-ts/chain-data/internal'
import { silentLogger, systemTimers } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { mine, openTestChain, testNodes, transaction } from '@bcos-ts/fixtures/ledger/chain-kit'
import { decodePieceList } from '@bcos-ts/ledger/internal'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { expect, it, onTestFinished } from 'vitest'
import { snapshotOf } from './snapshot-group.ts'

const nodes = testNodes(1)
const thread = { entry: new URL('data:text/javascript,'), data: {} }

async function startGroup() {
  const dataFolder = mkdtempSync(join(tmpdir(), 'bcos-ts-snapshots-'))
  const storage = createLevelStorage({ path: join(dataFolder, 'block') })
  const chain = await openTestChain(nodes, storage)
  const clock = new ManualClock()
  const lines: string[] = []
  const note = (text: string, fields: object): void =>
    void lines.push(`${text} ${Object.values(fields).join(' ')}`)
  const logger = Object.assign(Object.create(silentLogger), { warn: note, info: note })
  const open = () =>
    openSnapshots(
      { dataFolder, thread, interval: 2, blocksMin: 0 },
      { chain: chain.store, rows: storage, clock, timers: systemTimers, logger },
    ).snapshots!
  const group = {
    folder: join(dataFolder, 'snapshots'),
    storage,
    clock,
    lines,
    snapshots: open(),
    heights: () => group.snapshots.points().map(({ height }) => height),
    mine: async (count: number) => {
      for (let i = 0; i < count; i++) await mine(chain, nodes, [transaction()])
    },
    complete: (height: number) =>
      expect.poll(() => lines.join('\n'), { interval: 5 }).toContain(`complete ${height} `),
    restart: async () => {
      await group.snapshots.stop()
      group.snapshots = open()
      await group.snapshots.start()
    },
    /** Reads all pieces of the latest snapshot, as a new member does. */
    download: async () => {
      const [point] = group.snapshots.points()
      const read = async (hash: string) => openPiece(hash, (await group.snapshots.piece(hash))!)
      const pieces = decodePieceList(point!, await read(point!.digest))
      for (const hash of pieces) await read(hash)
      return { point: point!, pieces }
    },
  }
  await group.snapshots.start()
  onTestFinished(async () => {
    await group.snapshots.stop()
    await storage.stop()
    rmSync(dataFolder, { recursive: true })
  })
  return group
}

it('writes the state of its block, although later blocks come first', async () => {
  const group = await startGroup()
  const other = new PieceFiles(`${group.folder}.other`)
  await group.mine(3)
  await group.complete(2)
  expect((await group.download()).point.height).toBe(2)
  await group.mine(1)
  await group.complete(4)
  const expected = await snapshotOf(group.storage, other, { folder: `${group.folder}.runs` })
  expect((await group.download()).point).toEqual(expected)
})

it('keeps the snapshots that a new member downloads, until ten minutes after its last request', async () => {
  const group = await startGroup()
  const advance = async (height: number) => {
    await group.mine(2)
    await group.complete(height)
  }
  await advance(2)
  await group.download()
  for (const height of [4, 6, 8]) await advance(height)
  expect(group.heights()).toEqual([8, 6, 2])
  group.clock.advance(600_000)
  await advance(10)
  expect(group.heights()).toEqual([10, 8])
})

const DAMAGES: Readonly<Record<string, (file: string) => void>> = {
  empty: (file) => truncateSync(file, 0),
  cut: (file) => truncateSync(file, statSync(file).size >> 1),
  changed: (file) => {
    const bytes = readFileSync(file)
    bytes[bytes.length >> 1]! ^= 1
    writeFileSync(file, bytes)
  },
  'a folder': (file) => {
    rmSync(file)
    mkdirSync(file)
  },
}

it('names each damaged file at its start, offers nothing of it, and goes on', async () => {
  const group = await startGroup()
  await group.mine(2)
  await group.complete(2)
  const { point, pieces } = await group.download()
  cpSync(group.folder, `${group.folder}.good`, { recursive: true })
  for (const name of ['2-v2.json', point.digest, ...pieces]) {
    for (const [kind, damage] of Object.entries(DAMAGES)) {
      rmSync(group.folder, { recursive: true })
      cpSync(`${group.folder}.good`, group.folder, { recursive: true })
      damage(join(group.folder, name))
      group.lines.length = 0
      await group.restart()
      expect(group.heights(), `${name} is ${kind}`).toEqual([])
      expect(group.lines.join(), `${name} is ${kind}`).toContain(join(group.folder, name))
    }
  }
  rmSync(group.folder, { recursive: true })
  writeFileSync(group.folder, 'a file in the place of the folder')
  await group.mine(2)
  await group.complete(4)
  expect((await group.download()).point.height).toBe(4)
})

it('sends no piece that was damaged while it runs, and withdraws its snapshot', async () => {
  const group = await startGroup()
  await group.mine(2)
  await group.complete(2)
  const [piece = ''] = (await group.download()).pieces
  DAMAGES['changed']!(join(group.folder, piece))
  expect(await group.snapshots.piece(piece)).toBeUndefined()
  await expect.poll(group.heights, { interval: 5 }).toEqual([])
})
