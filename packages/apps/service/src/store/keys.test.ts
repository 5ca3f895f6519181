import { mkdirSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { expect, it, onTestFinished } from 'vitest'
import type { ServiceInit } from '../host.ts'
import { Keys } from './keys.ts'

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-keys-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

it('uses no key before its backup, and lets no other key wait for that', async () => {
  const folder = newFolder()
  let endBackup: (() => void) | undefined
  const host: Partial<ServiceInit['host']> = {
    backUp: async () => [],
    keepKey: (file) =>
      new Promise((done) => (file.endsWith('new.pem') ? (endBackup = done) : done())),
  }
  const keys = new Keys({ folder, host } as ServiceInit)
  await keys.createAccount('old', standardSuite)
  const viewingKey = await keys.firstViewingKey()
  const created = keys.createAccount('new', standardSuite)
  await until('the backup has begun', () => endBackup !== undefined)
  const waiting = [
    created,
    keys.createAccount('new', standardSuite),
    keys.account('new', standardSuite),
  ]
  const old = await keys.account('old', standardSuite)
  expect(await Promise.race([...waiting, keys.accountAt(`0x${old.address}`, standardSuite)])).toBe(
    old,
  )
  expect([keys.accountNames(), await keys.firstViewingKey()]).toEqual([['old'], viewingKey])
  endBackup?.()
  await Promise.all(waiting)
  expect(keys.accountNames()).toEqual(['new', 'old'])
})

it('gives the console one key when the agent and the service create "main" at once', async () => {
  const folder = newFolder()
  const host: Partial<ServiceInit['host']> = { backUp: async () => [], keepKey: async () => {} }
  const open = () => new Keys({ folder, host } as ServiceInit)
  const [agent, service] = [open(), open()]
  await Promise.all(
    [agent, service, service].map((one) => one.createAccount('main', standardSuite)),
  )
  await open().createAccount('main', standardSuite)
  const { address } = await service.account('main', standardSuite)
  expect([...(await service.consoleFiles(standardSuite)).keys()]).toEqual([`0x${address}`])
})

it('gives the console no new key while only the backup has "main"', async () => {
  const folder = newFolder()
  const host: Partial<ServiceInit['host']> = {
    backUp: async () => [join(folder, 'keys/service/main.pem')],
    keepKey: async () => {},
  }
  const keys = new Keys({ folder, host } as ServiceInit)
  await expect(keys.createAccount('main', standardSuite)).rejects.toThrow('main.pem is lost')
  expect((await keys.consoleFiles(standardSuite)).size).toBe(0)
})

it('takes the key of the console for "main" after an interruption between their files', async () => {
  const folder = newFolder()
  const open = (keepKey: () => Promise<void>) => {
    const host: Partial<ServiceInit['host']> = { backUp: async () => [], keepKey }
    return new Keys({ folder, host } as ServiceInit)
  }
  const [killed, keys] = [open(() => Promise.reject(new Error('killed'))), open(async () => {})]
  await expect(killed.createAccount('main', standardSuite)).rejects.toThrow('killed')
  await keys.createAccount('main', standardSuite)
  const { address } = await keys.account('main', standardSuite)
  expect([...(await keys.consoleFiles(standardSuite)).keys()]).toEqual([`0x${address}`])
})

it('reads with a viewing key that a recovery has put beside a later one', async () => {
  const folder = newFolder()
  const host: Partial<ServiceInit['host']> = { backUp: async () => [], keepKey: async () => {} }
  const keys = new Keys({ folder, host } as ServiceInit)
  const lost = await keys.firstViewingKey()
  mkdirSync(join(folder, 'keys/recovered'))
  renameSync(join(folder, 'keys/viewing.pem'), join(folder, 'keys/recovered/dc9d8927-viewing.pem'))
  const later = await keys.firstViewingKey()
  expect([...keys.viewingKeys().values()]).toEqual([lost, later])
})
