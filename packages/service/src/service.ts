/**
 * The service of one member. It answers checked calls, on whichever thread it runs.
 * @module
 */
import { readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { systemClock } from '@bcos-ts/common'
import { memberPath } from '@bcos-ts/shell/internal'
import { WAIT_SECONDS } from './api/routes.ts'
import type { Api, Kind, Operation, RouteName } from './api/types.ts'
import type { Scope } from './business/action.ts'
import { auditedAsset, listAssets, listBalances } from './business/balances.ts'
import { Connection } from './business/connection.ts'
import { query } from './business/contracts.ts'
import { findDocument, listDocuments, shownDocument } from './business/documents.ts'
import { Names } from './business/names.ts'
import { listOffers } from './business/offers.ts'
import { getEvidence, listPayments } from './business/payments.ts'
import { getReceivable, listReceivables } from './business/receivables.ts'
import { Cache } from './cache.ts'
import type { ServiceCall } from './call.ts'
import { fail, ServiceError } from './errors.ts'
import type { Actor, ServiceInit } from './host.ts'
import { shownRule } from './operations/approval.ts'
import { payMany } from './operations/batch.ts'
import { Marks } from './operations/marks.ts'
import { listMessages } from './operations/messages.ts'
import { OperationStore } from './operations/operation-store.ts'
import { type CheckedSubmission, Operations } from './operations/operations.ts'
import { isKind } from './operations/record.ts'
import { makePrivateFolder } from './store/files.ts'
import { below, Journal } from './store/journal.ts'
import { Settings } from './store/settings.ts'

const LIMIT_DEFAULT = 50
const RESUME_MS = 2000
/** An upload that no operation has taken within this time was left by a crash. */
const UPLOAD_MS = 86_400_000

/** What the routes of one group use. */
interface GroupContext extends Scope {
  readonly store: OperationStore
  readonly operations: Operations
}

/** The routes that are not exactly one operation. */
type Handlers = {
  readonly [TName in Exclude<RouteName, Kind | 'getMember'>]: (
    context: GroupContext,
    input: Api[TName][0],
    actor: Actor,
  ) => Promise<Api[TName][1]>
}

function before(cursor: string | undefined): number {
  if (cursor === undefined) return Infinity
  return /^\d{1,9}$/.test(cursor)
    ? Number(cursor)
    : fail('SERVICE_INVALID_REQUEST', 'cursor: it is not from this list')
}

/** A caller that ignores the state must not take a failure for a success. */
function unlessFailed(operation: Operation): Operation {
  const { outcome, state, problem } = operation
  if (outcome === 'unknown' || state === 'succeeded') return operation
  throw new ServiceError(problem?.code ?? 'SERVICE_REFUSED', problem?.message ?? state, operation)
}

const getDocument: Handlers['getDocument'] = async ({ group }, { document }) =>
  shownDocument(group, await findDocument(group, document))

const HANDLERS: Handlers = {
  payMany: ({ operations }, batch, actor) =>
    payMany(operations, batch, {
      actor,
      isRetry: batch.retry === true,
      wait: batch.wait ?? WAIT_SECONDS,
    }),
  listParties: async ({ group }) => ({ items: await group.parties.list() }),
  listAssets,
  getAsset: async ({ group, names }, { asset }) => auditedAsset(group, await names.asset(asset)),
  listBalances: (context, { asset }) => listBalances(context, asset),
  listPayments: (context, { cursor, limit = LIMIT_DEFAULT, all, transaction }) =>
    listPayments(context, { cursor, limit, all, transaction: transaction?.toLowerCase() }),
  listDocuments: ({ group }, { cursor, limit = LIMIT_DEFAULT }) =>
    listDocuments(group, before(cursor), limit),
  getDocument,
  readDocument: getDocument,
  listReceivables: ({ group }, { cursor, limit = LIMIT_DEFAULT }) =>
    listReceivables(group, before(cursor), limit),
  getReceivable: ({ group }, { receivable }) => getReceivable(group, receivable),
  listOffers,
  query,
  getEvidence: (context, { transaction, disclose = false }) =>
    getEvidence(context, transaction.toLowerCase(), disclose),
  listOperations: ({ operations }, { limit = LIMIT_DEFAULT, ...filter }) =>
    operations.list({ ...filter, limit }),
  getOperation: async ({ operations, store }, { id, wait = 0 }) => {
    if (store.get(id) === undefined) await operations.scanner.scan()
    return operations.outcome(id, wait)
  },
  approveOperation: async ({ operations }, { id, wait = WAIT_SECONDS }, actor) => {
    await operations.decide(id, actor, true)
    return unlessFailed(await operations.outcome(id, wait))
  },
  declineOperation: async ({ operations }, { id }, actor) => {
    await operations.decide(id, actor, false)
    return operations.outcome(id, 0)
  },
  getApprovalRule: async ({ operations }) => shownRule(operations.rule),
  listMessages: async (context, { cursor }) =>
    listMessages(context, context.store, await context.operations.scanner.scan(), cursor),
}

export class Service {
  readonly #journal: Journal
  readonly #connection: Connection
  readonly #settings: Settings
  readonly #marks: Marks
  readonly #contexts: Cache<GroupContext>
  readonly #opened: GroupContext[] = []
  #isClosed = false

  private constructor(journal: Journal, connection: Connection, settings: Settings, marks: Marks) {
    this.#journal = journal
    this.#connection = connection
    this.#settings = settings
    this.#marks = marks
    this.#contexts = new Cache(connection.clock, Infinity)
  }

  /** `undefined` while another process is the service of this folder. After `onFailure`, close it and open it again. */
  static async open(
    init: ServiceInit,
    onFailure: (error: Error) => void,
  ): Promise<Service | undefined> {
    const journal = await Journal.open(memberPath(init.folder, 'journal'), onFailure)
    if (journal === undefined) return undefined
    const connection = new Connection(init, 'websocket')
    try {
      const hasRun = await connection.keys.hasSecret()
      const settings = new Settings(init.folder, hasRun)
      if (!hasRun) settings.change({})
      const service = new Service(
        journal,
        connection,
        settings,
        new Marks(await connection.keys.secret()),
      )
      await service.#resume()
      return service
    } catch (error) {
      await Promise.all([connection.close(), journal.close()])
      throw error
    }
  }

  /** Unfinished operations continue at the next start. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const { operations } of this.#opened) operations.stop()
    await this.#connection.close()
    await this.#journal.close()
  }

  async answer(call: ServiceCall): Promise<unknown> {
    const { name, actor, input } = call
    // Operations share what the agent has said a moment ago. A list shows the present names.
    if (name.startsWith('list')) this.#connection.refresh()
    if (name === 'getMember') return this.#member(actor)
    const { group, wait, retry, ...request } = input
    const context = await this.#contextOf((await this.#connection.groupNamed(String(group))).number)
    // The gateway has checked the input with the schemas of this route.
    if (!isKind(name)) return Reflect.apply(HANDLERS[name], undefined, [context, input, actor])
    const submission = {
      kind: name,
      actor,
      upload: call.upload,
      knownActors: call.knownActors,
      key: call.key ?? '',
      request: Object(request),
      isRetry: retry === true,
    }
    let checked: CheckedSubmission
    try {
      checked = await context.operations.check(submission)
      await checked.start()
    } finally {
      this.#dropUpload(context, call)
    }
    const seconds = Number(wait ?? WAIT_SECONDS)
    return unlessFailed(await context.operations.outcome(checked.id, seconds, checked.digest))
  }

  #dropUpload({ store, group }: GroupContext, { upload, key = '' }: ServiceCall): void {
    if (
      upload === undefined ||
      store.get(this.#marks.idOf(group.number, key))?.payload?.upload === upload.file
    )
      return
    rmSync(upload.file, { force: true })
  }

  async #member({ name: user }: Actor): Promise<Api['getMember'][1]> {
    const self = (await this.#connection.members()).find(({ isSelf }) => isSelf)
    return {
      name: self?.name ?? '',
      displayName: self?.displayName ?? '',
      user,
      groups: await this.#connection.hostedGroups(),
    }
  }

  #contextOf(number: number): Promise<GroupContext> {
    return this.#contexts.get(String(number), async () => {
      const group = await this.#connection.group(number)
      const [settings, marks] = [this.#settings, this.#marks]
      const scope = { group, names: new Names(group, settings) }
      const store = await OperationStore.open(this.#journal, number, this.#connection.timeOfDay)
      if (this.#isClosed) fail('SERVICE_UNAVAILABLE', 'the service has stopped')
      const context = {
        ...scope,
        store,
        operations: new Operations({
          scope,
          store,
          marks,
          settings,
          timers: this.#connection.timers,
        }),
      }
      this.#opened.push(context)
      return context
    })
  }

  /** Opens the groups with unfinished operations, as soon as the node answers. */
  async #resume(): Promise<void> {
    const groups = new Set<number>()
    for await (const [key] of this.#journal.entries(below('unfinished/')))
      groups.add(Number(key.split('/')[1]))
    const open = (number: number): void => {
      if (!this.#isClosed)
        this.#contextOf(number).catch(() =>
          this.#connection.timers.after(RESUME_MS, () => open(number)),
        )
    }
    for (const number of groups) open(number)
    const uploads = memberPath(this.#connection.init.folder, 'uploads')
    makePrivateFolder(uploads)
    for (const file of groups.size > 0
      ? []
      : readdirSync(uploads).map((name) => join(uploads, name))) {
      if (
        systemClock.nowMs() - (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) >
        UPLOAD_MS
      )
        rmSync(file, { force: true })
    }
  }
}
