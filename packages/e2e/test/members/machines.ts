/**
 * Machines of organisations for tests: network namespaces with a switch between them, else loopback addresses of this
 * machine.
 * @module
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { until } from '@bcos-ts/common/internal/testing'
import type { Outcome } from '@bcos-ts/fixtures/cli/run'
import { reservePorts } from '@bcos-ts/testing/servers'
import { COMMAND } from '../support/chain-kit.ts'

const COUNT = 6
const PREFIX = `bcos${process.pid}`
const SWITCH = `${PREFIX}s`

function ip(...args: readonly string[]): boolean {
  return spawnSync('ip', args, { stdio: 'ignore' }).status === 0
}

/** Connects namespaces that nothing else uses. Returns `false` without the permission to do so. */
function connectNamespaces(): boolean {
  if (process.getuid?.() !== 0 || !ip('netns', 'add', SWITCH)) return false
  const steps = [['-n', SWITCH, 'link', 'add', 'br0', 'type', 'bridge']]
  steps.push(['-n', SWITCH, 'link', 'set', 'br0', 'up'])
  for (let index = 1; index <= COUNT; index++) {
    const [space, port] = [`${PREFIX}m${index}`, `port${index}`]
    steps.push(
      ['netns', 'add', space],
      ['-n', space, 'link', 'set', 'lo', 'up'],
      ['-n', space, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', port, 'netns', SWITCH],
      ['-n', SWITCH, 'link', 'set', port, 'master', 'br0', 'up'],
      ['-n', space, 'addr', 'add', `10.77.0.${index}/24`, 'dev', 'eth0'],
      ['-n', space, 'link', 'set', 'eth0', 'up'],
    )
  }
  return steps.every((step) => ip(...step)) || removeNamespaces()
}

function removeNamespaces(): false {
  for (let index = 1; index <= COUNT; index++) ip('netns', 'del', `${PREFIX}m${index}`)
  ip('netns', 'del', SWITCH)
  return false
}

/**
 * Passes JSON-RPC requests to a node, one a line, and prints the answers in the same order. The loopback address of a
 * namespace is reached only from inside.
 */
const RELAY = `(async () => {
  for await (const line of require('node:readline').createInterface(process.stdin)) {
    const { port, body, headers } = JSON.parse(line)
    const answer = await fetch('http://127.0.0.1:' + port, { method: 'POST', body, headers })
      .then((response) => response.json())
      .catch(() => ({}))
    console.log(JSON.stringify(answer))
  }
})()`

/** The token with which a member's own commands log in to its node. A stopped node has none. */
export function localTokenOf(member: string): string {
  try {
    return readFileSync(join(member, 'node0', 'local.token'), 'utf8').trim()
  } catch {
    return 'none'
  }
}

interface Relay {
  /** Resolves with the result; `undefined` without an answer. */
  ask(line: string): Promise<unknown>
  end(): void
}

/** The machine of one organisation, on which people type commands. */
export class Machine {
  readonly folder: string
  /** The `bcos-ts` that is installed on it. */
  program: string = COMMAND
  readonly #space: string | undefined
  readonly #network: readonly string[]
  #joining: Promise<Outcome> | undefined
  #relay: Relay | undefined

  constructor(folder: string, space: string | undefined, network: readonly string[]) {
    this.folder = folder
    this.#space = space
    this.#network = network
    mkdirSync(folder)
  }

  /** Runs `bcos-ts` with these words. */
  async run(...words: readonly string[]): Promise<Outcome> {
    const child = this.#start(process.execPath, [this.program, ...words])
    const [out, err] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'close'),
    ])
    return { exitCode: child.exitCode ?? -1, out, err }
  }

  /** Runs a command that must succeed. Returns its output. */
  async do(...words: readonly string[]): Promise<string> {
    const { exitCode, out, err } = await this.run(...words)
    if (exitCode !== 0) throw new Error(`bcos-ts ${words.join(' ')}: ${err}${out}${this.log()}`)
    return out
  }

  create(name: string, ...options: readonly string[]): Promise<string> {
    return this.do(...this.#ofNewMember(['alliance', 'create', name, ...options]))
  }

  /** Types the line of an invitation that is refused. */
  join(line: string): Promise<Outcome> {
    return this.run(...this.#ofNewMember(line.trim().split(' ').slice(1)))
  }

  /** Types the line of an invitation. Resolves with the words for the members. */
  async startJoining(line: string, ...options: readonly string[]): Promise<string> {
    const words = [...line.trim().split(' ').slice(1), ...options]
    const child = this.#start(process.execPath, [this.program, ...this.#ofNewMember(words)])
    let out = ''
    child.stdout.setEncoding('utf8').on('data', (piece: string) => (out += piece))
    const err = text(child.stderr)
    this.#joining = once(child, 'close').then(async () => {
      return { exitCode: child.exitCode ?? -1, out, err: await err }
    })
    await until('the candidate sees its words', () => {
      return child.exitCode !== null || out.includes('Your words: ')
    })
    return /Your words: (.*)/.exec(out)?.[1] ?? ''
  }

  /** The words with this machine's options. They decline backups if they name none, which earlier releases do without an option. */
  #ofNewMember(words: readonly string[]): readonly string[] {
    const all = [...words, ...this.#network]
    const hasBackups = all.some((word) => word.startsWith('--backup-to'))
    return hasBackups || this.program !== COMMAND ? all : [...all, '--without-backups']
  }

  /** How the command of {@link startJoining} ended. */
  async joined(): Promise<Outcome> {
    return (await this.#joining) ?? { exitCode: -1, out: '', err: 'it has not asked' }
  }

  nodeId(): string {
    const file = join(this.folder, 'alliance', 'node0', 'conf', 'node.nodeid')
    return readFileSync(file, 'utf8').trim()
  }

  /** Result of a JSON-RPC method of its node; `undefined` when it does not answer. */
  async ask(method: string, ...params: readonly unknown[]): Promise<unknown> {
    const config = readFileSync(join(this.folder, 'alliance', 'node0', 'config.ini'), 'utf8')
    const port = /jsonrpc_listen_port=(\d+)/.exec(config)?.[1] ?? ''
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
    this.#relay ??= this.#startRelay()
    const headers = { Authorization: `Bearer ${localTokenOf(join(this.folder, 'alliance'))}` }
    return this.#relay.ask(JSON.stringify({ port, body, headers }))
  }

  /** One process for all requests, because the start of a process takes longer than a request. */
  #startRelay(): Relay {
    const { file, args } = this.#command(process.execPath, ['-e', RELAY])
    const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] })
    const answers = createInterface(child.stdout)[Symbol.asyncIterator]()
    let last: Promise<unknown> = Promise.resolve()
    return {
      ask: (line) => {
        child.stdin.write(`${line}\n`)
        last = last.then(async () => {
          const { value = '{}' } = await answers.next()
          const answer: { readonly result?: unknown } = JSON.parse(value)
          return answer.result
        })
        return last
      },
      end: () => child.stdin.end(),
    }
  }

  /** Stops node and agent. */
  async stop(): Promise<void> {
    this.#relay?.end()
    await Promise.all([this.script('stop_all.sh'), this.script('../alliance-2/stop_all.sh')])
  }

  /** Ignores a failure, and a missing script. */
  async script(path: string): Promise<void> {
    const child = this.#command('sh', [join(this.folder, 'alliance', path)])
    await once(spawn(child.file, child.args, { stdio: 'ignore' }), 'close')
  }

  /** Replaces the address of this machine. */
  readdress(from: string, to: string): void {
    const change = (verb: string, address: string): boolean =>
      ip('-n', this.#space ?? '', 'addr', verb, `${address}/24`, 'dev', 'eth0')
    // In this order, because the first address of a network takes the others with it.
    change('del', from)
    change('add', to)
  }

  /** As if the machine at this address were behind NAT: this one cannot open a connection to its node. */
  cutOff(address: string, verb: 'add' | 'del'): boolean {
    return ip(
      '-n',
      this.#space ?? '',
      'rule',
      verb,
      'to',
      address,
      'ipproto',
      'tcp',
      'dport',
      '30300',
      'unreachable',
    )
  }

  log(): string {
    try {
      return readFileSync(join(this.folder, 'alliance', 'agent', 'nohup.out'), 'utf8')
    } catch {
      return ''
    }
  }

  #command(file: string, args: readonly string[]): { file: string; args: string[] } {
    if (this.#space === undefined) return { file, args: [...args] }
    return { file: 'ip', args: ['netns', 'exec', this.#space, file, ...args] }
  }

  #start(program: string, given: readonly string[]) {
    const { file, args } = this.#command(program, given)
    return spawn(file, args, { cwd: this.folder, stdio: ['ignore', 'pipe', 'pipe'] })
  }
}

export interface Machines {
  readonly all: readonly Machine[]
  /** Whether every machine has its own network. */
  readonly areSeparate: boolean
  dispose(): Promise<void>
}

/** Needs Linux, for namespaces or further loopback addresses. */
export async function createMachines(): Promise<Machines> {
  const areSeparate = connectNamespaces()
  const parent = mkdtempSync(join(tmpdir(), 'bcos-ts-alliance-'))
  const first = await reservePorts(8 * COUNT)
  const all = Array.from({ length: COUNT }, (_, index) => {
    const own = [0, 2, 4, 6].map((offset) => first + 8 * index + offset)
    const loopback = ['--host', `127.0.1.${index + 1}`, '--ports', own.join(',')]
    const space = areSeparate ? `${PREFIX}m${index + 1}` : undefined
    return new Machine(join(parent, `machine${index + 1}`), space, areSeparate ? [] : loopback)
  })
  return {
    all,
    areSeparate,
    dispose: async () => {
      await Promise.all(all.map((machine) => machine.stop()))
      if (areSeparate) removeNamespaces()
      rmSync(parent, { recursive: true, force: true })
    },
  }
}
