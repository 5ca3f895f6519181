/**
 * The entry point for all writes in one group. It handles idempotency keys, approval by a second person, and the wait for an
 * outcome.
 * @module
 */
import { KeyedQueue, messageOf, sleep } from '@bcos-ts/common/internal'
import type { Kind, Operation, Page } from '../api/types.ts'
import type { Vote } from '../call.ts'
import { groupsWithLinkAccount } from '../chain/links.ts'
import { fail, problemOf, refuse, ServiceError } from '../errors.ts'
import { type Actor, LINK_ACCOUNT, SERVICE_ACTOR } from '../host.ts'
import { explain, type Explanation } from '../refusals/reasons.ts'
import { bareKey, digestOf, spellingsOf } from '../store/request-identity.ts'
import type { StoredRule } from '../store/settings.ts'
import { waitFor } from '../wait.ts'
import { allowanceFor, isListed } from './approval.ts'
import {
  approvalOf,
  assertMayDecide,
  type Decision,
  declined,
  isStillApproved,
  lapsed,
} from './decisions.ts'
import { type ListingQuery, pageOfRecords } from './listing.ts'
import {
  type Ending,
  isFinished,
  mayTakeEffect,
  type OperationRecord,
  shownOperation,
} from './record.ts'
import { Runner, type RunnerParts } from './runner.ts'
import { Scanner } from './scanner.ts'
import { Slices } from './slices.ts'
import {
  hasForeignEnding,
  type NewOperation,
  type OperationEvent,
  type Requested,
  step,
} from './step.ts'
import { type Resolved, resolveSubmission, type Submission } from './submission.ts'

const UNFINISHED_MAX = 10_000
const [CATCH_UP_TRIES, CATCH_UP_MS] = [50, 100]
/** How long after its request an approved vote in the alliance can still be cast. */
const VOTE_MS = 7 * 86_400_000

export interface CheckedSubmission extends Pick<OperationRecord, 'id' | 'digest'> {
  /**
   * Stores the operation unless its idempotency key is known, and resolves when that is durable. Throws
   * `SERVICE_KEY_REUSED` if the key has another request, and `SERVICE_BUSY` if the caller has too many unfinished ones.
   */
  start(): Promise<void>
}

interface OperationsParts extends Omit<RunnerParts, 'scanner'> {
  readonly hostedGroups: () => Promise<readonly number[]>
  /** Throws if a request would spend money reserved for transfers between groups, or use a route that we have stopped. */
  readonly checkLinks: (
    request: Pick<OperationRecord, 'kind' | 'terms' | 'payload'>,
  ) => Promise<void>
}

export class Operations {
  readonly scanner: Scanner
  readonly #parts: OperationsParts
  readonly #runner: Runner
  readonly #slices = new Slices()
  readonly #ruleChanges = new KeyedQueue()
  #linkedGroups: readonly number[] = []

  /** Resumes the operations that were unfinished when the service last stopped. */
  constructor(parts: OperationsParts) {
    this.#parts = parts
    this.scanner = new Scanner(parts)
    this.#runner = new Runner({ ...parts, scanner: this.scanner })
    // Resume the signed transactions first, because the proofs of later hidden payments depend on the balance they leave.
    for (const state of ['sent', 'preparing'])
      for (const record of parts.store.unfinished())
        if (record.state === state) this.#runner.start(record.id)
  }

  stop(): void {
    this.#runner.stop()
  }

  /**
   * The approval rule of the group. An issuer's linked group without a rule has the people of another linked group's rule,
   * because money that one person makes here would be delivered there without an approval.
   */
  get rule(): StoredRule | undefined {
    const { settings, scope } = this.#parts
    const linked = this.#linkedGroups.map((number) => settings.ruleOf(number)).find(Boolean)
    return settings.ruleOf(scope.group.number) ?? (linked && { ...linked, limits: [] })
  }

  /** Finds the groups that share their approval rule with this one. Call this before a request that depends on the rule. */
  async findLinkedGroups(): Promise<void> {
    const { group } = this.#parts.scope
    if (this.rule !== undefined || !group.keys.accountNames().includes(LINK_ACCOUNT)) return
    const linked = groupsWithLinkAccount(await group.parties.self())
    if (linked.includes(group.number)) this.#linkedGroups = linked
  }

