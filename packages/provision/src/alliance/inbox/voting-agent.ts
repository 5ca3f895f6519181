/**
 * Lets a console vote through the agent of its organisation.
 * @module
 */
import type { AllianceControl, VoteCount } from '@bcos-ts/alliance'
import type { VoteCall } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { connectAgent } from '../connect-agent.ts'
import { organisationAt } from '../own-accounts.ts'

/** `endpoint` is `HOST:PORT` of the node. */
type Call = VoteCall & { readonly endpoint: string }

/** What a console asks about votes. */
export interface VotingAgent {
  signVote(call: Call & { readonly account: string }): Promise<{ readonly raw?: string }>
  countVotes(call: Call): Promise<Partial<VoteCount>>
}

/** The agent of the organisation in `given` or in the current folder, if the console uses its node. */
export function votingAgent(given?: string): VotingAgent {
  const ask = async <T>(
    { endpoint }: Call,
    use: (control: Required<AllianceControl>) => Promise<T>,
  ): Promise<T | Record<string, never>> => {
    try {
      const folder = organisationAt(endpoint, given)
      return folder === undefined ? {} : await use(connectAgent(folder))
    } catch (error) {
      // The account then signs itself, and the chain says if it has no vote.
      if (!isBcosError(error)) throw error
      return {}
    }
  }
  return {
    signVote: (call) => ask(call, (control) => control.signVote(call)),
    countVotes: (call) => ask(call, (control) => control.countVotes(call)),
  }
}
