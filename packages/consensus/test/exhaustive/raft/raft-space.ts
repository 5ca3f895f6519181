/**
 * All Raft nodes together.
 *
 * Nodes affect each other only by facts, and facts stay. A state of the search is therefore the facts so far, and for
 * each node the set of all states in which it can be without adding one. Any choice of one state from each set can
 * occur. A transition is that a node adds facts.
 * @module
 */
import type { Space } from '../explore.ts'
import { Violation } from '../sealer.ts'
import { StateSets } from '../state-sets.ts'
import { checkFacts, countAcceptances, countCandidacies, describeFact, isBlock } from './facts.ts'
import { type Move, Moves, type RaftSizes } from './moves.ts'
import { type Group, idsOf, membersAfter, type RaftRules } from './node.ts'
import { Numbering } from './numbering.ts'
import { isLive } from './progress.ts'

interface Cluster {
  /** Ascending. */
  readonly facts: readonly number[]
  /** For each node. */
  readonly sets: readonly number[]
}

/** A prime step reaches all corners of the sets. */
const CHOICE_STEP = 7919

export class RaftSpace implements Space {
  readonly #group: Group & RaftSizes
  readonly #ids: readonly string[]
  readonly #moves: Moves
  readonly #sets = new StateSets(() => 0)
  readonly #clusters = new Numbering<Cluster>()
  /** For each set, the blocks that all its states have on disk. */
  readonly #held: (readonly string[])[] = []
  #asked = 0

  constructor(sizes: RaftSizes, rules: RaftRules) {
    this.#group = { ...sizes, ...rules }
    this.#ids = idsOf(this.#group)
    this.#moves = new Moves(this.#group)
  }

  first(): number {
    const sets = this.#ids.map((id) => this.#sets.numberOf([this.#moves.first(id)]))
    return this.#numberOf({ facts: [], sets: sets.map((set) => this.#close(set, [])) })
  }

  next(number: number, visit: (next: number, who: string, how: string) => void): void {
    const cluster = this.#clusters.at(number)
    this.#check(cluster)
    for (const [place, id] of this.#ids.entries()) {
      for (const { added, states } of this.#sayings(cluster, place)) {
        const facts = [...cluster.facts, ...added].toSorted((a, b) => a - b)
        if (countCandidacies(this.#read(facts)) > this.#group.candidacies) continue
        const sets = cluster.sets.map((set, i) =>
          this.#close(i === place ? this.#sets.numberOf(states) : set, facts),
        )
        const words = new Set(this.#read(added).map(describeFact))
        visit(this.#numberOf({ facts, sets }), id, [...words].join(', '))
      }
    }
  }

  checkProgress(number: number): void {
    this.#asked++
    const nodes = this.#clusters.at(number).sets.map((set, place) => {
      const states = this.#sets.statesOf(set)
      return this.#moves.nodes.at(states[((number + place) * CHOICE_STEP) % states.length] ?? 0)
    })
    if (isLive(this.#group, nodes)) return
    throw new Violation('progress: everything arrives, and no block comes')
  }

  counts(): ReturnType<Space['counts']> {
    const { nodes, steps } = this.#moves
    return { sealers: nodes.size, sets: this.#sets.size, steps, asked: this.#asked }
  }

  #check({ facts: numbers, sets }: Cluster): void {
    const facts = this.#read(numbers)
    checkFacts(facts)
    for (const { height, hash } of facts.filter(isBlock)) {
      const members = membersAfter(this.#group, height - 1)
      const holders = members.filter((id) =>
        this.#heldBy(sets[this.#ids.indexOf(id)] ?? 0).includes(hash),
      )
      if (2 * holders.length <= members.length) {
        throw new Violation(`majority: the committed block ${hash} is on too few disks`)
      }
      // A sole member sends nothing.
      if (members.length > 1 && 2 * countAcceptances(facts, hash) <= members.length) {
        throw new Violation(`one term: no majority has accepted ${hash} in the same term`)
      }
    }
  }

  #heldBy(set: number): readonly string[] {
    return (this.#held[set] ??= Array.from(this.#sets.statesOf(set), (state) => {
      const { chain, record } = this.#moves.nodes.at(state)
      return [...chain, record?.entry?.proposal.hash ?? '']
    }).reduce((all, one) => all.filter((hash) => one.includes(hash))))
  }

  /** The set with all that its states can get to without a new fact. */
  #close(set: number, facts: readonly number[]): number {
    this.#eachMove(this.#sets.startFrom(set), facts, (move) => {
      if (move.facts.every((fact) => facts.includes(fact))) this.#sets.reach(move.to)
    })
    return this.#sets.numberOfReached()
  }

  /** The facts that a node can add, each with the states in which it can be afterwards. */
  #sayings({ facts, sets }: Cluster, place: number): { added: number[]; states: number[] }[] {
    const sayings = new Map<string, { added: number[]; states: number[] }>()
    this.#eachMove(this.#sets.statesOf(sets[place] ?? 0), facts, (move) => {
      if (move.facts.every((fact) => facts.includes(fact))) return
      const added = move.facts.filter((fact) => !facts.includes(fact))
      const saying = sayings.get(added.join()) ?? { added, states: [] }
      saying.states.push(move.to)
      sayings.set(added.join(), saying)
    })
    return [...sayings.values()]
  }

  #eachMove(states: Iterable<number>, facts: readonly number[], visit: (move: Move) => void): void {
    for (const state of states) {
      for (const move of this.#moves.free(state)) visit(move)
      for (const fact of facts) for (const move of this.#moves.causedBy(state, fact)) visit(move)
    }
  }

  #read(facts: readonly number[]) {
    return facts.map((fact) => this.#moves.facts.at(fact))
  }

  #numberOf(cluster: Cluster): number {
    return this.#clusters.numberOf(`${cluster.facts.join()} ${cluster.sets.join()}`, cluster)
  }
}
