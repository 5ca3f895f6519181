import { proposalNamed } from '@bcos-ts/fixtures/consensus/scenario'
import { createSimulatedSuite } from '@bcos-ts/testing/simulator'
import { committeeOf } from '../src/committee.ts'
import { completeProposal, type CompleteProposal } from '../src/pbft/proposal.ts'
import { assertRaftStep } from '../src/raft/invariants.ts'
import { VoteFlag, type VoteRequest } from '../src/raft/messages.ts'
import type { DurableRaft, RaftEffect, RaftEvent, RaftState } from '../src/raft/state.ts'
import { raftStep, startRaft } from '../src/raft/step.ts'
import { raftDeadlineMs } from '../src/raft/timing.ts'

const suite = createSimulatedSuite()
export const SEALERS = ['0a', '0b', '0c', '0d', '0e'].map((two) => two.repeat(64))
export const HEAD = { number: 4, hash: '44'.repeat(32) }
export const NEXT = { number: 5, hash: '55'.repeat(32) }

const proposalOf = (name: string): CompleteProposal => {
  const { block } = proposalNamed(name)
  const timestamp = BigInt(name.charCodeAt(0))
  return completeProposal({ ...block, header: { ...block.header, number: 5, timestamp } }, suite)
}
export const X = proposalOf('X')
export const Y = proposalOf('Y')

/** One node among five, index 1, fed by hand. */
export class Node {
  state: RaftState
  nowMs = 0
  effects: RaftEffect[] = []

  constructor(restored?: DurableRaft, self = 1) {
    const committee = committeeOf(
      { sealers: SEALERS, workingSealers: SEALERS },
      SEALERS[self] ?? '',
    )
    this.state = startRaft({ committee, head: HEAD, nowMs: 0, chance: 0, restored })
  }

  feed(event: Record<string, unknown> & { readonly type: RaftEvent['type'] }): RaftEffect[] {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a test gives only the fields that matter
    const whole = { nowMs: this.nowMs, chance: 0, ...event } as RaftEvent
    const transition = raftStep(this.state, whole)
    assertRaftStep(this.state, transition)
    this.state = transition.state
    this.effects = [...transition.effects]
    return this.effects
  }

  heartbeat(from: number, term: number, proposal?: CompleteProposal, head = HEAD): RaftEffect[] {
    const message = {
      type: 'heartbeat',
      index: from,
      term,
      height: head.number,
      blockHash: head.hash,
      leader: from,
      block: new Uint8Array(0),
      blockNumber: 0,
      beat: 1,
    }
    return this.feed({ type: 'heartbeat', from, message, proposal })
  }

  request(from: number, change: Partial<VoteRequest>): number | undefined {
    const message = {
      type: 'voteRequest',
      index: from,
      term: 1,
      height: HEAD.number,
      blockHash: HEAD.hash,
      candidate: from,
      lastLeaderTerm: 0,
      lastBlockNumber: HEAD.number,
      acceptedTerm: 0,
      isTrial: false,
      ...change,
    }
    const answer = this.feed({ type: 'voteRequest', from, message }).find(
      (effect) => effect.type === 'answer',
    )
    return answer?.message.type === 'voteResponse' ? answer.message.flag : undefined
  }

  yes(from: number, flag: number, term = this.state.term): RaftEffect[] {
    const message = {
      type: 'voteResponse',
      index: from,
      term,
      height: HEAD.number,
      blockHash: HEAD.hash,
      flag,
      lastLeaderTerm: 0,
    }
    return this.feed({ type: 'voteResponse', from, message })
  }

  acceptance(from: number, acceptedHash: string, term = this.state.term): RaftEffect[] {
    const place = { index: from, term, height: HEAD.number, blockHash: HEAD.hash }
    const message = { type: 'heartbeatResponse', ...place, acceptedHash }
    return this.feed({ type: 'heartbeatResponse', from, message })
  }

  lead(): void {
    this.nowMs = raftDeadlineMs(this.state)
    this.feed({ type: 'timer' })
    for (const from of [2, 3]) this.yes(from, VoteFlag.firstVote)
    for (const from of [2, 3]) this.yes(from, VoteFlag.granted)
    if (this.state.role !== 'leader') throw new Error(`it is ${this.state.role}`)
  }
}

export const types = (effects: readonly RaftEffect[]): string[] => effects.map(({ type }) => type)
