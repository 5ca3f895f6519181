/**
 * The entrance for all writes in one group: idempotency keys, the second person, and the wait for an outcome.
 * @module
 */
import { hash } from 'node:crypto'
import { messageOf, recordOf, sleep, type Timers } from '@bcos-ts/common'
import type { Kind, Operation, Page, Requests } from '../api/types.ts'
import type { Payload } from '../business/action.ts'
import { fail, problemOf, ServiceError } from '../errors.ts'
import type { Actor } from '../host.ts'
import type { StoredRule } from '../store/settings.ts'
import {
  allowanceFor,
  hasTwoPeople,
  isListed,
  renewedPeople,
  shownRule,
  storedRuleOf,
} from './approval.ts'
import { ACTIONS, isFinished, type OperationRecord, shownOperation } from './record.ts'
import { Runner } from './runner.ts'
import { Scanner, type ScannerParts } from './scanner.ts'
import { Slices } from './slices.ts'

const UNFINISHED_MAX = 10_000
const [CATCH_UP_TRIES, CATCH_UP_MS] = [50, 100]
/** A transaction also fails when the account has changed since its proof. The next preparation shows a lasting cause. */
const REPEATS = 3
const REPEATED: ReadonlySet<Kind> = new Set(['pay', 'makeOffer', 'acceptOffer'])

/** A write as its caller has sent it. */
export interface Submission {
  readonly kind: Kind
  readonly key: string
  readonly request: Requests[Kind]
  readonly actor: Actor
  readonly isRetry: boolean
  readonly upload?: { readonly file: string; readonly digest: string } | undefined
  readonly knownActors?: readonly Actor[] | undefined
}

export interface CheckedSubmission extends Pick<OperationRecord, 'id' | 'digest'> {
  /** Stores the operation unless its key is known, and resolves when that is durable. Throws `SERVICE_KEY_REUSED` and `SERVICE_BUSY`. */
  start(): Promise<void>
}

type Resolved = Pick<OperationRecord, 'terms' | 'payload' | 'rule'> & {
  readonly asset: Parameters<typeof allowanceFor>[2]['asset']
}

export class Operations {
  readonly scanner: Scanner
  readonly #parts: ScannerParts & { readonly timers: Timers }
  readonly #runner: Runner
  readonly #slices = new Slices()

  /** It continues the operations that were unfinished at the last stop. */
  constructor(parts: ScannerParts & { readonly timers: Timers }) {
    this.#parts = parts
    this.scanner = new Scanner(parts)
    this.#runner = new Runner({ ...parts, scanner: this.scanner })
    // The transactions that are on their way come first, because later proofs depend on them.
    for (const state of ['sent', 'preparing'])
      for (const record of parts.store.unfinished())
        if (record.state === state) this.#runner.start(record.id)
  }

  stop(): void {
    this.#runner.stop()
  }

  get rule(): StoredRule | undefined {
    const { settings, scope } = this.#parts
    return settings.content.approvalRules[scope.group.number]
  }

