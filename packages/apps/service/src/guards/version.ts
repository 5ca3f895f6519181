/**
 * Decides whether the access policy in a member's folder (users, API tokens and approval rules) is the newest, and
 * which version it has (protocol/service §9).
 *
 * Invariant: a folder's version number is at most one above the highest number that it has seen in the alliance's log.
 * So an old copy of the folder cannot appear newer than the log, however often it is changed.
 * @module
 */
import type { GuardsVersion } from '../host.ts'
import type { SettingsContent, StoredVersion } from '../store/settings.ts'
import { credentialIn, type Logins } from './logins.ts'

/**
 * How many removed logins, and how many changed ones, are remembered. If one of them reappears, somebody has restored
 * an old copy of a file of users. The alliance's log cannot reveal that, because it detects only an old copy of the
 * whole folder.
 */
const ENDED_MAX = 2000
const NO_VERSION: StoredVersion = { number: 0, tags: [], logins: {}, revisions: {}, ended: [] }

export interface Situation {
  readonly settings: SettingsContent
  readonly logins: Logins
  /** The latest version of this member's access policy that the alliance's log has recorded. */
  readonly noted: GuardsVersion | undefined
  /** Whether the previous check has found a reason to suspect that the access policy is an old copy. */
  readonly wasDistrusted: boolean
  readonly tagOf: (text: string) => string
}

export interface Verdict {
  /** The reasons why the access policy may be out of date. */
  readonly doubts: readonly string[]
  /** The names of the users and API tokens that were removed or changed, and have reappeared in their old form. */
  readonly returned: readonly string[]
  /**
   * The version of the access policy to store in the settings, if the policy is trusted or once the folder's owner has
   * confirmed it. `undefined` if the folder has never had logins or approval rules.
   */
  readonly stored: StoredVersion | undefined
  /**
   * The version of the access policy that must still be recorded in the alliance's log. `undefined` if the log has it
   * already.
   */
  readonly unnoted: GuardsVersion | undefined
  /** The whole access policy as one canonical text. */
  readonly text: string
}

/**
 * Whether the folder's version of the access policy is at least as new as `noted`, the one in the alliance's log. The
 * log can be behind while a new version is being recorded, or after its chain was restored from a backup.
 */
export function follows(
  { number, tags }: StoredVersion = NO_VERSION,
  noted: GuardsVersion | undefined,
): boolean {
  if (noted === undefined || noted.number < number) return true
  return noted.number === number && tags.includes(noted.tag)
}

/**
 * Returns the fingerprints of the logins, by the file or folder that stores them. A file that cannot be read keeps the
 * logins that it had in the previous version, except those that now appear in another file.
 */
function fingerprintsOf(logins: Logins, before: StoredVersion): StoredVersion['logins'] {
  const read = Array.from(
    logins,
    ([place, all]) => [place, all.logins.map(({ fingerprint }) => fingerprint).toSorted()] as const,
  )
  const present = new Set(read.flatMap(([, all]) => all.map(credentialIn)))
  const kept = Object.entries(before.logins)
    .filter(([place]) => !logins.has(place))
    .map(([place, all]) => [place, all.filter((one) => !present.has(credentialIn(one)))] as const)
  return Object.fromEntries([...kept, ...read].filter(([, all]) => all.length > 0))
}

const allOf = (logins: StoredVersion['logins']): ReadonlySet<string> =>
  new Set(Object.values(logins).flat().toSorted())

/**
 * Returns the names of removed or changed logins that have reappeared, which indicates an old copy of their file. A
 * removed credential is random, so only an old copy can bring it back. An earlier role or password can also be set
 * again on purpose, so it counts only if the file's revision number has not risen. Files of older web consoles have no
 * revision number, so only their credentials are checked.
 */
function returnedLogins(logins: Logins, before: StoredVersion): readonly string[] {
  const returned = [...logins].flatMap(([path, place]) => {
    const last = before.revisions[path] ?? 0
    const isOld = last > 0 && place.revision <= last
    const keyOf = isOld ? (fingerprint: string) => fingerprint : credentialIn
    const known = new Set(Array.from(allOf(before.logins), keyOf))
    const ended = new Set(before.ended.map(keyOf).filter((one) => !known.has(one)))
    return place.logins.filter(({ fingerprint }) => ended.has(keyOf(fingerprint)))
  })
  return [...new Set(returned.map(({ name }) => name))]
}

