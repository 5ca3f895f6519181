import { toHex } from '@bcos-ts/common'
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
} from '@bcos-ts/protocol/internal'
import type { ChainView } from './chain-view.ts'
import type { DocumentsInit } from './init.ts'

const OPEN_MAX = 64
/** A client may have this many although others have filled the places, until there are twice as many. */
const OPEN_SHARE = 4
const IDLE_MS = 600_000
/** The transaction of an upload has this long to reach a block. */
const UNSENT_MS = 86_400_000

interface Upload {
  readonly client: string
  readonly manifest: Manifest
  readonly draft: Promise<DocumentDraft>
  next: number
  touchedMs: number
}

/** Takes documents from the clients of this node, before their hashes are on the chain. */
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
    // The SDK waits after these words.
    if (this.#open.size >= (own < OPEN_SHARE ? 2 * OPEN_MAX : OPEN_MAX))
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
