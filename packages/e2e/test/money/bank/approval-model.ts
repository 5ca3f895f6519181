/**
 * What becomes of each request under an approval rule. It predicts from the manual (guides/service), and reads neither the
 * service nor the chain.
 * @module
 */
import type { Caller, Requester, Size } from './approval-plan.ts'
import type { Maintenance } from './member-service.ts'

export const LISTED: readonly Caller[] = ['ann', 'bo', 'cy', 'erp']
const APPROVERS: ReadonlySet<Caller> = new Set(['ann', 'bo', 'cy'])
/** No other step pays as much from `bob` to `alice`. */
export const SMALL = 3000
const FIRST_LIMIT = 8000

export const perDayOf = (limit: number): number => 2 * limit + SMALL

export interface Request {
  readonly key: string
  readonly what: 'payment' | 'change of the rule'
  readonly by: Requester
  /** Of the payment, or the limit of the new rule. */
  readonly amount: number
}

export interface Status {
  readonly state: 'awaitingApproval' | 'succeeded' | 'declined'
  readonly approvedBy: readonly Caller[]
}

export class ApprovalModel {
  limit: number = FIRST_LIMIT
  /** The chain has these, so no restore forgets them. */
  readonly #paid = new Map<Request, Status>()
  #journal = new Map<Request, Status>()
  #backup = new Map<Request, Status>()
  /** After a restore, a declined payment is cancelled on the chain. The last backup lacks these. */
  readonly #cancelled = new Map<Request, Status>()
  #isRestored = false
  /** What single callers have paid today. */
  #sum = 0

  get paidAmounts(): readonly number[] {
    return [...this.#paid.keys()].map(({ amount }) => amount)
  }

  amountOf(size: Size): number {
    return { small: SMALL, limit: this.limit, above: this.limit + 1 }[size]
  }

  /** `undefined` for a request that a restore has forgotten. */
  statusOf(request: Request): Status | undefined {
    return this.#paid.get(request) ?? this.#journal.get(request)
  }

  submit(request: Request, isRetry: boolean): void {
    const known = this.statusOf(request)
    if (known !== undefined && !(isRetry && known.state === 'declined')) return
    const { what, amount } = request
    const isAlone =
      what === 'payment' && amount <= this.limit && this.#sum + amount <= perDayOf(this.limit)
    if (isAlone) {
      this.#sum += amount
      this.#succeed(request, [])
    } else this.#journal.set(request, { state: 'awaitingApproval', approvedBy: [] })
  }

  approve(request: Request, by: Caller, isBackupBroken: boolean): void {
    const status = this.statusOf(request)
    if (status?.state !== 'awaitingApproval') return
    if (!APPROVERS.has(by) || by === request.by || status.approvedBy.includes(by)) return
    const approvedBy = [...status.approvedBy, by]
    const listed = [request.by, ...approvedBy].filter((one) => LISTED.includes(one))
    if (listed.length < 2) this.#journal.set(request, { ...status, approvedBy })
    else if (request.what === 'payment' || !isBackupBroken) this.#succeed(request, approvedBy)
  }

  decline(request: Request, by: Caller): void {
    const status = this.statusOf(request)
    if (status?.state !== 'awaitingApproval' || !(APPROVERS.has(by) || by === request.by)) return
    const declined = { ...status, state: 'declined' } as const
    this.#journal.set(request, declined)
    if (this.#isRestored && request.what === 'payment') this.#cancelled.set(request, declined)
  }

  nextDay(): void {
    this.#sum = 0
  }

  /** The rule is not in the journal, and the chain shows the sum of the day, so both stay. */
  maintain(act: Maintenance): void {
    if (act === 'backup') {
      this.#backup = new Map(this.#journal)
      this.#cancelled.clear()
    }
    if (act !== 'restore') return
    this.#journal = new Map([...this.#backup, ...this.#cancelled])
    this.#isRestored = true
  }

  #succeed(request: Request, approvedBy: readonly Caller[]): void {
    const status = { state: 'succeeded', approvedBy } as const
    if (request.what === 'payment') return void this.#paid.set(request, status)
    this.#journal.set(request, status)
    this.limit = request.amount
  }
}
