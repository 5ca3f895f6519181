import { readdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import type { NodeProcess } from '@bcos-ts/chain-builder/internal'
import { messageOf } from '@bcos-ts/common/internal'
import { Client, httpTransport } from '@bcos-ts/sdk'

const KILOBYTES = 1024
const PATIENCE_MS = 60_000
/** What a node asks for when files of its database are damaged, and when its disk was full. */
const REMEDY =
  /\bmv (?<from>\S+) (?<to>\S+\.damaged)\b|^error: .*rename its folder "(?<name>\w+)"|^error: .*disk/gm

/** What a process uses. */
export interface Usage {
  readonly residentMb: number
  readonly openFiles: number
}

/** A node to which several things may happen at once: it runs again when all of them are over. */
export class Victim {
  readonly node: NodeProcess
  /** For questions to a node that is left alone: however slow the machine is, it has an answer. */
  readonly patient: Client
  readonly rpcPort: number
  /** How often its operator had to do what it asked for. */
  repairs = 0
  /** How often it was killed. */
  kills = 0
  /** When its process was started. */
  bornMs: number = performance.now()
  /** How long its processes lived at most. */
  longestLifeMs = 0
  #reasonsToBeDead = 0
  #reasonsToBeFrozen = 0
  #reasonsToGiveUp = 0
  #repairsSeen = 0

  constructor(node: NodeProcess, rpcPort: number) {
    this.node = node
    this.rpcPort = rpcPort
    const url = `http://127.0.0.1:${rpcPort}`
    this.patient = new Client({ transport: httpTransport({ url, timeoutMs: PATIENCE_MS }) })
  }

  async kill(): Promise<void> {
    this.#reasonsToBeDead += 1
    this.kills += 1
    this.noteAge()
    await this.node.kill()
  }

  revive(): void {
    this.#reasonsToBeDead -= 1
    if (this.#reasonsToBeDead > 0) return
    this.node.start()
    this.bornMs = performance.now()
    if (this.#reasonsToBeFrozen > 0) this.#signal('SIGSTOP')
  }

  noteAge(): void {
    this.longestLifeMs = Math.max(this.longestLifeMs, performance.now() - this.bornMs)
  }

  freeze(): void {
    this.#reasonsToBeFrozen += 1
    this.#signal('SIGSTOP')
  }

  thaw(): void {
    this.#reasonsToBeFrozen -= 1
    if (this.#reasonsToBeFrozen === 0) this.#signal('SIGCONT')
  }

  /** Its disk is of no use: it may end. */
  burden(): void {
    this.#reasonsToGiveUp += 1
  }

  /** What a supervisor does: a process that has ended runs again. */
  unburden(): void {
    this.#reasonsToGiveUp -= 1
    if (this.#reasonsToBeDead > 0 || this.node.isRunning) return
    this.kills += 1
    this.node.start()
    this.bornMs = performance.now()
  }

  /** It ended although nobody killed it, and asked for nothing that its operator can do. */
  get hasDied(): boolean {
    if (this.#reasonsToBeDead > 0 || this.#reasonsToGiveUp > 0 || this.node.isRunning) return false
    return !this.#repair()
  }

  /** Does what the node has asked for since the last time, and starts it. */
  #repair(): boolean {
    const said = readFileSync(join(this.node.folder, 'nohup.out'), 'utf8')
    const remedies = [...said.matchAll(REMEDY)]
    const news = remedies.slice(this.#repairsSeen)
    this.#repairsSeen = remedies.length
    if (news.length === 0) return false
    for (const { groups: { from, to, name } = {} } of news) {
      if (name !== undefined) {
        rmSync(join(this.node.folder, 'data', 'group1', name), { recursive: true, force: true })
      }
      if (from === undefined || to === undefined) continue
      renameSync(from, to)
      // An operator keeps it; here it would fill a small disk.
      rmSync(to, { recursive: true })
    }
    this.repairs += 1
    this.kills += 1
    this.node.start()
    this.bornMs = performance.now()
    return true
  }

  /** A node keeps running with a damaged block file. This reads all blocks, and follows the remedy in the error. */
  async repairBlockFiles(): Promise<void> {
    const height = await this.patient.getBlockNumber()
    try {
      for (let number = 0; number <= height; number++) await this.patient.getBlockByNumber(number)
    } catch (error) {
      if (!messageOf(error).includes('rename its folder "block"')) throw error
      await this.kill()
      rmSync(join(this.node.folder, 'data', 'group1', 'block'), { recursive: true })
      this.repairs += 1
      this.revive()
    }
  }

  /** The end of its output, and its latest warnings and errors. */
  lastProblems(): string {
    const linesOf = (...names: string[]): string[] =>
      readFileSync(join(this.node.folder, ...names), 'utf8').split('\n')
    const logged = readdirSync(join(this.node.folder, 'log'))
      .toSorted()
      .flatMap((name) => linesOf('log', name))
      .filter((line) => /^(?:warning|error|fatal)\|/.test(line))
    return [...linesOf('nohup.out').slice(-5), ...logged.slice(-15)].join('\n')
  }

  /** `undefined` where the system does not tell. */
  usage(): Usage | undefined {
    const { pid } = this.node
    if (pid === undefined) return undefined
    try {
      const status = readFileSync(`/proc/${pid}/status`, 'utf8')
      const kilobytes = Number(/^VmRSS:\s+(\d+) kB/m.exec(status)?.[1])
      const openFiles = readdirSync(`/proc/${pid}/fd`).length
      return { residentMb: Math.round(kilobytes / KILOBYTES), openFiles }
    } catch {
      // Not everywhere are processes shown as files.
      return undefined
    }
  }

  #signal(signal: NodeJS.Signals): void {
    const { pid } = this.node
    if (pid !== undefined && this.node.isRunning) process.kill(pid, signal)
  }
}
