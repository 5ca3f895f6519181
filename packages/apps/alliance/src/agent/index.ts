/**
 * The agent of an organisation: joins an alliance, follows its log and controls the node. Node.js only.
 * @module
 */
export { Recovery } from './recovery.ts'
