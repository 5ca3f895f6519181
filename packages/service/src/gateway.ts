/**
 * The one entrance to the service of a member, for the web console and for commands. It runs the service, or passes the calls to the
 * process that does.
 * @module
 */
import { Buffer } from 'node:buffer'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { every, isBcosError, recordOf, sleep, systemTimers } from '@bcos-ts/common'
import { SerialQueue } from '@bcos-ts/common/internal'
import { replaceFileAsync } from '@bcos-ts/common/internal/files'
import { Thread } from '@bcos-ts/common/threads'
import { DOCUMENT_BYTES_MAX } from '@bcos-ts/protocol/internal/documents'
import { Client, Documents, type OpenDocument } from '@bcos-ts/sdk'
import { localTransport } from '@bcos-ts/sdk/internal'
import { localTokenOf, memberPath } from '@bcos-ts/shell/internal'
import { findGroup } from './business/group-names.ts'
import type { AnyCall, RunningService, ServiceCall, Vote } from './call.ts'
import { fail } from './errors.ts'
import type { Actor, ServiceInit } from './host.ts'
import { remoteService } from './local-port.ts'
import type { ServiceThread, ThreadOwner } from './service-thread.ts'
import { statementFile, wholeStatement } from './statements/files.ts'
import { makePrivateFolder, OWNER_ONLY } from './store/files.ts'
import { Settings } from './store/settings.ts'

const WATCH_MS = 5000
const HANDOVER_MS = 250
/** How often a call is repeated when the service passes to another process. Its idempotency key makes that safe. */
const HANDOVERS_MAX = 40
const YOUNG_MIB = 16
const PATH_BYTES_MAX = 4096

/** Some generated clients send a file as its path in JSON. Recipients would get that instead of the invoice. */
function assertNoPath(content: Uint8Array): void {
  if (
    content.length <= PATH_BYTES_MAX &&
    /^"(?:\/|[a-z]:\\\\)[^"\n]+"$/i.test(Buffer.from(content).toString())
  )
    fail('SERVICE_INVALID_REQUEST', 'the body is the path of a file, and not its content')
}

const assertSize = (size: number): void => {
  if (size > DOCUMENT_BYTES_MAX) fail('SERVICE_TOO_LARGE', 'a document can have 1 GiB')
}

/** Opens the service at the first call, and takes it over when the process that runs it ends. */
export class ServiceGateway {
  readonly #init: ServiceInit
  readonly #hasThread: boolean
  #service: Promise<RunningService> | undefined
  /** A service opens only after the one before it has closed. */
  readonly #changes = new SerialQueue()
  #isRemote = false
  #isClosed = false
  #stopWatching: (() => void) | undefined

  /** The service starts with the first call. */
  constructor(init: ServiceInit, { hasThread }: { readonly hasThread: boolean }) {
    this.#init = { ...init, folder: resolve(init.folder) }
    this.#hasThread = hasThread
  }

