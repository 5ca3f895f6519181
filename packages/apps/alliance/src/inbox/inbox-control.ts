import type { RandomSource } from '@bcos-ts/common'
import { decodeExtensionProposal } from '@bcos-ts/protocol/internal'
import type { AllianceAgent } from '../agent/agent.ts'
import type { AllianceControl } from '../control/control.ts'
import { RefusedError } from '../errors.ts'
import { agreedGroups } from '../log/agreed-group.ts'
import { nameOf } from '../log/notes.ts'
import { membersUnawareOf, obstacleToProposals } from '../log/revision.ts'
import { ExtensionVotes, type ExtensionVotesInit } from './extension-votes.ts'
import { MemberInbox, type MemberInboxInit } from './member-inbox.ts'
import type { InboxParts, VoteCall } from './ports.ts'

/** The calls of the control interface that concern the inbox. */
export interface InboxControl extends Pick<
  AllianceControl,
  'inbox' | 'decide' | 'signVote' | 'countVotes' | 'proposeExtensions'
> {
  /** Signs and sends the extensions that all sealers have approved. Call it periodically. */
  readonly advanceExtensions: () => Promise<void>
}

interface Init
  extends Pick<ExtensionVotesInit, 'declare'>, Pick<MemberInboxInit, 'control' | 'trustees'> {
  readonly agent: Pick<AllianceAgent, 'state' | 'self' | 'assertCanSign'>
  readonly random: RandomSource
  readonly parts: InboxParts | undefined
}

/** Builds the inbox methods of an agent's control interface, from the alliance log and the groups' chains. */
export function inboxControl(init: Init): InboxControl {
  const { agent, control, declare, random, trustees, parts } = init
  const { votes, memory } = parts ?? {}
  const extensions =
    parts && new ExtensionVotes({ agent, declare, nodeId: parts.nodeId, chain: parts.extensions })
  const inbox = new MemberInbox({ agent, control, trustees, random, votes, extensions, memory })
  const groupOf = ({ group }: Pick<VoteCall, 'group'>) =>
    agreedGroups(agent.state).find(({ number }) => number === group)
  const votesFor = (call: VoteCall) => (groupOf(call)?.protection === 'closed' ? votes : undefined)
  return {
    inbox: () => inbox.list(),
    decide: async (answer) => {
      agent.assertCanSign()
      return inbox.decide(answer)
    },
    signVote: async (call) => {
      const raw = await votesFor(call)?.sign(call)
      return raw === undefined ? {} : { raw }
    },
    countVotes: async (call) => (await votesFor(call)?.count(call)) ?? {},
    proposeExtensions: async (request) => {
      const { state, self } = agent
      agent.assertCanSign()
      if (extensions === undefined) throw new RefusedError('this agent cannot sign extensions')
      const others = groupOf(request)?.members.flatMap(({ member }) =>
        member === self ? [] : member,
      )
      const proposed = request.proposals.flatMap((text) => {
        const proposal = decodeExtensionProposal(text)
        return proposal === undefined ? [] : [proposal.name, ...(proposal.extensions ?? [])]
      })
      // Also require `table_owners`: proposing extensions through the log came with the same release.
      const unaware = [...proposed, 'table_owners' as const].flatMap((name) =>
        membersUnawareOf(state, name, others ?? []),
      )
      const behind = [...new Set(unaware)]
      const names = behind.map((id) => nameOf(state, id)).join(', ')
      const obstacle =
        behind.length > 0
          ? `the agents of these members must run a newer release first: ${names}`
          : obstacleToProposals(state, request)
      if (obstacle === undefined) return extensions.propose(request)
      throw new RefusedError(`${obstacle}; or pass a file around, with --output`)
    },
    advanceExtensions: async () => extensions?.advanceAll(),
  }
}
