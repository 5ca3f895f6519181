import {
  type Address,
  CLOSED_GROUP_KEY,
  decodeClosedGroup,
  EXTENSION_KEYS,
  type GroupMember,
  type HashText,
  type NodeId,
} from '@bcos-ts/protocol/internal'
import {
  awaitedRegulators,
  currentRecord,
  decodeDocumentRecord,
  DocumentKey,
  type DocumentRecipient,
  type DocumentRecord,
  partiesOf,
  presentRegulators,
  reachableErasure,
} from '@bcos-ts/protocol/internal/documents'
import { isOwnNode, presentMember, REPLACED_MEMBERS_KEY } from '@bcos-ts/protocol/internal/groups'
import type { DocumentsInit } from './init.ts'

/** What the latest block of this node says about documents and members. */
export class ChainView {
  readonly #init: DocumentsInit
  readonly #config = (key: string): string => this.value(key)
  #known: { readonly height: number; readonly members: readonly GroupMember[] } | undefined

  constructor(init: DocumentsInit) {
    this.#init = init
  }

  value(key: string): string {
    return this.#init.chain.systemConfig(key)?.value ?? ''
  }

  record(id: HashText): DocumentRecord | undefined {
    const record = decodeDocumentRecord(this.value(DocumentKey.record(id)))
    if (record === undefined || this.value(EXTENSION_KEYS.ownership) === '') return record
    return currentRecord(record, this.#config)
  }

  /** When this text changes, old records can ask something new of this node. */
  circumstances(): string {
    const keys = [EXTENSION_KEYS.ownership, REPLACED_MEMBERS_KEY, DocumentKey.released]
    return [this.memberOf(), this.isRegulator(), ...keys.map(this.#config)].join(' ')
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

  /** A node that only a vote has given to a member has no member here. */
  memberOf(node: NodeId = this.#init.self): Address | undefined {
    const member = this.members().find(({ nodeId }) => nodeId === node)?.member
    return member && isOwnNode(member, node, this.#config) ? member : undefined
  }

  isParty(record: DocumentRecord, node?: NodeId): boolean {
    return partiesOf(record).includes(this.memberOf(node) ?? '')
  }

  /** Whether new documents go to this member as a regulator. */
  isRegulator(member: Address | undefined = this.memberOf()): boolean {
    return presentRegulators(this.#config).includes(member ?? '')
  }

  entryOf({ recipients }: DocumentRecord, node?: NodeId): DocumentRecipient | undefined {
    const own = this.memberOf(node)
    return recipients.find(({ member }) => member === own)
  }

  /** Whether the document is erased, or its period has ended by the clock of this node. */
  isOver({ erasedBlock, expiresMs = Infinity }: DocumentRecord): boolean {
    return erasedBlock !== undefined || this.#init.clock.nowMs() >= expiresMs
  }

  /** Whether the node of a member should have the content now. */
  mayFetch(record: DocumentRecord, node?: NodeId): boolean {
    if (!this.isOver(record)) return this.isParty(record, node)
    const entry = this.entryOf(record, node)
    return isRetained(record) && entry?.isRegulator === true && entry.note !== 'waived'
  }

  /** Whether the clients of this node may read the document after its erasure. */
  readsAsRegulator(record: DocumentRecord): boolean {
    return isRetained(record) && this.#roleIn(record) === 'regulator'
  }

  /** Whether a file may stay. One of unknown origin, such as a restored one, may be the last copy of a regulator. */
  mayKeep(record: DocumentRecord): boolean {
    if (record.erasure === undefined) return record.erasedBlock === undefined
    return record.erasure !== 'retained' || this.#roleIn(record) !== 'party'
  }

  /** The time from which this node asks the chain for the next stage of an erasure. Without a member, it then deletes its copy. */
  endOf(record: DocumentRecord): number {
    const { erasedBlock, erasure, expiresMs = Infinity, retainedUntilMs = 0 } = record
    const isMember = this.memberOf() !== undefined
    if (erasedBlock === undefined)
      return isMember || this.#roleIn(record) === 'party'
        ? expiresMs
        : Math.max(expiresMs, retainedUntilMs)
    if (erasure === undefined) return Infinity
    if (erasure === 'retained' || !isMember) return retainedUntilMs
    return reachableErasure(record, this.#config, 0) === erasure ? Infinity : 0
  }

  /** Whether an erasure waits for a regulator that has left the group or its office. */
  awaitsFormerRegulator(record: DocumentRecord): boolean {
    if (record.erasure === undefined || record.erasure === 'retained') return false
    return awaitedRegulators(record, this.#config).some(
      ({ member }) => !this.isRegulator(member) || this.hasVanished(member),
    )
  }

  /** Whether a regulator is no member, and no vote has released it. */
  hasVanished(regulator: Address): boolean {
    const isMember = this.members().some(({ member }) => member === regulator)
    return !isMember && !this.value(DocumentKey.released).includes(regulator)
  }

  /** What the present and former members of this node are to a document. */
  #roleIn(record: DocumentRecord): 'regulator' | 'party' | undefined {
    const replaced = this.value(REPLACED_MEMBERS_KEY)
    const members = [...this.#init.store.members, this.memberOf() ?? []].flat()
    const own = new Set(members.map((member) => presentMember(member, replaced)))
    const isOwn = (member: Address): boolean => own.has(presentMember(member, replaced))
    if (record.recipients.some((one) => one.isRegulator && isOwn(one.member))) return 'regulator'
    return partiesOf(record).some(isOwn) ? 'party' : undefined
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

/** Whether the regulators keep the document beyond its erasure, and that time has not ended. */
function isRetained({ erasedBlock, erasure, retainedUntilMs }: DocumentRecord): boolean {
  return erasedBlock === undefined ? retainedUntilMs !== undefined : erasure !== undefined
}
