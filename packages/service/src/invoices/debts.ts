/**
 * The open invoices that this member owes, so that no payment pays one of them beside its repayment.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/audit'
import type { Terms } from '../api/types.ts'
import type { ScopeWithStore, ScopeWithNotes } from '../business/action.ts'
import { amountText } from '../business/amounts.ts'
import type { Debt, DebtReading, Debts, OpenClaim } from '../business/group-memory.ts'
import type { Group } from '../business/group.ts'
import { isAddress } from '../business/parties.ts'
import { findShared } from '../business/shipped.ts'
import { fail, ServiceError, unlessOutage } from '../errors.ts'
import { type Claim, findClaim } from './claims.ts'
import { digitsIn, foldedNumber, numbersIn, USUAL_DIGITS } from './numbers.ts'
import { ownOpenClaims } from './open-claims.ts'
import { knownTerms } from './sealed-terms.ts'
import { termsText } from './terms-text.ts'

const AT_ONCE = 32
/** The pause before the next attempt to read missing terms doubles up to this time. */
const PAUSE_MS_MAX = 300_000

type Payment = Parameters<Debts['namedBy']>[0]
type HolderOf = (address: string) => string | undefined

/** `owed` is absent for a claim that is no debt with terms, and while its terms are missing. Its parties are addresses. */
interface ClaimNote {
  readonly version: string
  readonly isMissing?: true
  readonly owed?:
    | (Pick<Claim, 'creditor' | 'owner' | 'isConfirmed'> &
        Readonly<Record<'invoiceNumber' | 'units' | 'assetId' | 'dueDate', string>>)
    | undefined
}

/**
 * The answer is at most about a second old, and has every invoice that the service has shown. An invoice counts as soon as this
 * member can read its number. Throws `SERVICE_UNAVAILABLE` while the index is behind.
 */
export function ownDebts(scope: ScopeWithNotes): Promise<Debts> {
  return scope.group.invoices.debts.get('', async () => {
    const hasTerms = (await findShared(scope.group, 'InvoiceBook')) !== undefined
    const readings = hasTerms ? await readDebts(scope) : []
    return new DebtIndex(readings, await scope.group.parties.holders())
  })
}

/** Takes a debt with readable terms that a caller gets to see. The next payment then knows it too. */
export function noteDebt({ invoices }: Group, { number, owner, isConfirmed, ending }: Claim): void {
  const open = invoices.openClaims?.open.get(number)
  const known = open && invoices.debtReadings.get(open)?.debt
  if (ending !== undefined || (known?.owner.address === owner && known.isConfirmed === isConfirmed))
    return
  if (open !== undefined) invoices.debtReadings.delete(open)
  invoices.debts.forget('')
}

/** The refusal of a payment that names this invoice. `insisting` says how the payer keeps the invoice open. */
export function namedDebtError(
  debt: Debt,
  insisting = 'add --keep-invoice-open (keepsInvoiceOpen in the API)',
): ServiceError {
  const { number, creditor, owner, isConfirmed } = debt
  const sold = owner.name === creditor.name ? '' : `, which ${owner.name} owns now`
  const repay = `${isConfirmed ? 'Repay' : 'Confirm the invoice, and repay'} it with "bcos-ts invoice repay ${number}" (repayReceivable in the API)`
  return new ServiceError(
    'SERVICE_REFUSED',
    `the reference names the open invoice ${number} of ${creditor.name}${termsText(debt)}${sold}. A payment does not end an invoice, so nothing was paid. ${repay}. To pay an instalment or something else, ${insisting}`,
    { receivable: number },
  )
}

/** The terms that say which invoices a payment keeps open. Throws `SERVICE_REFUSED` if it names one and does not insist. */
export async function checkNamedDebts(
  scope: ScopeWithStore,
  payment: Payment & Pick<Terms, 'keepsInvoiceOpen'>,
): Promise<Terms> {
  const { keepsInvoiceOpen, reference } = payment
  const named = async () =>
    reference === undefined ? [] : (await ownDebts(scope)).namedBy(payment)
  if (keepsInvoiceOpen === true)
    return { keepsInvoiceOpen, keptInvoices: (await named()).map(({ number }) => number) }
  if (reference === undefined) return {}
  if ((await named()).length > 0) {
    // The invoice can have ended within the last second.
    scope.group.invoices.debts.forget('')
    const [debt] = await named()
    if (debt !== undefined) throw namedDebtError(debt)
  }
  await assertNotRepaid(scope, payment)
  return {}
}

