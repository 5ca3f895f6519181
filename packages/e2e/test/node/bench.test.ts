// @module-tag long
import { spawn } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type BenchResult,
  type MemoryChainProcess,
  runBench as measure,
  startMemoryChainProcess,
} from '@bcos-ts/bench/internal'
import { standardSuite as suite } from '@bcos-ts/crypto'
import { Client, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { BUILT_COMMAND, COMMAND } from '../support/chain-kit.ts'

interface Ended {
  readonly code: number | null
  readonly output: string
  readonly errors: string
}

const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-bench-test-'))
let chain: MemoryChainProcess

beforeAll(async () => {
  chain = await startMemoryChainProcess({
    folder: join(folder, 'chain'),
    nodeCount: 1,
    isGuomi: false,
    command: COMMAND,
    flags: [],
  })
})

afterAll(async () => {
  await chain.stop()
  rmSync(folder, { recursive: true, force: true })
})

function runBench(...words: readonly string[]): Promise<Ended> {
  return runWith({}, words)
}

function runWith(env: NodeJS.ProcessEnv, words: readonly string[]): Promise<Ended> {
  // Stages are recognised by the paths of modules, which a bundle does not have.
  const command = words.includes('--profile') ? BUILT_COMMAND : COMMAND
  const child = spawn(process.execPath, [command, 'bench', ...words], {
    env: { ...process.env, ...env },
  })
  let output = ''
  let errors = ''
  child.stdout.on('data', (piece: Uint8Array) => (output += String(piece)))
  child.stderr.on('data', (piece: Uint8Array) => (errors += String(piece)))
  return new Promise((resolve) => {
    child.on('close', (code) => resolve({ code, output, errors }))
  })
}

function resultIn(file: string): BenchResult {
  const result: BenchResult = JSON.parse(readFileSync(file, 'utf8'))
  return result
}

describe('bcos-ts bench', () => {
  it('brings every workload into blocks of a running chain, and none of them fails', async () => {
    const file = join(folder, 'running.json')
    const words = ['-w', 'all', '-t', '120', '-b', '20', '--conflicts', '20', '-o', file]
    const { code, output, errors } = await runBench('--rpc', chain.urls.join(','), ...words)
    expect(errors).toContain('120 of 120 sent')
    expect(code).toBe(0)
    const { measurements, versions } = resultIn(file)
    expect(versions.chain).toBe('2.9.1')
    expect(measurements.map(({ workload }) => workload)).toEqual([
      'transfer',
      'hello',
      'erc20',
      'parallel',
      'table',
      'holders',
      'records',
    ])
    for (const one of measurements) {
      expect(one).toMatchObject({ accepted: 120, refused: {}, failed: 0, conflicts: 0.2 })
      expect(one.perSecond).toBeGreaterThan(0)
      expect(one.latencyMs.p50).toBeLessThanOrEqual(one.latencyMs.p99)
      // Processes that are not its own cannot be looked into.
      expect(one.cpuUsPerTransaction.node).toBeNull()
      expect(output).toContain(one.workload)
    }
  })

  it('counts its own failures, and not those of another user', async () => {
    const client = new Client({ transport: httpTransport({ url: chain.urls[0]! }) })
    const failing = { to: 'de'.repeat(20), data: new Uint8Array(4) }
    const other = generateAccount(suite)
    let foreign: Promise<unknown> | undefined
    const callAt = () => {
      foreign ??= client.submit(other, failing)
      return failing
    }
    const plan = { transactions: 5, warmUp: 0, batch: 1, concurrency: 1, window: 1, conflicts: 0 }
    const { measurement } = await measure({
      target: { urls: chain.urls, client, suite, groupId: 1, use: () => [] },
      workload: { name: 'failing', description: '', prepare: async () => callAt },
      plan: { ...plan, rate: 10 },
      accounts: [generateAccount(suite)],
      nonceSeed: new Uint8Array(16).fill(7),
      label: 'failing',
      onProgress: () => {},
    })
    await foreign
    expect(measurement).toMatchObject({ accepted: 5, failed: 5 })
  })

  it('leaves the block size of a running chain alone', async () => {
    const { errors } = await runBench('--rpc', chain.urls.join(','), '--block-size', '5000')
    expect(errors).toMatch(/--block-size.*not together with --rpc/)
  })

  it('offers a steady rate', async () => {
    const file = join(folder, 'rate.json')
    const words = [
      '-w',
      'hello',
      '-t',
      '200',
      '-b',
      '10',
      '--rate',
      '100',
      '--warm-up',
      '30',
      '-o',
      file,
    ]
    const { code } = await runBench('--rpc', chain.urls.join(','), ...words)
    expect(code).toBe(0)
    const [one] = resultIn(file).measurements
    expect(one).toMatchObject({ accepted: 200, warmUp: 30, failed: 0, ratePerSecond: 100 })
    expect(one?.seconds).toBeGreaterThan(1.8)
  })

  it('starts national cryptography on its own, and tells where the time goes', async () => {
    const file = join(folder, 'own.json')
    const words = ['--guomi', '-n', '1', '-t', '2000', '--warm-up', '0', '--profile', '-o', file]
    const { code, output, errors } = await runBench(...words, '--block-size', '150')
    expect(code, errors).toBe(0)
    const [one] = resultIn(file).measurements
    expect(one).toMatchObject({ nodes: 1, accepted: 2000, warmUp: 0, failed: 0 })
    expect(one?.largestBlock).toBeLessThanOrEqual(150)
    expect(resultIn(file).versions.chain).toBe('2.9.1 gm')
    const stages = one?.stagesUs ?? {}
    expect(Object.keys(stages)).toEqual(expect.arrayContaining(['signatures', 'execution']))
    const sum = Object.values(stages).reduce((all, us) => all + us, 0)
    expect(sum).toBeCloseTo(one?.cpuUsPerTransaction.node ?? 0, -1)
    expect(output).toContain('CPU time of a node for one transaction: transfer')
  })

  it('charts the speed on a limited number of cores', async ({ skip }) => {
    skip(process.platform !== 'linux', 'needs Linux')
    const { code, output, errors } = await runBench(
      '-n',
      '1',
      '--cores',
      '1',
      '-t',
      '200',
      '--warm-up',
      '0',
    )
    expect(code, errors).toBe(0)
    expect(output).toMatch(/by cores of each node: transfer[^]*1\.00.*█/)
    expect(output).not.toContain('signatures')
    expect((await runBench('--cores', '1,1000')).errors).toContain('need 4000 together')
  })

  it.each([
    ['a group on the main thread, with national TLS', '2', ['--guomi', '--guomi-channel'], false],
    ['a group that gets its own thread', '4', [], true],
  ])('sends single frames to %s', async (_, cores, more, hasThread) => {
    const file = join(folder, 'channel.json')
    const words = ['--channel', '-n', '1', '-t', '600', '--warm-up', '0', '-o', file, ...more]
    const { code } = await runWith({ BCOS_TS_CORES: cores }, words)
    expect(code).toBe(0)
    const [one] = resultIn(file).measurements
    expect(one).toMatchObject({ isChannel: true, accepted: 600, refused: {}, failed: 0 })
    if (process.platform !== 'linux') return
    expect(one?.threads?.some(({ name }) => name === 'group 1')).toBe(hasThread)
  })

  it.each([
    ['Channel ports without certificates', ['--rpc', 'x', '--channel', 'x:1'], 2, '--certs'],
    ['a workload that there is not', ['-w', 'nothing'], 2, 'there is no nothing'],
    ['a count of none', ['-t', '0'], 2, '--transactions: 0 is not a whole number'],
    ['a look into foreign processes', ['--rpc', 'x', '--profile'], 2, '--profile'],
    ['an address that is none', ['--rpc', 'https://127.0.0.1:1'], 2, '--rpc: https://127.0.0.1:1'],
    ['a node that does not answer', ['--rpc', '127.0.0.1:1'], 1, '127.0.0.1:1'],
  ])('refuses %s', async (_, words, exitCode, message) => {
    const { code, errors } = await runBench(...words)
    expect(errors).toContain(message)
    expect(code).toBe(exitCode)
  })
})
