/**
 * Differences between records up to f02acee4 themselves. A later one of them relies on the new form, so going back would
 * break its programs. This list does not apply to f02acee4 or to any later release.
 * @module
 */
import { entriesOf, releaseNames } from './releases.ts'
import { type Entries, typeLosses } from './type-losses.ts'

const LAST_WITH_LOSSES = 'da12f4a8'

const KNOWN: readonly RegExp[] = [
  // Objects that the packages make have more members. Only a program that writes one by hand lacks them.
  / VersionRules\.\w+: is required$/,
  / ServerServices\.metrics: is required$/,
  / (?:LevelReader\.latest|LevelStorage\.(?:compact|rewrite)|StateView\.scan(?:Without)?): is required$/,
  /precompiled (?:NativeFrame|.*\(1\))\.(?:mayWork|rules): is required$/,
  // `run` of a declared function accepts a frame without these two.
  /precompiled .*\.run\(1\)\.(?:mayWork|rules): can be undefined$/,
  // Functions that the packages call get one more argument. Only a program that calls one itself lacks it.
  / (?:RaftDriver\.checkSyncedBlock|TxPoolComponents\.admission|MemoryNodesInit\.alterSettings): needs more arguments$/,
  // The cipher of entries takes block ciphers instead of CBC.
  / createEntryCipher\(3\)\.(?:aes256|sm4): is required$/,
  // A client of TLCP needs no certificate.
  / NationalLinkInit\.credentials\.(?:certificates\.0: is gone|(?:encryption|signing): can be undefined)$/,
]

/** Only their packages make these states, so a further member breaks no program that follows the docs. */
const MADE_BY_THE_PACKAGE = / (?:PbftState|AllianceState\.consent)\.\w+: is required$/

/** What programs of a release lose with the entries of `now`. */
export function unexplainedLosses(release: string, now: Entries): readonly string[] {
  const names = releaseNames()
  const isEarly = names.indexOf(release) <= names.indexOf(LAST_WITH_LOSSES)
  const known = [MADE_BY_THE_PACKAGE, ...(isEarly ? KNOWN : [])]
  return typeLosses(entriesOf(release), now).filter((loss) => !known.some((one) => one.test(loss)))
}