  /** Validates a request without starting it. Throws `SERVICE_KEY_REUSED`, or the error of an invalid request. */
  async check(submission: Submission): Promise<CheckedSubmission> {
    const { store } = this.#parts
    const { kind, key, request, upload } = submission
    const digest = digestOf(kind, request, upload?.digest)
    let id = this.idOf(key)
    const isNeeded = (): boolean => this.#isNeeded(store.get(id), digest, submission.isRetry)
    const height = isNeeded() ? this.scanner.height() : undefined
    if (height instanceof Promise) {
      await height
      // Look the id up again: the chain scan may have found this key's operation, in another spelling or under an older
      // secret.
      id = this.idOf(key)
    }
    const checked = isNeeded()
      ? await this.#resolve(submission).catch(async (error: unknown) => {
          // After a restore, the request may fail its check only because it has already taken effect. Scan the chain to find
          // out.
          await this.scanner.scan()
          if (isNeeded()) throw error
        })
      : undefined
    const accept = async (): Promise<void> => {
      if (checked !== undefined && isNeeded())
        await this.#accept(submission, checked, { id, digest })
      else if (submission.isRetry) this.#runner.start(id)
    }
    const start = async (): Promise<void> => {
      await this.#slices.enter()
      await (kind === 'setApprovalRule' ? this.#ruleChanges.run('', 1, accept) : accept())
      await store.durable()
    }
    return { id, digest, start }
  }

  /**
   * Validates a row of an approved payment list, and returns a function that stores its operation without a further
   * approval. Call that function only while the row's idempotency key has no operation that may take effect.
   */
  async checkRow(
    row: Pick<Submission, 'kind' | 'key' | 'request' | 'auditor' | 'list'>,
    {
      requestedBy,
      approvedBy,
      counted,
    }: Pick<OperationRecord, 'requestedBy' | 'approvedBy' | 'counted'>,
  ): Promise<() => Promise<void>> {
    const { kind, key, request } = row
    await this.scanner.height()
    const { terms } = await this.#resolve(row)
    await this.#slices.enter()
    return () => {
      const digest = digestOf(kind, request, undefined)
      const operation = { id: this.idOf(key), key, digest, kind, terms, counted }
      const actor = { name: requestedBy, credential: '', isPerson: false }
      return this.#request(operation, { actor, needsApproval: false, approvedBy })
    }
  }

  /** Throws `SERVICE_REFUSED` if this payment would spend money that is reserved for open transfers between groups. */
  assertUnreserved(terms: OperationRecord['terms']): Promise<void> {
    return this.#parts.checkLinks({ kind: 'pay', terms })
  }

  /**
   * Stores an operation that no user has requested, such as the payout of a transfer between groups, unless its key has
   * one that may take effect. The operation can be read from the store at once, before it is durable.
   */
  order(
    own: Pick<OperationRecord, 'key' | 'terms' | 'counted'> & { readonly kind: Kind },
  ): Promise<void> {
    const operation = { ...own, id: this.idOf(own.key), digest: own.kind }
    return this.#request(operation, { actor: SERVICE_ACTOR, needsApproval: false })
  }

  /** Stores an operation without a transaction, which only asks a second person to approve a vote or a payment list. */
  requestConsent(
    asked: Pick<OperationRecord, 'id' | 'kind' | 'digest' | 'terms'>,
    actor: Actor,
  ): Promise<void> {
    return this.#request({ ...asked, key: '' }, { actor, needsApproval: true })
  }

  /** Declines a pending approval of a vote or payment list, or cancels the payout of a transfer between groups. */
  async withdraw(id: string, cause: string | Explanation): Promise<void> {
    const record = this.#parts.store.getUnfinished(id)
    if (record !== undefined) await this.#end(record, declined(cause), Infinity)
  }

  /**
   * Returns an operation after waiting up to `waitSeconds` for its outcome. Does not wait for an approval. With `digest`, it throws
   * `SERVICE_KEY_REUSED` if the chain shows another request under the same key.
   */
  async outcome(id: string, waitSeconds: number, digest?: string): Promise<Operation> {
    const { store, timers } = this.#parts
    if (this.#get(id).block !== undefined) await this.scanner.seenBlocks.assertNoneLost()
    if (this.#hasForeignEnding(this.#get(id))) await this.checkEndings([id], 'all')
    const first = this.#get(id)
    const mustWait = !isFinished(first) && first.state !== 'awaitingApproval' && waitSeconds > 0
    const finished = mustWait
      ? await waitFor<OperationRecord>(timers, 1000 * waitSeconds, (done) =>
          store.whenFinished(id, done),
        )
      : undefined
    const record = finished ?? this.#get(id)
    if (!isFinished(first) && this.#hasForeignEnding(record))
      return this.outcome(id, waitSeconds, digest)
    if (finished === undefined) await store.durable()
    if (digest !== undefined) this.#isNeeded(record, digest, false)
    return shownOperation(record)
  }

  /**
   * Call this before reporting that operations had no effect. If the journal is a copy or replaces a lost one, its
   * predecessor may have signed a retry, so this reopens such operations to cancel them on the chain, and resolves with
   * their ids. Listings pass `rebuilt` to check only outcomes that were read from the chain. Otherwise a moved folder
   * would send a cancellation for every past failure.
   */
  async checkEndings(
    ids: readonly string[],
    which: 'all' | 'rebuilt',
  ): Promise<ReadonlySet<string>> {
    const { store } = this.#parts
    const unconfirmed = ids
      .flatMap((id) => store.get(id) ?? [])
      .filter((one) => this.#hasForeignEnding(one) && (which === 'all' || one.journal === ''))
    if (unconfirmed.length > 0) {
      const signedUntil = store.unknownBytesUntil(await this.scanner.height())
      const check = ({ id }: OperationRecord) =>
        this.#apply(id, { type: 'reported', journal: store.journalId, signedUntil })
      await Promise.all(unconfirmed.map(check))
    }
    return new Set(ids.filter((id) => store.getUnfinished(id) !== undefined))
  }

  #hasForeignEnding(record: OperationRecord): boolean {
    const { store } = this.#parts
    return store.isCopy && hasForeignEnding(record, store.journalId)
  }

  /** Approves a waiting operation, idempotently. Throws if the actor may not approve it, or if the request has changed. */
  async approve(id: string, decision: Decision, version: string | undefined): Promise<void> {
    const height = await this.#readChain()
    return this.#inTurn(id, (record) => {
      const { name } = decision.actor
      if (record.state !== 'awaitingApproval')
        return this.#repeatDecision(record, record.approvedBy.includes(name))
      const approval = approvalOf(record, this.rule, decision, version)
      const ending = lapsed(record, decision.knownActors)
      return ending === undefined ? this.#apply(id, approval) : this.#end(record, ending, height)
    })
  }

  /** Declines a waiting operation. Declining it again changes nothing. Throws as {@link approve} does. */
  async decline(id: string, actor: Actor): Promise<void> {
    const height = await this.#readChain()
    return this.#inTurn(id, (record) => {
      if (record.state !== 'awaitingApproval')
        return this.#repeatDecision(record, (record.ending?.as ?? record.state) === 'declined')
      if (actor.name !== record.requestedBy) assertMayDecide(this.rule, actor)
      return this.#end(record, declined(explain('declined', { name: actor.name })), height)
    })
  }

  /** Declines the waiting requests of the users and tokens that have lost their rights. */
  async endLapsed(knownActors: readonly Actor[] | undefined): Promise<void> {
    const endingOf = (record: OperationRecord) =>
      record.state === 'awaitingApproval' ? lapsed(record, knownActors) : undefined
    const found = knownActors === undefined ? [] : this.#parts.store.unfinished().filter(endingOf)
    if (found.length === 0) return
    const height = await this.#readChain()
    const end = async (record: OperationRecord): Promise<void> => {
      const ending = endingOf(record)
      if (ending !== undefined) await this.#end(record, ending, height)
    }
    await Promise.all(found.map(({ id }) => this.#inTurn(id, end)))
  }

  /** Returns the operation by which two people approve a vote in the alliance. Reuses a waiting or still approved one. */
  async requestVote({ digest, text, knownActors }: Vote, actor: Actor): Promise<Operation> {
    const { store, marks, scope } = this.#parts
    const [group, timeMs] = [scope.group.number, scope.group.nowMs()]
    const stillHolds = (vote: OperationRecord): boolean =>
      timeMs - vote.timeMs <= VOTE_MS &&
      store.counter(`cast/${vote.id}`) === 0n &&
      isStillApproved(vote, this.rule, { actor, knownActors })
    for (let count = 0; ; count++) {
      // A caller's idempotency key cannot contain a blank, so this id cannot collide with that of another operation.
      const id = marks.idOf(group, `vote ${digest} ${actor.name} ${actor.credential} ${count}`)
      const known = store.get(id)
      if (known?.state === 'succeeded' && !stillHolds(known)) continue
      this.#assertRoomFor(actor)
      await this.requestConsent({ id, kind: 'vote', digest, terms: { vote: text } }, actor)
      return this.outcome(id, 0)
    }
  }

  /** Records that an approved vote was cast, so that its approval cannot be used again. */
  noteCast(id: string): Promise<void> {
    this.#parts.store.setCounter(`cast/${id}`, 1)
    return this.#parts.store.durable()
  }

  /** Returns the id of the operation that has this idempotency key, or the id that a new one would get. */
  idOf(key: string): string {
    const { store, marks, scope } = this.#parts
    const group = scope.group.number
    const ids = spellingsOf(key).flatMap((one) => marks.idsOf(group, one))
    const known = ids.flatMap((id) => store.get(id) ?? [])
    return (known.find(mayTakeEffect) ?? known[0])?.id ?? marks.idOf(group, bareKey(key))
  }

  async list(
    query: ListingQuery & { readonly key?: string | undefined },
  ): Promise<Page<Operation>> {
    const { key, limit } = query
    const { store } = this.#parts
    const gaps = await Promise.resolve(this.scanner.height()).then(
      () => undefined,
      (error: unknown) => (key === undefined ? [problemOf(error).message] : Promise.reject(error)),
    )
    await store.durable()
    if (key !== undefined) {
      const id = this.idOf(key)
      return { items: store.get(id) === undefined ? [] : [await this.outcome(id, 0)] }
    }
    const found = await pageOfRecords(store, query)
    const ids = found.map(([, { id }]) => id)
    if (gaps === undefined) await this.checkEndings(ids, 'rebuilt')
    return {
      items: await this.scanner.seenBlocks.corrected(
        found.map(([, record]) => shownOperation(store.getUnfinished(record.id) ?? record)),
      ),
      next: found.length === limit ? found.at(-1)?.[0] : undefined,
      gaps,
    }
  }

  /**
   * Scans the chain to its latest block, and resolves with that height. Call this before a decision: after a restore, a
   * payment that awaits approval in the journal may already be on the chain.
   */
  async #readChain(): Promise<number> {
    for (let tries = 1; !(await this.scanner.catchUp()); tries++) {
      if (tries === CATCH_UP_TRIES) fail('SERVICE_UNAVAILABLE', 'the index lacks the latest block')
      await sleep(this.#parts.timers, CATCH_UP_MS)
    }
    return this.scanner.height()
  }

  /** Approves or declines an operation. Changes of the approval rule run one at a time, as each waits for its backup. */
  #inTurn(id: string, decide: (record: OperationRecord) => Promise<void>): Promise<void> {
    const run = () => decide(this.#get(id))
    return this.#get(id).kind === 'setApprovalRule' ? this.#ruleChanges.run('', 1, run) : run()
  }

  #repeatDecision(record: OperationRecord, isSame: boolean): Promise<void> {
    if (isSame) return this.#parts.store.durable()
    throw new ServiceError(
      'SERVICE_REFUSED',
      explain('notWaiting', { state: record.ending?.as ?? record.state }),
      shownOperation(record),
    )
  }

  #end(basis: OperationRecord, ending: Ending, height: number): Promise<void> {
    const { store } = this.#parts
    const [journal, signedUntil] = [store.journalId, store.unknownBytesUntil(height)]
    return this.#apply(basis.id, { type: 'ended', basis, ending, journal, signedUntil })
  }

  #get(id: string): OperationRecord {
    return this.#parts.store.get(id) ?? refuse('noSuchOperation')
  }

  /**
   * Whether a request must start an operation, given the one that its key already has. Throws `SERVICE_KEY_REUSED` if that one has
   * other content.
   */
  #isNeeded(known: OperationRecord | undefined, digest: string, isRetry: boolean): boolean {
    if (known === undefined) return true
    // All requests to end one transfer between groups share a key. After one is declined, the next may have other content.
    if (known.kind === 'endTransfer' && known.state === 'declined') return isRetry
    if (known.digest === digest || known.digest === '')
      return isRetry && isFinished(known) && known.state !== 'succeeded'
    const operation = shownOperation(known)
    throw new ServiceError(
      'SERVICE_KEY_REUSED',
      `this idempotency key belongs to another request: ${operation.text}`,
      operation,
    )
  }

  async #resolve(submission: Omit<Submission, 'actor' | 'isRetry'>): Promise<Resolved> {
    const { scope, store } = this.#parts
    const row = submission.list && { operation: { key: submission.key, timeMs: Infinity } }
    const resolved = await resolveSubmission(submission, { ...scope, store, ...row }, this.rule)
    await this.#parts.checkLinks({ ...resolved, kind: submission.kind })
    return resolved
  }

  #assertRoomFor({ name }: Actor): void {
    if (this.#parts.store.unfinishedOf(name) >= UNFINISHED_MAX)
      fail('SERVICE_BUSY', `a caller can have ${UNFINISHED_MAX} unfinished operations`)
  }

  #accept(
    { kind, key, actor, isReset }: Submission,
    { asset, terms, payload, rule }: Resolved,
    { id, digest }: Pick<OperationRecord, 'id' | 'digest'>,
  ): Promise<void> {
    const { store, scope } = this.#parts
    this.#assertRoomFor(actor)
    const timeMs = scope.group.nowMs()
    const allowance =
      isReset && rule !== undefined
        ? {}
        : allowanceFor(this.rule, store, { kind, terms, asset, timeMs })
    const counted = allowance?.counted
    const operation = { id, key, digest, kind, terms, payload, rule, counted }
    return this.#request(operation, { actor, needsApproval: allowance === undefined }, timeMs)
  }

  #request(
    fields: Omit<NewOperation, 'group' | 'timeMs'>,
    requester: Omit<Requested, 'type' | 'operation'>,
    timeMs: number = this.#parts.scope.group.nowMs(),
  ): Promise<void> {
    const operation = { ...fields, group: this.#parts.scope.group.number, timeMs }
    return this.#apply(fields.id, { type: 'requested', operation, ...requester })
  }

  /**
   * Applies an event to an operation, and saves the result. Unless the event changes the approval rule, the store shows the new
   * record as soon as this returns.
   */
  async #apply(id: string, event: OperationEvent): Promise<void> {
    const { store } = this.#parts
    const { record, effects = [] } = step(store.get(id), event) ?? {}
    if (record === undefined) return
    if (effects.includes('setRule')) await this.#changeRule(record)
    const saved = store.save(record)
    if (effects.includes('prepare')) this.#runner.start(id)
    await saved
  }

  /** Stores a new approval rule, and undoes that if the backup fails. A recovery would otherwise bring the old rule back unnoticed. */
  async #changeRule(record: OperationRecord): Promise<void> {
    const { settings, scope, hostedGroups } = this.#parts
    const hosted = await hostedGroups()
    const before = this.rule
    const saveRule = (next: StoredRule | undefined) => settings.setRule(record.group, next, hosted)
    const renewed = record.rule?.people.filter((one) => !before || !isListed(before, one))
    if (record.terms.isReset && renewed) settings.renewPeople(renewed)
    saveRule(record.rule)
    await scope.group.keys.backUp().catch((error: unknown) => {
      saveRule(before)
      fail(
        'SERVICE_UNAVAILABLE',
        `the rule is unchanged, because its backup has failed: ${messageOf(error)}`,
      )
    })
  }
}
