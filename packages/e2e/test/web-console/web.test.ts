// @module-tag system
/** The command of the web console, built, with a chain in this process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startDevNode } from '@bcos-ts/node'
import { afterAll, expect, it } from 'vitest'
import { COMMAND } from '../support/chain-kit.ts'

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-web-command-'))
const users = join(folder, 'users')
afterAll(() => rmSync(folder, { recursive: true }))

it('serves a node until it is stopped, and prints a link that logs in', async () => {
  const chain = await startDevNode()
  const command = spawn(process.execPath, [COMMAND, 'web', '--url', chain.url, '-p', '0'])
  try {
    const lines: string[] = []
    for await (const line of createInterface(command.stdout)) {
      lines.push(line)
      if (line.includes('#login=')) break
    }
    const [url = '', token] = lines.at(-1)?.split('#login=') ?? []
    const post = (path: string, body: unknown, headers = {}): Promise<Response> =>
      fetch(url + path, { method: 'POST', body: JSON.stringify(body), headers })
    const login = await post('api/login', { token })
    const cookie = login.headers.get('set-cookie')?.split(';')[0] ?? ''
    const request = { jsonrpc: '2.0', id: 1, method: 'getBlockNumber', params: [1] }
    expect(await (await post('api/rpc', request, { cookie })).json()).toMatchObject({
      result: '0x0',
    })
    expect(await (await fetch(url)).text()).toContain('<div id="app">')
  } finally {
    command.kill('SIGTERM')
    await once(command, 'exit')
    await chain.stop()
  }
  expect(command.exitCode).toBe(0)
})

it('adds users to a file', async () => {
  const typed = ['secret', 'secret']
  const added = await bcosTs(['web', '--users', users, '--add-user', 'ann'], { typed })
  expect(added).toMatchObject({ exitCode: 0, out: 'ann can log in with this password.\n' })
  expect(added.err).toContain('Role: administrator')
})

it('gives users roles, and removes them', async () => {
  const add = (...role: readonly string[]) =>
    bcosTs(['web', '--users', users, '--add-user', 'bob', ...role], { typed: ['secret', 'secret'] })
  expect(await add()).toMatchObject({ exitCode: 2, err: expect.stringContaining('--role') })
  expect((await add('--role', 'Viewer')).err).toContain('Role: viewer')
  expect((await add()).err).toContain('Role: viewer')
  expect((await add('--role', 'boss')).exitCode).toBe(2)
  const remove = () => bcosTs(['web', '--users', users, '--remove-user', 'bob'])
  expect([(await remove()).exitCode, (await remove()).exitCode]).toEqual([0, 2])
})

it('gives users no console beside a node that serves everybody', async () => {
  const output = join(folder, 'nodes')
  await bcosTs(['build-chain', '-l', '127.0.0.1:1', '-o', output])
  const node = join(output, '127.0.0.1/node0')
  // The wrong port ends the command after the check, so that no server starts.
  const start = async (...args: readonly string[]) =>
    (await bcosTs(['web', ...args, '--users', users, '-p', 'x'])).err
  expect(await start(node)).toMatch(/around their roles.*anonymous_methods=none.*--open-node/)
  expect(await start('--url', 'http://127.0.0.1:1')).toMatch(/around their roles.*--token-file/)
  expect(await start(node, '--open-node')).toContain('not a whole number')
  const config = join(node, 'config.ini')
  writeFileSync(
    config,
    readFileSync(config, 'utf8').replace('[rpc]', '[rpc]\nanonymous_methods=none'),
  )
  expect(await start(node)).toContain('not a whole number')
  expect(await start(node, '--host', '0.0.0.0')).toMatch(/read passwords.*--plain-http/)
  for (const word of ['--plain-http', '--trusted-proxy=127.0.0.1'])
    expect(await start(node, '--host', '0.0.0.0', word)).toContain('not a whole number')
})

it('prints an API token alone, and removes it', async () => {
  const web = (...args: readonly string[]) =>
    bcosTs(['web', '--data', join(folder, 'data'), ...args])
  expect((await web('--add-token', 'erp', '--role', 'application')).out).toMatch(
    /^bcos_[0-9a-f]{64}\n$/,
  )
  expect((await web('--add-token', 'erp', '--role', 'administrator')).exitCode).toBe(2)
  const remove = async () => (await web('--remove-token', 'erp')).exitCode
  expect([await remove(), await remove()]).toEqual([0, 2])
})

it.each([
  ['a folder without a node', [folder], 'there is no config.ini'],
  [
    'both a folder and an address',
    [folder, '--url', 'http://127.0.0.1:1'],
    'a folder or an address',
  ],
  ['an address of another kind', ['--url', 'ws://127.0.0.1:1'], 'is not an address such as'],
  ['a user without a file', ['--add-user', 'ann'], 'name the file with --users'],
  ['a file without users', ['--users', join(folder, 'none')], 'has no users'],
  ['no port', ['--url', 'http://127.0.0.1:1', '-p', 'x'], 'not a whole number'],
])('refuses %s', async (_, args, message) => {
  writeFileSync(join(folder, 'none'), '# no users yet\n')
  const { exitCode, err } = await bcosTs(['web', ...args])
  expect(err).toContain(message)
  expect(exitCode).toBe(2)
})
