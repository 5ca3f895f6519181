import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startDevNode } from '@bcos-ts/node'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND } from './chain-kit.ts'

it('the console issues, pays, withdraws and audits a hidden asset', async () => {
  const cwd = mkdtempSync(join(tmpdir(), 'bcos-ts-console-'))
  const node = await startDevNode({ hasHiddenTransfers: true })
  onTestFinished(async () => {
    await node.stop()
    rmSync(cwd, { recursive: true })
  })
  const run = async (...commands: readonly string[]): Promise<string> => {
    const args = [COMMAND, 'console', '--url', node.url, '-c', commands.join(';')]
    const env = { ...process.env, NO_COLOR: '1' }
    return (await promisify(execFile)(process.execPath, args, { cwd, env })).stdout
  }
  const keys = await run('getCurrentAccount', 'newViewingKey auditor.pem', 'newViewingKey own.pem')
  const [account, auditor] = keys.match(/0x[0-9a-f]+/g) ?? []
  const printed = await run(
    `createHiddenAsset euro ${auditor}`,
    'openHiddenAccount euro own.pem',
    `issueHiddenAsset euro ${account} 1000`,
    'collectHidden euro own.pem',
    `payHidden euro ${account} 250 own.pem`,
    'withdrawHidden euro 100 own.pem',
    'getHiddenBalance euro own.pem',
    'auditHidden euro auditor.pem',
  )
  const [, audit] = printed.split('available: 650\npending: 250\n')
  expect(audit, printed).toMatch(/\b250\b/)
}, 120_000)
