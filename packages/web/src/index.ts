/**
 * The web console: a server for the pages, which passes the requests of logged-in users to a node.
 *
 * @example
 * ```ts
 * import { startWebConsole } from '@bcos-ts/web'
 *
 * const web = await startWebConsole({ nodeUrl: 'http://127.0.0.1:8545' })
 * console.log(web.loginUrl)
 * await web.stop()
 * ```
 * @module
 */
export { startWebConsole, type WebConsole, type WebConsoleInit } from './server/web-console.ts'
export { hasWebUsers, listWebUsers, removeWebUser, setWebPassword } from './server/password-file.ts'
export { addWebToken, removeWebToken } from './server/tokens.ts'
export { WEB_ROLES, type WebRole, type WebUser } from './server/roles.ts'
export type { Problem } from './server/problem.ts'
export type { Setup, SetupRequest, SetupState } from './server/setup.ts'
