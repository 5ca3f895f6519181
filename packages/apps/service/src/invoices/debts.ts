/**
 * The invoices that this member owes or has owed, and whose number and amount (terms) are on the chain. The open ones
 * are indexed in memory. An ended one is read from the chain when the journal's index of invoice numbers points to it.
 * @module
 */
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Terms } from '../api/types.ts'
import type { Scope, ScopeWithStore } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import type { Debt, DebtReading, Debts, OpenClaim } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { foldedNumber } from '../chain/invoice-numbers.ts'
import {
  addNumber,
  digitTraitsOf,
  type FreeText,
  keysOf,
  NumbersInMemory,
  receivablesNamedIn,
  receivablesWith,
} from '../chain/number-index.ts'
import { isAddress } from '../chain/parties.ts'
import { findShared } from '../chain/shipped.ts'
import { unlessOutage } from '../errors.ts'
import { type Claim, findClaim } from './claims.ts'
import { receivablesSoldBy } from './former-owners.ts'
import { ownOpenClaims } from './open-claims.ts'
import { knownTerms } from './sealed-terms.ts'

const AT_ONCE = 32
const NO_DEBTS: readonly Debt[] = []
/** If an invoice's terms cannot be decrypted yet, the pause before the next attempt doubles up to this time. */
const PAUSE_MS_MAX = 300_000

/** Maps a receiver to the normalised name of its member. An address without a member maps to itself. */
export type MemberOf = (receiver: string) => string

/**
 * What the journal caches about one receivable. `owed` is absent unless this member is the debtor and can decrypt the
 * invoice's terms. Creditor and owner are addresses.
 */
interface ClaimNote {
  readonly version: string
  readonly isMissing?: true
  readonly owed?:
    | (Pick<Claim, 'creditor' | 'owner' | 'isConfirmed' | 'ending'> &
        Readonly<Record<'invoiceNumber' | 'units' | 'assetId' | 'dueDate', string>>)
    | undefined
}

/**
 * Returns a lookup table of the invoices that this member still owes and can decrypt. It is at most about a second old,
 * and has every invoice that the service has shown to a caller. Throws `SERVICE_UNAVAILABLE` while the node's index is
 * behind.
 */
export function ownDebts(scope: ScopeWithStore): Promise<Debts> {
  return scope.group.invoices.debts.get('', async () => {
    const hasTerms = (await findShared(scope.group, 'InvoiceBook')) !== undefined
    const readings = hasTerms ? await readDebts(scope) : []
    return new DebtIndex(readings, await membersOf(scope))
  })
}

/**
 * Call this when a caller is shown an invoice that this member owes. It drops outdated caches, so that the next payment knows that
 * invoice too.
 */
export function noteDebt({ invoices }: Group, { number, owner, isConfirmed, ending }: Claim): void {
  const open = invoices.openClaims?.open.get(number)
  const known = open && invoices.debtReadings.get(open)?.debt
  if (ending !== undefined || (known?.owner.address === owner && known.isConfirmed === isConfirmed))
    return
  if (open !== undefined) invoices.debtReadings.delete(open)
  invoices.debts.forget('')
}

export async function membersOf({ group }: Scope): Promise<MemberOf> {
  const holderOf = await group.parties.holders()
  return (to) =>
    isAddress(to)
      ? (holderOf(to.toLowerCase()) ?? to.toLowerCase())
      : foldedName(to.split('/')[0] ?? '')
}

/**
 * Returns the members whose payments are checked against this invoice: its creditor and, once we have confirmed the
 * invoice, its owner. Any member can make up an invoice and give it to another, and that must not block our payments to
 * the new owner.
 */
const membersOwed = ({ creditor, owner, isConfirmed }: Debt, memberOf: MemberOf): string[] =>
  (isConfirmed ? [creditor, owner] : [creditor]).map(({ address }) => memberOf(address))

/** An invoice as the chain has it now; `undefined` unless this member is its debtor and can read its terms. */
export async function findDebt(scope: Scope, receivable: number): Promise<Debt | undefined> {
  const claim = await findClaim(scope.group, receivable)
  return claim && debtIn(scope, claim)
}