  /** Keeps a service running that has ever run, so that its unfinished operations continue without a request. */
  watch(): void {
    const journal = memberPath(this.#init.folder, 'journal')
    const address = memberPath(this.#init.folder, 'serviceAddress')
    const look = (): void => {
      if (this.#isRemote && !existsSync(address)) this.#drop(this.#service)
      // The next request reports why it does not start.
      if (existsSync(journal)) this.#open().catch(() => {})
    }
    look()
    this.#stopWatching = every(systemTimers, WATCH_MS, look)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopWatching?.()
    this.#drop(this.#service)
    await this.#changes.settled()
  }

  async send(call: AnyCall): Promise<unknown> {
    for (let count = 0; ; count++) {
      const opened = this.#open()
      try {
        return await (await opened).answer(call)
      } catch (error) {
        const hasPassed = this.#isRemote && opened !== this.#service
        if (!hasPassed || count === HANDOVERS_MAX) throw error
        await sleep(systemTimers, HANDOVER_MS)
      }
    }
  }

  /** Resolves if the member has no approval rule, or two of its people have allowed the vote. Otherwise it asks them, and throws. */
  async assertVoteAllowed(actor: Actor, describe: () => Promise<Vote>): Promise<void> {
    const { folder } = this.#init
    // Without a rule, a member votes also while its groups stand still, and the service cannot answer.
    const { content } = new Settings(folder, existsSync(memberPath(folder, 'serviceSecret')))
    if (Object.keys(content.approvalRules).length > 0)
      await this.send({ name: 'requestVote', vote: await describe(), actor })
  }

  /** Keeps the content of a document until its operation has an outcome. Throws `SERVICE_TOO_LARGE`. */
  async storeUpload(
    content: AsyncIterable<Uint8Array>,
    announcedBytes: number,
  ): Promise<NonNullable<ServiceCall['upload']>> {
    assertSize(announcedBytes)
    const uploads = memberPath(this.#init.folder, 'uploads')
    const [file, hash] = [join(uploads, randomUUID()), createHash('sha256')]
    async function* counted(): AsyncGenerator<Uint8Array> {
      let size = 0
      for await (const piece of content) {
        if (piece.length === announcedBytes) assertNoPath(piece)
        assertSize((size += piece.length))
        hash.update(piece)
        yield piece
      }
    }
    makePrivateFolder(uploads)
    await replaceFileAsync(file, counted(), OWNER_ONLY)
    return { file, digest: hash.digest('hex') }
  }

  /** The answer of a route that gives a file. */
  async openContent(call: ServiceCall): Promise<
    Pick<OpenDocument, 'name' | 'size'> & {
      pieces(): Iterable<Uint8Array> | AsyncIterable<Uint8Array>
    }
  > {
    if (call.name !== 'getStatementFile') return this.openDocument(call)
    const statement = await wholeStatement(async (part) =>
      Object(await this.send({ ...call, input: { ...call.input, ...part } })),
    )
    const { name, text } = statementFile(statement, Object(call.input))
    return { name, size: Buffer.byteLength(text), pieces: () => [Buffer.from(text)] }
  }

  /** The content for a call of `readDocument`. It comes from the node, piece by piece. */
  async openDocument(call: ServiceCall): Promise<OpenDocument> {
    const { id } = recordOf(await this.send(call))
    const { nodeUrl: url, nodeFolder, host } = this.#init
    const groupId = findGroup(await host.groups(), String(call.input['group']))?.number ?? 0
    const client = new Client({
      transport: localTransport({ url, getToken: localTokenOf(nodeFolder) }),
      groupId,
    })
    return new Documents({ client }).open(String(id)).catch((error: unknown) => {
      if (isBcosError(error, 'SDK_RPC_ERROR')) fail('SERVICE_REFUSED', error.message)
      throw error
    })
  }

  #open(): Promise<RunningService> {
    if (this.#isClosed)
      return Promise.resolve().then(() => fail('SERVICE_UNAVAILABLE', 'the service has stopped'))
    if (this.#service !== undefined) return this.#service
    const drop = (): void => this.#drop(opening)
    const opening = this.#changes.run(async () => {
      this.#isRemote = false
      const own = this.#hasThread
        ? await this.#openThread(drop)
        : await (await import('./open.ts')).openHere(this.#init, drop)
      this.#isRemote = own === undefined
      return own ?? remoteService(this.#init.folder, drop)
    })
    opening.catch(drop)
    return (this.#service = opening)
  }

  #drop(service: Promise<RunningService> | undefined): void {
    if (service === undefined || service !== this.#service) return
    this.#service = undefined
    this.#changes.run(async () => (await service).close()).catch(() => {})
  }

  async #openThread(onFailure: () => void): Promise<RunningService | undefined> {
    const { host, folder, nodeUrl, nodeFolder } = this.#init
    const data = { folder, nodeUrl, nodeFolder }
    const offers: ThreadOwner = {
      members: () => host.members(),
      groups: () => host.groups(),
      register: (init) => host.register(init),
      backUp: () => host.backUp(),
      keepKey: (file) => host.keepKey(file),
      failed: onFailure,
    }
    const entry = new URL('./service-thread.js', import.meta.url)
    const thread = new Thread<ServiceThread>({
      entry,
      name: 'service',
      data,
      offers,
      onLost: onFailure,
      youngMiB: YOUNG_MIB,
    })
    let isOpen = false
    try {
      isOpen = await thread.call('open')
      return isOpen
        ? { answer: (call) => thread.call('answer', call), close: () => thread.stop() }
        : undefined
    } finally {
      if (!isOpen) await thread.stop()
    }
  }
}
