// @module-tag system
import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
import { withEthereumjs } from '@bcos-ts/evm-ethereumjs'
import { describe, expect, it } from 'vitest'
import {
  expectedOf,
  runStateTest,
  STATE_TESTS_NOTE,
  stateTestFiles,
  stateTestsOf,
} from './state-test.ts'

const { hash } = standardSuite
const interpreted = createInterpreter({ hash, compileAfter: Infinity })
const compiled = createInterpreter({ hash, compileAfter: 0 })
const ethereumjs = withEthereumjs(interpreted)

/** Of the cases of a file, ethereumjs runs every n-th. `BCOS_TS_ETHEREUM_SAMPLE=1` runs all, in minutes. */
const SAMPLE = Number(process.env['BCOS_TS_ETHEREUM_SAMPLE'] ?? 40)

describe.skipIf(STATE_TESTS_NOTE !== '')(`the state tests of Osaka${STATE_TESTS_NOTE}`, () => {
  it('are there', () => expect(stateTestFiles()).not.toEqual([]))

  it.for(stateTestFiles())('%s pass on every engine', { tags: 'long' }, async (file) => {
    for (const [index, test] of stateTestsOf(file).entries()) {
      const first = await runStateTest(test, interpreted)
      expect.soft(first, test.name).toEqual({ ...expectedOf(test), hash: first.hash })
      // A segment is compiled after its first run.
      await runStateTest(test, compiled)
      expect.soft((await runStateTest(test, compiled)).hash, test.name).toBe(first.hash)
      if (index % SAMPLE !== 0) continue
      expect.soft((await runStateTest(test, ethereumjs)).hash, test.name).toBe(first.hash)
    }
  })
})
