// @module-tag system
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { entryCipherOf, openPiece, PieceFiles } from '@bcos-ts/chain-data/internal'
import { toHex } from '@bcos-ts/common'
import {
  membershipChange,
  mine,
  openTestChain,
  suite,
  type TestChain,
  testNodes,
  transaction,
} from '@bcos-ts/fixtures/ledger/chain-kit'
import type { SimNode } from '@bcos-ts/fixtures/ledger/sim-node'
import { decodeSyncPacket, encodeSyncPacket } from '@bcos-ts/ledger/internal'
import { decodeBlock, encodeBlock } from '@bcos-ts/protocol'
import type { RowsOfKey, TableStorage } from '@bcos-ts/protocol/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { BLOCK_TABLES } from '@bcos-ts/storage-crud/internal/snapshot'
import { createLevelStorage } from '@bcos-ts/storage-crud/level'
import { afterEach, beforeAll, describe, expect, it } from 'vitest'
import { newcomer, PEERS, shared, SnapshotGroup, snapshotOf } from './snapshot-group.ts'

const BLOCKS = 300
const BLOCKS_TYPE = 3
const BLOCKS_REQUEST_TYPE = 4
const PIECE_TYPE = 0x48

const storage = createMemoryStorage()
let group: SnapshotGroup

beforeAll(async () => {
  const nodes = testNodes(PEERS)
  await storage.start()
  const chain = await openTestChain(nodes, shared(storage))
  for (let number = 1; number <= BLOCKS; number++) {
    const change = membershipChange(newcomer.id, number === 50 ? 'sealer' : 'observer')
    const isChange = number === 50 || number === 100
    await mine(chain, [...nodes, newcomer], isChange ? [change] : [transaction()])
  }
})

afterEach(() => group.dispose())

/** All rows that must be equal on two nodes. The ids of indexes have no meaning. */
async function rowsOf(tables: TableStorage): Promise<ReadonlyMap<string, RowsOfKey['rows']>> {
  const all = new Map<string, RowsOfKey['rows']>()
  for await (const { table, key, rows } of tables.scan()) {
    if (key === 'first_block') continue
    const isIndex = BLOCK_TABLES.includes(table)
    all.set(`${table} ${key}`, isIndex ? rows.map((row) => ({ ...row, id: 0 })) : rows)
  }
  return all
}

/** Starts the new node again, on the data of the snapshot, and waits for the older blocks. */
async function expectSameData(): Promise<SimNode> {
  const { node, close } = await group.startNew(100)
  const { store } = node.chain
  expect(store.height()).toBe(BLOCKS)
  await expect.poll(() => store.firstBlock(), { interval: 20 }).toBe(1)
  await close()
  const own = createLevelStorage({ path: group.database })
  await own.start()
  try {
    expect(own.committedBlock()).toBe(BLOCKS)
    expect(await rowsOf(own)).toEqual(await rowsOf(storage))
  } finally {
    await own.stop()
  }
  return node
}

const transactionOf = ({ store }: TestChain, number: number): string =>
  store.block(number)?.transactions[0]?.hashText ?? ''

const warnings = (log: readonly { level: string; fields: Readonly<Record<string, unknown>> }[]) =>
  log.filter(({ level }) => level === 'warn').map(({ fields }) => fields['peer'])

