import {
  type Block,
  type BlockHeader,
  type Transaction,
  transactionsRoot,
  type VersionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import type { Committee } from '../committee.ts'

/** What a leader makes the next block from, before execution. */
export interface ProposalParts {
  readonly parent: BlockHeader
  readonly parentHash: Uint8Array
  readonly transactions: readonly Transaction[]
  readonly committee: Committee
  /** Time of the group in milliseconds, aligned between nodes. */
  readonly nowMs: number
  /** Rules of the chain's format version. @default those of 2.9 */
  readonly rules?: VersionRules | undefined
}

/** A block as a leader proposes it: not executed, so its header contains the state of the parent (protocol/pbft §3). */
export function proposalBlock(parts: ProposalParts, suite: CryptoSuite): Block {
  const { parent, parentHash, transactions, committee, nowMs, rules } = parts
  const clock = BigInt(Math.floor(nowMs))
  const earliest = parent.timestamp + 1n
  const header: BlockHeader = {
    parentHash,
    stateRoot: parent.stateRoot,
    transactionsRoot: transactionsRoot(transactions, suite, rules),
    receiptsRoot: ZERO_HASH,
    dbHash: ZERO_HASH,
    logBloom: new Uint8Array(256),
    number: parent.number + 1,
    gasLimit: 0n,
    gasUsed: 0n,
    timestamp: clock > earliest ? clock : earliest,
    extraData: [],
    sealer: BigInt(committee.self),
    sealerList: committee.workingIds,
  }
  return { header, transactions, receipts: [], signatures: [] }
}
