/**
 * Runs many seeds, in one process or several, and prints progress and results: the work of `bcos-ts simulate`.
 * @module
 */
export { runSeeds } from './run-seeds.ts'
