import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { managedConsoleOf } from './managed-console.ts'

const STORED =
  '{"options":{"host":"127.0.0.1","port":"443","allowHost":["bank.example"],"otherUrl":[],"users":"users"}}'

it('reads the settings of 0.3.0', () => {
  const folder = mkdtempSync(join(tmpdir(), 'managed-console-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, 'web'))
  writeFileSync(join(folder, 'web/settings.json'), STORED)
  expect(managedConsoleOf(folder)).toEqual({
    ...JSON.parse(STORED).options,
    users: join(folder, 'users'),
  })
})
