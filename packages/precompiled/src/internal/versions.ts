/**
 * The fingerprints of custom contracts, for a node. They need Node.js and a parser, which no other entry loads.
 * @module
 */
export { versionsOf } from '../versions/fingerprint.ts'
