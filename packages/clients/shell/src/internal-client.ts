/**
 * What a command needs that only calls the service of a member: no cryptography and no client of a node. It can change in any release.
 * @module
 */
export { AcceptedAuditors } from './accepted-auditors.ts'
export { askYesNo } from './confirm.ts'
export {
  EXIT_FAILURE,
  EXIT_OK,
  OutputExistsError,
  UnreadableFileError,
  UnwritableFileError,
  UsageError,
} from './errors.ts'
export { keepOwners } from './keep-owners.ts'
export { memberPath, writeMemberFile } from './member-folder.ts'
export { systemCodeOf, systemReasonOf } from './system-code.ts'
export { tableOf } from './table.ts'
export { isTty, type Terminal } from './terminal.ts'
export { utcTime } from './utc-time.ts'
export { parseCount, wholeNumber } from './whole-number.ts'
