/**
 * Execution without a chain. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { VM_STATUS } from './call-frame.ts'
export { executeTransaction } from './execute-transaction.ts'
export { executeMessage, standaloneWorld } from './standalone.ts'
export type { CallTracer, World } from './world.ts'
