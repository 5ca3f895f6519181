// @module-tag system
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { planChain } from '@bcos-ts/fixtures/chain-builder/plans'
import { runProgram } from '@bcos-ts/fixtures/cli/run'
import { parseHostList, writeChain } from '@bcos-ts/provision'
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { BUILT_COMMAND, testPorts } from '../support/chain-kit.ts'

const binary = async (...args: readonly string[]) =>
  runProgram(process.execPath, [BUILT_COMMAND, ...args])

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-'))
})

afterEach(() => {
  rmSync(folder, { recursive: true, force: true })
})

describe('the built command', () => {
  it('makes a chain whose scripts find it again', async () => {
    const output = join(folder, 'nodes')
    const made = await binary('build-chain', '-l', '127.0.0.1:1', '-o', output)
    expect([made.exitCode, made.err]).toEqual([0, 'creating keys and certificates\n'])
    const { out } = await runProgram('sh', [join(output, '127.0.0.1', 'bcos-ts'), '-v'])
    expect(out).toBe((await binary('-v')).out)
    expect(out).toMatch(/^FISCO-BCOS Version : 2\.11\.1\n/)
  })

  it('ends with 2 for wrong arguments and 1 for failures, and one line for each', async () => {
    const wrong = await binary('replay', join(folder, 'none'))
    expect([wrong.exitCode, wrong.out]).toEqual([2, ''])
    expect(wrong.err).toMatch(/^error: .*REPLAY_INVALID_RECORDING.*\nadd --verbose for details\n$/)
    const failed = await binary('cert', 'show', join(folder, 'none'))
    expect([failed.exitCode, failed.out]).toEqual([1, ''])
    expect(failed.err).toMatch(/^error: .*CLI_FILE_UNREADABLE.*\nadd --verbose for details\n$/)
  })

  it('takes the place of fisco-bcos through a link, on a chain of 2.11', async (test) => {
    const output = join(folder, 'nodes')
    const ports = Object.values(await testPorts(1)).join(',')
    await binary(
      'build-chain',
      '-R',
      '-l',
      '127.0.0.1:1',
      '-o',
      output,
      '-p',
      ports,
      '-v',
      '2.11.0',
    )
    const cwd = join(output, '127.0.0.1', 'node0')
    const link = `${cwd}/../fisco-bcos`
    symlinkSync(BUILT_COMMAND, link)
    const node = spawn(link, ['-c', 'config.ini'], { cwd })
    test.onTestFinished(() => void node.kill('SIGKILL'))
    let out = ''
    node.stdout.on('data', (text) => (out += String(text)))
    await expect.poll(() => out).toContain('running')
    // The scripts of 2.x search for this path.
    expect((await runProgram('ps', ['-ww', '-o', 'args=', '-p', `${node.pid}`])).out).toContain(
      link,
    )
    const config = join(cwd, 'config.ini')
    writeFileSync(config, readFileSync(config, 'utf8').replace('level=info', 'level=debug'))
    node.kill('SIGUSR2')
    const logs = join(cwd, 'log')
    const log = () =>
      readdirSync(logs)
        .map((name) => readFileSync(join(logs, name), 'utf8'))
        .join('')
    await expect.poll(log).toContain('Log level reloaded,level=debug')
    node.kill()
    expect(await once(node, 'exit')).toEqual([0, null])
  })

  it('starts a node that its scripts run, and that answers, also without the terminal', async () => {
    const output = join(folder, 'nodes')
    const ports = Object.values(await testPorts(1))
    await binary('build-chain', '-R', '-l', '127.0.0.1:1', '-o', output, '-p', ports.join(','))
    const host = join(output, '127.0.0.1')
    try {
      const started = await runProgram('sh', [join(host, 'start_all.sh')])
      expect(started.out).toMatch(/node0 start successfully pid=\d+/)
      // What a terminal sends to all that it started when it closes.
      process.kill(Number(/pid=(\d+)/.exec(started.out)?.[1]), 'SIGHUP')
      const response = await fetch(`http://127.0.0.1:${ports[2]}`, {
        method: 'POST',
        body: '{"jsonrpc":"2.0","id":1,"method":"getBlockNumber","params":[1]}',
      })
      expect(await response.json()).toMatchObject({ result: '0x0' })
    } finally {
      const stopped = await runProgram('sh', [join(host, 'stop_all.sh')])
      expect(stopped.out).toBe(' node0 stopped\n')
    }
    const said = readFileSync(join(host, 'node0', 'nohup.out'), 'utf8')
      .trimEnd()
      .split('\n')
    expect(said.map((line) => line.replace(/^\[.{19}\] /, ''))).toEqual([
      'Initializing...',
      'The FISCO-BCOS is running...',
      'FISCO-BCOS program exit normally.',
    ])
  })

  it('adds a node to a running chain, and makes it a sealer', { tags: 'long' }, async () => {
    const output = join(folder, 'nodes')
    // The new node takes the ports after those of its neighbour.
    const ports = Object.values(await testPorts(1))
    await binary('build-chain', '-R', '-l', '127.0.0.1:1', '-o', output, '-p', ports.join(','))
    const host = join(output, '127.0.0.1')
    try {
      await runProgram('sh', [join(host, 'start_all.sh')])
      const { out } = await binary('add-node', output)
      expect(out).toMatch(/node id [0-9a-f]{128}\nIt runs, and is sealer of group 1\.\n$/)
      const [nodeId] = /[0-9a-f]{128}/.exec(out) ?? []
      const response = await fetch(`http://127.0.0.1:${ports[2]}`, {
        method: 'POST',
        body: '{"jsonrpc":"2.0","id":1,"method":"getSealerList","params":[1]}',
      })
      expect(await response.json()).toMatchObject({ result: expect.arrayContaining([nodeId]) })
    } finally {
      await runProgram('sh', [join(host, 'stop_all.sh')])
    }
  })

  it('says in one line why a node does not start', async () => {
    const { exitCode, err } = await binary('start', '-c', join(folder, 'config.ini'))
    expect(exitCode).toBe(1)
    expect(err).toMatch(
      /^error: .*config\.ini.* \(CONFIG_UNREADABLE\)\nadd --verbose for details\n$/,
    )
  })

  it('ends after a failed start, whatever is still open', { tags: 'long' }, async () => {
    const ports = await testPorts(1)
    const holder = createServer().listen(ports.rpc, '127.0.0.1')
    onTestFinished(() => void holder.close())
    await once(holder, 'listening')
    const output = join(folder, 'nodes')
    await writeChain(await planChain({ hosts: parseHostList('127.0.0.1:1'), ports }), output)
    const start = ['start', '-c', join(output, '127.0.0.1/node0/config.ini')]
    expect(await binary(...start)).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('RPC_LISTEN_FAILED'),
    })
    const parts = join(folder, 'parts.mjs')
    writeFileSync(parts, 'setInterval(() => {}, 1000)')
    expect((await binary(...start, '--parts', parts)).exitCode).not.toBe(0)
  })

  it('makes accounts', async () => {
    const { out } = await binary('account', 'new', '-o', folder)
    const [address = ''] = /0x[0-9a-f]{40}/.exec(out) ?? []
    expect(existsSync(join(folder, 'ecdsa', `${address}.pem`))).toBe(true)
  })
})
