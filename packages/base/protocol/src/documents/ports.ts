import type { Address, HashText } from '../primitives.ts'

/** The state of the content on one node. `none`: its member is no party. `restored`: it must catch up first. */
export type DocumentCopy = 'here' | 'missing' | 'damaged' | 'erased' | 'restored' | 'none'

/** What a node finds wrong with its documents. */
export type DocumentCheck = {
  readonly held: number
  /** How many of them this check has read. The next one continues after them. */
  readonly checked: number
  readonly missing: readonly HashText[]
  readonly damaged: readonly HashText[]
  /** Sent by its member, and reported as missing or wrong by a recipient. */
  readonly undelivered: readonly HashText[]
  /** Erased, and kept for a regulator that has left its office, until a vote releases it. */
  readonly unreleased: readonly HashText[]
  /** Its member is a regulator, and these went to the key of a regulator that has left the group. */
  readonly stranded: readonly HashText[]
  /** How many entries of the chain the node has not yet compared with its folder. */
  readonly unread: number
  /** Why the node cannot use its folder or its key. */
  readonly fault: string | undefined
}

/** The documents of a group, for the clients of its node. All functions throw `PROTOCOL_DOCUMENT`. */
export interface DocumentService {
  /** The member whose node this is. */
  member(): Address | undefined
  copyOf(id: HashText): DocumentCopy
  /** Starts an upload, which `account` will put on the chain. Resolves with its id. Each `client` has a share of the uploads. */
  begin(account: Address, manifest: Uint8Array, client?: string): Promise<HashText>
  /** Takes the pieces in their order. The document is durable when the last call resolves. */
  put(id: HashText, index: number, piece: Uint8Array): Promise<void>
  piece(id: HashText, index: number): Promise<Uint8Array>
  check(): Promise<DocumentCheck>
}

/** An incomplete document. It takes only pieces that have been checked, from 1 on. */
export interface DocumentDraft {
  write(index: number, piece: Uint8Array): Promise<void>
  /** Makes it durable, reads it back, and lets it replace an earlier copy. */
  finish(as: 'held' | 'upload'): Promise<void>
  discard(): Promise<void>
}

/** The encrypted content on one node. */
export interface DocumentStore {
  readonly held: ReadonlySet<HashText>
  /** Complete, and not yet on the chain. */
  readonly uploads: ReadonlyMap<HashText, { readonly bytes: number; readonly sinceMs: number }>
  /** These never come back. */
  readonly erased: ReadonlySet<HashText>
  /** Whether files have come from a backup, which may be older than their erasure. */
  readonly isRestored: boolean
  /** The members for which this folder has held documents. A node that has lost its place in the group still knows whose copies it has. */
  readonly members: ReadonlySet<Address>
  open(): Promise<void>
  addMember(member: Address): Promise<void>
  endRestore(): Promise<void>
  draft(id: HashText, manifest: Uint8Array): Promise<DocumentDraft>
  /** `undefined` when the file is missing or damaged. Empty after the last piece. */
  read(id: HashText, index: number): Promise<Uint8Array | undefined>
  isIntact(id: HashText): Promise<boolean>
  keepUpload(id: HashText): Promise<void>
  dropUpload(id: HashText): Promise<void>
  erase(id: HashText): Promise<void>
}
