/**
 * Long tests that repeat the same code on other platforms or database clusters, in an installation, in the site or with the clients of others. A run leaves one out when it has
 * passed with the same inputs before. `platform-passes.json` records those inputs.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Reporter, TestModule } from 'vitest/node'

/** Git pathspecs by test file. The test file is an input too. */
export type PlatformInputs = Readonly<Record<string, readonly string[]>>

const DEPENDENCIES = ['pnpm-lock.yaml', 'packages/*/package.json']
const BINARIES = ['wasm', 'native', 'prebuilds', 'scripts'].map((one) => `packages/crypto/${one}`)
const PACKAGING = [...DEPENDENCIES, 'package.json', 'scripts/*.mjs', 'packages/cli/bin']

const MONGODB = [
  'pnpm-lock.yaml',
  ...['storage-mongodb', 'storage-crud', 'testing', 'protocol', 'common'].map(
    (one) => `packages/${one}`,
  ),
]

const INPUTS: PlatformInputs = {
  'packages/storage-mongodb/test/shards.test.ts': MONGODB,
  'packages/e2e/test/docs/installation.test.ts': [...PACKAGING, 'docs/guides/install.md'],
  'packages/e2e/test/docs/registry.test.ts': [
    ...PACKAGING,
    'packages/e2e/test/docs/local-registry.ts',
  ],
  'packages/e2e/test/libraries/loaders.test.ts': [
    ...PACKAGING,
    'packages/crypto/src/node',
    'packages/sdk/src/transports',
  ],
  'packages/e2e/test/service-clients.test.ts': [
    'pnpm-lock.yaml',
    'packages/service/src/api',
    'packages/service/examples',
  ],
  'scripts/site.test.ts': [
    'site',
    'scripts/site',
    'scripts/docs.mjs',
    'scripts/write-api-reference.ts',
  ],
  'packages/e2e/test/arm64.test.ts': [...DEPENDENCIES, ...BINARIES, 'packages/crypto/src'],
  'packages/e2e/test/node-releases.test.ts': [...DEPENDENCIES, ...BINARIES, 'packages/cli/bin'],
  'packages/crypto/test/wasm-binaries.test.ts': [...DEPENDENCIES, ...BINARIES],
  'packages/crypto/test/x64.test.ts': [...BINARIES, 'packages/crypto/src'],
}

const RECORD = 'scripts/test-run/platform-passes.json'

/** Knows which platform tests of a checkout have passed with their present inputs. As a reporter, it records passes. */
export class PlatformTests implements Reporter {
  readonly #root: string
  readonly #inputs: PlatformInputs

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
