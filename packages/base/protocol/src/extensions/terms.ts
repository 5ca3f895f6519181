/**
 * The terms of a closed group: decisions that hold from block 0 on, as if its sealers had voted for them
 * (protocol/extensions). Later votes change them like any other decision.
 * @module
 */
import { DocumentKey } from '../documents/records.ts'
import type { Address } from '../primitives.ts'

/** The terms in a genesis. */
export interface GroupTerms {
  /** No sender erases a document earlier than this. It needs the extension `documents`. */
  readonly documentDays?: number
  /** The public viewing key that must audit every hidden asset, 66 lower-case digits. It needs `hidden_transfers` and `ownership`. */
  readonly auditor?: string
}

/** Key in `_sys_config_` of the auditors that a group requires. Its value is `GIVER/KEYS`, or empty. */
export const REQUIRED_AUDITORS_KEY = 'required_auditors'
/** Key in `_sys_config_` of the account that administers an open group while it has no committee (protocol/safe-rules). */
export const OWNER_KEY = 'owner'
/** Key in `_sys_config_` of the owner of a table, whose name has its prefix (protocol/table-owners). */
export const tableOwnerKey = (table: string): string => `table_owner_${table}`
/** Key in the table of a contract of the account that has deployed it (protocol/safe-rules). */
export const DEPLOYER_KEY = 'deployer'
/** 100 years, as for a vote. */
export const DOCUMENT_DAYS_MAX = 36_525
/** The form of a public viewing key. */
export const VIEWING_KEY: RegExp = /^0[23][0-9a-f]{64}$/

/** Documents that must be kept free no space, so each sender gets 100 GiB instead of 10. */
const QUOTA_BYTES = 107_374_182_400
const DAY_SECONDS = 86_400

/** The terms as keys in `[extensions]` of a genesis file. The mark of block 0 has the same names and values. */
export function keysOfTerms({ documentDays, auditor }: GroupTerms = {}): Record<string, string> {
  return {
    ...(documentDays !== undefined && { document_days: String(documentDays) }),
    ...(auditor !== undefined && { required_auditor: auditor }),
  }
}

/** The rows of `_sys_config_` that the votes of these sealers would have written. */
export function rowsOfTerms(
  { documentDays, auditor }: GroupTerms,
  sealers: readonly Address[],
): readonly (readonly [key: string, value: string])[] {
  const rows: [string, string][] = []
  if (documentDays !== undefined)
    rows.push([DocumentKey.limits, `${QUOTA_BYTES};${documentDays * DAY_SECONDS}`])
  if (auditor !== undefined)
    rows.push([REQUIRED_AUDITORS_KEY, `${giverOf('sealers', sealers)}/${auditor}`])
  return rows
}

/** Names those who decide. A single decider is named by its address, so that its decision ends when others join it. */
export function giverOf(body: 'sealers' | 'committee', deciders: readonly Address[]): string {
  return deciders.length > 1 ? body : `${body}:${deciders.join()}`
}
