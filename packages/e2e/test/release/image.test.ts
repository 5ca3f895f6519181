import { execFileSync, spawnSync } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
// @module-tag system
/** The command of the Dockerfile, without a container. */
import { ROOT } from '@bcos-ts/fixtures/packages'
import { COMPILERS } from '@bcos-ts/solidity/internal'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { installedPackages, isLocked } from './untested-packages.ts'

const SCRIPT = 'scripts/release/install-command.mjs'
const prefix = mkdtempSync(join(tmpdir(), 'bcos-ts-image-'))
const context = join(prefix, 'context')
const command = join(prefix, 'lib/node_modules/@bcos-ts/cli')
const env = { PATH: process.env['PATH'] }

const install = () =>
  execFileSync(process.execPath, [SCRIPT, prefix, '--no-build'], { cwd: context, stdio: 'pipe' })

/** Gives the script only what `.dockerignore` admits, with this checkout's installation and build. The scripts find the root from their own place, so they are copied. */
function makeContext(): void {
  const admitted = readFileSync(join(ROOT, '.dockerignore'), 'utf8').match(/(?<=^!).+/gm) ?? []
  mkdirSync(context)
  for (const name of [...admitted, 'node_modules'])
    if (name === 'scripts') cpSync(join(ROOT, name), join(context, name), { recursive: true })
    else symlinkSync(join(ROOT, name), join(context, name))
}

beforeAll(() => {
  makeContext()
  install()
})
afterAll(() => rmSync(prefix, { recursive: true }))

it('is all that fills the image', () => {
  const steps = readFileSync(join(ROOT, 'Dockerfile'), 'utf8').match(/^RUN .*/gm)
  expect(steps).toEqual([`RUN node ${SCRIPT} /opt/bcos-ts`])
})

it('installs only packages of the lock file, and no command line of a compiler', () => {
  const others = installedPackages(join(command, 'node_modules')).filter(
    (one) => !one.startsWith('@bcos-ts/'),
  )
  expect(others.filter((one) => !isLocked(one) || /^(?:solc|yargs|tmp)@/.test(one))).toEqual([])
})

it('installs koffi and the other native code so that they load', () => {
  const program = `for (const name of ['koffi', 'classic-level', 'secp256k1/bindings']) require(name)`
  const args = ['--input-type=commonjs', '-e', program]
  expect(spawnSync(process.execPath, args, { cwd: command, env }).status).toBe(0)
})

it('installs a command that compiles with every compiler', () => {
  const cwd = join(prefix, 'project')
  mkdirSync(cwd)
  for (const [index, { version }] of COMPILERS.entries())
    writeFileSync(join(cwd, `C${index}.sol`), `pragma solidity ${version}; contract C${index} {}`)
  execFileSync(join(prefix, 'bin', 'bcos-ts'), ['compile'], { cwd, env, stdio: 'pipe' })
  for (const index of COMPILERS.keys())
    expect(readFileSync(join(cwd, 'artifacts', `C${index}.json`), 'utf8')).toContain('6080')
})

it('does not write over an installation', () => {
  expect(install).toThrow('Nothing was installed')
})
