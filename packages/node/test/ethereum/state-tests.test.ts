import { standardSuite } from '@bcos-ts/crypto'
import { createInterpreter } from '@bcos-ts/evm-adapter'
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

describe.skipIf(STATE_TESTS_NOTE !== '')(`the state tests of Osaka${STATE_TESTS_NOTE}`, () => {
  it('are there', () => expect(stateTestFiles()).not.toEqual([]))

  it.for(stateTestFiles())('%s pass interpreted and compiled', { tags: 'long' }, async (file) => {
    for (const test of stateTestsOf(file)) {
      const first = await runStateTest(test, interpreted)
      expect.soft(first, test.name).toEqual({ ...expectedOf(test), hash: first.hash })
      // A segment is compiled after its first run.
      await runStateTest(test, compiled)
      expect.soft((await runStateTest(test, compiled)).hash, test.name).toBe(first.hash)
    }
  })
})
