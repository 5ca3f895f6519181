// @module-tag system
/** How a member starts and stops its processes, which are files here. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { startMemberScript } from '@bcos-ts/chain-builder/internal/scripts'
import { until } from '@bcos-ts/common/internal/testing'
import { expect, it, onTestFinished } from 'vitest'
import { NodeRestart } from '../src/alliance/agent/node-restart.ts'
import { startInBackground } from '../src/autostart/background.ts'

function setUp(endOfStart = '') {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-scripts-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const node = join(folder, 'node0')
  mkdirSync(node)
  writeFileSync(join(node, 'start.sh'), `cd '${node}'; touch runs; ${endOfStart}`)
  writeFileSync(join(node, 'stop.sh'), `cd '${node}'; rm -f runs`)
  return { folder, node, runs: () => existsSync(join(node, 'runs')) }
}

it('leaves no node when the agent ends during its restart', async () => {
  const { node, runs } = setUp('until [ -e ready ]; do sleep 0.05; done')
  const restart = new NodeRestart(node)
  const outcome = restart.around(async () => {}).catch(String)
  await until('the new node runs', runs)
  const cancelled = restart.cancel()
  writeFileSync(join(node, 'ready'), '')
  await cancelled
  expect([runs(), await outcome]).toEqual([false, expect.stringContaining('the agent stops')])
})

it('keeps the node when the agent ends after its restart', async () => {
  const { node, runs } = setUp()
  const restart = new NodeRestart(node)
  await restart.around(async () => {})
  await restart.cancel()
  expect(runs()).toBe(true)
})

it.each([
  [0, 0],
  [3, 3],
  [2, 1],
])('turns the status %i of a start into %i', async (own, all) => {
  expect(await startInBackground(setUp(`exit ${own}`).folder)).toBe(all)
})

it.each([
  [3, 3, false],
  [2, 0, true],
])('starts the node itself only if the release lacks "run": %i', (ofRun, status, isOwnStart) => {
  const { folder, runs } = setUp()
  writeFileSync(join(folder, 'bcos-ts'), `#!/bin/sh\nexit ${ofRun}`, { mode: 0o755 })
  writeFileSync(join(folder, 'start_all.sh'), startMemberScript())
  expect([spawnSync('sh', [join(folder, 'start_all.sh')]).status, runs()]).toEqual([
    status,
    isOwnStart,
  ])
})

it.each([
  ['config.ini', [], 'start -c config.ini'],
  ['agent', [], 'run .'],
  ['alliance', [], 'run'],
  ['config.ini', ['doctor', '.'], 'doctor .'],
])('lets the image choose its command beside %s, with the words %j', (name, words, command) => {
  const { folder } = setUp()
  if (name.endsWith('.ini')) writeFileSync(join(folder, name), '')
  else mkdirSync(join(folder, name))
  writeFileSync(join(folder, 'bcos-ts'), '#!/bin/sh\necho "$@"', { mode: 0o755 })
  const image = readFileSync(new URL('../../../../Dockerfile', import.meta.url), 'utf8')
  const [program, ...fixed] = JSON.parse(/^ENTRYPOINT (.*)/m.exec(image)![1]!)
  const { stdout } = spawnSync(program, [...fixed, ...words], {
    cwd: folder,
    env: { PATH: folder },
  })
  expect(String(stdout).trim()).toBe(command)
})
