/**
 * Holds a file with a real alliance back until it has the lock. The wait in a setup file counts neither for a time limit
 * nor for the recorded time of the file.
 * @module
 */
import { expect, inject } from 'vitest'
import { releaseAllianceLock, runsAlliance, takeAllianceLock } from './alliance-lock.ts'

// A worker gets its next file or ends at once. `afterAll` would not run for a file that fails to load.
releaseAllianceLock()
const { testPath } = expect.getState()
if (testPath !== undefined && runsAlliance(testPath))
  await takeAllianceLock(inject('allianceLockPort'))
