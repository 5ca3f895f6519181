import { execFile } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, it } from 'vitest'
import { ROOT } from './blocks.ts'

const EXAMPLES = join(ROOT, 'examples')

/** Runs against a network of processes, in ../scenario.test.ts. */
const NEEDS_A_CHAIN = '03-events'

/** Make proofs or compile many contracts, for features that the guides and the tests of their packages show too. */
const SLOW = /^(?:0[5-9]|10)-/

/** Runs the slow examples or the others, on the built packages. */
export function describeExamples({ isSlow }: { readonly isSlow: boolean }): void {
  const names = readdirSync(EXAMPLES)
    .filter((name) => existsSync(join(EXAMPLES, name, 'src/main.ts')) && name !== NEEDS_A_CHAIN)
    .filter((name) => SLOW.test(name) === isSlow)

  it.for(names)('example %s runs to its end', { timeout: 330_000 }, async (name) => {
    const { stderr } = await promisify(execFile)(
      process.execPath,
      ['--import', 'tsx', 'src/main.ts'],
      { cwd: join(EXAMPLES, name), timeout: 300_000 },
    )
    expect(stderr).toBe('')
  })
}
