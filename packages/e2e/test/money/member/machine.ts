/**
 * The machine of a member, and the commands that its owner types there.
 * @module
 */
import { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { sleep } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { Client } from '@bcos-ts/sdk'
import { localTransport } from '@bcos-ts/sdk/internal'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { reservePorts } from '@bcos-ts/testing/servers'
import { Violation } from '../bank/findings.ts'
import { lastWords, Program, runScript, scriptsDone, stopServers } from './programs.ts'
import { time, within } from './system.ts'

/** `home` is the honest member with staff. `spare` is its second machine, and the last two belong to `rival`. */
const IN_PLANS = ['home', 'rival', 'ally', 'authority', 'spare', 'puppet', 'impostor'] as const
const IN_SCENES = ['bank', 'buyer', 'supplier'] as const
const NAMES = [...IN_PLANS, ...IN_SCENES, 'newcomer'] as const
export type MachineName = (typeof NAMES)[number]
const PORTS_EACH = 5
const FIRST_PORT = Number(
  process.env['FIRST_PORT'] ?? (await reservePorts(PORTS_EACH * NAMES.length + 1)),
)
export const KEY_MANAGER_PORT: number = FIRST_PORT + PORTS_EACH * NAMES.length

/** In memory where possible, because simulated time passes while a database waits for its disk. */
export const ROOT: string = mkdtempSync(
  join(existsSync('/dev/shm') ? '/dev/shm' : tmpdir(), 'members-'),
)
process.on('exit', () => rmSync(ROOT, { recursive: true, force: true, maxRetries: 3 }))
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(2))
/** All machines, backups and recovery files of the present plan. */
export const SITE: string = join(ROOT, 'site')
export const PASSPHRASE: string = `--passphrase-file ${SITE}/passphrase`

export type Trace = (line: string) => void

const VOTE_SECONDS = 60

/** A new recovery key reaches each group by the votes of its sealers. Until then the service says to repeat the request. */
export const awaitsVotes = (answer: string): boolean =>
  answer.includes('repeat this when the agents of its sealers have voted')

export class Machine {
  readonly name: MachineName
  readonly disk: string
  readonly folder: string
  readonly ports: readonly number[]
  readonly webPort: number
  recoveryFile: string
  readonly #trace: Trace

  constructor(name: MachineName, trace: Trace) {
    const first = FIRST_PORT + PORTS_EACH * NAMES.indexOf(name)
    this.name = name
    this.disk = join(SITE, name)
    this.folder = join(this.disk, 'alliance')
    this.ports = [first, first + 1, first + 2, first + 3]
    this.webPort = first + 4
    this.recoveryFile = join(SITE, `${name}.recovery`)
    this.#trace = trace
  }

  get place(): string {
    return `--host 127.0.0.1 --ports ${this.ports.join()}`
  }

  get backups(): string {
    return `--backup-to ${SITE}/backups --recovery-file ${this.recoveryFile} ${PASSPHRASE}`
  }

  /** All programs share one current directory, so each command gets the whole path of the folder. */
  begin(line: string): Program {
    mkdirSync(this.disk, { recursive: true })
    process.chdir(this.disk)
    const hasFolder = /^(?:web|add-node|console|encrypt)\b/.test(line)
    return new Program(hasFolder ? line : `${line} -d ${this.folder}`)
  }

  async finish(program: Program): Promise<Program> {
    const hasEnded = await within(180, () => program.hasEnded, 10)
    this.#trace(`  ${this.name}$ ${program.line} → ${program.code} ${program.text.trim()}`)
    if (!hasEnded) {
      const details = `${program.text}\n${lastWords()}`
      throw new Violation('progress', `"${commandOf(program.line)}" does not end`, details)
    }
    await scriptsDone()
    return program
  }

  run(line: string): Promise<Program> {
    return this.finish(this.begin(line))
  }

  /** Resolves with the output. A command that depends on what another member has just done gets several tries. */
  async must(line: string, tries = 1): Promise<string> {
    let { isDone, text } = await this.run(line)
    for (let left = VOTE_SECONDS; left > 0 && !isDone && awaitsVotes(text); left--) {
      await sleep(time, 1000)
      ;({ isDone, text } = await this.run(line))
    }
    if (isDone) return text
    if (tries === 1) throw new Violation('access', `"${commandOf(line)}" fails`, text)
    await sleep(time, 1000)
    return this.must(line, tries - 1)
  }

  /** Runs a command that moves money to a new key. If it has left money under a new auditor, accepts that one and repeats it. */
  async rescue(command: string, earlierOutput?: string): Promise<string> {
    const line = `${command} --call-unknown-tokens`
    const said = earlierOutput ?? (await this.must(line))
    const consents = new Set(said.match(/asset accept-auditor \S+ 0x\w+ -g \d+/g))
    for (const consent of consents) await this.must(consent)
    return consents.size === 0 ? said : this.must(line)
  }

  async json<T>(line: string): Promise<T> {
    return jsonIn(await this.must(`${line} --json`))
  }

  client(groupId: number, suite: CryptoSuite): Client {
    const getToken = localTokenOf(join(this.folder, 'node0'))
    const transport = localTransport({ url: `http://127.0.0.1:${this.ports[2]}`, getToken })
    return new Client({ transport, groupId, suite, pollMs: 25 })
  }

  start(): Promise<void> {
    return runScript(join(this.folder, 'start_all.sh'))
  }

  stop(): Promise<void> {
    return stopServers(this.disk)
  }

  async destroy(): Promise<void> {
    await this.stop()
    process.chdir(ROOT)
    rmSync(this.disk, { recursive: true, force: true })
  }
}

const commandOf = (line: string): string => /^[a-z-]+(?: [a-z][a-z-]+)?/.exec(line)?.[0] ?? line

export const jsonIn = <T>(text: string): T =>
  JSON.parse(/^\{[^]*^\}|^\{.*\}$/m.exec(text)?.[0] ?? '{}')
