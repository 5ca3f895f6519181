/**
 * Turns a member's answer to a request to join into statements for the alliance log.
 * @module
 */
import type { ErrorReason } from '@bcos-ts/common/internal'
import type { AllianceAgent } from '../agent/agent.ts'
import { RefusedError } from '../errors.ts'
import { awaitedTrustee } from '../log/consent.ts'
import type { Content } from '../log/content.ts'
import { isUninvited } from '../log/notes.ts'
import { admissionRule, type Member } from '../log/state.ts'
import { isPhraseOf, publicIdOf } from '../phrase.ts'
import type { AllianceControl } from './control.ts'

/**
 * Builds the statements that approve or decline a request to join. An approval needs the verification phrase in
 * `words`, which proves that the request comes from the invited organisation and not from someone who intercepted the
 * invitation. A trustee's approval of a new root key is also its consent. Throws `ALLIANCE_REFUSED`.
 */
export function voteStatements(
  agent: Pick<AllianceAgent, 'state' | 'self' | 'signText'>,
  { request: given, isFor, words = '' }: Parameters<AllianceControl['vote']>[0],
): { readonly candidate: Member; readonly statements: readonly Content[] } {
  const { state, self } = agent
  const request = [...state.requests.values()].find(({ id }) =>
    [id, publicIdOf(id)].includes(given),
  )
  if (request === undefined) throw new RefusedError('there is no such request, or it was decided')
  const { id, candidate } = request
  if (isFor && isUninvited(state, candidate)) {
    throw new RefusedError(`the invitation of ${candidate.name} was withdrawn; decline the request`)
  }
  if (isFor && !isPhraseOf(id, words)) {
    if (words.trim() === '')
      throw new RefusedError(
        `an approval needs the words or digits that ${candidate.name} reads to you`,
      )
    throw new RefusedError(
      'wrongWords' satisfies ErrorReason,
      `these are not the words of the request; ask ${candidate.name} again, and decline it if they still differ`,
    )
  }
  const vote = { kind: 'vote', request: id, isFor } as const
  if (!isFor || !request.signed || awaitedTrustee(state, request) !== self)
    return { candidate, statements: [vote] }
  const consent = { kind: 'consent', ...agent.signText(request.signed.text) } as const
  const isVoter = admissionRule(state, candidate).voters.includes(self)
  return { candidate, statements: isVoter ? [vote, consent] : [consent] }
}
