import { DEFAULT_RULES, type NodeId, type VersionRules } from '@bcos-ts/protocol/internal'
import { hasOnlyBcosTs } from '@bcos-ts/protocol/internal/groups'
import type { BlockStore, CppSealers, P2pNetwork } from '@bcos-ts/protocol/internal/ports'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { GroupView } from './group-view.ts'

export interface CppMembersParts {
  readonly chain: Pick<BlockStore, 'systemConfig'>
  readonly network: Pick<P2pNetwork, 'self'>
  readonly rules?: VersionRules | undefined
}

/** Tracks which members must be treated as C++ nodes (protocol/shares §7). A member keeps its classification while it is offline. */
export class CppMembers {
  readonly #setting: boolean | undefined
  readonly #parts: CppMembersParts
  readonly #votesAsBcosTs: (id: NodeId) => boolean
  readonly #isCpp = new Map<NodeId, boolean>()
  /** The last list of nodes that contained no C++ node. Cached, because the pool asks for each transaction. */
  #without: readonly NodeId[] | undefined

  /**
   * `setting` is the configuration key `sync.cpp_members`, if set. With `true`, a member counts as
   * a C++ node until it shows otherwise.
   */
  constructor(
    setting: boolean | undefined,
    parts: CppMembersParts,
    votesAsBcosTs: (id: NodeId) => boolean,
  ) {
    this.#setting = setting
    this.#parts = parts
    this.#votesAsBcosTs = votesAsBcosTs
  }

  /**
   * Classifies a member as a C++ or a bcos-ts node after its status message. bcos-ts nodes hide a
   * mark in the time of their statuses (see `status-mark.ts`). One unmarked status shows a C++
   * node, but several marks are needed for bcos-ts, because one can occur by chance.
   */
  note(id: NodeId, peer: { readonly isMarked: boolean; readonly hasMark: boolean }): void {
    this.#without = undefined
    if (peer.isMarked || !peer.hasMark) this.#isCpp.set(id, !peer.isMarked)
  }

  isAmong(ids: readonly NodeId[]): boolean {
    if (ids === this.#without) return false
    const { chain, rules = DEFAULT_RULES } = this.#parts
    if (ids.some((id) => this.#has(id)) && !hasOnlyBcosTs(chain, rules)) return true
    this.#without = ids
    return false
  }

  /** Those of these members that count as C++ nodes. */
  among(ids: readonly NodeId[]): readonly NodeId[] {
    return this.isAmong(ids) ? ids.filter((id) => this.#has(id)) : []
  }

  /**
   * Whether a member that has sent no status yet may be a C++ node. Not if `sync.cpp_members`
   * decides the question, or if the group has an extension that C++ nodes cannot run.
   */
  isOpenToCpp(): boolean {
    const { chain, rules = DEFAULT_RULES } = this.#parts
    return this.#setting === undefined && !hasOnlyBcosTs(chain, rules)
  }

  /**
   * Whether the C++ sealers are none, some, or enough to commit a block without the others. In Raft the leader decides
   * alone, so all sealers must be C++ nodes for that. A sealer counts only connected C++ sealers. An observer counts
   * all, because it need not be connected to every sealer.
   */
  sealersIn({ self, sealers, consensusNodes, connected }: GroupView, isRaft: boolean): CppSealers {
    if (!this.isAmong(sealers)) return 'none'
    const isSealer = sealers.includes(self)
    const voters = consensusNodes.filter((id) => this.#has(id) && (!isSealer || connected.has(id)))
    const needed = isRaft ? consensusNodes.length : quorumOf(consensusNodes.length)
    return voters.length >= needed ? 'quorum' : 'some'
  }

  #has(id: NodeId): boolean {
    const { network, rules = DEFAULT_RULES } = this.#parts
    if (id === network.self) return false
    if (!rules.statusHasTime) return this.#setting !== false && !this.#votesAsBcosTs(id)
    return this.#isCpp.get(id) ?? (this.#setting === true && !this.#votesAsBcosTs(id))
  }
}
