// @module-tag system
import { execFile } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { ROOT } from '@bcos-ts/fixtures/packages'
import { expect, it } from 'vitest'

const EXAMPLES = join(ROOT, 'examples')

/** Run against networks of processes, in ../consensus/scenario.test.ts and supply-chain.test.ts. */
const NEED_A_CHAIN = /^(?:03|13)-/

/** Its `start` runs the built files. */
const BUILT = '04-own-node'

/** Make proofs, compile many contracts, start processes or wait for timeouts, for features that the guides and the tests of their packages show too. */
const SLOW = /^(?:0[5-9]|1[0-2])-/

/** Their verdicts matter, so the output is compared with the README. */
const STATED = /^(?:0[89]|1[0-24])-/

const names = readdirSync(EXAMPLES).filter(
  (name) => existsSync(join(EXAMPLES, name, 'src/main.ts')) && !NEED_A_CHAIN.test(name),
)

for (const name of names) {
  const options = { tags: SLOW.test(name) ? ['long'] : [] }
  it(`example ${name} runs to its end`, options, async () => {
    const { stdout, stderr } = await promisify(execFile)(
      process.execPath,
      [name === BUILT ? 'dist/main.js' : 'src/main.ts'],
      { cwd: join(EXAMPLES, name), timeout: 300_000 },
    )
    expect(stderr).toBe('')
    if (!STATED.test(name)) return
    expect(readFileSync(join(EXAMPLES, name, 'README.md'), 'utf8')).toContain(
      `text\n${stdout}\`\`\``,
    )
  })
}
