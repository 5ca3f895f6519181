import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { expect, it, onTestFinished } from 'vitest'
import { binaryLogOf } from '../former-node.ts'
import { withBinaryLog } from './binary-log.ts'

it('logs only the first of two overlapping commits with the same number', async () => {
  const dataFolder = mkdtempSync(join(tmpdir(), 'bcos-ts-binary-log-'))
  onTestFinished(() => rmSync(dataFolder, { recursive: true }))
  const storage = withBinaryLog(createMemoryStorage(), { dataFolder })
  const create = (name: string) => {
    const tables = createBlockTables({ storage, hash: (bytes) => bytes })
    tables.create({ name, keyField: 'key', valueFields: 'value' })
    return storage.commit(tables.finish(tables.parentNumber + 1))
  }
  await storage.start()
  await create('u_genesis')
  const outcomes = await Promise.allSettled([create('u_first'), create('u_second')])
  await storage.stop()
  expect(outcomes).toMatchObject([
    { status: 'fulfilled' },
    { reason: { code: 'STORAGE_BLOCK_GAP' } },
  ])
  const log = readFileSync(join(binaryLogOf(dataFolder), '0.binlog'), 'latin1')
  expect(log).toContain('u_first')
  expect(log).not.toContain('u_second')
})
