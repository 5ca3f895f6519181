import { execFile, spawnSync } from 'node:child_process'
import { promisify } from 'node:util'
import type { Entry, Input } from './messages.ts'

export const hasGo = (): boolean => spawnSync('go', ['version']).status === 0

interface Operation {
  readonly input: Input
  readonly output: Entry
  readonly call: number
  readonly return: number
}

/** The operations of all clients. They share one process, so a counter orders their calls and returns. */
export class History {
  readonly operations: Operation[] = []
  #time = 0

  /** Notes the call of an operation. The result notes its return. */
  begin(input: Input): (output: Entry) => void {
    const call = ++this.#time
    return (output) => void this.operations.push({ input, output, call, return: ++this.#time })
  }

  /** The keys whose operations Porcupine finds not linearizable. Go fetches Porcupine on the first run. */
  async refusedKeys(): Promise<string[]> {
    const cwd = new URL('porcupine', import.meta.url)
    const check = promisify(execFile)('go', ['run', '.'], { cwd })
    // If Go fails before it reads, its own message tells more than the broken pipe.
    check.child.stdin!.on('error', () => {}).end(JSON.stringify(this.operations))
    return JSON.parse((await check).stdout)
  }
}
