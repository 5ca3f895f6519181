/**
 * The journal of the test files that have passed in a checkout. With it, `.ci/run --continue` goes on after an interruption.
 * @module
 */
import { createHash } from 'node:crypto'
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { Reporter, TestModule, Vitest } from 'vitest/node'
import { listSourceFiles } from '../source-files.ts'
import { tierOf } from './tiers.ts'

/** Each line is the digest of a file's inputs, and then the number of its passed tests, or "failed". */
const JOURNAL = 'node_modules/.cache/passed-test-files'
const LINE = /^([0-9a-f]{64}) (\d+|failed)$/gm

/** Test files do not import each other, so the correction of one keeps the passes of the others. */
function digestOfSources(root: string): string {
  const hash = createHash('sha256')
  for (const file of listSourceFiles(root)) {
    hash.update(`${file}\0`)
    if (!file.endsWith('.test.ts')) hash.update(readFileSync(join(root, file)))
  }
  return hash.digest('hex')
}

/** Knows which files of one tier have passed with the present sources and Node.js. As a reporter, it records each file at its end. */
export class PassedFiles implements Reporter {
  readonly #root: string
  readonly #tier: string
  readonly #journal: string
  readonly #sources: string
  /** The digests are made before the run, because a file may be edited while it runs. */
  readonly #digests: ReadonlyMap<string, string>
  #vitest: Vitest | undefined

  /** `files` are those of the tier, relative to the root. */
  constructor(root: string, tier: string, files: readonly string[]) {
    this.#root = root
    this.#tier = tier
    this.#journal = join(root, JOURNAL)
    this.#sources = digestOfSources(root)
    this.#digests = new Map(files.map((file) => [file, this.#digestOf(file)]))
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

  #digestOf(file: string): string {
    return createHash('sha256')
      .update([this.#sources, process.version, this.#tier, file, ''].join('\0'))
      .update(readFileSync(join(this.#root, file)))
      .digest('hex')
  }
}
