/**
 * The single entry point to the service of a member, for the web console and for commands. It passes calls to the agent, or to
 * another process that runs the service. If there is none, it runs the service itself. Every command loads this module, so it
 * imports heavy modules only when they are needed.
 * @module
 */
import { Buffer } from 'node:buffer'
import { createHash, randomUUID } from 'node:crypto'
import { existsSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { every, recordOf, SerialQueue, sleep, systemTimers } from '@bcos-ts/common/internal'
import { replaceFileAsync } from '@bcos-ts/common/internal/files'
import type { OpenDocument } from '@bcos-ts/sdk'
import { keepOwners, memberPath } from '@bcos-ts/shell/internal/client'
import { sealPieces, unlockMember } from '@bcos-ts/shell/internal/secrets'
import type { AnyCall, RunningService, ServiceCall, Vote } from './call.ts'
import { fail, refuse } from './errors.ts'
import type { Actor, ServiceInit } from './host.ts'
import { findService } from './local-port.ts'
import { inPrivateFolder, makePrivateFolder, OWNER_ONLY } from './store/files.ts'

const WATCH_MS = 5000
const HANDOVER_MS = 250
/** How often a call is repeated when the service moves to another process. The call's idempotency key makes that safe. */
const HANDOVERS_MAX = 40
/**
 * How often to poll for the agent's service. That gives the agent two minutes to open it, which is enough even on an
 * overloaded machine.
 */
const START_POLLS_MAX = 120_000 / HANDOVER_MS
const PATH_BYTES_MAX = 4096

/**
 * Refuses an upload that is just a file path in JSON. Some generated clients send that by mistake, and recipients would get the
 * path instead of the document.
 */
function assertNoPath(content: Uint8Array): void {
  if (
    content.length <= PATH_BYTES_MAX &&
    /^"(?:\/|[a-z]:\\\\)[^"\n]+"$/i.test(Buffer.from(content).toString())
  )
    fail('SERVICE_INVALID_REQUEST', 'the body is the path of a file, and not its content')
}

/**
 * Forwards calls to the member's service, in whichever process that runs. It connects at the first call, and again when
 * that process ends.
 */
export class ServiceGateway {
  readonly #init: ServiceInit
  readonly #hasThread: boolean
  #service: Promise<RunningService> | undefined
  /** Serialises opening and closing, so that a service opens only after the previous one has closed. */
  readonly #changes = new SerialQueue()
  /**
   * The last service that this process has run itself. A call that fails there is not retried, unlike one that fails
   * because the service has moved to another process.
   */
  #own: RunningService | undefined
  #remote: RunningService | undefined
  #isClosed = false
  #stopWatching: (() => void) | undefined

  /**
   * Creates the gateway without connecting. With `hasThread`, the service runs on a worker thread whenever this process
   * has to run it.
   */
  constructor(init: ServiceInit, { hasThread }: { readonly hasThread: boolean }) {
    this.#init = { ...init, folder: resolve(init.folder) }
    this.#hasThread = hasThread
  }

