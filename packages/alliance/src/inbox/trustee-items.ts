/**
 * The questions of an organisation about its own trustee.
 * @module
 */
import type { OwnState } from '../control/find-by-name.ts'
import { consentOf } from '../log/consent.ts'
import { nameOf } from '../log/notes.ts'
import { isDismissal, unchosenTrusteeOf } from '../log/trustees.ts'
import { type InboxOutcome, phrase, type PhraseName } from './item.ts'
import type { Pending } from './ports.ts'

/** The answers. Each names the root key that the question has shown. */
export interface TrusteeAnswers {
  /** The member with the name that the organisation has asked for, while only a person can tell whether it is the right one. */
  proposed(): string | undefined
  choose(key: string): Promise<void>
  forgetChoice(): void
  dismiss(): Promise<void>
}

interface Source extends OwnState {
  readonly trustees: TrusteeAnswers
}

/** Asks whether a member that has joined is the trustee that the organisation has named. */
export function proposedTrusteeItem(source: Source): readonly Pending[] {
  const { trustees } = source
  const key = trustees.proposed()
  if (key === undefined) return []
  return [
    {
      ...questionAbout(source, key, ['proposedTrustee', 'trusteePower']),
      approve: () => trustees.choose(key),
      decline: async () => trustees.forgetChoice(),
    },
  ]
}

/** Asks for a trustee that the organisation has not chosen, until it has, or until a change has its consent. */
export function unchosenTrusteeItem(source: Source): readonly Pending[] {
  const { state, self, trustees } = source
  const key = unchosenTrusteeOf(state, self)
  const [present, waiting] = [
    consentOf(state).mandates.get(self),
    consentOf(state).waiting.get(self),
  ]
  if (key === undefined) return []
  if (waiting?.consent !== undefined && waiting.mandate.trustee !== present?.trustee) return []
  const removal = waiting && isDismissal(state, waiting) ? 'removalUnsigned' : 'removalByFile'
  const last = present?.recoveryKey === undefined ? 'removalLacksFile' : removal
  return [
    {
      ...questionAbout(source, key, ['unchosenTrustee', 'trusteePower', last]),
      isLast: true,
      approve: () => trustees.choose(key),
      decline: () => trustees.dismiss(),
    },
  ]
}

/** `counted` if the answer has started a change that still needs the recovery file. */
export function outcomeOfTrusteeAnswer(
  { state, self }: OwnState,
  isApproved: boolean,
): InboxOutcome {
  const { mandates, waiting } = consentOf(state)
  const next = waiting.get(self)?.mandate
  const isOpen = next !== undefined && next.trustee !== mandates.get(self)?.trustee
  const status = isOpen ? 'counted' : isApproved ? 'decided' : 'declined'
  return { status, votes: Number(status === 'decided'), votesNeeded: 1 }
}

function questionAbout(
  { state, self }: Source,
  key: string,
  pieces: readonly PhraseName[],
): Omit<Pending, 'approve'> {
  const name = nameOf(state, key)
  return {
    key: `${pieces[0]} ${key}`,
    kind: 'trustee',
    phrases: pieces.map((piece) => phrase(piece, { name, key: `0x${key}` })),
    by: nameOf(state, self),
    name,
    votes: [],
    votesNeeded: 1,
  }
}
