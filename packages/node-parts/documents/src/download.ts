/**
 * Fetches the content of one document from other nodes. Several peers can be asked at once, and each continues with the
 * piece that is next, so a peer that is slow or silent holds up nobody else.
 *
 * Invariants:
 * - The manifest is checked against the hash on the chain, and each piece against the manifest, before it is written.
 * - A draft has the pieces up to `next` without a gap, and gets each piece once.
 * @module
 */
import { assert, toHex } from '@bcos-ts/common'
import type { Address, GroupMember, NodeId } from '@bcos-ts/protocol/internal'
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

interface Begun {
  readonly manifest: Manifest
  /** The index of the piece that comes next. */
  next: number
  /** Resolves with the draft when all pieces before `next` are written. After the last piece, the document is stored. */
  written: Promise<DocumentDraft>
}

/** The nodes that may have a document: first that of its sender, then those of the other parties, then observers. */
export function sourcesOf(
  record: DocumentRecord,
  members: readonly GroupMember[],
  self: NodeId,
): readonly GroupMember[] {
  const parties = partiesOf(record)
  const rankOf = ({ member }: GroupMember): number =>
    member === parties[0] ? 0 : parties.includes(member) ? 1 : 2
  // A node that has given its seat to a standby is an observer, and may have the only copy.
  return members
    .filter((one) => one.nodeId !== self && (rankOf(one) < 2 || one.role === 'observer'))
    .toSorted((a, b) => rankOf(a) - rankOf(b))
}

export class Download {
  /** The first party that has supplied bytes which do not match the hash on the chain. */
  wrongFrom: Address | undefined
  /** The time at which the last valid piece has arrived. */
  progressMs: number = -Infinity
  readonly #init: DocumentsInit
  readonly #exchange: Exchange
  readonly #record: DocumentRecord
  #begun: Begun | undefined

  constructor(init: DocumentsInit, exchange: Exchange, record: DocumentRecord) {
    this.#init = init
    this.#exchange = exchange
    this.#record = record
  }

  /** Asks one peer. Resolves with whether the document is stored. Rejects when the disk of this node fails. */
  async attempt({ member, nodeId }: GroupMember): Promise<boolean> {
    const outcome = await this.#from(nodeId).catch(async (error: unknown) => {
      await this.discard()
      throw error
    })
    const isParty = partiesOf(this.#record).includes(member)
    if (outcome === 'wrong' && isParty && this.wrongFrom === undefined) {
      this.wrongFrom = member
      this.#init.logger.warn('A member has supplied other bytes than those of a document', {
        id: this.#record.id,
        member,
      })
    }
    return outcome === 'stored'
  }

  /** Removes the draft. Attempts that are running then end. */
  async discard(): Promise<void> {
    const written = this.#begun?.written
    this.#begun = undefined
    await (await written?.catch(() => undefined))?.discard()
  }

  async #from(peer: NodeId): Promise<'stored' | 'none' | 'wrong'> {
    const begun = this.#begun ?? (await this.#begin(peer))
    if (typeof begun === 'string') return begun
    const { id } = this.#record
    for (const last = lastPieceOf(begun.manifest.size); begun.next <= last;) {
      const first = begun.next
      const length = Math.min(PIECES_IN_FLIGHT, last + 1 - first)
      const asked = Array.from({ length }, (_, at) => this.#exchange.ask(peer, id, first + at))
      for (const [at, piece] of (await Promise.all(asked)).entries()) {
        if (piece === undefined || this.#begun !== begun || this.#init.store.erased.has(id))
          return 'none'
        if (!isPieceOf(begun.manifest, first + at, piece, this.#init.suite)) return 'wrong'
        // Another peer may have been faster.
        if (first + at === begun.next) await this.#write(begun, piece)
      }
    }
    await begun.written
    return 'stored'
  }

  async #begin(peer: NodeId): Promise<Begun | 'none' | 'wrong'> {
    const { suite, store } = this.#init
    const { id, hash, space } = this.#record
    const first = await this.#exchange.ask(peer, id, 0)
    if (first === undefined) return 'none'
    const manifest = decodeManifest(first)
    const isRight =
      manifest !== undefined &&
      documentSpace(manifest.size) === space &&
      toHex(suite.hash(first)) === hash
    if (!isRight) return 'wrong'
    if (this.#begun !== undefined) return this.#begun
    if (store.erased.has(id)) return 'none'
    const begun = { manifest, next: 0, written: store.draft(id, first) }
    this.#begun = begun
    await this.#write(begun, undefined)
    return begun
  }

  /** Writes the next piece after all earlier ones. Piece 0 is the manifest, which a new draft has already. */
  #write(begun: Begun, piece: Uint8Array | undefined): Promise<unknown> {
    const [index, last] = [begun.next++, lastPieceOf(begun.manifest.size)]
    assert(index <= last, 'a draft gets each piece once')
    this.progressMs = this.#init.clock.nowMs()
    return (begun.written = begun.written.then(async (draft) => {
      try {
        if (piece !== undefined) await draft.write(index, piece)
        if (index === last) await draft.finish('held')
        return draft
      } catch (error) {
        await draft.discard()
        throw error
      }
    }))
  }
}
