import { DEFAULT_RULES, type NodeId, type VersionRules } from '@bcos-ts/protocol'
import { quorumOf } from '@bcos-ts/protocol/internal/quorum'
import type { BlockStore, CppSealers, P2pNetwork } from '@bcos-ts/protocol/ports'
import { hasOnlyBcosTs } from './blocks/only-bcos-ts.ts'
import type { GroupView } from './group-view.ts'

export interface CppMembersParts {
  readonly chain: Pick<BlockStore, 'systemConfig'>
  readonly network: Pick<P2pNetwork, 'self'>
  readonly rules?: VersionRules | undefined
}

/** Which members must be taken for C++ nodes (protocol/shares §7). A member keeps its kind while it is offline. */
export class CppMembers {
  readonly #setting: boolean | undefined
  readonly #parts: CppMembersParts
  readonly #votesAsBcosTs: (id: NodeId) => boolean
  readonly #isCpp = new Map<NodeId, boolean>()
  /** The last list that had none. A pool asks for each transaction. */
  #without: readonly NodeId[] | undefined

  /** `setting` is `sync.cpp_members`, if it is set. */
  constructor(
    setting: boolean | undefined,
    parts: CppMembersParts,
    votesAsBcosTs: (id: NodeId) => boolean,
  ) {
    this.#setting = setting
    this.#parts = parts
    this.#votesAsBcosTs = votesAsBcosTs
  }

  /** After a status of a member. One without the mark is enough, but a mark can be chance. */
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

  /** Whether nothing says which kind a member is before its first status. */
  isOpenToCpp(): boolean {
    const { chain, rules = DEFAULT_RULES } = this.#parts
    return this.#setting === undefined && !hasOnlyBcosTs(chain, rules)
  }

  /** In Raft the leader decides alone. A sealer counts only the votes that it can get; an observer need not reach all sealers. */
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
