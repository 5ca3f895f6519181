import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { beforeAll } from 'vitest'
import { rememberSigners } from '../src/evidence/contents.ts'

/** For a test file that verifies the same evidence many times: the portable suites compute each answer of `recover` once. */
export function recoverEachSignatureOnce(): void {
  for (const suite of [standardSuite, guomiSuite]) {
    beforeAll(() => {
      const original = { ...suite }
      Object.assign(suite, rememberSigners(original))
      return () => Object.assign(suite, original)
    })
  }
}
