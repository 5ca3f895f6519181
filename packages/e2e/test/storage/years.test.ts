// @module-tag long
/** A node that moves to RocksDB and archives into a bucket, with all its threads, while it is killed and backed up. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { S3Bucket } from '@bcos-ts/chain-data/internal'
import { until } from '@bcos-ts/common/internal/testing'
import { findRclone, startObjectServer } from '@bcos-ts/fixtures/chain-data/object-server'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { hasRocksDb, rocksDbNote } from '@bcos-ts/fixtures/storage-crud/rocks-library'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { parseHostList } from '@bcos-ts/provision'
import { Tables } from '@bcos-ts/sdk'
import { expect, it, onTestFinished, vi } from 'vitest'
import { startTestChain } from '../support/chain-kit.ts'
import { account } from '../support/load.ts'

const rclone = findRclone()
const note = rclone === undefined ? ' (skipped: needs rclone 1.65 or newer)' : rocksDbNote

it.runIf(hasRocksDb && rclone !== undefined)(
  `loses no block, and its evidence reaches archived ones${note}`,
  async () => {
    const chain = await startTestChain({ hosts: parseHostList('127.0.0.1:1') })
    const node = chain.nodes[0]!
    const at = (name: string): string => join(chain.folder, '..', name)
    const server = await startObjectServer(rclone!, at('objects'))
    onTestFinished(async () => {
      vi.unstubAllEnvs()
      await server.stop()
      await chain.dispose()
    })
    for (const [name, value] of Object.entries(server.environment)) vi.stubEnv(name, value)
    const run = async (...words: readonly string[]): Promise<string> => {
      const { exitCode, out, err } = await bcosTs(words)
      expect(exitCode, `${words.join(' ')}: ${err}${out}`).toBe(0)
      return out
    }
    const start = async (): Promise<void> => {
      node.start({ BCOS_TS_CORES: '8' })
      await until('the node answers', async () => (await node.height()) !== undefined)
    }
    const tables = new Tables(node.client, account)
    let count = 0
    const insert = async (blocks: number): Promise<void> => {
      for (const end = count + blocks; count < end; count++)
        await tables.insert('t_fruit', `${count}`, { price: '0'.repeat(40_000 * (count % 2)) })
    }
    await tables.create('t_fruit', 'name', ['price'])
    await insert(3)
    const { hash } = await node.client.getTransactionByBlockNumberAndIndex(3, 0)
    const proof = await node.client.getTransactionReceiptByHashWithProof(hash)
    await node.stop()

    const move = (engine: string) =>
      run('move', node.folder, '--to', 'embedded', '--engine', engine)
    expect(await move('rocksdb')).toMatch(/uses rocksdb: \d+ keys are equal/)
    // As if the command had ended between its two last steps.
    const database = join(node.folder, 'data/group1/block')
    renameSync(database, `${database}.moved`)
    expect((await bcosTs(['start', '-c', join(node.folder, 'config.ini')])).err).toContain(
      'were being moved',
    )
    await move('rocksdb')

    const file = join(node.folder, 'conf/group.1.ini')
    const keys = { archive: `${server.address}/node0`, keep_blocks: '2' }
    writeFileSync(file, withKeys(readFileSync(file, 'utf8'), 'storage', keys))
    for (const blocks of [1, 4, 7]) {
      await start()
      await insert(blocks)
      await run('backup', node.folder, '--to', at('backups'))
      await insert(2)
      await node.kill()
    }
    await start()
    await until('the archive has caught up', async () =>
      (await bcosTs(['doctor', node.folder])).out.includes('has 20 of 22 blocks'),
    )
    expect(await node.client.getTransactionReceiptByHashWithProof(hash)).toEqual(proof)
    await run('backup', node.folder, '--to', at('backups'))
    const [bucket, name] = [new S3Bucket(keys.archive), 'group1-0000000005-0000000006.archive']
    const lost = await bucket.get(name, 1_000_000)
    await bucket.remove(name)
    await node.stop()
    await start()
    expect(await bcosTs(['doctor', node.folder])).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('block 5 has left the database'),
    })
    await bucket.put(name, lost!)
    await node.stop()

    await move('leveldb')
    expect(await run('verify', node.folder, '--execute', '--backups', at('backups'))).toContain(
      '22',
    )
  },
)
