/**
 * The service of the member `bob`, which pays `alice` under an approval rule. After each step, the operation, the rule and
 * the payments on the chain must equal the model.
 * @module
 */
import { join } from 'node:path'
import { type Clock, isBcosError, type Timers } from '@bcos-ts/common'
import type { Actor } from '@bcos-ts/service'
import type { Operation } from '@bcos-ts/service/internal'
import { ApprovalModel, LISTED, perDayOf, type Request, SMALL } from './approval-model.ts'
import type { ApprovalAction, Caller } from './approval-plan.ts'
import { Violation } from './findings.ts'
import { ListCommands } from './lists.ts'
import { type Maintenance, MemberService, type VitalFile } from './member-service.ts'
import type { ServiceParts } from './service.ts'
import { until } from './time.ts'

/** Settings with one of these members are valid JSON, but have lost a guard. */
const WRONG_SHAPES = [
  { approvalRules: [] },
  { approvalRules: { 1: { people: [] } } },
  { senders: ['bank'] },
  { pins: null },
]

const DAY_MS = 86_400_000
const ACTORS: Readonly<Record<Caller, Actor>> = {
  ann: { name: 'ann', credential: 'of ann', isPerson: true },
  bo: { name: 'bo', credential: 'of bo', isPerson: true },
  cy: { name: 'cy', credential: 'of cy', isPerson: true },
  dan: { name: 'dan', credential: 'of dan', isPerson: true },
  erp: { name: 'erp', credential: 'of erp', isPerson: false },
  'bo with a new password': { name: 'bo', credential: 'set by an administrator', isPerson: true },
}

export class ApprovalSteps {
  readonly #parts: ServiceParts
  readonly #model = new ApprovalModel()
  readonly #service: MemberService
  readonly #time: Clock & Timers
  readonly #group: string
  readonly #requests: Request[] = []
  readonly #ids = new Map<Request, string>()
  /** The clock of this service begins at midnight, so that no day ends within a step. */
  #clockShiftMs: number
  #midnightMs: number
  #hasRule = false

