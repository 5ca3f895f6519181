/**
 * Lets a console vote through the agent of its organisation.
 * @module
 */
import type { AllianceControl, VoteCount } from '@bcos-ts/alliance'
import type { VoteCall } from '@bcos-ts/alliance/internal'
import { isBcosError } from '@bcos-ts/common'
import { connectAgent } from '../connect-agent.ts'
import { organisationAt } from '../own-accounts.ts'

/** A call to vote on, with the `HOST:PORT` of the node that the console is connected to. */
type Call = VoteCall & { readonly endpoint: string }

/** The requests about votes that the console sends to its organisation's agent. */
export interface VotingAgent {
  signVote(call: Call & { readonly account: string }): Promise<{ readonly raw?: string }>
  countVotes(call: Call): Promise<Partial<VoteCount>>
}

/**
 * Returns a client for the agent of the organisation whose node the console uses, looked up in `given` or the current
 * folder. Without such an agent, its methods return empty objects.
 */
export function votingAgent(given?: string): VotingAgent {
  const ask = async <T>(
    { endpoint }: Call,
    use: (control: AllianceControl) => Promise<T>,
  ): Promise<T | Record<string, never>> => {
    try {
      const folder = organisationAt(endpoint, given)
      return folder === undefined ? {} : await use(connectAgent(folder))
    } catch (error) {
      // Without an answer, the console signs with its own account, and the chain reports if that account may not vote.
      if (!isBcosError(error)) throw error
      return {}
    }
  }
  return {
    signVote: (call) => ask(call, (control) => control.signVote(call)),
    countVotes: (call) => ask(call, (control) => control.countVotes(call)),
  }
}
