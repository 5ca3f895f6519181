import { equalBytes, isBcosError, toHex } from '@bcos-ts/common/internal'
import { type Block, type HashText, type VersionRules, ZERO_HASH } from '@bcos-ts/protocol/internal'
import type { CryptoSuite, ExecutedBlock, ProposalSource } from '@bcos-ts/protocol/internal/ports'
import { voteBinding } from '../pbft/binding.ts'
import { type CompleteProposal, hasListRoot } from '../pbft/proposal.ts'
import type { Execution } from '../pbft/state.ts'
import {
  executeSigned,
  executeWithinLimit,
  type Refusal,
  type WorkLimitParts,
} from '../sealer/work-limit.ts'
import type { Signer } from './signatures.ts'

/** Execution results kept for one height: the proposal of this view, a locked one, and one spare. */
const KEPT_MAX = 3

interface Kept {
  readonly executed: ExecutedBlock
  /** Signature over the executed hash. Sign vote, commit vote and block list contain the same one. */
  readonly signature: Uint8Array | undefined
}

/** What a driver needs to execute proposals. */
export interface ExecutionsInit extends WorkLimitParts {
  readonly suite: CryptoSuite
  readonly signer: Signer
  readonly rules?: VersionRules | undefined
}

/** Executed proposals of the current height. A proposal that is sent again is not executed again. */
export class Executions {
  readonly #init: ExecutionsInit
  readonly #kept = new Map<HashText, Kept>()

  constructor(init: ExecutionsInit) {
    this.#init = init
  }

  /**
   * Executes the block and prepares the sign vote. Returns `undefined` when the executor throws a typed error. Any
   * other error is a bug and is rethrown.
   */
  run(
    proposal: CompleteProposal,
    place: { readonly height: number; readonly view: number; readonly index: number },
  ): Execution | undefined {
    const { suite, signer } = this.#init
    const kept = this.#execute(proposal)
    if (kept === undefined) return undefined
    const hash = toHex(kept.executed.hash)
    const hashes = { proposal: proposal.hash, executed: hash }
    const bonds = {
      sign: voteBinding('sign', hashes, suite),
      commit: voteBinding('commit', hashes, suite),
    }
    const reused = kept.signature === undefined ? {} : { signature: kept.signature }
    const body = signer.sign({ ...place, hash, bond: bonds.sign, ...reused })
    this.#kept.set(proposal.hash, { ...kept, signature: body.signature })
    const vote = { ...body, bond: signer.isVoteBound ? bonds.sign : undefined }
    return { hash, sign: vote, bonds }
  }

  /** Executes within the limit of work, and keeps the result for {@link run}. */
  attempt(proposal: CompleteProposal, source: ProposalSource): Refusal | undefined {
    if (this.has(proposal)) return undefined
    if (!this.#hasRoot(proposal)) return { reason: 'its transactions root is wrong' }
    const result = executeWithinLimit(withoutResult(proposal.block), this.#init, source)
    if ('reason' in result) return result
    this.#keep(proposal, result)
    return undefined
  }

  /** Whether the proposal has been executed. */
  has({ hash }: CompleteProposal): boolean {
    return this.#kept.has(hash)
  }

  /** The execution result for the ledger. */
  take(proposal: CompleteProposal): ExecutedBlock | undefined {
    return this.#execute(proposal)?.executed
  }

  clear(): void {
    this.#kept.clear()
  }

  #execute(proposal: CompleteProposal): Kept | undefined {
    const kept = this.#kept.get(proposal.hash)
    if (kept !== undefined) return kept
    if (!this.#hasRoot(proposal)) return undefined
    try {
      return this.#keep(proposal, executeSigned(withoutResult(proposal.block), this.#init))
    } catch (error) {
      if (isBcosError(error)) return undefined
      throw error
    }
  }

  /**
   * Whether the transactions match the root in the header, which formats before 2.2 can check only here: a proposal by hashes gets its
   * transactions late.
   */
  #hasRoot(proposal: CompleteProposal): boolean {
    const { suite, rules } = this.#init
    return rules?.hasHashTrees !== false || hasListRoot(proposal, suite, rules)
  }

  #keep({ hash }: CompleteProposal, executed: ExecutedBlock): Kept {
    const fresh = { executed, signature: undefined }
    this.#kept.set(hash, fresh)
    for (const oldest of this.#kept.keys()) {
      if (this.#kept.size <= KEPT_MAX) break
      this.#kept.delete(oldest)
    }
    return fresh
  }
}

/**
 * The block without the results of an execution. With a receipts root, a leader could pass its proposal off as a committed block, which has
 * fewer checks.
 */
function withoutResult(block: Block): Block {
  if (equalBytes(block.header.receiptsRoot, ZERO_HASH)) return block
  return { ...block, header: { ...block.header, receiptsRoot: ZERO_HASH } }
}
