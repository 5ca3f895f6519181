import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { launcherScript } from '@bcos-ts/chain-builder/internal/scripts'
import { expect, it, onTestFinished } from 'vitest'
import { launchedProgram, updateLauncher } from './launcher.ts'

/** A shell stands for Node.js, and each release prints its name. */
function setUp() {
  const folder = mkdtempSync(join(tmpdir(), "bcos-ts it's $&-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const at = (path: string): string => join(folder, path)
  mkdirSync(at('v22.1.0'))
  symlinkSync('/bin/sh', at('v22.1.0/node'))
  for (const name of ['old', 'new', 'v22.1.0/global']) writeFileSync(at(name), `echo ${name} $PIN`)
  const launch = (PATH = at('none')): string =>
    spawnSync('/bin/sh', [at('bcos-ts')], { env: { PATH }, encoding: 'utf8' }).stdout.trim()
  return { folder, at, launch, commandOf: (name: string) => [at('v22.1.0/node'), at(name)] }
}

it('starts the new release, with the lines and calls that an operator has written', () => {
  const { folder, at, launch, commandOf } = setUp()
  writeFileSync(at('bcos-ts'), launcherScript(commandOf('old')).replace('\n', '\nexport PIN=1\n'))
  expect([1, 2].map(() => updateLauncher(folder, commandOf('new')))).toEqual([true, false])
  expect([launch(), launchedProgram(folder)]).toEqual(['new 1', at('new')])
  writeFileSync(at('bcos-ts'), launcherScript(['/usr/bin/nice', ...commandOf('old')]))
  expect(updateLauncher(folder, commandOf('new'))).toBe(false)
})

it.each([
  ['new', 'v24.0.1', 'none'],
  ['v22.1.0/global', 'v24.0.1', 'none'],
  ['new', 'bin', 'bin'],
])('starts %s after Node.js has moved to %s', (name, next, path) => {
  const { at, launch, commandOf } = setUp()
  writeFileSync(at('bcos-ts'), launcherScript(commandOf(name)))
  renameSync(at('v22.1.0'), at(next))
  expect(launch(at(path))).toBe(name)
})
