/**
 * The inbox items that ask an organisation to confirm its own trustee, the member that can consent to replacing its
 * root key.
 * @module
 */
import type { OwnState } from '../control/find-by-name.ts'
import { consentOf } from '../log/consent.ts'
import { nameOf } from '../log/notes.ts'
import { isDismissal, unchosenTrusteeOf } from '../log/trustees.ts'
import { type InboxOutcome, phrase, type PhraseName } from './item.ts'
import type { Pending } from './ports.ts'

/** The actions behind the trustee items. `choose` takes the root key that the item showed to the user. */
export interface TrusteeAnswers {
  /**
   * The id of a member that has the name of the requested trustee, while a person must still confirm that it is the
   * right one.
   */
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

/**
 * Asks the organisation to confirm or dismiss a trustee that it did not choose. The item stays until the trustee is
 * confirmed, or a change of trustee has its consent.
 */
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

/**
 * The outcome of answering a trustee item. It is `counted` if the answer started a change that the recovery file must
 * still sign.
 */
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
