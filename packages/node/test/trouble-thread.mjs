/** The threads of a chain with a contract that blocks or ends them. */
import { register } from 'tsx/esm/api'

// Built code loads much faster before the loader of TypeScript is there.
if (process.env['BCOS_TS_TEST_RUN'] !== undefined) await import('@bcos-ts/node')
register()
const { serveLane } = await import('@bcos-ts/node')
const { trouble } = await import('./trouble-contract.ts')
await serveLane([trouble])
