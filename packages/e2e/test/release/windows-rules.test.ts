// @module-tag system
/**
 * Imitates two rules of Windows on Linux: only a file that is open for writing can be synced, and only a shell can start
 * npm. This does not replace a run on Windows.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bcosTs, runProgram } from '@bcos-ts/fixtures/cli/run'
import { describe, expect, it, onTestFinished } from 'vitest'

const RULES = String.raw`
const [fs, children] = [require('node:fs'), require('node:child_process')]
const [{ fsyncSync }, { open }, { spawnSync }] = [fs, fs.promises, children]
// Only our code sees the other platform, because addons must still load.
const isOurs = (stack) => !/node_modules|node:/.test(String(stack).split('\n')[2] ?? 'node:')
Object.defineProperty(process, 'platform', { get: () => (isOurs(new Error().stack) ? 'win32' : 'linux') })
function assertWritable(descriptor) {
  if (/flags:\s*\d*[04]$/m.test(fs.readFileSync('/proc/self/fdinfo/' + descriptor, 'utf8'))) throw new Error('EPERM')
}
fs.fsyncSync = (descriptor) => (assertWritable(descriptor), fsyncSync(descriptor))
fs.promises.open = async (...args) => {
  const file = await open(...args)
  return Object.assign(file, { sync: async () => fs.fsyncSync(file.fd) })
}
children.spawnSync = (command, args, options) =>
  /^p?npm$/.test(command) && !options.shell ? { error: new Error('ENOENT') } : spawnSync(command, args, options)
require('node:module').syncBuiltinESMExports()`

/** Calls a function, given as text, with the exports of a file of the repository. */
function runWithRules(file: string, use: string) {
  const { href } = new URL(`../../../../${file}`, import.meta.url)
  return runProgram(process.execPath, [
    '-e',
    `${RULES}\nimport(${JSON.stringify(href)}).then(${use})`,
  ])
}

const note = process.platform === 'linux' ? '' : ' (skipped: the imitation needs Linux)'

describe.skipIf(note)(`with the rules of Windows${note}`, () => {
  it('a node opens its group', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-windows-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    await bcosTs(['build-chain', '-R', '-l', '127.0.0.1:1', '-o', join(folder, 'nodes')])
    const config = JSON.stringify(join(folder, 'nodes/127.0.0.1/node0/config.ini'))
    const { out, err } = await runWithRules(
      'packages/node/dist/index.js',
      `async ({ startNode }) => {
        const node = await startNode(${config}, { ports: { http: 0, channel: 0, p2p: 0 } })
        console.log('groups: ' + node.groups().length)
        await node.stop()
        process.exit()
      }`,
    )
    expect(out, err).toContain('groups: 1')
  })

  it('the scripts start npm, and the shell leaves its arguments alone', async () => {
    const { out, err } = await runWithRules(
      'scripts/workspace.mjs',
      `({ run }) => run('npm', ['config', 'get', 'message', '--message=(a && b) | c'])`,
    )
    expect(out, err).toBe('(a && b) | c\n')
  })
})
