/**
 * Votes that the agent of an organisation signs, for a console whose account has no vote.
 * @module
 */
import { fromHex, recordOf, toHex } from '@bcos-ts/common/internal'
import { Transaction, type TransactionFields } from '@bcos-ts/protocol'
import type { SigningAccount } from '@bcos-ts/sdk'
import { json, type Output, toJson } from './output.ts'

/** A call in a group of the node at `endpoint`, which is `HOST:PORT`. `to` and `data` are hexadecimal digits. */
interface VoteCall {
  readonly endpoint: string
  readonly group: number
  readonly to: string
  readonly data: string
}

/** The agent of the organisation to which the node belongs. Without one, both resolve with an empty object. */
export interface VotingAgent {
  /** The call as a transaction of the organisation, if it is a vote and the account has none. */
  signVote(call: VoteCall & { readonly account: string }): Promise<{ readonly raw?: string }>
  countVotes(call: VoteCall): Promise<{ readonly votes?: number; readonly votesNeeded?: number }>
}

/** Only native contracts count votes, and no vote is longer than this. */
const NATIVE = /^0{36}/
const VOTE_BYTES_MAX = 8192

export class AgentVotes {
  readonly #agent: VotingAgent
  readonly #endpoint: string
  #latest: VoteCall | undefined

  constructor(agent: VotingAgent, endpoint: string) {
    this.#agent = agent
    this.#endpoint = endpoint
  }

  /** `undefined` if the account must sign itself. */
  async sign(account: SigningAccount, fields: TransactionFields): Promise<Transaction | undefined> {
    const { to = '', data, groupId } = fields
    this.#latest = undefined
    if (!NATIVE.test(to) || data.length > VOTE_BYTES_MAX) return undefined
    const call = { endpoint: this.#endpoint, group: Number(groupId), to, data: toHex(data) }
    this.#latest = call
    const { raw } = await this.#agent.signVote({ ...call, account: account.address })
    return raw === undefined ? undefined : new Transaction(fromHex(raw), account.suite)
  }

  /** Adds the number of votes to the result of a command whose vote has not decided yet. */
  async withCount(output: Output): Promise<Output> {
    const call = this.#latest
    this.#latest = undefined
    const result = output.kind === 'json' ? recordOf(output.data) : {}
    if (call === undefined || result['isDecided'] !== false) return output
    const { votes = 0, votesNeeded } = await this.#agent.countVotes(call)
    if (votes === 0) return output
    const msg = `${votes} of ${votesNeeded} votes; the others find it with bcos-ts approve`
    return json(toJson({ ...result, msg, votes, votesNeeded }))
  }
}
