// @module-tag system
import { copyFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { allConnected, until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { Tables } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { account, allReach } from '../support/load.ts'

let chain: TestChain

beforeAll(async () => {
  chain = await startTestChain()
})

afterAll(() => chain.dispose())

const backups = (): string => join(chain.folder, '..', 'backups')
const names = (): readonly string[] => readdirSync(backups()).toSorted()

describe('backups of a running node', () => {
  it('restore a group after its data are lost', async () => {
    const [victim, other] = [chain.nodes[0]!, chain.nodes[1]!]
    const tables = new Tables(victim.client, account)
    await tables.create('t_fruit', 'name', ['price'])
    await tables.insert('t_fruit', 'apple', { price: '5' })
    const first = await bcosTs(['backup', victim.folder, '--to', backups()])
    expect(first).toMatchObject({ exitCode: 0, out: expect.stringMatching(/up to block \d+/) })
    const again = await bcosTs(['backup', victim.folder, '--to', backups()])
    expect(again.out).toMatch(/no new block/)
    await tables.insert('t_fruit', 'pear', { price: '6' })
    await tables.update('t_fruit', 'apple', { price: '7' })
    expect((await bcosTs(['backup', victim.folder, '--to', backups()])).exitCode).toBe(0)
    expect(names()).toHaveLength(2)
    const inBackups = await bcosTs(['verify', victim.folder, '--backups', backups()])
    expect(inBackups.out).toMatch(/are valid/)

    const checked = await bcosTs(['verify', victim.folder])
    expect(checked.out).toMatch(/blocks 0 to \d+ with \d+ transactions are valid/)
    const tableFolder = join(backups(), 'tables')
    await tables.insert('t_fruit', '梨', { price: '=1+1' })
    await tables.insert('t_fruit', 'a "big", one', { price: '-5' })
    const exported = await bcosTs([
      'export',
      victim.folder,
      '--to',
      tableFolder,
      '--table',
      't_fruit',
    ])
    expect(exported).toMatchObject({ exitCode: 0, out: expect.stringMatching(/t_fruit │ 4 /) })
    expect(readFileSync(join(tableFolder, 't_fruit.csv'), 'utf8').split('\r\n').toSorted()).toEqual(
      ['', '"a ""big"", one",-5', 'apple,7', 'pear,6', '\uFEFFname,price', "梨,'=1+1"].toSorted(),
    )
    rmSync(tableFolder, { recursive: true })

    const running = await bcosTs(['restore', victim.folder, '--from', backups()])
    expect(running).toMatchObject({ exitCode: 1, err: expect.stringMatching(/stop the node/) })
    // The others cannot send blocks: everything comes from the backups.
    await Promise.all(chain.nodes.map((node) => node.stop()))
    rmSync(join(victim.folder, 'data', 'group1', 'block'), { recursive: true })
    const restored = await bcosTs(['restore', victim.folder, '--from', backups()])
    expect(restored).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/all blocks are valid/),
    })
    victim.start()
    await until('the node answers', HANG_MS, async () => (await victim.height()) !== undefined)
    const rows = await tables.select('t_fruit', 'apple')
    expect(rows).toMatchObject([{ price: '7' }])

    for (const node of chain.nodes.slice(1)) node.start()
    await allConnected(chain.nodes)
    await tables.insert('t_fruit', 'plum', { price: '8' })
    const height = (await victim.height()) ?? 0
    await allReach(chain, height)
    expect(await victim.client.getBlockByNumber(height)).toEqual(
      await other.client.getBlockByNumber(height),
    )
  })

  it.each([
    ['a changed byte', (bytes: Uint8Array) => bytes.with(3000, ~bytes[3000]!)],
    ['a missing end', (bytes: Uint8Array) => bytes.subarray(0, -10)],
    ['other content', () => new TextEncoder().encode('hello\n')],
  ])('are refused with %s, and the data stay', async (_, change) => {
    const { folder } = chain.nodes[3]!
    await chain.nodes[3]!.stop()
    const [first = ''] = names()
    const path = join(backups(), first)
    const copy = `${path}.copy`
    copyFileSync(path, copy)
    writeFileSync(path, change(new Uint8Array(readFileSync(path))))
    const refused = await bcosTs(['restore', folder, '--from', backups()])
    copyFileSync(copy, path)
    rmSync(copy)
    expect(refused).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/cannot be restored/),
    })
    const doctor = await bcosTs(['doctor', folder])
    expect(doctor.out).toMatch(/of this genesis, up to block \d+/)
  })

  it('are not needed to export the tables of a stopped node', async () => {
    const tables = join(backups(), 'tables-of-stopped')
    const exported = await bcosTs(['export', chain.nodes[3]!.folder, '--to', tables])
    expect(exported).toMatchObject({ exitCode: 0, err: '' })
    expect(readFileSync(join(tables, 't_fruit.csv'), 'utf8')).toContain('apple,7')
    rmSync(tables, { recursive: true })
  })

  it('need all files of the series', async () => {
    const { folder } = chain.nodes[3]!
    const [first = ''] = names()
    rmSync(join(backups(), first))
    const refused = await bcosTs(['restore', folder, '--from', backups()])
    expect(refused).toMatchObject({
      exitCode: 1,
      err: expect.stringMatching(/the backup before it.*is missing/),
    })
  })
})
