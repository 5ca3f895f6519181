/**
 * Small mistakes, planted in the shipping rules of Raft one at a time, each with a search that finds it.
 * @module
 */
import { NO_HASH, type RaftMessage, VoteFlag } from '../../../src/raft/messages.ts'
import type { DurableRaft, RaftEffect, RaftEvent, RaftState } from '../../../src/raft/state.ts'
import { raftStep, startRaft } from '../../../src/raft/step.ts'
import type { RaftSizes } from './moves.ts'
import { messageEvent, type RaftRules } from './node.ts'
import { changing, ONE_TERM, TWO_TERMS } from './sizes.ts'

type Mistake = Partial<Pick<RaftRules, 'step' | 'start'>>

export interface RaftMutant extends Mistake {
  readonly name: string
  readonly sizes: RaftSizes
  /** The rule that the search sees broken first. */
  readonly breaks: 'agreement' | 'majority' | 'one term' | 'write-ahead' | 'two votes' | 'progress'
}

type Message<T> = Extract<RaftMessage, { readonly type: T }>

const isOfType = <T>(message: RaftMessage | undefined, type: T): message is Message<T> =>
  message?.type === type

const inState = (change: (state: RaftState, event: RaftEvent) => Partial<RaftState>): Mistake => ({
  step: (state, event) => raftStep({ ...state, ...change(state, event) }, event),
})

/** The step reads other items than the message has. */
const inMessage = <T extends RaftMessage['type']>(
  type: T,
  change: (message: Message<T>, state: RaftState) => Partial<Message<T>>,
): Mistake => ({
  step(state, event) {
    const message = 'message' in event ? event.message : undefined
    if (!isOfType(message, type)) return raftStep(state, event)
    const proposal = 'proposal' in event ? event.proposal : undefined
    return raftStep(state, messageEvent({ ...message, ...change(message, state) }, event, proposal))
  },
})

const inEffects = (
  change: (effects: readonly RaftEffect[], event: RaftEvent) => readonly RaftEffect[],
): Mistake => ({
  step(before, event) {
    const { state, effects } = raftStep(before, event)
    return { state, effects: change(effects, event) }
  },
})

const isPersist = ({ type }: RaftEffect): boolean => type === 'persist'

const notPersistedOn = (type: RaftEvent['type']): Mistake =>
  inEffects((effects, event) => effects.filter((one) => event.type !== type || !isPersist(one)))

const forgetting = (lost: Partial<DurableRaft>): Mistake => ({
  start: (init) => ({ ...startRaft(init), ...lost }),
})

/** The nodes in these roles take the new members for the former ones. */
const blindToChange = (isBlind: (state: RaftState) => boolean): Mistake =>
  inState((state, event) =>
    event.type === 'head' && isBlind(state) ? { committee: event.committee } : {},
  )

const TWO_RIVALS: RaftSizes = { ...TWO_TERMS, candidates: ['a', 'b'] }
const THREE_TERMS: RaftSizes = {
  ...TWO_TERMS,
  terms: 3,
  candidacies: 3,
  candidates: ['a', 'b', 'a'],
}

