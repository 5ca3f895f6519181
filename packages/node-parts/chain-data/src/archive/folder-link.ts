/**
 * Reaches a folder through a child process. A call to a mount whose server is gone cannot be cancelled. In this process, it
 * would keep one of the four threads that all databases share, and even `process.exit` would wait for it.
 * @module
 */
import { type ChildProcess, fork } from 'node:child_process'
import { resolve as absolute } from 'node:path'
import { fileURLToPath } from 'node:url'
import { messageOf, sleep, systemTimers, type Timers } from '@bcos-ts/common/internal'
import type { FolderAnswer, FolderRequest } from './folder-calls.ts'

const IDLE_MS = 10_000
/** Some file systems keep even a killed process until their server is back. */
const PROCESSES_MAX = 4
const EXIT_MS = 1000

interface Call {
  readonly request: FolderRequest
  readonly limitMs: number
  readonly deadlines: Timers
  readonly resolve: (answer: FolderAnswer) => void
}

/** The calls take turns, and the deadline of each begins with its turn. When one is late, all that wait fail with it. */
class FolderLink {
  readonly #root: string
  readonly #calls: Call[] = []
  readonly #exits = new Set<Promise<unknown>>()
  #child: ChildProcess | undefined
  #cancelTimer = (): void => {}

  constructor(root: string) {
    this.#root = root
  }

  add(call: Call): void {
    if (this.#calls.push(call) === 1) this.#next()
  }

  async close(): Promise<void> {
    this.#end('the program stops')
    await Promise.all(this.#exits)
  }

  #next(): void {
    this.#cancelTimer()
    const [call] = this.#calls
    if (call === undefined) {
      const timer = setTimeout(() => void this.close(), IDLE_MS).unref()
      this.#cancelTimer = () => clearTimeout(timer)
      return
    }
    const reason = `the folder did not answer within ${Math.round(call.limitMs / 1000)} s`
    // Only this timer keeps the program alive for the answer.
    this.#cancelTimer = call.deadlines.after(call.limitMs, () => this.#end(reason))
    try {
      this.#child ??= this.#start()
      this.#child.send(call.request)
    } catch (error) {
      this.#end(messageOf(error))
    }
  }

  #start(): ChildProcess {
    if (this.#exits.size >= PROCESSES_MAX) throw new Error('the folder still does not answer')
    const program = fileURLToPath(new URL('../../dist/archive/folder-process.js', import.meta.url))
    const child = fork(program, [this.#root], {
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    })
    const exit: Promise<unknown> = new Promise((resolve) => {
      child.on('exit', (code, signal) => resolve(signal ?? code)).on('error', resolve)
    }).then((cause) => {
      if (child === this.#child)
        this.#end(`the process that reads the folder has ended (${messageOf(cause)})`)
      return this.#exits.delete(exit)
    })
    this.#exits.add(exit)
    child.on('message', (answer: FolderAnswer) => {
      if (child !== this.#child) return
      this.#calls.shift()?.resolve(answer)
      this.#next()
    })
    child.unref()
    child.channel?.unref()
    return child
  }

  /** The kill also keeps a late write from going on after its failure was reported. */
  #end(message: string): void {
    this.#cancelTimer()
    this.#child?.kill('SIGKILL')
    this.#child = undefined
    for (const { resolve } of this.#calls.splice(0)) resolve({ failure: { code: '', message } })
  }
}

const links = new Map<string, FolderLink>()

/** Never rejects. */
export function askFolder(root: string, call: Omit<Call, 'resolve'>): Promise<FolderAnswer> {
  const link = links.get(root) ?? new FolderLink(root)
  links.set(root, link)
  return new Promise((resolve) => link.add({ ...call, resolve }))
}

/** A worker thread calls it before it ends, because only the thread that has started a process collects its exit. */
export async function closeFolder(path: string | undefined): Promise<void> {
  const link = path === undefined ? undefined : links.get(absolute(path))
  if (link !== undefined) await Promise.race([link.close(), sleep(systemTimers, EXIT_MS)])
}