/** Another amount can be interest or a fee, so only the amount of a repaid invoice stops a payment. */
export async function assertNotRepaid(
  { group, store }: ScopeWithStore,
  payment: Payment,
): Promise<void> {
  for (const number of store.invoices.repaidWith(payment)) {
    const claim = await findClaim(group, number)
    if (claim?.ending !== 'repaid') continue
    const holderOf = await group.parties.holders()
    const receiver = memberAt(payment.to ?? '', holderOf)
    if ([claim.creditor, claim.owner].some((one) => memberAt(one, holderOf) === receiver))
      fail(
        'SERVICE_REFUSED',
        `the reference names invoice ${number}, which this member has repaid with the same amount, so nothing was paid. To pay something else, give another reference`,
      )
  }
}

/** The folded name of the member of a receiver. An address without a member stands for itself. */
function memberAt(to: string, holderOf: HolderOf): string {
  if (!isAddress(to)) return foldedName(to.split('/')[0] ?? '')
  return holderOf(to.toLowerCase()) ?? to.toLowerCase()
}

class DebtIndex implements Debts {
  /** The debts by the member that is their creditor or owner, and then by their folded number. */
  readonly #debts = new Map<string, Map<string, Debt[]>>()
  /** By member and amount. */
  readonly #byAmount = new Map<string, Debt[]>()
  /** By member, amount and the last digits of the number. */
  readonly #byDigits = new Map<string, Debt>()
  readonly #byReceivable = new Map<number, Debt>()
  readonly #holderOf: HolderOf
  #lengthMax = 0

  constructor(readings: readonly DebtReading[], holderOf: HolderOf) {
    this.#holderOf = holderOf
    for (const { debt, folded = '' } of readings) {
      if (debt === undefined) continue
      this.#byReceivable.set(debt.number, debt)
      this.#lengthMax = Math.max(this.#lengthMax, folded.length)
      // Any member can make up an invoice and give it away. That must not stop the payments to its new owner.
      const parties = debt.isConfirmed ? [debt.creditor, debt.owner] : [debt.creditor]
      for (const member of new Set(parties.map(({ address }) => memberAt(address, holderOf)))) {
        const numbers = this.#debts.get(member) ?? new Map<string, Debt[]>()
        const same = numbers.get(folded) ?? []
        same.push(debt)
        this.#debts.set(member, numbers.set(folded, same))
        const money = `${member} ${debt.amount}`
        const equal = this.#byAmount.get(money) ?? []
        equal.push(debt)
        this.#byAmount.set(money, equal)
        this.#byDigits.set(`${money} ${digitsIn(folded).at(-1)}`, debt)
      }
    }
  }

