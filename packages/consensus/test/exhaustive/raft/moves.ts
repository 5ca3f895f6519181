/**
 * States of single Raft nodes, and where events lead them. The step computes each pair once.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import type { RaftEvent } from '../../../src/raft/state.ts'
import { Violation } from '../sealer.ts'
import { canonicalNode, canonicalPackets, freeEvents, NOW, textOf } from './abstraction.ts'
import { type Fact, isBlock } from './facts.ts'
import {
  type Group,
  happen,
  headEvent,
  type Outcome,
  packetEvent,
  type RaftNode,
  started,
} from './node.ts'
import { Numbering } from './numbering.ts'

export interface RaftSizes extends Pick<Group, 'members'> {
  /** The last block that is sealed. A node that has it starts no election. */
  readonly heights: number
  /** The highest term. A change of members uses one up. */
  readonly terms: number
  /** How often nodes ask for binding votes, all together. */
  readonly candidacies: number
  /** For each term from 1 on, the nodes that may stand in it. @default all */
  readonly candidates?: readonly string[]
}

/** The state that a node gets to, and the facts that it adds on the way. */
export interface Move {
  readonly to: number
  readonly facts: readonly number[]
}

export class Moves {
  readonly nodes: Numbering<RaftNode> = new Numbering()
  readonly facts: Numbering<Fact> = new Numbering()
  /** Events that the step has computed. */
  steps = 0
  readonly #group: Group & RaftSizes
  readonly #free: (readonly Move[])[] = []
  /** For each state and each fact. */
  readonly #caused: (readonly Move[])[][] = []

  constructor(group: Group & RaftSizes) {
    this.#group = group
  }

  first(id: string): number {
    return this.#numberOf(started(this.#group, { id, record: undefined, chain: [] }, NOW))
  }

  /** The moves that need no other node. */
  free(state: number): readonly Move[] {
    return (this.#free[state] ??= this.#movesTo(state, this.#freeOutcomes(this.nodes.at(state))))
  }

  causedBy(state: number, fact: number): readonly Move[] {
    const ofState = (this.#caused[state] ??= [])
    return (ofState[fact] ??= this.#movesTo(
      state,
      this.#outcomesOf(this.nodes.at(state), this.facts.at(fact)),
    ))
  }

  #freeOutcomes(node: RaftNode): Outcome[] {
    const group = this.#group
    const sequences = [[headEvent(group, node, NOW)], ...freeEvents(node, group.terms)]
    return [
      { node: started(group, node, NOW), packets: [] },
      ...sequences.flatMap((events) => this.#run(node, events)),
    ]
  }

  #outcomesOf(node: RaftNode, fact: Fact): Outcome[] {
    if (isBlock(fact)) {
      const isNext = fact.height === node.chain.length + 1
      return isNext ? [{ node: { ...node, chain: [...node.chain, fact.hash] }, packets: [] }] : []
    }
    const event = packetEvent(node, fact, NOW)
    return event === undefined ? [] : this.#run(node, [event])
  }

  /**
   * The outcome of the events, and of a power failure before each of their writes. A power failure between a write and
   * a send needs no case of its own: it equals a later one, with the loss of that packet.
   */
  #run(node: RaftNode, events: readonly RaftEvent[]): Outcome[] {
    const outcomes: Outcome[] = []
    const failPower = ({ node: disk, packets }: Outcome): void =>
      void outcomes.push({ node: started(this.#group, disk, NOW), packets })
    let outcome: Outcome = { node, packets: [] }
    for (const event of events) {
      this.steps++
      try {
        outcome = happen(this.#group, outcome, event, failPower)
      } catch (error) {
        const kind = error instanceof Violation ? '' : 'assertion: '
        throw new Violation(`${kind}${messageOf(error)} (${node.id}, event ${event.type})`)
      }
    }
    const isIdle = outcome.node.state === node.state && outcome.packets.length === 0
    return isIdle ? outcomes : [...outcomes, outcome]
  }

  #movesTo(state: number, outcomes: readonly Outcome[]): Move[] {
    const moves = new Map<string, Move>()
    for (const outcome of outcomes) {
      if (!this.#isWithinSizes(outcome.node)) continue
      const to = this.#numberOf(outcome.node)
      const facts = this.#factsOf(this.nodes.at(state), outcome)
      if (to !== state || facts.length > 0) moves.set(`${to} ${facts.join()}`, { to, facts })
    }
    return [...moves.values()]
  }

  #isWithinSizes({ id, state }: RaftNode): boolean {
    const { terms, heights, candidates } = this.#group
    const isDone = state.head.number === heights
    const mayStand = !isDone && (candidates?.[state.term] ?? id).includes(id)
    if (state.role === 'trial' && !mayStand) return false
    // The last block may change the members in the highest term.
    return isDone ? state.term <= terms + 1 && state.entry === undefined : state.term <= terms
  }

  #factsOf(before: RaftNode, { node, packets }: Outcome): number[] {
    const said = packets.flatMap((packet) => canonicalPackets(before, packet))
    const blocks = node.chain.map((hash, i) => ({ height: i + 1, hash })).slice(before.chain.length)
    return [
      ...new Set(said.map((packet) => this.facts.numberOf(textOf(packet), packet))),
      ...blocks.map((block) => this.facts.numberOf(block.hash, block)),
    ]
  }

  #numberOf(node: RaftNode): number {
    const canonical = canonicalNode(node)
    return this.nodes.numberOf(textOf(canonical), canonical)
  }
}
