/** The threads of a chain with a contract that blocks or ends them. */
const isBuilt = process.env['BCOS_TS_TEST_RUN'] !== undefined
const { serveLane } = await import(
  isBuilt ? '../../dist/threads/serve-lane.js' : '../../src/threads/serve-lane.ts'
)
const { trouble } = await import('./trouble-contract.mjs')
await serveLane([trouble])