/** Like {@link findDebt}, for a receivable that the caller has just read from the chain. */
export async function debtIn(scope: Scope, claim: Claim): Promise<Debt | undefined> {
  const { owed } = await readClaim(scope.group, claim)
  const debt = owed && (await debtOf(scope, claim.number, owed))
  if (debt?.ending !== undefined) scope.group.invoices.endedDebts.set(claim.number, debt)
  return debt
}

/** Returns the invoices of this member, open or ended, that have this number and whose creditor or owner is `receiver`. */
export async function debtsWithNumber(
  scope: ScopeWithStore,
  receiver: string,
  invoiceNumber: string,
): Promise<readonly Debt[]> {
  return debtsOwedTo(scope, receiver, false, (numbers) => receivablesWith(numbers, invoiceNumber))
}

/**
 * Returns the invoices, open or ended, that a payment's free texts mention and that were owed to its receiver. Invoices
 * that the receiver has since sold are included. That is safe, because a mention can only block a payment, and never
 * redirects it.
 */
export function debtsNamedIn(
  scope: ScopeWithStore,
  texts: readonly FreeText[],
  { to = '', amount }: Pick<Terms, 'to' | 'amount'>,
): Promise<readonly Debt[]> {
  return debtsOwedTo(scope, to, true, (numbers) =>
    texts.flatMap((text) => receivablesNamedIn(numbers, text, amount)),
  )
}

/**
 * Returns those of the invoices found by `search` that are owed to `receiver`. The caches only select candidates. Each
 * match is read from the chain again, because the caches can be a second old.
 */
async function debtsOwedTo(
  scope: ScopeWithStore,
  receiver: string,
  countsFormerOwner: boolean,
  search: (numbers: Debts['numbers']) => readonly number[],
): Promise<readonly Debt[]> {
  const open = await ownDebts(scope)
  const receivables = new Set([...search(open.numbers), ...search(scope.store.invoices)])
  if (receivables.size === 0) return []
  const memberOf = await membersOf(scope)
  const member = memberOf(receiver)
  const isOwed = async (debt: Debt): Promise<boolean> =>
    membersOwed(debt, memberOf).includes(member) ||
    (countsFormerOwner &&
      debt.isConfirmed &&
      (await receivablesSoldBy(scope.group, member)).has(debt.number))
  const found: Debt[] = []
  for (const number of receivables) {
    const kept = open.ofReceivable(number) ?? scope.group.invoices.endedDebts.get(number)
    const debt =
      kept === undefined || (await isOwed(kept)) ? await findDebt(scope, number) : undefined
    // Leave out an invoice that was cancelled before this member confirmed it or paid for it, because it never was a debt.
    const isWithdrawn =
      debt?.ending === 'cancelled' && !debt.isConfirmed && !hasParts(scope, debt, memberOf)
    if (debt !== undefined && !isWithdrawn && (await isOwed(debt))) found.push(debt)
  }
  return found
}

const hasParts = ({ store }: ScopeWithStore, debt: Debt, memberOf: MemberOf): boolean =>
  store.invoices
    .paymentsNaming(memberOf(debt.creditor.address), foldedNumber(debt.invoiceNumber))
    .some(({ state }) => state === 'succeeded')

class DebtIndex implements Debts {
  readonly numbers = new NumbersInMemory()
  /** The invoices by member and amount, and by member and the digits of the invoice number. */
  readonly #byTrait = new Map<string, Debt[]>()
  readonly #byReceivable = new Map<number, Debt>()
  readonly #memberOf: MemberOf

  constructor(readings: readonly DebtReading[], memberOf: MemberOf) {
    this.#memberOf = memberOf
    for (const { debt, keys } of readings) {
      if (debt === undefined || keys === undefined) continue
      this.#byReceivable.set(debt.number, debt)
      addNumber(this.numbers, keys, [debt.number, debt.amount])
      for (const member of new Set(membersOwed(debt, memberOf)))
        for (const trait of [debt.amount, ...digitTraitsOf(keys)])
          this.#byTrait.getOrInsert(`${member} ${trait}`, []).push(debt)
    }
  }

