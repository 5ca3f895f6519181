/**
 * Runs command lines of `bcos-ts` in this process, also those that the start scripts of a member would run.
 * @module
 */
import childProcess from 'node:child_process'
import { EventEmitter, once } from 'node:events'
import { rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { Readable, Writable } from 'node:stream'
import { main, Terminal } from '@bcos-ts/cli/internal'
import { messageOf } from '@bcos-ts/common/internal'
import { Violation } from '../bank/findings.ts'
import { until } from '../bank/time.ts'
import { replace, Task, time } from './system.ts'

export class Program extends Task {
  /** All that it has printed. */
  text = ''
  /** The same text, for each of its two streams. */
  readonly printed = { output: '', errors: '' }
  code: number | undefined

  /** Words are separated by spaces, unless they stand in double quotes. */
  constructor(line: string) {
    super()
    this.line = line
    void this.run(() => this.#main())
  }

  async #main(): Promise<void> {
    const words = [...this.line.matchAll(/"([^"]*)"|[^ ]+/g)].map(([all, inner]) => inner ?? all)
    const streamOf = (name: keyof Program['printed']) =>
      new Writable({
        write: (piece, _, done) => {
          this.text += String(piece)
          this.printed[name] += String(piece)
          done()
        },
      })
    const streams = {
      input: Readable.from([]),
      output: streamOf('output'),
      errors: streamOf('errors'),
    }
    this.code = await main(words, new Terminal({ ...streams, hasColors: false }))
    this.end()
  }

  /** A command for an emergency also lists what it cannot move, such as an account of a thief. The balances show whether that matters. */
  get isDone(): boolean {
    return this.code === 0 || (this.code === 3 && /^Left: /m.test(this.text))
  }

  /** A server waits for its signal as soon as it serves. */
  async serving(): Promise<void> {
    await until(time, 'a program starts', () => this.hasEnded || this.listenerCount('SIGTERM') > 0)
  }
}

const servers = new Map<string, Program>()
let scripts: Promise<unknown> = Promise.resolve()

export async function startServer(place: string, line: string): Promise<void> {
  if (servers.get(resolve(place))?.hasEnded === false) return
  const server = new Program(line)
  servers.set(resolve(place), server)
  await server.serving()
  if (server.hasEnded) throw new Violation('error', 'a program does not start', server.text)
}

/** Stops all servers in or below a folder, the newest first. */
export async function stopServers(folder: string): Promise<void> {
  for (const [place, server] of [...servers].toReversed()) {
    if (!`${place}/`.startsWith(`${resolve(folder)}/`)) continue
    await server.serving()
    server.emit('SIGTERM')
    await until(time, 'a program stops', () => server.hasEnded)
    servers.delete(place)
    for (const file of ['control.json', 'agent.pid']) rmSync(join(place, file), { force: true })
  }
}

/** What the servers have printed last. */
export const lastWords = (): string =>
  [...servers]
    .map(([place, { text }]) => {
      const service = basename(place) === 'agent' ? ServiceChild.of(dirname(place)) : undefined
      return `${place}: ${text.slice(-400)}${service?.text.slice(-400) ?? ''}`
    })
    .join('\n')

/** Does what a start or stop script in the folder of a member does. */
export async function runScript(file: string): Promise<void> {
  const [place, name] = [dirname(resolve(file)), basename(file)]
  if (name === 'stop.sh') return stopServers(place)
  if (name === 'start.sh' && basename(place) !== 'agent')
    return startServer(place, `start -c "${place}/config.ini"`)
  if (name === 'start.sh') return startServer(place, `alliance agent "${place}/settings.json"`)
  if (name === 'start_all.sh') writeFileSync(join(place, 'agent', 'agent.pid'), String(process.pid))
  for (const part of ['node0', 'agent'])
    await runScript(join(place, part, name.replace('_all', '')))
}

/** Waits for the scripts that commands have started. */
export async function scriptsDone(): Promise<void> {
  const started = scripts
  scripts = Promise.resolve()
  await started
}

function spawnScript(file: string): EventEmitter {
  async function* output(): AsyncGenerator<string> {
    try {
      await runScript(file)
    } catch (error) {
      child.exitCode = 1
      yield messageOf(error)
    }
    child.emit('close')
  }
  const child = Object.assign(new EventEmitter(), { exitCode: 0, stdout: Readable.from(output()) })
  return child
}

/** Nothing can block here, so the caller continues as it does after a script whose program is still starting. */
function beginScript(file: string): object {
  scripts = Promise.all([scripts, runScript(file)])
  scripts.catch(() => {})
  return { status: 0, stdout: '', stderr: '' }
}

/** The process in which an agent runs its service. It has no channel to the agent, so it backs up its keys itself. */
export class ServiceChild extends EventEmitter {
  static readonly #running = new Map<string, ServiceChild>()
  readonly #program: Program
  #afterKill: (() => void) | undefined

  constructor(folder: string, agentPid: string) {
    super()
    this.#program = new Program(`run-service "${folder}" ${agentPid}`)
    ServiceChild.#running.set(folder, this)
    this.#program.once('exit', () => {
      ServiceChild.#running.delete(folder)
      this.#afterKill?.()
      this.emit('exit', this.#program.code, this.#afterKill === undefined ? null : 'SIGKILL')
    })
  }

  /** `undefined` while the agent is stopped, or pauses before a restart. */
  static of(folder: string): ServiceChild | undefined {
    return ServiceChild.#running.get(folder)
  }

  get text(): string {
    return this.#program.text
  }

  kill(): void {
    void this.#program.serving().then(() => this.#program.emit('SIGTERM'))
  }

  /** It stops in order, because it shares this process. `afterKill` undoes what a killed one would not have written. */
  async crash(afterKill: () => void = () => {}): Promise<void> {
    this.#afterKill = afterKill
    this.kill()
    await once(this, 'exit')
  }
}

const spawn = new Proxy(childProcess.spawn, {
  apply(original, self, given) {
    const words: readonly string[] = Array.isArray(given[1]) ? given[1] : []
    const [folder = '', agentPid = ''] = words.slice(words.indexOf('run-service') + 1)
    return words.includes('run-service')
      ? new ServiceChild(folder, agentPid)
      : Reflect.apply(original, self, given)
  },
})

const forScripts = <T extends (...given: never[]) => unknown>(
  original: T,
  run: (file: string) => object,
): T =>
  new Proxy(original, {
    apply: (_, self, given) =>
      /^(?:ba)?sh$/.test(given[0]) ? run(given[1][0]) : Reflect.apply(original, self, given),
  })

// A command waits for a starting agent only while the command line of its process names this file.
process.title = 'member-test settings.json'
replace(childProcess, {
  spawn: forScripts(spawn, spawnScript),
  spawnSync: forScripts(childProcess.spawnSync, beginScript),
})
