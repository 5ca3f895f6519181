/**
 * `@bcos-ts/web`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from './index.ts'
export type { WebConsole, WebConsoleInit } from './server/web-console.ts'
export { hasWebUsers, listWebUsers, removeWebUser, setWebPassword } from './server/password-file.ts'
export { WEB_ROLES, type WebRole } from './server/roles.ts'
export type { Setup, SetupRequest, SetupState } from './server/setup.ts'
export { Tokens } from './server/tokens.ts'
