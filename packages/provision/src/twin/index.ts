/**
 * What a starting node and the doctor need of twins. For the other packages of bcos-ts; it can change in any release.
 * @module
 */
export { hasTwin, isWaiting, saveTwinAddress } from '../alliance/agent/twin-files.ts'
export { runTwin } from './run-twin.ts'
