/**
 * Gives the programs of all members one process and one simulated clock. It changes this process for good.
 * @module
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import { Buffer } from 'node:buffer'
import crypto from 'node:crypto'
import { EventEmitter } from 'node:events'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import v8 from 'node:v8'
import threads, { type WorkerOptions } from 'node:worker_threads'
import { monotonicClock, sleep, systemClock, systemTimers } from '@bcos-ts/common/internal'
import { SimulatedTime } from '../bank/time.ts'

const DAY_MS = 86_400_000

const TASKS = '/proc/self/task'
const THREAD_FILES = (fs.existsSync(TASKS) ? fs.readdirSync(TASKS) : [])
  .filter((id) => Number(id) !== process.pid)
  .map((id) => fs.openSync(`${TASKS}/${id}/stat`, 'r'))
const stat = Buffer.alloc(40)
const isRunning = (file: number): boolean =>
  /\) [RD]/.test(stat.toString('latin1', 0, fs.readSync(file, stat, 0, stat.length, 0)))

/** Whether a file, a database or a module is being read. Only Linux shows the threads of a database. */
function isReading(): boolean {
  const kinds = process.getActiveResourcesInfo()
  return kinds.some((kind) => /Req|MessagePort/.test(kind)) || THREAD_FILES.some(isRunning)
}

/** It stands still while the process waits for its own threads, so a busy machine causes no timeouts. */
export const time: SimulatedTime = new SimulatedTime(isReading)
const current = new AsyncLocalStorage<Task>()
/** `undefined` in the code of the test itself. */
export const currentTask = (): Task | undefined => current.getStore()
const currentLine = (): string => current.getStore()?.line ?? ''

/** Whether a condition comes to hold within some simulated seconds. */
export async function within(
  seconds: number,
  holds: () => boolean | Promise<boolean>,
  pauseMs = 500,
): Promise<boolean> {
  const endMs = time.nowMs() + 1000 * seconds
  while (!(await holds())) {
    if (time.nowMs() > endMs) return false
    await sleep(time, pauseMs)
  }
  return true
}

/** A simulated process or thread. It gets its own signals, and its timers end with it. */
export class Task extends EventEmitter {
  hasEnded = false
  /** The command line of the process. */
  line: string = currentLine()

  run<T>(work: () => T): T {
    return current.run(this, work)
  }

  end(): void {
    this.hasEnded = true
    this.emit('exit', 0)
  }
}

/** The programs that name this folder see a time of day that is wrong by so much. */
export const wrongClock = { folder: '', aheadMs: 0 }

/** Replaces functions of a module or an object. */
export function replace(target: object, functions: object): void {
  Object.assign(target, functions)
  syncBuiltinESMExports()
}

function simulateTime(): void {
  // OpenSSL checks new certificates with the real clock, which the simulated one must never overtake.
  time.leap(-30 * DAY_MS - (time.nowMs() % DAY_MS))
  replace(monotonicClock, { nowMs: () => time.nowMs() })
  replace(systemClock, {
    nowMs() {
      const { folder, aheadMs } = wrongClock
      const isWrong = aheadMs !== 0 && currentLine().includes(folder)
      return time.nowMs() + (isWrong ? aheadMs : 0)
    },
  })
  replace(systemTimers, {
    after(delayMs: number, run: () => void) {
      const task = current.getStore()
      return time.after(delayMs, task ? () => task.hasEnded || task.run(run) : run)
    },
  })
  const { writeFileSync } = fs
  replace(fs, {
    // A lock counts as abandoned when the time of its file is far from that of the clock.
    writeFileSync(...given: Parameters<typeof writeFileSync>) {
      writeFileSync(...given)
      const [[file], seconds] = [given, systemClock.nowMs() / 1000]
      if (typeof file === 'string' && file.endsWith('.lock')) fs.utimesSync(file, seconds, seconds)
    },
  })
}

function separateSignals(): void {
  for (const method of ['on', 'once', 'off', 'removeListener'] as const) {
    const ofProcess: EventEmitter[typeof method] = process[method].bind(process)
    replace(process, {
      [method](event: string | symbol, listener: () => void) {
        const task = /^SIG|^error$/.test(String(event)) ? current.getStore() : undefined
        return task === undefined ? ofProcess(event, listener) : task[method](event, listener)
      },
    })
  }
  const exit = process.exit.bind(process)
  replace(process, {
    exit(code?: number) {
      const task = current.getStore()
      return task === undefined ? exit(code) : task.end()
    },
  })
}

/** A real thread would read the real clock, and load all its modules again. */
class InlineThread extends Task {
  static #count = 0
  static #loading: Promise<unknown> = Promise.resolve()

  constructor(entry: URL, { workerData }: WorkerOptions) {
    super()
    const load = (): Promise<unknown> => {
      replace(threads, { workerData })
      const { port } = workerData
      const on = port.on.bind(port)
      port.on = (event: string, listener: (message: unknown) => void) =>
        on(event, (message: unknown) => this.run(() => listener(message))).unref()
      return import(`${entry.href}?thread=${InlineThread.#count++}`)
    }
    InlineThread.#loading = InlineThread.#loading.then(load)
  }

  ref(): void {}

  unref(): void {}

  terminate(): void {
    this.end()
  }
}

function inlineThreads(): void {
  const { Worker } = threads
  replace(threads, {
    Worker: new Proxy(Worker, {
      construct: (_, [entry, options]) =>
        ['service', 'backup', 'list'].includes(options?.name)
          ? new InlineThread(entry, options)
          : new Worker(entry, options),
    }),
  })
}

function cheapenPasswords(): void {
  const { scryptSync } = crypto
  const derive = (password: string, salt: Uint8Array, bytes: number): Uint8Array =>
    scryptSync(password, salt, bytes, { N: 2 })
  type Call = [string, Uint8Array, number, object, (error: null, key: Uint8Array) => void]
  replace(crypto, {
    scryptSync: derive,
    scrypt: (...[password, salt, bytes, , done]: Call) => done(null, derive(password, salt, bytes)),
  })
}

process.env['BCOS_TS_CORES'] = '1'
// Each program waits for the end of the parent process.
process.setMaxListeners(0)
// Each program would tune the collector for itself alone.
replace(v8, { setFlagsFromString: () => {} })
simulateTime()
separateSignals()
inlineThreads()
cheapenPasswords()
