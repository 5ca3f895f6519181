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
export { startWebConsole } from './server/web-console.ts'
export { addWebToken, removeWebToken } from './server/tokens.ts'
