/**
 * The service of one member. It answers calls, in whichever process it runs.
 * @module
 */
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { recordOf, systemClock } from '@bcos-ts/common/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import { WAIT_SECONDS } from './api/routes.ts'
import type { Api, Kind, Operation, RouteName } from './api/types.ts'
import { Cache } from './cache.ts'
import type { AnyCall, Greeting, ServiceCall, Vote } from './call.ts'
import type { Connection } from './chain/connection.ts'
import { Freshness } from './chain/freshness.ts'
import { findGroup } from './chain/group-names.ts'
import { Names } from './chain/names.ts'
import { Clearing } from './clearing/clearing.ts'
import { InheritedState } from './emergency/inherited-state.ts'
import { fail, refuse } from './errors.ts'
import type { GroupContext, GroupScope } from './group-context.ts'
import { AccessPolicyWatch } from './guards/access-policy-watch.ts'
import { handle, unlessFailed } from './handlers.ts'
import { type Actor, SERVICE_ACTOR } from './host.ts'
import { Lists } from './lists/lists.ts'
import { Marks } from './operations/marks.ts'
import { openMigratedJournal } from './operations/migrate-journal.ts'
import { OperationStore } from './operations/operation-store.ts'
import { type CheckedSubmission, Operations } from './operations/operations.ts'
import { isKind, mayTakeEffect } from './operations/record.ts'
import { checkedCall } from './requests/checked-call.ts'
import { makePrivateFolder, stampOf } from './store/files.ts'
import { below, type Journal } from './store/journal.ts'
import { isListRow } from './store/list-rows.ts'
import { Settings } from './store/settings.ts'
import { getTransfer } from './transfers/status.ts'

const RESUME_MS = 2000
/** The age at which an uploaded file that no operation uses counts as left over from a crash, and is deleted. */
const UPLOAD_MS = 86_400_000

/**
 * After a change of the root key, the member's new folder must first inherit the state of the previous one. Until then,
 * it refuses all single operations and these routes, which would wrongly report that an earlier payment or approval
 * rule does not exist.
 */
const NEEDS_INHERITED_STATE: ReadonlySet<RouteName> = new Set([
  'payMany',
  'checkList',
  'payList',
  'listOperations',
  'getOperation',
  'getApprovalRule',
])

/** The routes that can move money, in addition to those that submit a single operation. */
const PAYS: ReadonlySet<RouteName> = new Set(['payMany', 'payList', 'approveOperation'])

function isAboutRule({ store }: GroupContext, { name, input }: ServiceCall): boolean {
  if (name !== 'approveOperation') return name === 'setApprovalRule'
  const [id = ''] = String(input['id']).split('.')
  return store.get(id)?.kind === 'setApprovalRule'
}

export class Service {
  readonly #journal: Journal
  readonly #connection: Connection
  readonly #settings: Settings
  readonly #marks: Marks
  readonly #inherited: InheritedState
  readonly #watch: AccessPolicyWatch
  readonly #clearing: Clearing
  readonly #contexts: Cache<GroupContext>
  readonly #opened: GroupContext[] = []
  readonly #secretStamp: string
  #isClosed = false