function revisionsOf(logins: Logins, before: StoredVersion): StoredVersion['revisions'] {
  const read = Array.from(logins, ([path, { revision }]) => [path, revision] as const)
  const all = Object.entries({ ...before.revisions, ...Object.fromEntries(read) })
  return Object.fromEntries(all.filter(([, revision]) => revision > 0))
}

/**
 * Serialises the access policy, or returns an empty text for a member without logins and rules. It uses arrays, because the order
 * of an object's keys changes when the settings are read again.
 */
function textOf(
  { approvalRules, inheritance, former }: SettingsContent,
  logins: ReadonlySet<string>,
) {
  const rules = Object.entries(approvalRules).map(([group, rule]) => [
    group,
    rule.people.map(({ name, credential }) => [name, credential]),
    rule.limits.map(({ id, amount, perDay }) => [id, amount, perDay]),
    rule.exemptAccounts,
  ])
  const secrets = former?.secrets ?? []
  if (rules.length + logins.size + secrets.length === 0) return ''
  return JSON.stringify([rules, inheritance?.from, inheritance?.except, secrets, [...logins]])
}

/**
 * Returns the fingerprints of removed and of changed logins, which are remembered in order to detect an old copy. Each
 * kind has its own limit, so that many password changes cannot push out the removed logins.
 */
function endedOf(before: StoredVersion, present: ReadonlySet<string>): readonly string[] {
  const credentials = new Set(Array.from(present, credentialIn))
  const all = [...before.ended, ...allOf(before.logins)].filter((one) => !present.has(one))
  return [false, true].flatMap((isChanged) =>
    all.filter((one) => credentials.has(credentialIn(one)) === isChanged).slice(-ENDED_MAX),
  )
}

function nextOf(
  before: StoredVersion,
  noted: GuardsVersion | undefined,
  tagAt: (number: number) => string,
): Pick<StoredVersion, 'number' | 'tags'> {
  const number = Math.max(before.number, (noted?.number ?? 0) + 1)
  const pending = number === before.number ? before.tags : []
  return { number, tags: [...new Set([...pending, tagAt(number)])] }
}

function distrustReasonsOf(
  { settings: { version: before = NO_VERSION }, noted, wasDistrusted }: Situation,
  returned: readonly string[],
  tagAt: (number: number) => string,
): readonly string[] {
  const isNoted = noted !== undefined && noted.tag === tagAt(noted.number)
  const doubts = []
  if (!isNoted && !follows(before, noted))
    doubts.push(`the log of the alliance has the later version ${noted?.number}`)
  if (returned.length > 0)
    doubts.push(`the removed or outdated logins of ${returned.join(', ')} are back`)
  if (
    doubts.length === 0 &&
    wasDistrusted &&
    !isNoted &&
    !before.tags.includes(tagAt(before.number))
  )
    doubts.push('they have changed while an old copy was in use')
  return doubts
}

export function judge(situation: Situation): Verdict {
  const { settings, noted, tagOf } = situation
  const before = settings.version ?? NO_VERSION
  const logins = fingerprintsOf(situation.logins, before)
  const present = allOf(logins)
  const text = textOf(settings, present)
  if (text === '' && noted === undefined && before === NO_VERSION)
    return { doubts: [], returned: [], text, stored: undefined, unnoted: undefined }
  const tagAt = (number: number): string => tagOf(`${number} ${text}`)
  const returned = returnedLogins(situation.logins, before)
  const isDone = noted && noted.number >= before.number && noted.tag === tagAt(noted.number)
  const { number, tags } = isDone
    ? { number: noted.number, tags: [noted.tag] }
    : nextOf(before, noted, tagAt)
  const revisions = revisionsOf(situation.logins, before)
  return {
    doubts: distrustReasonsOf(situation, returned, tagAt),
    returned,
    text,
    stored: { number, tags, logins, revisions, ended: endedOf(before, present) },
    unnoted: isDone ? undefined : { number, tag: tagAt(number) },
  }
}
