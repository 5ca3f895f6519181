/**
 * Runs the processes that read folders in this one, where simulated time waits for them. A step can let them hang.
 * @module
 */
import childProcess from 'node:child_process'
import { EventEmitter } from 'node:events'
import { FolderCalls, type FolderRequest } from '@bcos-ts/chain-data/internal'
import { replace } from './system.ts'

let outage: Promise<void> | undefined

/** No folder answers until the returned function is called. */
export function hangMounts(): () => void {
  let end: () => void
  outage = new Promise((resolve) => (end = resolve))
  return () => end()
}

class InlineProcess extends EventEmitter {
  readonly #calls: FolderCalls
  #isKilled = false

  constructor(root: string) {
    super()
    this.#calls = new FolderCalls(root)
  }

  async send(request: FolderRequest): Promise<void> {
    await outage
    if (!this.#isKilled) this.emit('message', await this.#calls.answer(request))
  }

  kill(): void {
    this.#isKilled = true
    this.emit('exit', null, 'SIGKILL')
  }

  unref(): void {}
}

replace(childProcess, {
  fork: new Proxy(childProcess.fork, {
    apply: (fork, self, given) =>
      String(given[0]).endsWith('folder-process.js')
        ? new InlineProcess(given[1][0])
        : Reflect.apply(fork, self, given),
  }),
})
