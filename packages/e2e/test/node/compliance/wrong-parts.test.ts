// @module-tag essential
import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { JsonTestResults } from 'vitest/node'

const VITEST = join(import.meta.dirname, '../../../../../node_modules/vitest/vitest.mjs')

/** Each wrong part, and words of a test that must find its mistake. */
const FINDINGS: Readonly<Record<string, string>> = {
  'forgets its rows': 'gives rows back as they were written',
  'verifies everything': 'verifies against no other key',
  'misnames itself': 'proves each end to the other',
  'always hashes with keccak256': 'SHA3 of the chain',
  'ignores permissions': 'permissionDenied',
  'ignores the deadline': 'checks the deadline',
  'only counts signatures': 'that a stranger has signed',
  'refuses all blocks': 'accepts its own committed blocks',
  'never stops': 'after stop',
  'reports a wrong height': 'the height in progress',
  'claims signatures that it lacks': 'without signatures',
  'decides alone': 'commits the same blocks',
}

it(
  'each compliance suite fails for a part with a deliberate mistake',
  { tags: 'essential' },
  async () => {
    const report = join(mkdtempSync(join(tmpdir(), 'bcos-ts-report-')), 'report.json')
    onTestFinished(() => rmSync(dirname(report), { recursive: true }))
    await new Promise((resolve) => {
      const command = [VITEST, 'run', '--reporter=json', `--outputFile=${report}`]
      const options = { cwd: import.meta.dirname, maxBuffer: 2 ** 26, timeout: 120_000 }
      execFile(process.execPath, command, options, resolve)
    })
    const { testResults }: JsonTestResults = JSON.parse(readFileSync(report, 'utf8'))
    const tests = testResults.flatMap(({ assertionResults }) => assertionResults)
    for (const [part, words] of Object.entries(FINDINGS)) {
      const failed = tests
        .filter(
          ({ ancestorTitles, status }) => status === 'failed' && ancestorTitles[0]?.endsWith(part),
        )
        .map(({ title }) => title)
      expect(failed, part).toContainEqual(expect.stringContaining(words))
    }
  },
)