export const RAFT_MUTANTS: readonly RaftMutant[] = [
  {
    name: 'half of the members are a quorum',
    ...inState(({ committee }) => ({ quorum: Math.ceil(committee.sealers.length / 2) })),
    sizes: { ...ONE_TERM, members: ['ab'] },
    breaks: 'majority',
  },
  {
    name: 'a node votes for everybody who asks',
    ...inState(({ role }, { type }) =>
      role === 'follower' && type === 'voteRequest' ? { votedFor: undefined } : {},
    ),
    sizes: ONE_TERM,
    breaks: 'two votes',
  },
  {
    name: 'the answer to a trial counts as a vote',
    ...inMessage('voteResponse', ({ flag }) =>
      flag === VoteFlag.firstVote ? { flag: VoteFlag.granted } : {},
    ),
    sizes: { ...ONE_TERM, heights: 1 },
    breaks: 'majority',
  },
  {
    name: 'a vote of a former term counts',
    ...inMessage('voteResponse', ({ term }, state) => ({ term: Math.max(term, state.term) })),
    sizes: { ...TWO_TERMS, candidacies: 3, candidates: ['a', 'ab'] },
    breaks: 'majority',
  },
  {
    name: 'a voter ignores its accepted block',
    ...inMessage('voteRequest', ({ term }) => ({ acceptedTerm: term })),
    sizes: TWO_RIVALS,
    breaks: 'majority',
  },
  {
    name: 'a voter does not compare the terms of accepted blocks',
    ...inMessage('voteRequest', ({ term, acceptedTerm }) => ({
      acceptedTerm: acceptedTerm === 0 ? 0 : term,
    })),
    sizes: THREE_TERMS,
    breaks: 'majority',
  },
  {
    name: 'a voter ignores its committed blocks',
    ...inMessage('voteRequest', ({ height }, { head }) => ({
      height: Math.max(height, head.number),
    })),
    sizes: TWO_RIVALS,
    breaks: 'majority',
  },
  {
    name: 'a new leader drops its accepted block',
    ...inState(({ role }, { type }) =>
      role === 'candidate' && type === 'voteResponse' ? { entry: undefined } : {},
    ),
    sizes: TWO_RIVALS,
    breaks: 'majority',
  },
  {
    name: 'a follower accepts the block of a former leader',
    ...inMessage('heartbeat', ({ term }, state) => ({ term: Math.max(term, state.term) })),
    sizes: TWO_RIVALS,
    breaks: 'majority',
  },
  {
    name: 'a follower accepts its block again without comparing entryHash',
    ...inMessage('heartbeat', (_, { entry }) => ({ entryHash: entry?.proposal.hash ?? NO_HASH })),
    sizes: THREE_TERMS,
    breaks: 'majority',
  },
  {
    name: 'a follower commits its block although the hash differs',
    ...inEffects((effects) =>
      effects.map((one) => (one.type === 'commit' ? { ...one, expected: undefined } : one)),
    ),
    sizes: TWO_RIVALS,
    breaks: 'agreement',
  },
  {
    name: 'every answer counts as an acceptance',
    ...inMessage('heartbeatResponse', (_, { entry }) => ({
      acceptedHash: entry?.proposal.hash ?? NO_HASH,
    })),
    sizes: ONE_TERM,
    breaks: 'majority',
  },
  {
    name: 'an acceptance of a former term counts',
    ...inMessage('heartbeatResponse', ({ term }, state) => ({ term: Math.max(term, state.term) })),
    // Among three members, the leader and one follower were a majority in the former term already.
    sizes: { ...TWO_TERMS, members: ['abcd'], candidates: ['a', 'a'] },
    breaks: 'one term',
  },
  {
    name: 'a vote is not persisted',
    ...notPersistedOn('voteRequest'),
    sizes: ONE_TERM,
    breaks: 'write-ahead',
  },
  {
    name: 'an acceptance is not persisted',
    ...notPersistedOn('heartbeat'),
    sizes: ONE_TERM,
    breaks: 'write-ahead',
  },
  {
    name: 'a leader does not persist its block',
    ...notPersistedOn('sealed'),
    sizes: ONE_TERM,
    breaks: 'write-ahead',
  },
  {
    name: 'messages are sent before the record is persisted',
    ...inEffects((effects) => effects.toSorted((a, b) => +isPersist(a) - +isPersist(b))),
    sizes: ONE_TERM,
    breaks: 'write-ahead',
  },
  {
    name: 'a restart loses the vote',
    ...forgetting({ votedFor: undefined }),
    sizes: ONE_TERM,
    breaks: 'two votes',
  },
  {
    name: 'a restart loses the accepted block',
    ...forgetting({ entry: undefined }),
    sizes: TWO_RIVALS,
    breaks: 'majority',
  },
  {
    name: 'a leader stays after a change of members',
    ...blindToChange(({ role }) => role === 'leader'),
    sizes: { ...changing('a', 'abc'), terms: 1 },
    breaks: 'majority',
  },
  {
    name: 'a vote stays after a change of members',
    ...blindToChange(({ role }) => role === 'follower'),
    sizes: changing('abc', 'bc'),
    breaks: 'two votes',
  },
  {
    name: 'a vote stays after a change of members and a restart',
    start: (init) => ({ ...startRaft(init), votedFor: init.restored?.votedFor }),
    sizes: changing('abc', 'bc'),
    breaks: 'two votes',
  },
  {
    name: 'the quorum stays after a change of members',
    step(before, event) {
      const { state, effects } = raftStep(before, event)
      return { state: { ...state, quorum: before.quorum }, effects }
    },
    sizes: changing('a', 'abc'),
    breaks: 'majority',
  },
  {
    name: 'a leader sends its block to nobody',
    ...inEffects((effects) =>
      effects.map((one) => (one.type === 'sendHeartbeat' ? { ...one, entryTo: [] } : one)),
    ),
    sizes: ONE_TERM,
    breaks: 'progress',
  },
]
