import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SoleSealerFiles } from '@bcos-ts/chain-data/internal'
import { expect, it, onTestFinished } from 'vitest'
import { waitForDatabases } from './standby.ts'

it.each([
  [undefined, 60, false],
  ['twin', 5, false],
  ['twin', 60, true],
])('after the holder %s and %i s, notes a take-over: %s', async (holder, seconds, isNoted) => {
  const folder = mkdtempSync(join(tmpdir(), 'standby-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = new SoleSealerFiles(join(folder, 'pbft'))
  let looks = 0
  const database = {
    groupId: 1,
    settingsFile: '',
    inspect: async () => Object({ holder: looks++ === 0 ? holder : undefined }),
    onTakeOver: () => files.noteTakeOver(),
  }
  await waitForDatabases([database], () => {}, undefined, { nowMs: () => 1000 * seconds * looks })
  expect([files.claimTakeOver(), files.claimTakeOver()]).toEqual([isNoted, false])
})
