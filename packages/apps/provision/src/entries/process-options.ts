/**
 * Memory, collector and compiler settings of a node's process. They were measured with one and four nodes under load on
 * two cores. docs/explanation/performance.md contains the results.
 * @module
 */
export { nodeEnvironment } from '@bcos-ts/chain-builder/internal/process-options'
