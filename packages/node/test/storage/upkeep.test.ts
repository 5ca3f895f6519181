// @module-tag system
/** Archiving, later backups and snapshots of running groups, on both embedded engines. */
import { existsSync, mkdirSync, readdirSync, renameSync, rmdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { archiveProblemOf } from '@bcos-ts/chain-data/internal'
import { systemRandom, toHex } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import { Cluster, type ClusterNode } from '@bcos-ts/fixtures/node/cluster'
import { hasRocksDb, rocksDbNote } from '@bcos-ts/fixtures/storage-crud/rocks-library'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { decodeBackup } from '@bcos-ts/storage-crud/backup'
import { afterEach, describe, expect, it } from 'vitest'

const DAG_TRANSFER = '5002'.padStart(40, '0')

let cluster: Cluster
let node: ClusterNode

afterEach(() => cluster.stop())

async function start(...keys: readonly string[]): Promise<void> {
  const alterSettings = (text: string): string =>
    text.replace('[storage]', ['[storage]', ...keys].join('\n    '))
  cluster = new Cluster({ size: 1, groups: { 1: [0] }, speed: 20, alterSettings })
  node = cluster.nodes[0]!
  await cluster.start()
}

/** Each block is large enough for a file beside the database. */
async function mineUpTo(height: number): Promise<void> {
  while (node.heightOf(1) < height) {
    const next = node.heightOf(1) + 1
    node.submit(1, DAG_TRANSFER, systemRandom.bytes(40_000))
    await cluster.allReach(1, next)
  }
}

const group = () => node.running.service.group(1)!
const archive = (): string => join(node.folder, 'old')
const archived = (): readonly string[] =>
  existsSync(archive()) ? readdirSync(archive()).filter((name) => name.endsWith('.archive')) : []
const blocks = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, at) => toHex(group().chain.encodedBlock(at + 1)!))
const hasProblem = (text: string): boolean =>
  archiveProblemOf(join(node.folder, 'data/group1'))?.includes(text) === true

async function backupSince(since: number): Promise<readonly RowsOfKey[]> {
  const rows: RowsOfKey[] = []
  for await (const one of (await decodeBackup(group().backup!(since)!, 'backup')).rows)
    rows.push(one)
  return rows.toSorted((a, b) => `${a.table} ${a.key}`.localeCompare(`${b.table} ${b.key}`))
}

/** Whether a block can be read only with the archive. */
async function hasLeft(number: number): Promise<boolean> {
  for await (const { rows } of group().rowsOf!('_sys_hash_2_block_', '') ?? [])
    if (rows[0]?.blockNumber === number) return rows[0].fields.get('value') === ''
  return false
}

describe.each([
  { engine: 'leveldb', isThere: true, note: '' },
  { engine: 'rocksdb', isThere: hasRocksDb, note: rocksDbNote },
])('$engine', ({ engine, isThere, note }) => {
  const keys = [`engine=${engine}`, 'archive=../old', 'keep_blocks=3']

  it.runIf(isThere)(
    `archives while it runs, and later backups read no old block${note}`,
    async () => {
      await start(...keys)
      await mineUpTo(5)
      const before = blocks(5)
      expect(archived()).toEqual([])
      await mineUpTo(10)
      await until('block 6 has left the database', () => hasLeft(6))
      expect([archived(), await hasLeft(7)]).toEqual([
        ['group1-0000000001-0000000003.archive', 'group1-0000000004-0000000006.archive'],
        false,
      ])
      await node.stop()
      await node.start()
      expect(blocks(5)).toEqual(before)
      const full = await backupSince(-1)
      const after = (since: number) =>
        full.filter(({ rows }) => rows.some(({ blockNumber }) => blockNumber > since))
      expect(await backupSince(2)).toEqual(after(2))
      renameSync(archive(), `${archive()}.away`)
      expect(await backupSince(6)).toEqual(after(6))
    },
  )
})

it('removes no block while another node archives there, or while the archive is away', async () => {
  await start('archive=../old', 'keep_blocks=2')
  await until('it has set up the folder', () =>
    existsSync(join(node.folder, 'conf/.archive-of-group1')),
  )
  writeFileSync(join(archive(), 'group1-claimed-by-another'), '')
  await node.stop()
  renameSync(archive(), `${archive()}.away`)
  mkdirSync(archive())
  await node.start()
  await mineUpTo(8)
  await until('it refuses the empty mount point', () => hasProblem('mounted'))
  rmdirSync(archive())
  renameSync(`${archive()}.away`, archive())
  await until('it has seen the claim', () => hasProblem('another node'))
  expect([archived(), await hasLeft(1)]).toEqual([[], false])
  renameSync(join(archive(), 'group1-claimed-by-another'), join(node.folder, 'claim'))
  await until('it has tried again', () => hasLeft(6))
  await node.stop()
  renameSync(archive(), `${archive()}.away`)
  await node.start()
  await mineUpTo(10)
  await until('it has looked for the archive', () => hasProblem('not mounted'))
  expect(existsSync(archive())).toBe(false)
  await node.stop()
  await node.start()
  expect([archived(), await hasLeft(7)]).toEqual([[], false])
})