  private constructor(journal: Journal, connection: Connection, settings: Settings, marks: Marks) {
    this.#journal = journal
    this.#connection = connection
    this.#settings = settings
    this.#marks = marks
    this.#secretStamp = stampOf(memberPath(connection.init.folder, 'serviceSecret'))
    this.#inherited = new InheritedState(connection, settings, marks)
    this.#watch = new AccessPolicyWatch(connection, settings, marks)
    this.#contexts = new Cache(connection.clock, Infinity)
    this.#clearing = new Clearing(connection, {
      contextOf: (number) => this.#contextOf(number),
      writesIn: async (number) => (await connection.group(number)).mayWrite(),
      assertCurrent: (context) => this.#assertCurrent(context),
    })
  }

  /**
   * Opens the service, or resolves with `undefined` while another process runs it for this folder. After `onFailure`, the caller
   * must close it and open a new one. Closing the service also closes `connection`.
   */
  static async open(
    connection: Connection,
    onFailure: (error: Error) => void,
  ): Promise<Service | undefined> {
    const { init } = connection
    const journal = await openMigratedJournal(memberPath(init.folder, 'journal'), onFailure)
    if (journal === undefined) return undefined
    try {
      const hasRun = await connection.keys.hasSecret()
      const settings = new Settings(init.folder, hasRun)
      if (!existsSync(settings.file)) {
        settings.change({ isNew: true })
        await journal.markAsOriginal()
      }
      const service = new Service(
        journal,
        connection,
        settings,
        new Marks(await connection.keys.secret()),
      )
      await service.#resume().catch((error: unknown) => {
        service.#watch.stop()
        service.#clearing.stop()
        throw error
      })
      return service
    } catch (error) {
      await journal.close()
      throw error
    }
  }

  /** Stops the service. Unfinished operations continue at the next start. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#watch.stop()
    this.#clearing.stop()
    for (const { operations, lists } of this.#opened)
      for (const part of [lists, operations]) part.stop()
    await this.#connection.close()
    await this.#journal.close()
  }

  /**
   * False if the service must be reopened: somebody has moved, removed or changed its journal, secret or settings, or a
   * group has moved to another node.
   */
  get isInPlace(): boolean {
    if (this.#connection.node.hasLostGroup) return false
    const secret = memberPath(this.#connection.init.folder, 'serviceSecret')
    return (
      this.#journal.isInPlace && this.#settings.isInPlace && stampOf(secret) === this.#secretStamp
    )
  }

  async answer(call: AnyCall): Promise<unknown> {
    if (call.name === 'greet') return this.#greet()
    if (call.name === 'requestVote') return this.#requestVote(call.vote, call.actor)
    if (call.name === 'reviewGuards') return this.#watch.review(call.code)
    return call.name === 'takeOverGuards'
      ? this.#inherited.takeOver(call.guards)
      : this.#answerRoute(call.isUnchecked ? checkedCall(call) : call)
  }

  /**
   * Answers the first call of a command that has just connected. It drops the caches, so that this command sees what
   * the previous command has changed.
   */
  #greet(): Greeting {
    this.#connection.refresh()
    for (const { group, names } of this.#opened) {
      group.refresh()
      names.refresh()
    }
    return { isReady: true }
  }

  /**
   * Throws unless two people have approved this member's vote in the alliance. Approval rules are set per group, but a
   * vote concerns the whole member, so every group's rule must allow it. If several rules name the same people, these
   * are asked only once.
   */
  async #requestVote(vote: Vote, actor: Actor): Promise<void> {
    await this.#watch.assertNewest(actor)
    if (Object.keys(this.#settings.content.approvalRules).length === 0) return
    const asked = new Set<string>()
    const waiting: string[] = []
    const approved: (readonly [Operations, id: string])[] = []
    for (const { number, name } of await this.#connection.hostedGroups()) {
      const rule = this.#settings.content.approvalRules[number]
      const people = rule?.people
        .map(({ credential }) => credential)
        .toSorted()
        .join()
      if (people === undefined || asked.has(people)) continue
      asked.add(people)
      const { operations } = await this.#contextOf(number)
      const { id, state } = await operations.requestVote(vote, actor)
      if (state === 'succeeded') approved.push([operations, id])
      else waiting.push(name)
    }
    if (asked.size === 0)
      fail(
        'SERVICE_UNAVAILABLE',
        'no group with an approval rule runs, so no second person can approve this vote; cast it with "bcos-ts approve"',
      )
    if (waiting.length > 0) refuse('voteAwaits', { groups: waiting.join(' and ') })
    if (!vote.isRepeatable)
      await Promise.all(approved.map(([operations, id]) => operations.noteCast(id)))
  }

  async #answerRoute(call: ServiceCall): Promise<unknown> {
    const { name, actor, input } = call
    // A listing must show the current names of members and groups, so drop the cached answers of the agent. Other routes use
    // the cache.
    if (name.startsWith('list')) this.#connection.refresh()
    if (name === 'getMember') return this.#member(actor)
    const { number } = await this.#connection.groupNamed(String(input['group']))
    const context = await this.#contextOf(number)
    if (this.#inherited.isUnchecked && (isKind(name) || NEEDS_INHERITED_STATE.has(name)))
      await this.#inherited.check(context.group)
    if (Object.keys(this.#settings.content.approvalRules).length > 0)
      await context.operations.findLinkedGroups()
    const isRuleChange = isAboutRule(context, call)
    // Refuse writes while the access policy (users and approval rules) may be an old copy. A change of the approval rule is
    // exempt, because the folder's owner may have to correct the rule before confirming the policy.
    if (!isRuleChange && (isKind(name) || PAYS.has(name))) await this.#watch.assertNewest(actor)
    const answer = await (isKind(name)
      ? this.#submit(
          name,
          context,
          name === 'endTransfer' ? await this.#asEnding(number, call) : call,
        )
      : handle(name, context, call))
    if (isRuleChange) await this.#watch.noteChange()
    if (['linkAsset', 'endTransfer'].includes(String(recordOf(answer)['kind'])))
      this.#clearing.wake()
    return answer
  }

  /** Prepares a request by which the issuer's people end a transfer between groups by hand. All such requests share a key. */
  async #asEnding(group: number, call: ServiceCall): Promise<ServiceCall> {
    const transfer = String(call.input['transfer']).toLowerCase()
    const { deliveredBy } = call.input
    const delivery = typeof deliveredBy === 'string' ? deliveredBy.toLowerCase() : undefined
    const key = await this.#clearing.handOver(group, transfer, delivery)
    return { ...call, key, input: { ...call.input, transfer } }
  }

  /**
   * Throws unless the service may make payments that no user has requested, such as delivering a transfer between
   * groups. That needs the newest access policy, a node that is not behind, and a journal that has caught up with the
   * chain.
   */
  async #assertCurrent({ group, freshness, operations }: GroupContext): Promise<void> {
    if (this.#inherited.isUnchecked) await this.#inherited.check(group)
    await this.#watch.assertNewest(SERVICE_ACTOR)
    await freshness.assertCurrent()
    await operations.scanner.height()
  }

  async #submit(name: Kind, context: GroupContext, call: ServiceCall): Promise<Operation> {
    const { group: _, wait, retry, ...request } = call.input
    const submission = {
      kind: name,
      actor: call.actor,
      upload: call.upload,
      knownActors: call.knownActors,
      isReset: call.isReset,
      key: call.key ?? '',
      request: Object(request),
      isRetry: retry === true,
    }
    let checked: CheckedSubmission
    try {
      checked = await context.operations.check(submission)
      // Only a batch begins a row, because it has compared the row with the earlier payments.
      if (isListRow(submission) && !mayTakeEffect(context.store.get(checked.id)))
        refuse('forOperator', {
          message:
            'keys of this form belong to the rows of payment lists; pay the whole list, or choose another key',
        })
      await checked.start()
    } finally {
      this.#dropUpload(context, call)
    }
    const seconds = Number(wait ?? WAIT_SECONDS)
    const operation = await context.operations.outcome(checked.id, seconds, checked.digest)
    // A new folder cannot finish checking for a predecessor until its first write has registered an account. So repeat the
    // check now, which clears `isNew` in the settings. If it fails, the next request reports the error.
    if (this.#inherited.isUnchecked) await this.#inherited.check(context.group).catch(() => {})
    return unlessFailed(operation)
  }

  #dropUpload({ store, operations }: GroupContext, { upload, key = '' }: ServiceCall): void {
    // Keep the uploaded file if this service has closed, because the caller will repeat its call when the service has
    // reopened.
    if (upload === undefined || this.#isClosed) return
    if (store.get(operations.idOf(key))?.payload?.upload === upload.file) return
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
      const hostedGroups = async (): Promise<readonly number[]> => {
        this.#connection.refresh()
        return (await this.#connection.hostedGroups()).map((one) => one.number)
      }
      await settings.noteGroups(hostedGroups)
      const otherScope = async (text: string): Promise<GroupContext | undefined> => {
        const other = findGroup(await this.#connection.hostedGroups(), text)
        return other && this.#contextOf(other.number)
      }
      const scope: GroupScope = {
        group,
        names: new Names(group, settings),
        otherScope,
        followChain: async () => operations.scanner.height(),
        isReturned: async (id) => (await getTransfer(context, id, 0)).state === 'returned',
        waitingRows: (folded) => lists.waitingRows(folded),
      }
      const store = await OperationStore.open(this.#journal, number, this.#connection.timeOfDay)
      if (this.#isClosed) fail('SERVICE_UNAVAILABLE', 'the service has stopped')
      const { timers, init } = this.#connection
      const assertNewestPolicy = (): Promise<void> => this.#watch.assertNewest()
      const operations: Operations = new Operations({
        scope,
        store,
        marks,
        settings,
        hostedGroups,
        assertNewestPolicy,
        checkLinks: (request) => this.#clearing.check(context, request),
        claimStock: (record) => this.#clearing.claimStock(context, record),
        timers,
      })
      const parts = { ...scope, store, operations, journal: this.#journal }
      const lists: Lists = new Lists({
        ...parts,
        timers,
        hasThreads: init.parts?.time === undefined,
      })
      const problemOf = (transfer: string) => this.#clearing.problemOf(number, transfer)
      const context: GroupContext = {
        ...parts,
        lists,
        problemOf,
        linkStops: () => this.#clearing.stopsIn(context),
        freshness: new Freshness(group, timers),
      }
      this.#opened.push(context)
      await lists.resume()
      return context
    })
  }

  /** Opens the groups with unfinished operations, as soon as the node answers. */
  async #resume(): Promise<void> {
    const groups = new Set<number>()
    for (const prefix of ['unfinished/', 'unfinishedBatch/'])
      for await (const [key] of this.#journal.entries(below(prefix)))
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
