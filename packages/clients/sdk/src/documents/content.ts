import {
  bytesArgument,
  concatBytes,
  fromHex,
  hasReason,
  sleep,
  systemRandom,
  to0x,
  utf8,
} from '@bcos-ts/common/internal'
import {
  decodeManifest,
  DOCUMENT_BYTES_MAX,
  DOCUMENT_NAME_BYTES_MAX,
  DocumentError,
  type DocumentRecord,
  encodeManifest,
  isPieceOf,
  lastPieceOf,
  PIECE_BYTES,
} from '@bcos-ts/protocol/internal/documents'
/**
 * Moves the content of a document between a program and its own node, a piece at a time.
 * @module
 */
import * as declared from '@bcos-ts/protocol/internal/methods'
import { ask } from '../client/ask.ts'
import type { Client } from '../client/client.ts'

/**
 * The most uploads of one client at a time. With this many, even at the lowest rate each upload sends its next piece before the node ends
 * it as idle.
 */
const UPLOADS_MAX = 8
const BUSY_MS = 1000
/** The most attempts to begin an upload on a busy node. The node ends abandoned uploads after ten minutes, so this many attempts outlast them. */
const ATTEMPTS_MAX = 900

/** The free places of each client, and the uploads that wait for one. */
const queues = new WeakMap<Client, { free: number; readonly waiting: (() => void)[] }>()

async function inTurn(client: Client, upload: () => Promise<void>): Promise<void> {
  const queue = queues.get(client) ?? { free: UPLOADS_MAX, waiting: [] }
  queues.set(client, queue)
  if (queue.free > 0) queue.free -= 1
  else await new Promise<void>((resolve) => void queue.waiting.push(resolve))
  try {
    await upload()
  } finally {
    const next = queue.waiting.shift()
    if (next === undefined) queue.free += 1
    else next()
  }
}

/** A `Blob`, a `File`, or the result of `fs.openAsBlob`. It is read twice, and never as a whole. */
export interface DocumentSource {
  readonly size: number
  slice(start: number, end: number): { arrayBuffer(): Promise<ArrayBuffer> }
}

/** What only the parties of a document see. */
export interface DocumentContent {
  /** The document's name, up to 255 bytes, such as the name of a file. */
  readonly name: string
  /** The content, up to 1 GiB. Text is sent as UTF-8. Bytes are not copied: leave them unchanged until the document is sent. */
  readonly content: string | Uint8Array | DocumentSource
  /** Called with the progress of the upload, from 0 to 1. */
  readonly onProgress?: ((fraction: number) => void) | undefined
}

/** A document on the own node. */
export interface OpenDocument {
  /** The document's name. The sender has chosen it, so never use it as a path. */
  readonly name: string
  readonly size: number
  /** The salt of the document's hash. With name and content, it proves the hash to a third party. */
  readonly salt: string
  /** The content in pieces, each of which has been compared with the hash on the chain. */
  pieces(): AsyncIterable<Uint8Array>
}

export class Upload {
  readonly size: number
  readonly #client: Client
  readonly #document: DocumentContent
  readonly #source: Uint8Array | DocumentSource

  constructor(client: Client, document: DocumentContent) {
    const { name, content } = document
    this.#client = client
    this.#document = document
    this.#source = sourceOf(content)
    this.size = 'size' in this.#source ? this.#source.size : this.#source.length
    if (!(this.size <= DOCUMENT_BYTES_MAX))
      throw new DocumentError('a document is text, a Uint8Array or a Blob of up to 1 GiB')
    if (utf8(name).length > DOCUMENT_NAME_BYTES_MAX)
      throw new DocumentError(`the name of a document has up to ${DOCUMENT_NAME_BYTES_MAX} bytes`)
  }

  /** Uploads the content. Resolves with the salted hash when the node has stored everything. */
  async run(account: string): Promise<Uint8Array> {
    const [client, { name, onProgress }, size] = [this.#client, this.#document, this.size]
    const [suite, last] = [await client.suite(), lastPieceOf(size)]
    const hashes: Uint8Array[] = []
    for (let index = 1; index <= last; index++) {
      hashes.push(suite.hash(await this.#piece(index)))
      onProgress?.(index / last / 2)
    }
    // The salt comes from the system and not from the client's random source, which a program may have seeded.
    const manifest = encodeManifest({
      salt: systemRandom.bytes(32),
      size,
      hashes: concatBytes(...hashes),
      name,
    })
    await inTurn(client, async () => {
      const id = await this.#begin(account, manifest)
      for (let index = 1; index <= last; index++) {
        await ask(client, declared.putDocumentPiece, id, index, to0x(await this.#piece(index)))
        onProgress?.((last + index) / last / 2)
      }
    })
    return suite.hash(manifest)
  }

  /** Begins the upload on the node. Waits while other programs use all of the node's places for uploads. */
  async #begin(account: string, manifest: Uint8Array): Promise<string> {
    for (let count = 1; ; count++) {
      try {
        return await ask(this.#client, declared.beginDocument, account, to0x(manifest))
      } catch (error) {
        if (count === ATTEMPTS_MAX || !hasReason(error, 'tooManyUploads')) throw error
        await sleep(this.#client.timers, BUSY_MS)
      }
    }
  }

  async #piece(index: number): Promise<Uint8Array> {
    const piece = this.#source.slice(
      (index - 1) * PIECE_BYTES,
      Math.min(index * PIECE_BYTES, this.size),
    )
    return 'arrayBuffer' in piece ? new Uint8Array(await piece.arrayBuffer()) : piece
  }
}

function sourceOf(content: DocumentContent['content']): Uint8Array | DocumentSource {
  if (typeof content === 'string') return utf8(content)
  const members: object = Object(content)
  return 'size' in members && 'slice' in members ? content : bytesArgument(content, 'content')
}

export async function openContent(
  client: Client,
  { id, hash }: DocumentRecord,
): Promise<OpenDocument> {
  const suite = await client.suite()
  const read = async (index: number) =>
    fromHex(await ask(client, declared.getDocumentPiece, id, index))
  const wrong = (): Error => new DocumentError(`the node returns other bytes than those of ${id}`)
  const first = await read(0)
  const manifest = decodeManifest(first)
  if (manifest === undefined || to0x(suite.hash(first)) !== hash) throw wrong()
  return {
    name: manifest.name,
    size: manifest.size,
    salt: to0x(manifest.salt),
    async *pieces() {
      for (let index = 1; index <= lastPieceOf(manifest.size); index++) {
        const piece = await read(index)
        if (!isPieceOf(manifest, index, piece, suite)) throw wrong()
        yield piece
      }
    },
  }
}
