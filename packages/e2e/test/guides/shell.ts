/** A terminal in a temporary folder: `cd` and `export` last from one command to the next. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join, resolve } from 'node:path'

/** One command can install and build the product, or found a whole alliance. */
const COMMAND_HANG_MS = 900_000

export interface Job {
  readonly output: () => string
  /** Resolves with the exit code. */
  readonly ended: Promise<number | null>
  /** Resolves with the first match in the output. Rejects when the job ends before. */
  printed(pattern: RegExp): Promise<RegExpExecArray>
  /** Ctrl-C. */
  stop(): Promise<void>
}

export class Shell {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'bcos-ts-docs-')))
  readonly #state = join(this.root, '.state')
  readonly #programs: readonly string[]
  readonly #jobs: Job[] = []

  /** Commands are found in the folders of `programs` first. They can be relative to the root. */
  constructor(programs: readonly string[]) {
    this.#programs = programs.map((folder) => resolve(this.root, folder))
    writeFileSync(this.#state, '')
  }

  /** Runs a command to its end and returns its output. Throws for another exit code. */
  async run(command: string, { exitCode = 0, input = '' } = {}): Promise<string> {
    // Other commands can run at the same time, and must not write the state.
    const keep =
      !command.startsWith('(') && /(?:^|&& )(?:cd|export) /.test(command)
        ? ` && export -p >'${this.#state}'`
        : ''
    const job = this.start(`{ ${command}\n}${keep}`, input)
    const code = await unlessHung(command, job, job.ended)
    if (code !== exitCode) throw new Error(`${command}\nended with ${code}:\n${job.output()}`)
    return job.output()
  }

  start(command: string, input = ''): Job {
    const path = [...this.#programs, dirname(process.execPath), process.env['PATH']]
    const state = readFileSync(this.#state, 'utf8')
    const child = spawn('sh', ['-c', `exec 2>&1\n${state}\ncd "$PWD"\n${command}`], {
      cwd: this.root,
      detached: true,
      env: {
        PATH: path.join(delimiter),
        HOME: process.env['HOME'],
        XDG_CACHE_HOME: process.env['XDG_CACHE_HOME'],
        BCOS_TS_SOLC_CACHE: process.env['BCOS_TS_SOLC_CACHE'],
        BCOS_TS_START_SECONDS: process.env['BCOS_TS_START_SECONDS'],
      },
    })
    // A command need not read its input.
    child.stdin.on('error', () => {}).end(input)
    let output = ''
    let isRunning = true
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text))
    const ended = once(child, 'close').then(() => {
      isRunning = false
      return child.exitCode
    })
    const job: Job = {
      output: () => output,
      ended,
      printed: async (pattern) => {
        for (;;) {
          const found = pattern.exec(output)
          if (found !== null) return found
          if (!isRunning) throw new Error(`${command}\nended with ${child.exitCode}:\n${output}`)
          await unlessHung(command, job, Promise.race([once(child.stdout, 'data'), ended]))
        }
      },
      stop: async () => {
        if (isRunning && child.pid !== undefined) process.kill(-child.pid, 'SIGINT')
        await ended
      },
    }
    this.#jobs.push(job)
    return job
  }

  /** Ends all jobs and nodes, and removes the folder. */
  async close(): Promise<void> {
    await Promise.all(this.#jobs.map((job) => job.stop()))
    await this.run(`find '${this.root}' -name stop_all.sh -exec sh {} ';'`)
    rmSync(this.root, { recursive: true })
  }
}

/** The limit is for one command, so that it does not depend on the length of a page, and its error names the command. */
function unlessHung<T>(command: string, job: Job, awaited: Promise<T>): Promise<T> {
  return new Promise((succeed, fail) => {
    const hangs = (): void => fail(new Error(`${command}\nhangs after:\n${job.output()}`))
    const timer = setTimeout(hangs, COMMAND_HANG_MS)
    awaited.then(succeed, fail).finally(() => clearTimeout(timer))
  })
}
