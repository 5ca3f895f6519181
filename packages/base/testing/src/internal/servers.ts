/**
 * `@bcos-ts/testing/servers`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../servers/index.ts'
export { whyNoMysqlRelease } from '../servers/programs.ts'
