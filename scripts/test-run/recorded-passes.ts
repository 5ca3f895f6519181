/**
 * Three long tests whose inputs are few and known. A run leaves one out when it has passed with the same inputs before, and
 * calls it "not run". `platform-passes.json` records those inputs.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'

/** Git pathspecs by test file. The test file is an input too. */
export type TestInputs = Readonly<Record<string, readonly string[]>>

const TOOLS = ['pnpm-lock.yaml', 'scripts/build', 'scripts/build-code.mjs']
const packages = (...names: string[]): string[] => [
  ...TOOLS,
  ...names.map((one) => `packages/${one}`),
]

const INPUTS: TestInputs = {
  'packages/storage-mongodb/test/shards.test.ts': packages(
    'storage-mongodb',
    'storage-crud',
    'testing',
    'test-core',
    'protocol',
    'crypto',
    'common',
  ),
  'packages/crypto/test/wasm-binaries.test.ts': packages('crypto'),
  'packages/crypto/test/x64.test.ts': packages('crypto', 'common'),
}

const RECORD = 'scripts/test-run/platform-passes.json'

/** Knows which of these tests of a checkout have passed with their present inputs. As a reporter, it records passes. */
export class RecordedPasses implements Reporter {
  readonly #root: string
  readonly #inputs: TestInputs

  constructor(root: string, inputs = INPUTS) {
    this.#root = root
    this.#inputs = inputs
  }

  /** The files that need not run again. */
  unchanged(): string[] {
    const passes = this.#readPasses()
    return Object.keys(this.#inputs).filter(
      (file) => passes[file] !== undefined && passes[file] === this.#digest(file),
    )
  }

  onTestModuleEnd(module: TestModule): void {
    const file = module.relativeModuleId
    const tests = Array.from(module.children.allTests()).filter(({ tags }) => tags.includes('long'))
    const hasPassed =
      module.state() === 'passed' &&
      tests.length > 0 &&
      tests.every((test) => test.result().state === 'passed')
    const digest = hasPassed ? this.#digest(file) : undefined
    const passes = this.#readPasses()
    if (digest === undefined || digest === passes[file]) return
    const text = JSON.stringify({ ...passes, [file]: digest }, null, 2)
    writeFileSync(join(this.#root, RECORD), `${text}\n`)
    console.log(`${file} has passed with new inputs: commit ${RECORD}.`)
  }

  #readPasses(): Record<string, string | undefined> {
    const record = join(this.#root, RECORD)
    return existsSync(record) ? JSON.parse(readFileSync(record, 'utf8')) : {}
  }

  /** `undefined` for other files, and outside a git checkout. */
  #digest(file: string): string | undefined {
    const inputs = this.#inputs[file]
    if (inputs === undefined) return undefined
    const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard', file, ...inputs]
    const { status, stdout } = spawnSync('git', args, { cwd: this.#root, encoding: 'utf8' })
    if (status !== 0) return undefined
    const hash = createHash('sha256')
    for (const path of stdout.split('\0').toSorted()) {
      const input = join(this.#root, path)
      if (path !== '' && existsSync(input)) hash.update(`${path}\0`).update(readFileSync(input))
    }
    return hash.digest('hex').slice(0, 32)
  }
}
