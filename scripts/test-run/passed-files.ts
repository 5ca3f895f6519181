/**
 * The journal of the test files that have passed in a checkout. With it, `.ci/run --continue` goes on after an interruption.
 * @module
 */
import { createHash } from 'node:crypto'
import {
  appendFileSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import type { Reporter, TestModule, Vitest } from 'vitest/node'
import { listSourceFiles } from '../source-files.ts'
import { hiddenTiersOf, tierOf } from './tiers.ts'

/** Each line is the digest of a file's inputs, and then the number of its passed tests, or "failed". */
const JOURNAL = 'node_modules/.cache/passed-test-files'
const LINE = /^([0-9a-f]{64}) (\d+|failed)$/gm

/** Only the tests in `scripts` read these files. So the correction of one test keeps the passes of the packages. */
const isAboutTests = (file: string): boolean =>
  file.endsWith('.test.ts') || file.endsWith('/slow-files.json')

function digestOf(root: string, files: readonly string[], ...more: readonly string[]): string {
  const hash = createHash('sha256').update(JSON.stringify([files, more]))
  for (const path of files.map((file) => join(root, file)))
    hash.update(lstatSync(path).isFile() ? readFileSync(path) : readlinkSync(path)).update('\0')
  return hash.digest('hex')
}

/** Knows which files of one tier have passed with the present sources, seed and Node.js. As a reporter, it records each file at its end. */
export class PassedFiles implements Reporter {
  readonly #tier: string
  readonly #journal: string
  /** The digests are made before the run, because a file may be edited while it runs. */
  readonly #digests: ReadonlyMap<string, string>
  #vitest: Vitest | undefined

  /** `files` are those of the tier, relative to the root. */
  constructor(root: string, tier: string, files: readonly string[]) {
    this.#tier = tier
    this.#journal = join(root, JOURNAL)
    const all = listSourceFiles(root)
    const sources = all.filter((file) => !isAboutTests(file))
    const run = digestOf(root, sources, tier, process.version, process.env['BCOS_TS_SEED'] ?? '')
    const tests = digestOf(root, all.filter(isAboutTests))
    this.#digests = new Map(
      files.map((file) => [
        file,
        digestOf(root, [file], run, file.startsWith('scripts/') ? tests : ''),
      ]),
    )
  }

  /** The files whose last run has passed, each with the number of its tests. */
  read(): Map<string, number> {
    const text = existsSync(this.#journal) ? readFileSync(this.#journal, 'utf8') : ''
    const results = new Map(Array.from(text.matchAll(LINE), ([, key, result]) => [key, result]))
    const passed = new Map<string, number>()
    for (const [file, digest] of this.#digests) {
      const result = results.get(digest) ?? 'failed'
      if (result !== 'failed') passed.set(file, Number(result))
    }
    return passed
  }

  onInit(vitest: Vitest): void {
    this.#vitest = vitest
    mkdirSync(dirname(this.#journal), { recursive: true })
  }

  onTestModuleEnd(module: TestModule): void {
    const tests = Array.from(module.children.allTests()).filter(
      ({ tags }) => tierOf(tags) === this.#tier,
    )
    const passed = tests.filter((test) => test.result().state === 'passed')
    // A skipped test runs again, because the program that it needs may be installed by then.
    const isComplete = tests.every(
      (test) => passed.includes(test) || test.tags.includes('processor'),
    )
    // An unhandled error belongs to no file, so no file passes after it.
    const hasPassed =
      isComplete &&
      hiddenTiersOf(module).length === 0 &&
      module.state() !== 'failed' &&
      this.#vitest?.state.getUnhandledErrors().length === 0
    this.#record(module, hasPassed ? passed.length : 'failed')
  }

  /** The last file can cause an unhandled error after its end. */
  onTestRunEnd(modules: readonly TestModule[], errors: readonly unknown[]): void {
    for (const error of errors) {
      const path: unknown = Reflect.get(Object(error), 'VITEST_TEST_PATH')
      const cause = modules.find(({ moduleId }) => moduleId === path)
      for (const module of cause === undefined ? modules : [cause]) this.#record(module, 'failed')
    }
  }

  #record({ relativeModuleId }: TestModule, result: number | 'failed'): void {
    appendFileSync(this.#journal, `${this.#digests.get(relativeModuleId)} ${result}\n`)
  }
}
