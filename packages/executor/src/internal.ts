/**
 * Execution without a chain. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { VM_STATUS } from './call-frame.ts'
export type { ExecutableTransaction, UnrootedReceipt } from './executable.ts'
export { executeTransaction } from './execute-transaction.ts'
export { FrameTracer, type TracedFrame } from './inspect/frame-tracer.ts'
export { leastGasLimit } from './inspect/least-gas-limit.ts'
export { executeMessage, standaloneWorld } from './standalone.ts'
export type { CallTracer, FrameEnd, StopReason, World } from './world.ts'
