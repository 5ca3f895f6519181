/**
 * A key manager with the interface of the one of 2.x. Nodes with encrypted data ask it for their data key.
 * @module
 */
export { startKeyManager } from './server.ts'
