/**
 * What the commands of a member need of its web consoles. It is no part of the public interface.
 * @module
 */
export { NewLogins } from './server/new-logins.ts'
export { logCommand, renewForReset, staffOf } from './server/staff.ts'
