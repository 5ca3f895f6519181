/**
 * Takes the content of documents from the clients of this node, before their hashes are on the chain. An upload is *open*
 * while pieces arrive, and *complete* when the store has it. It becomes a held document when the chain has its record.
 *
 * Invariants:
 * - Pieces are written in order, and each matches the manifest.
 * - Open and complete uploads together take at most the quota of one sender.
 * - A complete upload is deleted only when the node has caught up with its group, and the chain has no record of it.
 * @module
 */
import { assert, toHex } from '@bcos-ts/common'
import type { Address, HashText } from '@bcos-ts/protocol'
import {
  decodeDocumentLimits,
  decodeManifest,
  type DocumentDraft,
  DocumentError,
  documentId,
  DocumentKey,
  documentSpace,
  isPieceOf,
  lastPieceOf,
  type Manifest,
} from '@bcos-ts/protocol/internal/documents'
import type { ChainView } from './chain-view.ts'
import type { DocumentsInit } from './init.ts'

const OPEN_MAX = 64
/** A client with fewer open uploads than this may exceed `OPEN_MAX`, up to twice that limit, so that one client cannot shut out the others. */
const OPEN_PER_CLIENT = 4
/** An open upload is dropped after this time without a piece. */
const IDLE_MS = 600_000
/** The transaction of an upload has this long to reach a block. */
const UNSENT_MS = 86_400_000

interface Upload {
  readonly client: string
  readonly manifest: Manifest
  readonly draft: Promise<DocumentDraft>
  /** The index of the piece that comes next. The manifest is piece 0. */
  next: number
  touchedMs: number
}

export class Uploads {
  readonly #init: DocumentsInit
  readonly #view: ChainView
  readonly #open = new Map<HashText, Upload>()

  constructor(init: DocumentsInit, view: ChainView) {
    this.#init = init
    this.#view = view
  }

  async begin(account: Address, first: Uint8Array, client: string): Promise<HashText> {
    const { suite, store, clock } = this.#init
    const [sender, manifest] = [this.#view.memberOf(), decodeManifest(first)]
    if (sender === undefined) throw new DocumentError('this node belongs to no member of the group')
    if (manifest === undefined) throw new DocumentError('the manifest is invalid')
    const id = documentId({ sender, account, hash: toHex(suite.hash(first)) }, suite)
    if (this.#view.record(id) !== undefined)
      throw new DocumentError('this document has been sent already')
    if (this.#open.has(id)) return id
    this.#requireRoom(manifest.size, client)
    const upload = {
      client,
      manifest,
      draft: store.draft(id, first),
      next: 0,
      touchedMs: clock.nowMs(),
    }
    this.#open.set(id, upload)
    await this.#write(id, upload, 0)
    return id
  }

  async put(id: HashText, index: number, piece: Uint8Array): Promise<void> {
    const upload = this.#open.get(id)
    // A client repeats a request whose answer was lost.
    if (this.#init.store.uploads.has(id)) return
    if (upload === undefined)
      throw new DocumentError(
        'this upload has ended, or the node has restarted; send the document again',
      )
    if (index > upload.next) throw new DocumentError(`piece ${upload.next} comes next`)
    if (!isPieceOf(upload.manifest, index, piece, this.#init.suite))
      throw new DocumentError(`piece ${index} differs from the manifest; has the file changed?`)
    await this.#write(id, upload, index, piece)
  }

  /** Removes what clients have abandoned. */
  async sweep(): Promise<void> {
    const { store, clock } = this.#init
    for (const [id, { touchedMs }] of this.#open)
      if (clock.nowMs() - touchedMs > IDLE_MS) await this.#drop(id)
    for (const [id, { sinceMs }] of store.uploads) {
      if (clock.nowMs() - sinceMs < UNSENT_MS || !this.#view.hasCaughtUp()) continue
      await (this.#view.record(id) === undefined ? store.dropUpload(id) : store.keepUpload(id))
    }
  }

  #requireRoom(bytes: number, client: string): void {
    const own = [...this.#open.values()].filter((one) => one.client === client).length
    // The SDK recognises the text of this error, and waits instead of failing.
    if (this.#open.size >= (own < OPEN_PER_CLIENT ? 2 * OPEN_MAX : OPEN_MAX))
      throw new DocumentError(`${this.#open.size} uploads are open; try again later`)
    const { quotaBytes } = decodeDocumentLimits(this.#view.value(DocumentKey.limits))
    const sizes = [
      bytes,
      ...Array.from(this.#open.values(), ({ manifest }) => manifest.size),
      ...Array.from(this.#init.store.uploads.values(), (one) => one.bytes),
    ]
    if (sizes.reduce((sum, size) => sum + documentSpace(size), 0) <= quotaBytes) return
    throw new DocumentError(
      `uploads that are not on the chain may take ${quotaBytes} bytes; they are removed after a day`,
    )
  }

  async #write(id: HashText, upload: Upload, index: number, piece?: Uint8Array): Promise<void> {
    assert(index <= upload.next, 'the pieces of an upload are written without a gap')
    try {
      const draft = await upload.draft
      if (piece !== undefined) await draft.write(index, piece)
      upload.next = Math.max(upload.next, index + 1)
      upload.touchedMs = this.#init.clock.nowMs()
      if (index < lastPieceOf(upload.manifest.size)) return
      await draft.finish('upload')
      this.#open.delete(id)
    } catch (error) {
      await this.#drop(id)
      throw error
    }
  }

  async #drop(id: HashText): Promise<void> {
    const draft = await this.#open.get(id)?.draft.catch(() => undefined)
    this.#open.delete(id)
    await draft?.discard()
  }
}
