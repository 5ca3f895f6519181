/**
 * The functions for twins that a starting node and the doctor need. Only for the other packages of bcos-ts: this entry
 * can change in any release.
 * @module
 */
export { hasTwin, isWaiting, saveTwinAddress } from '../alliance/agent/twin-files.ts'
export { runTwin } from './run-twin.ts'