  namedBy({ to, reference, amount }: Payment): readonly Debt[] {
    const numbers = this.#numbersOf(to)
    if (numbers === undefined || reference === undefined) return []
    const named = new Set<Debt>()
    for (const { folded, isClear } of numbersIn(reference, this.#lengthMax))
      for (const debt of numbers.get(folded) ?? [])
        if (isClear || debt.amount === amount) named.add(debt)
    // People write "Invoice 101" for INV-101.
    const money = `${memberAt(to ?? '', this.#holderOf)} ${amount}`
    for (const digits of this.#byAmount.has(money) ? digitsIn(foldedNumber(reference)) : []) {
      const debt = this.#byDigits.get(`${money} ${digits}`)
      if (debt !== undefined && !USUAL_DIGITS.test(digits)) named.add(debt)
    }
    return [...named]
  }

  withNumber({ to, invoiceNumber }: Parameters<Debts['withNumber']>[0]): readonly Debt[] {
    return this.#numbersOf(to)?.get(foldedNumber(invoiceNumber)) ?? []
  }

  withAmount({ to = '', amount }: Payment): readonly Debt[] {
    return this.#byAmount.get(`${memberAt(to, this.#holderOf)} ${amount}`) ?? []
  }

  ofReceivable(receivable: number): Debt | undefined {
    return this.#byReceivable.get(receivable)
  }

  get isEmpty(): boolean {
    return this.#debts.size === 0
  }

  #numbersOf(to = ''): ReadonlyMap<string, readonly Debt[]> | undefined {
    return this.#debts.size === 0 ? undefined : this.#debts.get(memberAt(to, this.#holderOf))
  }
}

/** It reads only the claims that have changed, and those whose terms were missing. */
async function readDebts(scope: ScopeWithNotes): Promise<readonly DebtReading[]> {
  const { clock, invoices } = scope.group
  const open = [...(await ownOpenClaims(scope))]
  const readings = new Map(
    open.map(([number, claim]) => [number, invoices.debtReadings.get(claim)]),
  )
  const isDue = ([number]: readonly [number, OpenClaim]): boolean => {
    const reading = readings.get(number)
    return reading === undefined || (reading.missing?.nextMs ?? Infinity) <= clock.nowMs()
  }
  const read = async ([number, claim]: readonly [number, OpenClaim]) => {
    const reading = await readDebt(scope, number, claim, readings.get(number))
    readings.set(number, reading)
    invoices.debtReadings.set(claim, reading)
  }
  for (const due = open.filter(isDue); due.length > 0;)
    await Promise.all(due.splice(0, AT_ONCE).map(read))
  return [...readings.values()].filter((one) => one !== undefined)
}

async function readDebt(
  scope: ScopeWithNotes,
  number: number,
  claim: OpenClaim,
  before: DebtReading | undefined,
): Promise<DebtReading> {
  const { parties, clock } = scope.group
  const { owed, isMissing } = await notedClaim(scope, number, claim)
  if (isMissing === true) {
    const nowMs = clock.nowMs()
    const { sinceMs = nowMs } = before?.missing ?? {}
    return { missing: { sinceMs, nextMs: nowMs + Math.min(nowMs - sinceMs, PAUSE_MS_MAX) } }
  }
  if (owed === undefined) return {}
  const { invoiceNumber, units, assetId, dueDate, isConfirmed } = owed
  const asset = await scope.names.asset(assetId).catch(unlessOutage)
  const debt = {
    number,
    invoiceNumber,
    amount: amountText(BigInt(units), asset ?? { decimals: 0 }),
    asset: asset?.name ?? assetId,
    assetId,
    dueDate,
    creditor: await parties.ofAddress(owed.creditor),
    owner: await parties.ofAddress(owed.owner),
    isConfirmed,
    hasTerms: true,
  }
  return { debt, folded: foldedNumber(invoiceNumber) }
}

/** Reading a claim and opening its terms take milliseconds, so the journal keeps both for the next start. */
async function notedClaim(
  { group, store }: ScopeWithNotes,
  number: number,
  { version }: OpenClaim,
): Promise<ClaimNote> {
  const name = `claim/${number}`
  const kept: ClaimNote | null = JSON.parse(store.note(name) ?? 'null')
  if (kept?.version === version) return kept
  const claim = await findClaim(group, number)
  const isOwed =
    claim?.debt !== undefined &&
    claim.ending === undefined &&
    (await group.parties.namedAddresses()).includes(claim.debtor)
  const found = isOwed ? await knownTerms(group, claim).catch(unlessOutage) : undefined
  if (isOwed && found === undefined) return { version, isMissing: true }
  const owed = claim &&
    found && {
      creditor: claim.creditor,
      owner: claim.owner,
      isConfirmed: claim.isConfirmed,
      invoiceNumber: found.invoiceNumber,
      units: String(found.units),
      assetId: found.assetId,
      dueDate: found.dueDate,
    }
  store.setNote(name, JSON.stringify({ version, owed }))
  return { version, owed }
}
