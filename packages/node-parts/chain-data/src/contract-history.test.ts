import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Emitter, silentLogger } from '@bcos-ts/common/internal'
import type { ContractVersion } from '@bcos-ts/protocol/internal/parts'
import { expect, it, onTestFinished } from 'vitest'
import { followContracts, keepContracts } from './contract-history.ts'

const version = (since: number): ContractVersion => ({
  address: 0x5100,
  since,
  fingerprint: 'ab'.repeat(8),
})

/** The folder of a node whose data are on a server. */
function twin() {
  const dataFolder = mkdtempSync(join(tmpdir(), 'bcos-ts-twin-'))
  onTestFinished(() => rmSync(dataFolder, { recursive: true }))
  return (...heights: number[]) => ({
    dataFolder,
    isShared: true,
    logger: silentLogger,
    versions: heights.map(version),
  })
}

it('lets a twin take over with a version that began while the other twin ran', async () => {
  const having = twin()
  keepContracts(having(0), 10)
  await followContracts(having(0), { height: () => 20, onCommit: () => () => {} }).stop()
  expect(() => keepContracts(having(0, 20), 90)).toThrow('version of block 20')
  expect(() => keepContracts(having(0, 50), 90)).not.toThrow()
  expect(() => keepContracts(having(0), 90)).toThrow('version of block 50, which this node lacks')
})

it('knows after a crash that a version has begun', () => {
  const having = twin()
  const commits = new Emitter<never>()
  keepContracts(having(0, 15), 10)
  followContracts(having(0, 15), { height: () => 15, onCommit: (listener) => commits.on(listener) })
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the height of the chain decides
  commits.emit(undefined as never)
  expect(() => keepContracts(having(0, 99), 30)).toThrow('version of block 15')
})
