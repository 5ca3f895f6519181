/**
 * What Raft nodes have said and committed, and the rules that all of it must keep together.
 * @module
 */
import { NO_HASH } from '../../../src/raft/messages.ts'
import { Violation } from '../sealer.ts'
import type { Packet } from './node.ts'

/** A block that some node has committed. Every other node can get it by synchronisation. */
export interface Block {
  readonly height: number
  readonly hash: string
}

/** A fact stays for ever, so a packet can arrive late, repeatedly or never. */
export type Fact = Packet | Block

export const isBlock = (fact: Fact): fact is Block => 'hash' in fact

/** A candidate votes for itself. */
function votesIn(facts: readonly Fact[]): { voter: string; term: number; candidate: string }[] {
  return facts.flatMap((fact) => {
    if (isBlock(fact)) return []
    const { from: voter, to, message } = fact
    const { type, term } = message
    if (type === 'voteRequest') return [{ voter, term, candidate: voter }]
    return type === 'voteResponse' ? [{ voter, term, candidate: to.join() }] : []
  })
}

export function countCandidacies(facts: readonly Fact[]): number {
  return new Set(votesIn(facts).map(({ candidate, term }) => `${candidate} ${term}`)).size
}

/** The largest number of nodes that have proposed or accepted this block in one term. */
export function countAcceptances(facts: readonly Fact[], hash: string): number {
  const nodesByTerm = new Map<number, Set<string>>()
  for (const fact of facts) {
    if (isBlock(fact)) continue
    const { from, message } = fact
    const isProposed = message.type === 'heartbeat' && message.entryHash === hash
    const isAccepted = message.type === 'heartbeatResponse' && message.acceptedHash === hash
    if (!isProposed && !isAccepted) continue
    nodesByTerm.set(message.term, new Set(nodesByTerm.get(message.term)).add(from))
  }
  return Math.max(0, ...[...nodesByTerm.values()].map(({ size }) => size))
}

export function checkFacts(facts: readonly Fact[]): void {
  const heights = facts.filter(isBlock).map(({ height }) => height)
  if (new Set(heights).size < heights.length) {
    throw new Violation('agreement: two blocks of one height')
  }
  const chosen = new Map<string, string>()
  for (const { voter, term, candidate } of votesIn(facts)) {
    const key = `${voter} ${term}`
    if ((chosen.get(key) ?? candidate) !== candidate) {
      throw new Violation(`two votes: ${voter} votes for two candidates in term ${term}`)
    }
    chosen.set(key, candidate)
  }
}

/** The words for a trace. */
export function describeFact(fact: Fact): string {
  if (isBlock(fact)) return `commits ${fact.hash}`
  const { to, message } = fact
  const { term, height } = message
  switch (message.type) {
    case 'voteRequest':
      return `stands in term ${term} at height ${height}, accepted term ${message.acceptedTerm}`
    case 'voteResponse':
      return `votes for ${to.join()} in term ${term}`
    case 'heartbeat':
      return message.entryHash === NO_HASH
        ? `leads term ${term} at height ${height}`
        : `proposes ${message.entryHash} in term ${term}`
    case 'heartbeatResponse':
      return `accepts ${message.acceptedHash} in term ${term}`
  }
}
