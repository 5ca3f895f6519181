import type { Logger } from '@bcos-ts/common'
import {
  type Fork,
  ForkSearch,
  type ForkSearchHost,
  unlessUnreadable,
} from '../sole-sealer/fork-search.ts'
import type { BlockCandidate, BlockSyncState } from './state.ts'

type Host = ForkSearchHost & { readonly logger: Logger }

const describe = ({ number, peer }: Fork): string =>
  `the chain has forked: sealer ${peer.slice(0, 8)} has another block ${number} than this node`

/**
 * Detects that another Raft sealer has committed a different block than this node at the same
 * height. Only a sealer that has lost its stored votes, or a C++ node, can cause such a fork. Raft
 * trusts its sealers, so the word of one sealer is enough.
 */
export class RaftForkWatch {
  readonly #host: Host
  readonly #search: ForkSearch
  #fork: Fork | undefined

  constructor(host: Host) {
    this.#host = host
    this.#search = new ForkSearch(host)
  }

  stopReason(): string | undefined {
    return this.#fork && describe(this.#fork)
  }

  /**
   * Compares the chain with those of the other sealers, and forgets a fork once its sealer has left. A group with a
   * single sealer is checked by `SoleSealerGuard` instead.
   */
  check(state: BlockSyncState): void {
    const { consensusNodes } = state.view
    if (this.#fork !== undefined && !state.peers.has(this.#fork.peer)) this.#fork = undefined
    if (this.#fork !== undefined || consensusNodes.length < 2) return
    for (const peer of consensusNodes) unlessUnreadable(() => this.#search.check(peer, state))
  }

  onBlock(block: BlockCandidate): void {
    const { chain, logger } = this.#host
    unlessUnreadable(() => {
      const fork = this.#search.onBlock(block, [])
      // A node that has joined by a snapshot may lack the block.
      if (fork === undefined || chain.header(fork.number) === undefined) return
      this.#fork = fork
      logger.error(describe(fork), { remedy: 'see "A fork in Raft" in docs/operating/data.md' })
    })
  }
}