  /**
   * For long-running programs: keeps the service running in this process while no agent runs it, so that unfinished operations
   * continue without a request. Hands the service back when the agent returns. A service that has never run is not started.
   */
  watch(): void {
    const { folder, isRunByAgent } = this.#init
    const journal = memberPath(folder, 'journal')
    const address = memberPath(folder, 'serviceAddress')
    const poll = (): void => {
      const isWanted = isRunByAgent?.() !== true
      const hasEnded = this.#remote !== undefined && !existsSync(address)
      if (isWanted ? hasEnded : this.#own !== undefined) {
        this.#own = undefined
        this.#drop(this.#service)
      }
      // The error is ignored here, because the next request reports why the service does not start.
      if (isWanted && existsSync(journal)) this.#open().catch(() => {})
    }
    poll()
    this.#stopWatching = every(systemTimers, WATCH_MS, poll)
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
      const service = await opened
      try {
        return await service.answer(call)
      } catch (error) {
        const hasPassed = opened !== this.#service && service !== this.#own
        if (!hasPassed || count === HANDOVERS_MAX) throw error
        await sleep(systemTimers, HANDOVER_MS)
      }
    }
  }

  /**
   * Checks that a vote in the alliance may be cast. Resolves if the member has no approval rule, or if two people of
   * the rule have approved the vote. Otherwise it stores a request for their approval, and throws.
   */
  async assertVoteAllowed(actor: Actor, describe: () => Promise<Vote>): Promise<void> {
    const { mayHaveRule } = await import('./guards/votes.ts')
    // Call the service only if the member may have an approval rule. A member without one must be able to vote even while
    // its groups are stalled and the service cannot answer.
    if (await mayHaveRule(this.#init))
      await this.send({ name: 'requestVote', vote: await describe(), actor })
  }

  /**
   * Writes an uploaded document to a file, which stays until the operation that sends it has an outcome. Throws
   * `SERVICE_TOO_LARGE` above 1 GiB.
   */
  async storeUpload(
    content: AsyncIterable<Uint8Array>,
    announcedBytes: number,
  ): Promise<NonNullable<ServiceCall['upload']>> {
    const { DOCUMENT_BYTES_MAX } = await import('@bcos-ts/protocol/internal/documents')
    const assertSize = (size: number): void => {
      if (size > DOCUMENT_BYTES_MAX) refuse('documentTooLarge')
    }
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
    const cipher = await unlockMember(this.#init.folder)
    await this.#forOwner(async () => {
      makePrivateFolder(uploads)
      await replaceFileAsync(file, cipher ? sealPieces(cipher, counted()) : counted(), OWNER_ONLY)
    })
    return { file, digest: hash.digest('hex') }
  }

  /** Opens the answer of a route that returns a file: a document or a statement. */
  async openContent(call: ServiceCall): Promise<
    Pick<OpenDocument, 'name' | 'size'> & {
      pieces(): Iterable<Uint8Array> | AsyncIterable<Uint8Array>
    }
  > {
    if (call.name !== 'getStatementFile') return this.openDocument(call)
    const { statementFile, wholeStatement } = await import('./statements/files.ts')
    const statement = await wholeStatement(async (part) =>
      Object(await this.send({ ...call, input: { ...call.input, ...part } })),
    )
    const { name, text } = statementFile(statement, Object(call.input))
    return { name, size: Buffer.byteLength(text), pieces: () => [Buffer.from(text)] }
  }

  /** Opens the content for a call of `readDocument`. The content is streamed from the node. */
  async openDocument(call: ServiceCall): Promise<OpenDocument> {
    const { id } = recordOf(await this.send(call))
    const { openDocument } = await import('./open-document.ts')
    return openDocument(this.#init, String(call.input['group']), String(id))
  }

  #open(): Promise<RunningService> {
    if (this.#service !== undefined) return this.#service
    const drop = (): void => this.#drop(opening)
    const opening = this.#changes.run(() => this.#connect(drop))
    opening.catch(drop)
    return (this.#service = opening)
  }

  /**
   * Connects to the running service. If there is none, waits for the agent to start it, or starts it in this process if
   * no agent runs.
   */
  async #connect(onLost: () => void): Promise<RunningService> {
    const { folder, isRunByAgent } = this.#init
    this.#own = undefined
    this.#remote = undefined
    for (let polls = 0, tries = 0; polls < START_POLLS_MAX && tries < HANDOVERS_MAX;) {
      if (this.#isClosed) fail('SERVICE_UNAVAILABLE', 'the service has stopped')
      this.#remote = await findService(folder, onLost)
      if (this.#remote !== undefined) return this.#remote
      if (isRunByAgent?.() === true) {
        polls += 1
        // An agent that has not started yet may be waiting for the key manager. Unlock the member's keys here too, so that
        // the caller sees the key manager's error instead of a timeout.
        if (!existsSync(memberPath(folder, 'control'))) await unlockMember(folder)
        await this.#askAgent()
      } else {
        tries += 1
        this.#own = await this.#takeOver(onLost)
        if (this.#own !== undefined) return this.#own
      }
      await sleep(systemTimers, HANDOVER_MS)
    }
    return fail(
      'SERVICE_UNAVAILABLE',
      `another process is the service of ${folder}, and does not answer; if that lasts, restart the member`,
    )
  }

  /** Runs the service in this process. Resolves with `undefined` while another process has the journal open. */
  async #takeOver(onFailure: () => void): Promise<RunningService | undefined> {
    return this.#hasThread
      ? (await import('./open-thread.ts')).openThread(this.#init, onFailure)
      : (await import('./open.ts')).openHere(this.#init, onFailure)
  }

  /** Asks the agent to start the service, by creating the journal's folder, which the agent watches for. */
  async #askAgent(): Promise<void> {
    const journal = memberPath(this.#init.folder, 'journal')
    if (existsSync(journal)) return
    await this.#forOwner(async () => inPrivateFolder(journal, () => makePrivateFolder(journal)))
  }

  /**
   * Runs `write`, which creates files in the member's folder. If this process is root, the new files are then given to
   * the folder's owner, because the service runs as that user and could not read them otherwise.
   */
  async #forOwner(write: () => Promise<void>): Promise<void> {
    const { folder } = this.#init
    const isForeign = process.geteuid?.() === 0 && statSync(folder).uid !== 0
    const restoreOwners = isForeign
      ? keepOwners([folder], (text) => process.emitWarning(text))
      : undefined
    await write().finally(restoreOwners)
  }

  #drop(service: Promise<RunningService> | undefined): void {
    if (service === undefined || service !== this.#service) return
    this.#service = undefined
    this.#changes.run(async () => (await service).close()).catch(() => {})
  }
}