  /** It starts nothing. Throws `SERVICE_KEY_REUSED`, and the error of a wrong request. */
  async check(submission: Submission): Promise<CheckedSubmission> {
    const { store, marks, scope } = this.#parts
    const id = marks.idOf(scope.group.number, submission.key)
    const digest = digestOf(submission)
    const isNeeded = (): boolean => this.#isNeeded(store.get(id), digest, submission.isRetry)
    if (isNeeded()) await this.scanner.height()
    const checked = isNeeded()
      ? await this.#resolve(submission).catch(async (error: unknown) => {
          // What the request needs may be gone because it has had its effect, before a restore.
          await this.scanner.scan()
          if (isNeeded()) throw error
        })
      : undefined
    const start = async (): Promise<void> => {
      await this.#slices.enter()
      if (checked !== undefined && isNeeded())
        await this.#accept(submission, checked, { id, digest })
      else if (submission.isRetry) this.#runner.start(id)
      await store.durable()
    }
    return { id, digest, start }
  }

  /** Waits for the outcome, but not for people. With the `digest` of a request, it throws if the chain has another one for its key. */
  async outcome(id: string, waitSeconds: number, digest?: string): Promise<Operation> {
    const { store, timers } = this.#parts
    const first = this.#get(id)
    const cancels: (() => void)[] = []
    const mustWait = !isFinished(first) && first.state !== 'awaitingApproval' && waitSeconds > 0
    const finished = mustWait
      ? await new Promise<OperationRecord | void>(
          (resolve) =>
            void cancels.push(
              store.whenFinished(id, resolve),
              timers.after(1000 * waitSeconds, resolve),
            ),
        )
      : undefined
    for (const cancel of cancels) cancel()
    const record = finished ?? this.#get(id)
    if (finished === undefined) await store.durable()
    if (digest !== undefined) this.#isNeeded(record, digest, false)
    return shownOperation(record)
  }

  /** A repeated decision changes nothing. Throws `SERVICE_FORBIDDEN` and `SERVICE_REFUSED`. */
  async decide(id: string, actor: Actor, isApproved: boolean): Promise<void> {
    await this.#readChain()
    const [record, { rule }] = [this.#get(id), this]
    const { signers = [], approvedBy, requestedBy } = record
    if (isApproved ? approvedBy.includes(actor.name) : record.state === 'declined')
      return this.#parts.store.durable()
    if (record.state !== 'awaitingApproval')
      throw new ServiceError(
        'SERVICE_REFUSED',
        `the operation does not wait for approval; it is ${record.state}`,
        shownOperation(record),
      )
    const isOwn = actor.name === requestedBy
    if (isApproved && isOwn)
      fail('SERVICE_FORBIDDEN', 'another person must approve what you have requested')
    if (!isOwn && !(actor.isPerson && (rule === undefined || isListed(rule, actor))))
      fail(
        'SERVICE_FORBIDDEN',
        `only these users decide, with the password that they had when the rule was set: ${rule?.people.flatMap(({ name, isPerson }) => (isPerson ? [name] : [])).join(', ')}`,
      )
    if (!isApproved)
      return this.#parts.store.save({
        ...record,
        state: 'declined',
        problem: problemOf(new ServiceError('SERVICE_REFUSED', `${actor.name} has declined it`)),
      })
    const next = {
      ...record,
      signers: [...signers, actor],
      approvedBy: [...approvedBy, actor.name],
    }
    return rule === undefined || hasTwoPeople(rule, next.signers)
      ? this.#begin(next)
      : this.#parts.store.save(next)
  }

  async list({
    cursor,
    limit,
    key,
    unfinished,
  }: {
    readonly cursor?: string | undefined
    readonly limit: number
    readonly key?: string | undefined
    readonly unfinished?: boolean | undefined
  }): Promise<Page<Operation>> {
    const { store, marks, scope } = this.#parts
    const gaps = await Promise.resolve(this.scanner.height()).then(
      () => undefined,
      (error: unknown) => (key === undefined ? [problemOf(error).message] : Promise.reject(error)),
    )
    await store.durable()
    if (key !== undefined)
      return {
        items: [store.get(marks.idOf(scope.group.number, key)) ?? []].flat().map(shownOperation),
      }
    const found: (readonly [string, OperationRecord])[] = []
    if (unfinished === true) {
      const places = store
        .unfinished()
        .map((record) => [`${record.timeMs}${record.id}`, record] as const)
      found.push(
        ...places
          .filter(([place]) => place > (cursor ?? ''))
          .toSorted(([a], [b]) => (a < b ? -1 : 1))
          .slice(0, limit),
      )
    } else
      for await (const entry of store.list('list', {
        reverse: true,
        limit,
        ...(cursor && { lt: cursor }),
      }))
        found.push(entry)
    return {
      items: found.map(([, record]) => shownOperation(record)),
      next: found.length === limit ? found.at(-1)?.[0] : undefined,
      gaps,
    }
  }

  /** After a restore, the chain can have a payment that still waits for approval in the journal. */
  async #readChain(): Promise<void> {
    for (let tries = 1; !(await this.scanner.catchUp()); tries++) {
      if (tries === CATCH_UP_TRIES) fail('SERVICE_UNAVAILABLE', 'the index lacks the latest block')
      await sleep(this.#parts.timers, CATCH_UP_MS)
    }
  }

  #get(id: string): OperationRecord {
    return this.#parts.store.get(id) ?? fail('SERVICE_NOT_FOUND', 'the group has no such operation')
  }

  /** Whether a request starts something. */
  #isNeeded(known: OperationRecord | undefined, digest: string, isRetry: boolean): boolean {
    if (known === undefined) return true
    if (known.digest === digest || known.digest === '')
      return isRetry && isFinished(known) && known.state !== 'succeeded'
    const operation = shownOperation(known)
    throw new ServiceError(
      'SERVICE_KEY_REUSED',
      `this idempotency key belongs to another request: ${operation.text}`,
      operation,
    )
  }

  async #resolve({ kind, request, upload, knownActors = [] }: Submission): Promise<Resolved> {
    const { scope } = this.#parts
    const { account, reference, arguments: values, artifact } = recordOf(request)
    const checked = await ACTIONS[kind].check(request, scope)
    const rule = checked.rule && (await storedRuleOf(checked.rule, scope, knownActors))
    const terms = {
      account:
        checked.account ??
        scope.group.accountNamed(typeof account === 'string' ? account : undefined),
      ...checked,
      ...(rule && { rule: shownRule(rule), renewed: renewedPeople(this.rule, rule) }),
      ...(typeof reference === 'string' && { reference }),
    }
    const payload: Payload = {
      arguments: Array.isArray(values) ? values : undefined,
      artifact,
      upload: upload?.file,
    }
    return {
      terms,
      rule,
      payload,
      asset: terms.asset === undefined ? undefined : await scope.names.asset(terms.asset),
    }
  }

  #accept(
    { kind, key, actor }: Submission,
    { asset, terms, payload, rule: newRule }: Resolved,
    { id, digest }: Pick<OperationRecord, 'id' | 'digest'>,
  ): Promise<void> {
    const [{ store, scope }, { rule }] = [this.#parts, this]
    if (store.unfinishedOf(actor.name) >= UNFINISHED_MAX)
      fail('SERVICE_BUSY', `a caller can have ${UNFINISHED_MAX} unfinished operations`)
    const before = store.get(id)
    const round = (before?.round ?? 0) + (before?.state === 'failed' ? 1 : 0)
    const timeMs = scope.group.nowMs()
    const allowance = allowanceFor(rule, store, { kind, terms, asset, timeMs })
    // With every member, all copies have one hidden class. On Node.js 20, a copy that adds one gets its own.
    const record: Required<OperationRecord> = {
      terms,
      payload,
      rule: newRule,
      id,
      key,
      digest,
      kind,
      group: scope.group.number,
      state: 'awaitingApproval',
      round,
      lastRound: round + (REPEATED.has(kind) ? REPEATS : 0),
      taken: before?.state === 'failed' ? undefined : before?.taken,
      requestedBy: actor.name,
      approvedBy: [],
      timeMs,
      counted: allowance?.counted,
      signers: undefined,
      raw: undefined,
      validUntilMs: undefined,
      transaction: undefined,
      block: undefined,
      result: undefined,
      problem: undefined,
    }
    return allowance === undefined
      ? store.save({ ...record, signers: [actor] })
      : this.#begin(record)
  }

  #begin(record: OperationRecord): Promise<void> {
    if (record.rule !== undefined) return this.#changeRule(record, record.rule)
    const saved = this.#parts.store.save({ ...record, state: 'preparing', signers: undefined })
    this.#runner.start(record.id)
    return saved
  }

  /** A change succeeds only when the backup has it, because a recovery would otherwise undo it unnoticed. */
  async #changeRule(record: OperationRecord, rule: StoredRule): Promise<void> {
    const [{ store, settings, scope }, before] = [this.#parts, this.rule]
    const saveRule = (next: StoredRule | undefined): void => {
      const { [record.group]: _, ...others } = settings.content.approvalRules
      settings.change({
        approvalRules: next?.people.length ? { ...others, [record.group]: next } : others,
      })
    }
    saveRule(rule)
    const stored = this.rule
    await scope.group.keys.backUp().catch((error: unknown) => {
      if (this.rule === stored) saveRule(before)
      fail(
        'SERVICE_UNAVAILABLE',
        `the rule is unchanged, because its backup has failed: ${messageOf(error)}`,
      )
    })
    await store.save({ ...record, state: 'succeeded' })
  }
}

const bareAmount = (text: string): string =>
  (text.includes('.') ? text.replace(/\.?0*$/, '') : text).replace(/^0+(?=\d)/, '')

const sorted = (_: string, value: unknown): unknown =>
  typeof value === 'object' && value !== null && !Array.isArray(value)
    ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)))
    : value

/** Neither the order of the members of an object counts, nor the zeros around an amount. */
function digestOf({ kind, request: given, upload }: Submission): string {
  const request = 'amount' in given ? { ...given, amount: bareAmount(given.amount) } : given
  return hash('sha256', JSON.stringify([kind, request, upload?.digest], sorted), 'base64url').slice(
    0,
    20,
  )
}
