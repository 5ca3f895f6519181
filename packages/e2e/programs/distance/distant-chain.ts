/**
 * A chain whose nodes each have a network namespace. They reach each other over slow links, and this process over fast
 * ones. This process must have a namespace of its own too.
 * @module
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type BenchChain, runningChain, useOf } from '@bcos-ts/bench/internal'
import {
  buildChain,
  endProcess,
  parseHostList,
  until,
  writeChain,
} from '@bcos-ts/chain-builder/internal'
import { systemClock } from '@bcos-ts/common'
import { nodeEnvironment } from '@bcos-ts/provision/process-options'
import { ask } from '../others/load.ts'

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

/** A node's program. */
export interface Program {
  readonly name: string
  readonly command: readonly [string, ...string[]]
  readonly env: NodeJS.ProcessEnv
}

/** The node of a built checkout of bcos-ts. */
export function checkoutProgram(name: string, root: string): Program {
  const script = join(root, 'packages', 'cli', 'bin', 'bcos-ts.js')
  return { name, command: [process.execPath, script, 'start'], env: nodeEnvironment(process.env) }
}

const hostOf = (index: number): string => `10.78.0.${index + 1}`

const termsOf = ({ roundTripMs, loss, bitsPerSecond }: Links): string[] =>
  [roundTripMs / 2, loss, bitsPerSecond].map(String)

const ip = (words: string): void => void execFileSync('ip', words.split(' '))

export class DistantChain {
  readonly #folder = mkdtempSync(join(tmpdir(), 'bcos-ts-distance-'))
  readonly #spaces: string[] = []
  readonly #nodes: ChildProcess[] = []
  readonly #urls: string[] = []
  readonly #program: Program
  #links: ChildProcess | undefined

  constructor(program: Program) {
    this.#program = program
  }

  get urls(): readonly string[] {
    return this.#urls
  }

  /** Call {@link stop} also after a failure. */
  async start(count: number, links: Links): Promise<void> {
    await this.#connect(count, links)
    const plan = await buildChain({
      hosts: parseHostList(this.#spaces.map((_, index) => `${hostOf(index)}:1`).join(',')),
      isRpcOpen: true,
      ports: PORTS,
      command: [...this.#program.command],
      nowMs: systemClock.nowMs(),
    })
    await writeChain(plan, join(this.#folder, 'nodes'))
    // Two C++ nodes that dial each other at once lose both connections. So a node lists only the nodes before it, and
    // starts after them.
    for (const [index, url] of this.#urls.entries()) {
      const file = join(this.#folderOf(index), 'config.ini')
      const listed = readFileSync(file, 'utf8').replaceAll(
        /^ *node\.(\d+)=.*\n/gm,
        (line, peer: string) => (Number(peer) < index ? line : ''),
      )
      writeFileSync(file, listed)
      this.startNode(index)
      await this.#untilPeers(url, 0)
    }
    for (const url of this.#urls) await this.#untilPeers(url, count - 1)
  }

  startNode(index: number): void {
    const { command, env } = this.#program
    const words = ['netns', 'exec', this.#spaces[index]!, ...command, '-c', 'config.ini']
    this.#nodes[index] = spawn('ip', words, {
      cwd: this.#folderOf(index),
      env,
      stdio: ['ignore', 'ignore', 'inherit'],
    })
  }

  /** Kills the last node. It dials all others when it starts again. */
  async killLast(): Promise<void> {
    await endProcess(this.#nodes.pop(), 'SIGKILL')
  }

  changeLinks(links: Links): void {
    this.#links!.stdin!.write(`${termsOf(links).join(' ')}\n`)
  }

  #folderOf(index: number): string {
    return join(this.#folder, 'nodes', hostOf(index), 'node0')
  }

  async #untilPeers(url: string, count: number): Promise<void> {
    await until(`${url} sees ${count} nodes`, START_MS, async () => {
      if (this.#nodes.some(({ exitCode, signalCode }) => (exitCode ?? signalCode) !== null))
        throw new Error('a node ended')
      const peers = await ask<unknown[]>(url, 'getGroupPeers', [1]).catch(() => undefined)
      if (peers === undefined) return false
      return (await ask<unknown[]>(url, 'getPeers', [1])).length >= count
    })
  }

  async #connect(count: number, terms: Links): Promise<void> {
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
    const script = join(import.meta.dirname, 'links.py')
    const links = spawn('python3', [script, ...termsOf(terms), ...this.#spaces], {
      stdio: ['pipe', 'pipe', 'inherit'],
    })
    this.#links = links
    await once(links.stdout, 'readable')
    if (links.stdout.read() === null) throw new Error('the links cannot be made')
  }

  /** The running nodes as the benchmark sees them. */
  async open(): Promise<BenchChain> {
    const use = () => this.#nodes.flatMap(({ pid }) => useOf(pid!) ?? [])
    return { ...(await runningChain(this.#urls.slice(0, this.#nodes.length), 1)), use }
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