describe('a new node', () => {
  it('gets the data of its group from a snapshot, over changes of the sealers', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    const { node, joined } = await group.startNew(100)
    await joined
    await expectSameData()
    const confirmed = node.log.find(({ message }) => message === 'Snapshot confirmed by sealers')
    expect(confirmed?.fields).toMatchObject({ number: BLOCKS, digest: group.point.digest })
    const { store } = await openTestChain(testNodes(PEERS), shared(storage))
    expect(new Set([40, 60, 110].map((one) => store.header(one)?.sealerList.length))).toEqual(
      new Set([PEERS, PEERS + 1]),
    )
    expect(warnings(node.log)).toEqual([])
  })

  it('refuses false pieces, and does not ask their sender again', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    // The first member that is asked. With few pieces, the others may not be asked at all.
    let liar: number | undefined
    for (let index = 0; index < PEERS; index++) {
      await group.startMember(index, (piece) => {
        liar ??= index
        return index === liar ? piece.map((byte, at) => (at === 20 ? byte ^ 1 : byte)) : piece
      })
    }
    const { node, joined } = await group.startNew(100)
    await joined
    await expectSameData()
    expect(new Set(warnings(node.log))).toEqual(new Set([group.idOf(liar ?? -1)]))
  })

  it('refuses blocks of another chain, although each of them looks valid', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    let liar: string | undefined
    group.hub.tamper = (message, from) => {
      if (message.payload[0] !== BLOCKS_TYPE) return message
      liar ??= from
      if (from !== liar) return message
      const packet = decodeSyncPacket(message.payload)
      if (packet.type !== 'blocks') return message
      const blocks = packet.blocks.map((bytes) => {
        const { block } = decodeBlock(bytes, suite)
        return encodeBlock({ ...block, header: { ...block.header, gasUsed: 1n } }, suite)
      })
      return { ...message, payload: encodeSyncPacket({ type: 'blocks', blocks }) }
    }
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    const { node, joined } = await group.startNew(100)
    await joined
    expect(warnings(node.log)).toEqual([liar])
    liar = undefined
    const { log } = await expectSameData()
    expect(warnings(log)).toEqual([liar])
  })

  it('takes part before it has the older blocks, and gets them after restarts', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    const { joined } = await group.startNew(100)
    await joined
    let served = 0
    group.hub.tamper = (message) => {
      if (message.payload[0] !== BLOCKS_TYPE) return message
      return served++ < 2 ? message : undefined
    }
    const first = await group.startNew(100)
    const { store } = first.node.chain
    expect(store.nonces(BLOCKS - 10)).toHaveLength(1)
    const old = transactionOf(await openTestChain(testNodes(PEERS), shared(storage)), 5)
    for (const read of [
      () => store.block(5),
      () => store.encodedBlock(5),
      () => store.transaction(old),
    ]) {
      expect(read).toThrow(expect.objectContaining({ code: 'LEDGER_BLOCK_PENDING' }))
    }
    await expect.poll(() => served, { interval: 20 }).toBeGreaterThan(2)
    const { height, firstBlock } = { height: store.height(), firstBlock: store.firstBlock() }
    expect([height, store.block(height)?.header.number]).toEqual([BLOCKS, BLOCKS])
    expect(firstBlock).toBeLessThan(BLOCKS)
    expect(store.block(firstBlock ?? 0)?.header.number).toBe(firstBlock)
    await first.close()
    group.hub.tamper = (message) => message
    const { chain } = await expectSameData()
    expect(chain.store.firstBlock()).toBe(1)
  })

  it('downloads damaged parts again, and names their folder', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    const folder = `${group.database}.parts`
    mkdirSync(folder)
    writeFileSync(join(folder, 'CURRENT'), '')
    const { joined } = await group.startNew(100)
    await joined
    await expectSameData()
    expect(group.damaged).toEqual([folder])
  })

  it('keeps the downloaded parts when it is stopped', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    let requests = 0
    // The state comes after the blocks that prove the sealers.
    const isStateSent = new Promise<void>((resolve) => {
      let hasBlocks = false
      group.hub.tamper = (message) => {
        if (message.payload[0] === BLOCKS_TYPE) hasBlocks = true
        if (!hasBlocks || message.payload[0] !== PIECE_TYPE) return message
        resolve()
        return undefined
      }
    })
    const first = await group.startNew(100)
    await isStateSent
    await first.close()
    group.hub.tamper = (message) => {
      if (message.payload[0] === BLOCKS_REQUEST_TYPE) requests += 1
      return message
    }
    const { joined } = await group.startNew(100)
    await joined
    expect(requests).toBe(0)
    await expectSameData()
  })

  it('executes the blocks of a small group', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    for (let index = 0; index < PEERS; index++) await group.startMember(index)
    const { node } = await group.startNew(BLOCKS + 1)
    await expect.poll(() => node.chain.store.height(), { interval: 50 }).toBe(BLOCKS)
    expect(toHex(node.chain.store.headHash())).toBe(group.point.hash)
  })
})

describe('the digest of a state', () => {
  it('does not depend on the storage engine or its encryption', async () => {
    group = new SnapshotGroup(storage)
    await group.writeSnapshot()
    const cipher = entryCipherOf(suite, new Uint8Array(32).fill(7))
    const encrypted = createLevelStorage({ path: group.database, cipher })
    await encrypted.start()
    await encrypted.load?.(storage.scan(), BLOCKS)
    const files = new PieceFiles(join(group.folder, 'encrypted'), cipher)
    const { digest } = group.point
    const sorting = { folder: join(group.folder, 'runs'), cipher }
    expect(await snapshotOf(encrypted, files, sorting)).toEqual(group.point)
    await encrypted.stop()
    const packed = await files.read(digest)
    expect(packed && (await openPiece(digest, packed)).length).toBeGreaterThan(40)
    const plain = new PieceFiles(join(group.folder, 'encrypted'))
    await expect(openPiece(digest, (await plain.read(digest)) ?? new Uint8Array())).rejects.toThrow(
      /snapshot is false/,
    )
  })
})