  withDigits(receiver: string, invoiceNumber: string): readonly Debt[] {
    return digitTraitsOf(keysOf(invoiceNumber)).flatMap((trait) => this.#with(receiver, trait))
  }

  namedIn(text: FreeText, { to = '', amount }: Pick<Terms, 'to' | 'amount'>): readonly Debt[] {
    return receivablesNamedIn(this.numbers, text, amount)
      .flatMap((number) => this.#byReceivable.get(number) ?? [])
      .filter((debt) => membersOwed(debt, this.#memberOf).includes(this.#memberOf(to)))
  }

  withAmount(receiver: string, amount: string | undefined): readonly Debt[] {
    return this.#with(receiver, amount)
  }

  #with(receiver: string, trait: string | undefined): readonly Debt[] {
    return this.#byTrait.get(`${this.#memberOf(receiver)} ${trait}`) ?? NO_DEBTS
  }

  ofReceivable(receivable: number): Debt | undefined {
    return this.#byReceivable.get(receivable)
  }
}

/**
 * Reads each open receivable that this member owes or owns. A cached result is used unless the receivable has changed,
 * or its terms could not be decrypted before.
 */
async function readDebts(scope: ScopeWithStore): Promise<readonly DebtReading[]> {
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
  scope: ScopeWithStore,
  number: number,
  claim: OpenClaim,
  before: DebtReading | undefined,
): Promise<DebtReading> {
  const { clock } = scope.group
  const { owed, isMissing } = await notedClaim(scope, number, claim)
  if (isMissing === true) {
    const nowMs = clock.nowMs()
    const { sinceMs = nowMs } = before?.missing ?? {}
    return { missing: { sinceMs, nextMs: nowMs + Math.min(nowMs - sinceMs, PAUSE_MS_MAX) } }
  }
  if (owed === undefined || owed.ending !== undefined) return {}
  const [debt, keys] = [await debtOf(scope, number, owed), keysOf(owed.invoiceNumber)]
  // The journal's index of invoice numbers must have this invoice after its end. It would lack one that was confirmed in the
  // interactive console, or paid before it arrived.
  if (debt.isConfirmed || hasParts(scope, debt, await membersOf(scope)))
    addNumber(scope.store.invoices, keys, [number, debt.amount])
  return { debt, keys }
}

async function debtOf(
  { group: { parties }, names }: Scope,
  number: number,
  { creditor, owner, units, ...owed }: NonNullable<ClaimNote['owed']>,
): Promise<Debt> {
  const { name = owed.assetId, decimals = 0 } =
    (await names.asset(owed.assetId).catch(unlessOutage)) ?? {}
  return {
    ...owed,
    number,
    units: BigInt(units),
    decimals,
    amount: amountText(BigInt(units), { decimals }),
    asset: name,
    creditor: await parties.ofAddress(creditor),
    owner: await parties.ofAddress(owner),
  }
}

/**
 * Reads a receivable and its decrypted terms through a cache in the journal. Reading one from the chain takes
 * milliseconds, so this speeds up the service's next start.
 */
async function notedClaim(
  { group, store }: ScopeWithStore,
  number: number,
  { version }: OpenClaim,
): Promise<Omit<ClaimNote, 'version'>> {
  const name = `claim/${number}`
  const kept: ClaimNote | null = JSON.parse(store.note(name) ?? 'null')
  if (kept?.version === version) return kept
  const note = await readClaim(group, await findClaim(group, number))
  if (note.isMissing !== true) store.setNote(name, JSON.stringify({ version, ...note }))
  return note
}

async function readClaim(
  group: Group,
  claim: Claim | undefined,
): Promise<Omit<ClaimNote, 'version'>> {
  if (claim?.debt === undefined) return {}
  if (!(await group.parties.namedAddresses()).includes(claim.debtor)) return {}
  const terms = await knownTerms(group, claim).catch(unlessOutage)
  if (terms === undefined) return { isMissing: true }
  const { creditor, owner, isConfirmed, ending } = claim
  const { invoiceNumber, units, assetId, dueDate } = terms
  const parties = { creditor, owner, isConfirmed, ending }
  return { owed: { ...parties, invoiceNumber, units: String(units), assetId, dueDate } }
}
