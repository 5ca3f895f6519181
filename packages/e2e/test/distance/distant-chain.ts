/**
 * A chain whose nodes each have a network namespace. They reach each other over slow links, and this process over fast
 * ones. This process must have a namespace of its own too.
 * @module
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BenchChain, runningChain } from '@bcos-ts/bench'
import { systemClock } from '@bcos-ts/common'
import { buildChain, endProcess, parseHostList, until, writeChain } from '@bcos-ts/provision'
import { nodeEnvironment } from '@bcos-ts/provision/process-options'
import { useOf } from '../../../bench/src/processes.ts'
import { ask } from '../others/load.ts'

const COMMAND = join(import.meta.dirname, '..', '..', '..', 'cli', 'bin', 'bcos-ts.js')
const PORTS = { p2p: 30_300, channel: 20_200, rpc: 8545 }
const START_MS = 120_000

export interface Links {
  readonly roundTripMs: number
  /** Share of lost packets, in each direction. */
  readonly loss: number
  /** Of each node, in each direction. */
  readonly bitsPerSecond: number
}

export interface Traffic {
  readonly received: number
  readonly sent: number
}

const ip = (words: string): void => void execFileSync('ip', words.split(' '))

export class DistantChain {
  readonly #folder = mkdtempSync(join(tmpdir(), 'bcos-ts-distance-'))
  readonly #spaces: string[] = []
  readonly #nodes: ChildProcess[] = []
  readonly #urls: string[] = []
  #links: ChildProcess | undefined

  /** `program` is a C++ node, which runs instead of bcos-ts. Call {@link stop} also after a failure. */
  async start(count: number, links: Links, program: string | undefined): Promise<void> {
    await this.#connect(count, links)
    const hosts = this.#spaces.map((_, index) => `10.78.0.${index + 1}`)
    const plan = await buildChain({
      hosts: parseHostList(hosts.map((host) => `${host}:1`).join(',')),
      isRpcOpen: true,
      ports: PORTS,
      command: [process.execPath, COMMAND],
      nowMs: systemClock.nowMs(),
    })
    await writeChain(plan, join(this.#folder, 'nodes'))
    const command = program === undefined ? [process.execPath, COMMAND, 'start'] : [program]
    for (const [index, space] of this.#spaces.entries()) {
      const node = spawn('ip', ['netns', 'exec', space, ...command, '-c', 'config.ini'], {
        cwd: join(this.#folder, 'nodes', hosts[index]!, 'node0'),
        env: program === undefined ? nodeEnvironment(process.env) : process.env,
        stdio: ['ignore', 'ignore', 'inherit'],
      })
      this.#nodes.push(node)
    }
    for (const url of this.#urls) {
      await until(`${url} sees all nodes`, START_MS, async () => {
        if (this.#nodes.some(({ exitCode }) => exitCode !== null)) throw new Error('a node ended')
        const peers = await ask<unknown[]>(url, 'getPeers', [1]).catch(() => [])
        return peers.length === count - 1
      })
    }
  }

  async #connect(count: number, { roundTripMs, loss, bitsPerSecond }: Links): Promise<void> {
    ip('link add name near type bridge')
    ip('addr add 10.79.0.254/24 dev near')
    ip('link set near up')
    for (let number = 1; number <= count; number++) {
      const space = `bcos${process.pid}d${number}`
      ip(`netns add ${space}`)
      this.#spaces.push(space)
      ip(`link add name port${number} type veth peer name near netns ${space}`)
      ip(`link set port${number} master near up`)
      ip(`-n ${space} addr add 10.79.0.${number}/24 dev near`)
      ip(`-n ${space} link set near up`)
      ip(`-n ${space} link set lo up`)
      this.#urls.push(`http://10.79.0.${number}:${PORTS.rpc}`)
    }
    const terms = [roundTripMs / 2, loss, bitsPerSecond].map(String)
    const script = join(import.meta.dirname, 'links.py')
    const links = spawn('python3', [script, ...terms, ...this.#spaces], {
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    this.#links = links
    await once(links.stdout, 'readable')
    if (links.stdout.read() === null) throw new Error('the links cannot be made')
  }

  /** The chain as the benchmark sees it. */
  async open(): Promise<BenchChain> {
    const use = () => this.#nodes.flatMap(({ pid }) => useOf(pid!) ?? [])
    return { ...(await runningChain(this.#urls, 1)), use }
  }

  /** Bytes on the slow link of each node so far, with the headers of IP, TCP and TLS, and with repeated packets. */
  traffic(): readonly Traffic[] {
    return this.#nodes.map(({ pid }) => {
      const counters = /far: *(.*)/.exec(readFileSync(`/proc/${pid}/net/dev`, 'utf8'))![1]!
      const numbers = counters.split(/ +/).map(Number)
      return { received: numbers[0]!, sent: numbers[8]! }
    })
  }

  async stop(): Promise<void> {
    await Promise.all(this.#nodes.map((node) => endProcess(node, 'SIGKILL')))
    await endProcess(this.#links, 'SIGTERM')
    for (const [index, space] of this.#spaces.entries()) {
      ip(`link del port${index + 1}`)
      ip(`netns del ${space}`)
    }
    ip('link del near')
    rmSync(this.#folder, { recursive: true })
  }
}
