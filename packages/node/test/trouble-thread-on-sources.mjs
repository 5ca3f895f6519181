/** The threads of a chain with a contract that blocks or ends them. */
import { register } from 'tsx/esm/api'

const built = process.env['BCOS_TS_TEST_RUN'] && (await import('@bcos-ts/node'))
register()
const { serveLane } = built || (await import('../src/lanes/serve-lane.ts'))
const { trouble } = await import('./trouble-contract.ts')
await serveLane([trouble])
