import { type ChildProcess, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, openSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export const NODES: readonly number[] = [0, 1, 2, 3]

export const portOf = (kind: 'rpc' | 'p2p', node: number): number =>
  (kind === 'rpc' ? 18_100 : 18_200) + node

export const URLS: readonly string[] = NODES.map(
  (node) => `http://127.0.0.1:${portOf('rpc', node)}`,
)

/** The processes of one chain, in a temporary folder. After a failure, the folder stays with their logs. */
export class Programs {
  readonly folder: string = mkdtempSync(join(tmpdir(), 'bcos-ts-others-'))
  readonly #program: string
  readonly #children: ChildProcess[] = []
  readonly #ends: Promise<unknown>[] = []
  readonly #kill = (): void => {
    for (const child of this.#children) child.kill('SIGKILL')
  }

  constructor(program: string) {
    this.#program = program
    process.once('exit', this.#kill)
  }

  /** `words` are separated by spaces. */
  run(words: string): string {
    const output = execFileSync(this.#program, words.split(' '), {
      cwd: this.folder,
      stdio: 'pipe',
    })
    return output.toString().trim()
  }

  /** Returns the id of the process. */
  start(...words: readonly string[]): number {
    const log = openSync(join(this.folder, `${this.#children.length}.log`), 'w')
    const child = spawn(this.#program, words.join(' ').split(' '), {
      cwd: this.folder,
      stdio: ['ignore', log, log],
    })
    this.#children.push(child)
    this.#ends.push(once(child, 'exit'))
    return child.pid ?? 0
  }

  async remove(): Promise<void> {
    process.off('exit', this.#kill)
    this.#kill()
    await Promise.all(this.#ends)
    rmSync(this.folder, { recursive: true })
  }
}
