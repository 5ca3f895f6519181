import type { Movement } from '../api/types.ts'
import { partyText } from '../business/parties.ts'

const PROBLEMS = {
  invalid: 'the payer has attached an invalid reference',
  missingKey: 'this member lacks the key of the reference',
}

/** What a reader must know about a payment besides its reference. It is empty for most. */
export function noteOf({
  referenceProblem,
  movedBy,
}: Pick<Movement, 'referenceProblem' | 'movedBy'>): string {
  return [
    movedBy && `moved by ${partyText(movedBy)}`,
    referenceProblem && PROBLEMS[referenceProblem],
  ]
    .filter(Boolean)
    .join('; ')
}
