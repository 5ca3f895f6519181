/**
 * For the other packages of bcos-ts. It can change in any release.
 * @module
 */
export { type ThreadPlan, threadPlanOf } from './threads/thread-plan.ts'
