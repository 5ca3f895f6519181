/**
 * Starts the threads of a test's own process from the bundle of the run, if it has one. A thread otherwise needs more
 * than a second to load its modules. Import this module before the first thread starts.
 * @module
 */
import { existsSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { dirname, join } from 'node:path'
import threads, { type WorkerOptions } from 'node:worker_threads'
import { expect } from 'vitest'

const BUILT_PROGRAM = /\/packages\/(?:[^/]+\/){1,2}dist\/(?:.*\/)?([^/]+)\.js$/
/** The long tests of all other files start the threads as built, also those for SQL and MongoDB. */
const MANY_THREADS = /\/(?:e2e|web)\/test\/|\/storage-sql\/test\/(?!same-rows)|\/shards\.test/
const command = process.env['BCOS_TS_TEST_COMMAND']

function findProgram(entry: string | URL, folder: string): string | URL {
  const isLong = /long|essential/.test(process.env['BCOS_TS_TEST_RUN'] ?? '')
  if (isLong && !MANY_THREADS.test(expect.getState().testPath ?? '')) return entry
  const name = BUILT_PROGRAM.exec(String(entry))?.[1]
  const starter = join(folder, `${name}.cjs`)
  return existsSync(starter) ? starter : entry
}

// As a setup file, this module runs again for each test file.
if (command !== undefined && threads.Worker.name === 'Worker') {
  const folder = dirname(command)
  threads.Worker = class BundledWorker extends threads.Worker {
    constructor(entry: string | URL, options?: WorkerOptions) {
      super(findProgram(entry, folder), options)
    }
  }
  syncBuiltinESMExports()
}
