import {
  type Address,
  CLOSED_GROUP_KEY,
  decodeClosedGroup,
  type GroupMember,
  type HashText,
  type NodeId,
} from '@bcos-ts/protocol'
import {
  decodeDocumentRecord,
  DocumentKey,
  type DocumentRecord,
  partiesOf,
} from '@bcos-ts/protocol/internal/documents'
import type { DocumentsInit } from './init.ts'

/** What the latest block of this node says about documents and members. */
export class ChainView {
  readonly #init: DocumentsInit
  #known: { readonly height: number; readonly members: readonly GroupMember[] } | undefined

  constructor(init: DocumentsInit) {
    this.#init = init
  }

  value(key: string): string {
    return this.#init.chain.systemConfig(key)?.value ?? ''
  }

  record(id: HashText): DocumentRecord | undefined {
    return decodeDocumentRecord(this.value(DocumentKey.record(id)))
  }

  members(): readonly GroupMember[] {
    const height = this.#init.chain.height()
    if (this.#known?.height !== height)
      this.#known = {
        height,
        members: decodeClosedGroup(this.value(CLOSED_GROUP_KEY))?.members ?? [],
      }
    return this.#known.members
  }

  memberOf(node: NodeId = this.#init.self): Address | undefined {
    return this.members().find(({ nodeId }) => nodeId === node)?.member
  }

  isParty(record: DocumentRecord, node?: NodeId): boolean {
    return partiesOf(record).includes(this.memberOf(node) ?? '')
  }

  /** Whether at least half of the other sealers are known to have no later block. */
  hasCaughtUp(): boolean {
    const { chain, sync, self } = this.#init
    const others = chain.membership().sealers.filter((nodeId) => nodeId !== self)
    const level = sync
      .status()
      .peers.filter((one) => others.includes(one.nodeId) && one.blockNumber <= chain.height())
    return 2 * level.length >= others.length
  }
}
