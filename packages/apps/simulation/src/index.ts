/**
 * Whole groups in one seeded world: the shipping consensus engine among faults and liars, and a judge that watches
 * for what must not be.
 *
 * @example
 * ```ts
 * import { simulate } from '@bcos-ts/simulation'
 *
 * const { violation, height } = await simulate({ seed: 42 })
 * ```
 * @module
 */
export { simulate } from './simulation.ts'
export { adversaryNamed } from './adversaries/registry.ts'
export { ENGINES } from './engines.ts'
export { FAULT_MIXES } from './run/fault-mixes.ts'
export { runGroups } from './run/group-run.ts'
