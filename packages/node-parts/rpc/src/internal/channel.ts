/**
 * `@bcos-ts/rpc/channel`, and what only sibling packages need of it. This entry promises nothing to other programs.
 * @module
 */
export * from '../channel/index.ts'
export { sdkKeyOf, sdkKeyOfModulus } from '../channel/certificate.ts'
export { type EventLimits, EventPush } from '../events/event-push.ts'
export type { ClientListener } from '../channel/server.ts'
export type { ClientConnection, ClientHandler } from '../channel/session.ts'
