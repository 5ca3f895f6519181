import { type ChildProcess, fork } from 'node:child_process'
import { closeSync, openSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Answer, Request, Service, Settings } from './messages.ts'

/** The code of a request whose process has ended. */
export const PROCESS_ENDED = 'PROCESS_ENDED'
const ENDED = { code: PROCESS_ENDED, message: 'the process has ended' }

/** One run of a member, from its start to its end. */
export class ServiceProcess {
  /** Resolves when the orderer has started. */
  readonly started: Promise<unknown>
  readonly #child: ChildProcess
  readonly #ended: Promise<void>
  readonly #waiting = new Map<number, (answer: Omit<Answer, 'id'>) => void>()
  #lastId = 0
  #isKilled = false

  /** `onCrash` is told if the process ends by itself. */
  constructor(folder: string, settings: Settings, onCrash: (error: Error) => void) {
    const file = join(folder, `member${settings.self}`)
    writeFileSync(`${file}.json`, JSON.stringify(settings))
    const log = openSync(`${file}.log`, 'a')
    this.#child = fork(join(folder, 'program.mjs'), [`${file}.json`], {
      cwd: folder,
      execArgv: [],
      stdio: ['ignore', log, log, 'ipc'],
    })
    closeSync(log)
    this.started = this.#answerTo(0)
    this.#child.on('message', (answer: Answer) => this.#waiting.get(answer.id)?.(answer))
    this.#ended = new Promise((resolve) => {
      this.#child.once('exit', () => {
        if (!this.#isKilled) onCrash(new Error(`a member has crashed: see ${file}.log`))
        for (const settle of this.#waiting.values()) settle({ error: ENDED })
        resolve()
      })
    })
  }

  /** A paused process answers when it continues. */
  ask<TMethod extends keyof Service>(
    method: TMethod,
    ...args: Parameters<Service[TMethod]>
  ): Promise<Awaited<ReturnType<Service[TMethod]>>> {
    const id = ++this.#lastId
    const result = this.#answerTo(id)
    this.#child.send({ id, method, args } satisfies Request, (error) => {
      if (error !== null) this.#waiting.get(id)?.({ error: ENDED })
    })
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the process implements `Service`
    return result as Promise<Awaited<ReturnType<Service[TMethod]>>>
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#child.kill(signal)
  }

  kill(): Promise<void> {
    this.#isKilled = true
    this.#child.kill('SIGKILL')
    return this.#ended
  }

  #answerTo(id: number): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, ({ result, error }) => {
        this.#waiting.delete(id)
        if (error === undefined) resolve(result)
        else reject(Object.assign(new Error(error.message), { code: error.code }))
      })
    })
  }
}
