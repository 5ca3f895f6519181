/**
 * Fetches the content of one document from other nodes.
 *
 * Invariants:
 * - The manifest is checked against the hash on the chain, and each piece against the manifest, before it is written.
 * - A draft has the pieces up to `next` without a gap, so the next attempt continues there, also with another peer.
 * @module
 */
import { assert, toHex } from '@bcos-ts/common'
import type { Address, GroupMember, NodeId } from '@bcos-ts/protocol'
import {
  decodeManifest,
  type DocumentDraft,
  type DocumentRecord,
  documentSpace,
  isPieceOf,
  lastPieceOf,
  type Manifest,
  partiesOf,
} from '@bcos-ts/protocol/internal/documents'
import type { Exchange } from './exchange.ts'
import type { DocumentsInit } from './init.ts'

/** The number of pieces that are requested at once. It is small, because consensus messages share the connection. */
const PIECES_IN_FLIGHT = 2

export class Download {
  /** The first party that has supplied bytes which do not match the hash on the chain. */
  wrongFrom: Address | undefined
  readonly #init: DocumentsInit
  readonly #exchange: Exchange
  readonly #record: DocumentRecord
  #begun: { readonly manifest: Manifest; readonly draft: DocumentDraft; next: number } | undefined

  constructor(init: DocumentsInit, exchange: Exchange, record: DocumentRecord) {
    this.#init = init
    this.#exchange = exchange
    this.#record = record
  }

  /** Resolves with whether the document is stored. Rejects when the disk of this node fails. */
  async attempt(members: readonly GroupMember[]): Promise<boolean> {
    const { logger, self } = this.#init
    const parties = partiesOf(this.#record)
    // The sender is asked first, then the other parties, then observers, and last the peers that did not answer before.
    const rankOf = ({ member, nodeId }: GroupMember): number =>
      this.#exchange.silent.has(nodeId)
        ? 3
        : member === parties[0]
          ? 0
          : parties.includes(member)
            ? 1
            : 2
    // A node that has given its seat to a standby is an observer, and may have the only copy.
    const sources = members.filter(
      (one) => one.nodeId !== self && (parties.includes(one.member) || one.role === 'observer'),
    )
    for (const { member, nodeId } of sources.toSorted((a, b) => rankOf(a) - rankOf(b))) {
      const outcome = await this.#from(nodeId).catch(async (error: unknown) => {
        await this.discard()
        throw error
      })
      if (outcome === 'stored') return true
      if (outcome === 'none' || this.wrongFrom !== undefined || !parties.includes(member)) continue
      this.wrongFrom = member
      logger.warn('A member has supplied other bytes than those of a document', {
        id: this.#record.id,
        member,
      })
    }
    return false
  }

  async discard(): Promise<void> {
    const draft = this.#begun?.draft
    this.#begun = undefined
    await draft?.discard()
  }

  async #from(peer: NodeId): Promise<'stored' | 'none' | 'wrong'> {
    const { suite, store } = this.#init
    const { id, hash, space } = this.#record
    if (this.#begun === undefined) {
      const first = await this.#exchange.ask(peer, id, 0)
      if (first === undefined) return 'none'
      const manifest = decodeManifest(first)
      if (
        manifest === undefined ||
        documentSpace(manifest.size) !== space ||
        toHex(suite.hash(first)) !== hash
      )
        return 'wrong'
      this.#begun = { manifest, draft: await store.draft(id, first), next: 1 }
    }
    const begun = this.#begun
    for (const last = lastPieceOf(begun.manifest.size); begun.next <= last;) {
      const length = Math.min(PIECES_IN_FLIGHT, last + 1 - begun.next)
      const asked = Array.from({ length }, (_, at) => this.#exchange.ask(peer, id, begun.next + at))
      for (const piece of await Promise.all(asked)) {
        if (piece === undefined || store.erased.has(id)) return 'none'
        if (!isPieceOf(begun.manifest, begun.next, piece, suite)) return 'wrong'
        await begun.draft.write(begun.next++, piece)
      }
    }
    assert(begun.next === lastPieceOf(begun.manifest.size) + 1, 'the draft has all pieces')
    await begun.draft.finish('held')
    this.#begun = undefined
    return 'stored'
  }
}
