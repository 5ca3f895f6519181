/**
 * What only other packages of bcos-ts use. It can change in any release.
 * @module
 */
export { type Founding, invitePartner, invitePartners, partnersOf } from './control/founding.ts'
export { SINCE } from './log/notes.ts'
