/**
 * Converts a packet of a peer to an event of Raft.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { decodeBlock, type Transaction } from '@bcos-ts/protocol'
import { viewChain } from '../driver/chain-view.ts'
import { completeProposal, type CompleteProposal, decodeProposal } from '../pbft/proposal.ts'
import { decodeRaftMessage } from './codec.ts'
import type { RaftHost } from './host.ts'
import type { Heartbeat } from './messages.ts'
import { decodePaceMessage } from './pace-messages.ts'
import type { Chance, RaftEvent, RaftState } from './state.ts'

interface ReadingContext {
  readonly host: RaftHost
  readonly state: RaftState
  readonly moment: Chance
}

/**
 * Decodes a packet into an event. The connection determines the sender: a message in another node's name gives `undefined`. Throws a typed
 * error for malformed bytes.
 */
export function readRaftPacket(
  context: ReadingContext,
  payload: Uint8Array,
  from: number,
): RaftEvent | undefined {
  const { moment, host, state } = context
  const pace = decodePaceMessage(payload)
  if (pace?.type === 'resignation' && pace.term === state.term)
    return { type: 'vacancy', leader: from, successor: pace.successor, ...moment }
  if (pace !== undefined) return undefined
  const message = decodeRaftMessage(payload)
  if (message.index !== from) return undefined
  switch (message.type) {
    case 'voteRequest':
      return { type: 'voteRequest', from, message, ...moment }
    case 'voteResponse':
      return { type: 'voteResponse', from, message, ...moment }
    case 'heartbeat': {
      // A heartbeat may have overtaken the block on a second connection, so the answer must not count as a sign of loss.
      const isEarly =
        message.beat !== undefined && host.network.isReceiving(state.committee.sealers[from] ?? '')
      const proposal = proposalIn(message, context)
      return {
        type: 'heartbeat',
        from,
        message: isEarly ? { ...message, beat: 0 } : message,
        proposal,
        ...moment,
      }
    }
    case 'heartbeatResponse':
      return { type: 'heartbeatResponse', from, message, ...moment }
  }
}

/** The next block of this chain with valid signatures, or `undefined`. */
export function proposalIn(
  { block: bytes, term }: Pick<Heartbeat, 'block' | 'term'>,
  { host, state }: Omit<ReadingContext, 'moment'>,
): CompleteProposal | undefined {
  if (bytes.length === 0 || term < state.term) return undefined
  const { suite, pool, rules } = host
  const { block } = decodeBlock(bytes, suite)
  if (block.header.number !== state.head.number + 1) return undefined
  const { hash } = completeProposal(block, suite)
  if (state.entry?.proposal.hash === hash) return state.entry.proposal
  const { txCountLimit, committee } = viewChain(host)
  const read = decodeProposal(bytes, { hash, txCountLimit, rules }, suite)
  const isOfOurs =
    toHex(read.header.parentHash) === state.head.hash &&
    read.header.sealerList.join() === committee.workingIds.join()
  if (!isOfOurs || read.block === undefined) return undefined
  const transactions: Transaction[] = []
  for (const transaction of read.block.transactions) {
    const known = pool.get(transaction.hashText)
    if (known === undefined && transaction.sender(suite) === undefined) return undefined
    transactions.push(known ?? transaction)
  }
  return { ...read, block: { ...read.block, transactions } }
}
