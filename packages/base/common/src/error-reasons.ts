/**
 * The reasons by which programs tell errors of one code apart.
 *
 * An error names its reason in `details.reason`. Receipts and answers of JSON-RPC carry only a text, which
 * this file recognises. Programs look for these texts too, so their wording must stay.
 * @module
 */
import { isBcosError, messageOf } from './errors.ts'

/** The values of `details.reason` on which the packages decide. */
export type ErrorReason =
  | 'callCancelled'
  | 'invalidCursor'
  | 'invalidProof'
  | 'lastAdministrator'
  | 'noSuchFunction'
  | 'senderPaused'
  | 'tooManyRequests'
  | 'tooManyUploads'
  | 'unknownAccount'
  | 'wrongWords'

/** With a `code`, only errors of that code can have the reason. */
const TEXTS: ReadonlyMap<ErrorReason, { readonly text: RegExp; readonly code?: string }> =
  /* @__PURE__ */ new Map([
    ['callCancelled', { text: /the call (?:was cancelled|needs more)/ }],
    ['invalidCursor', { text: /the condition "cursor"/ }],
    ['invalidProof', { text: /the proof is invalid/, code: 'SDK_TRANSACTION_FAILED' }],
    ['noSuchFunction', { text: /no such function/, code: 'SDK_CALL_FAILED' }],
    ['senderPaused', { text: /SenderPaused/, code: 'SDK_TRANSACTION_REFUSED' }],
    ['tooManyRequests', { text: /status 429/, code: 'SDK_NO_CONNECTION' }],
    ['tooManyUploads', { text: /uploads are open/ }],
    ['unknownAccount', { text: /unknown account/, code: 'SDK_CALL_FAILED' }],
    ['wrongWords', { text: /not the words/, code: 'ALLIANCE_REFUSED' }],
  ])

/** The details for an error that has arrived as text: its reason, if that is known. */
export function detailsOfText(code: string, message: string): { readonly reason?: ErrorReason } {
  for (const [reason, known] of TEXTS)
    if ((known.code ?? code) === code && known.text.test(message)) return { reason }
  return {}
}

/** Whether an error names this reason, or has its text. */
export function hasReason(error: unknown, reason: ErrorReason): boolean {
  const { text, code } = TEXTS.get(reason) ?? {}
  if (code !== undefined && !isBcosError(error, code)) return false
  const isNamed = isBcosError(error) && error.details['reason'] === reason
  return isNamed || text?.test(messageOf(error)) === true
}

/** The reasons that no error names in its details. */
type Wording = 'aboutArchive' | 'archiveUnreadable' | 'retiredSender' | 'unregisteredSender'

/** These are apart from `TEXTS`, which every bundle for a browser contains. */
const WORDINGS: Readonly<Record<Wording, RegExp>> = {
  aboutArchive: /archive/,
  archiveUnreadable: /the archive cannot be read/,
  retiredSender: /\bretired\b/,
  unregisteredSender: /This group is closed\. .* account register 0x/,
}

/** Whether an error, or a text alone, has the wording of this reason. */
export function hasWording(error: unknown, reason: Wording): boolean {
  return WORDINGS[reason].test(messageOf(error))
}