  constructor(parts: ServiceParts) {
    const { folder, network, books, time } = parts
    const { group } = books
    this.#parts = parts
    this.#group = String(group.id)
    this.#clockShiftMs = -(time.nowMs() % DAY_MS)
    this.#midnightMs = time.nowMs() - (time.nowMs() % DAY_MS)
    this.#time = {
      nowMs: () => time.nowMs() + this.#clockShiftMs,
      after: (delayMs, run) => time.after(delayMs, run),
    }
    this.#service = new MemberService({
      folder: join(folder, 'bob'),
      group: group.id,
      self: 'bob',
      members: { bob: { main: group.address('bob') }, alice: { main: group.address('alice') } },
      keys: { main: network.keysOf('bob').secretKey },
      time: this.#time,
      connect: () => network.transport(),
    })
  }

  /** Resolves with what has happened, for the counts. */
  async take(step: ApprovalAction): Promise<string> {
    if (step.act === 'nextDay') {
      this.#beginNextDay()
      return 'next day'
    }
    await this.#prepare()
    if (step.act === 'duplicateList') return this.#requestListTwice()
    const request = 'which' in step ? this.#chosen(step.which) : await this.#newRequest(step)
    if (request === undefined) return 'nothing'
    const lost = step.act === 'pay' ? step.lost : undefined
    if (lost !== undefined) await this.#submitWithout(lost, request)
    if (step.act === 'approve' || step.act === 'decline') await this.#decide(request, step)
    else await this.#submit(request, step.act === 'retry')
    const state = this.#model.statusOf(request)?.state ?? 'forgotten'
    return lost === undefined ? `${request.what} ${state}` : `loss of ${lost}`
  }

  async maintain(act: Maintenance): Promise<void> {
    await this.#service.maintain(act)
    if (this.#hasRule) this.#model.maintain(act)
  }

  /** The callers repeat every request once more. */
  async settle(): Promise<void> {
    for (const request of this.#requests) {
      await this.#prepare()
      await this.#submit(request, false)
    }
  }

  stop(): Promise<void> {
    return this.#service.stop()
  }

  #beginNextDay(): void {
    const nowMs = this.#time.nowMs()
    this.#midnightMs = nowMs - (nowMs % DAY_MS) + DAY_MS
    this.#clockShiftMs += this.#midnightMs - nowMs
    this.#model.nextDay()
  }

  /** The model must know each outcome, so the leader is honest, and the service can find every earlier payment. */
  async #prepare(): Promise<void> {
    const { books, network, time } = this.#parts
    const { id, client } = books.group
    // The repair of a channel lets whole days pass.
    if (this.#time.nowMs() - this.#midnightMs > DAY_MS / 2) this.#beginNextDay()
    network.leaders[id].cheat = undefined
    await until(
      time,
      'the index reaches the latest block',
      async () => (await client.index.status()).indexedBlock >= books.height,
    )
    if (this.#hasRule) return
    await this.#setRule({ key: 'first-rule', by: 'ann', amount: this.#model.limit }, false)
    this.#hasRule = true
  }

  async #requestListTwice(): Promise<string> {
    const { group } = this.#parts.books
    const amount = this.#model.amountOf('above')
    await group.encode({ do: 'pay', asset: 'token', to: 'alice', amount }, group)
    const row = { group: this.#group, to: 'alice', asset: this.#asset, amount: String(amount) }
    const listOf = (one: typeof row) =>
      new ListCommands(this.#parts, this.#service.client(ACTORS.ann), [one], this.#time)
    await listOf({ ...row, amount: String(this.#model.amountOf('limit')) }).splitPayment()
    await listOf(row).payBesideDeclinedDuplicate(async (original, duplicate, key) => {
      const bo = this.#service.client(ACTORS.bo)
      await bo.call('declineOperation', { group: this.#group, id: duplicate }, { key })
      await bo.call('approveOperation', { group: this.#group, id: original }, { key })
      await until(this.#parts.time, 'an approved list is paid', async () => {
        const { outcome } = await bo.call('getBatch', { group: this.#group, id: original })
        return outcome === 'paid'
      })
      const request: Request = { key, what: 'payment', by: 'ann', amount }
      this.#model.submit(request, false)
      this.#model.approve(request, 'bo', false)
      await this.#compare(request, await this.#operationOf(request), 'the list')
    })
    return 'duplicate list'
  }

  #chosen(which: number): Request | undefined {
    return this.#requests.at(-1 - (which % this.#requests.length))
  }

  async #newRequest(step: ApprovalAction & { readonly act: 'pay' | 'changeRule' }) {
    const { group } = this.#parts.books
    const isPayment = step.act === 'pay'
    const amount = isPayment ? this.#model.amountOf(step.size) : this.#model.limit + step.raise
    // Registers the call with the books, so that they can decode it if it is ever committed.
    if (isPayment) await group.encode({ do: 'pay', asset: 'token', to: 'alice', amount }, group)
    const what = isPayment ? 'payment' : 'change of the rule'
    const request: Request = { key: `request-${this.#requests.length}`, what, by: step.by, amount }
    this.#requests.push(request)
    return request
  }

  get #asset(): string {
    return `0x${this.#parts.books.group.address('token')}`
  }

  #setRule({ key, by, amount }: Omit<Request, 'what'>, retry: boolean): Promise<Operation> {
    const limit = { asset: this.#asset, amount: String(amount), perDay: String(perDayOf(amount)) }
    const input = { group: this.#group, people: LISTED, limits: [limit], retry, wait: 0 }
    const knownActors = LISTED.map((name) => ACTORS[name])
    return this.#service.client(ACTORS[by]).call('setApprovalRule', input, { key, knownActors })
  }

  #send(request: Request, retry: boolean): Promise<Operation> {
    if (request.what !== 'payment') return this.#setRule(request, retry)
    const { key, by, amount } = request
    const terms = { to: 'alice', asset: this.#asset, amount: String(amount) }
    const input = { group: this.#group, ...terms, retry, wait: 0 }
    return this.#service.client(ACTORS[by]).call('pay', input, { key })
  }

  async #submit(request: Request, isRetry: boolean): Promise<void> {
    const answer = await answerOf(this.#send(request, isRetry))
    const operation = await this.#operationOf(request)
    this.#model.submit(request, isRetry)
    if (operation !== undefined) this.#ids.set(request, operation.id)
    await this.#compare(request, operation, answer)
  }

  /** The service must refuse the new request and the one before it. Then an operator puts the file back. */
  async #submitWithout(file: VitalFile, request: Request): Promise<void> {
    const { report } = this.#parts
    await this.#service.lose(file)
    for (const one of [request, ...this.#requests.slice(-2, -1)]) {
      const answer = await answerOf(this.#send(one, false))
      if (!answer.startsWith('SERVICE_DAMAGED'))
        report('approval', `a service without ${file} does not say that it is damaged`, answer)
    }
    if (this.#service.has(file)) throw new Violation('approval', `a service makes a new ${file}`)
    for (const change of file === 'service/settings.json' ? WRONG_SHAPES : []) {
      this.#service.damageSettings(change)
      const answer = await answerOf(this.#send(request, false))
      if (!answer.startsWith('SERVICE_DAMAGED'))
        report('approval', `a service accepts settings with ${JSON.stringify(change)}`, answer)
    }
    await this.#comparePayments()
    this.#service.putBack(file)
  }

  /** A person decides on a page that may be older than the last restore. */
  async #decide(
    request: Request,
    { act, by, isBackupBroken = false }: ApprovalAction & { readonly act: 'approve' | 'decline' },
  ): Promise<void> {
    const input = { group: this.#group, id: this.#ids.get(request) ?? '' }
    const [client, key] = [this.#service.client(ACTORS[by]), act]
    this.#service.isBackupBroken = isBackupBroken
    const answer = await answerOf(
      act === 'approve'
        ? client.call('approveOperation', { ...input, wait: 0 }, { key })
        : client.call('declineOperation', input, { key }),
    )
    this.#service.isBackupBroken = false
    if (answer === 'declined' && this.#model.statusOf(request)?.state === 'succeeded')
      throw new Violation('approval', 'a service declines what it has done', request.key)
    if (act === 'approve') this.#model.approve(request, by, isBackupBroken)
    else this.#model.decline(request, by)
    return this.#compare(request, await this.#operationOf(request), `${act} by ${by}: ${answer}`)
  }

  /** Waits until the operation has an outcome, or waits for people. */
  async #operationOf({ key }: Request): Promise<Operation | undefined> {
    let operation: Operation | undefined
    await until(this.#parts.time, 'an allowed payment has an outcome', async () => {
      const page = await this.#service.client().call('listOperations', { group: this.#group, key })
      operation = page.items[0]
      return operation?.state !== 'preparing' && operation?.state !== 'sent'
    })
    return operation
  }

  /** After a difference the model predicts nothing, so the run ends. */
  async #compare(request: Request, found: Operation | undefined, answer: string): Promise<void> {
    await this.#comparePayments()
    const { what, key } = request
    const { state = 'unknown', approvedBy = [] } = found ?? {}
    const expected = this.#model.statusOf(request) ?? { state: 'unknown', approvedBy: [] }
    const differs = (fault: string) => new Violation('approval', fault, `${key}, ${answer}`)
    if (state !== expected.state) throw differs(`a ${what} is ${state}, not ${expected.state}`)
    if (String(approvedBy) !== String(expected.approvedBy))
      throw differs(`the approvals of a ${what} differ from the model`)
    const rule = await this.#service.client().call('getApprovalRule', { group: this.#group })
    const limits = rule.limits.map(({ amount, perDay }) => [amount, perDay])
    const { limit } = this.#model
    if (String([rule.people, limits]) !== String([LISTED, limit, perDayOf(limit)]))
      throw differs('the approval rule differs from the model')
  }

  async #comparePayments(): Promise<void> {
    const { books, report } = this.#parts
    await books.update()
    const made = books.model.payments.flatMap(({ asset, from, to, amount }) =>
      asset === 'token' && from === 'bob' && to === 'alice' && amount >= SMALL ? amount : [],
    )
    const allowed = this.#model.paidAmounts
    if (String(made) !== String(allowed))
      report(
        'approval',
        'the payments on the chain are not those that the rule allows',
        `${String(made)} for ${String(allowed)}`,
      )
  }
}

/** The state of the operation, or the code and the message of a refusal. */
function answerOf(call: Promise<Operation>): Promise<string> {
  return call.then(
    ({ state }) => state,
    (error: unknown) => {
      if (!isBcosError(error)) throw error
      return `${error.code}: ${error.message}`
    },
  )
}
