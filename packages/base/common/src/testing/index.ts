/**
 * For the tests of the sibling packages. This entry promises nothing to other programs.
 * @module
 */
export { ManualClock } from './manual-clock.ts'
export { eventually, HANG_MS, until } from './until.ts'
