/**
 * Keeps a debtor from confirming the same invoice twice, and from paying a copy of a confirmed one. The journal lists the document, the content and the number of
 * each invoice that any named account of the member has confirmed. That list is built from the chain, so a new journal
 * gets it back.
 * @module
 */
import { createHash, hash } from 'node:crypto'
import { everyItem } from '@bcos-ts/sdk'
import type { ActionScope, Step, StoredOperation } from '../chain/action.ts'
import { findContent, findDocument, isOwnDocument } from '../chain/documents.ts'
import type { Debt, InvoiceIdentity } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { foldedNumber } from '../chain/invoice-numbers.ts'
import { memberOf } from '../chain/parties.ts'
import { fail, refuse, unlessOutage } from '../errors.ts'
import { padded } from '../store/journal.ts'
import { type Claim, claimOf, CONFIRMED, invoiceContracts } from './claims.ts'
import { debtsWithNumber, membersOf } from './debts.ts'
import { findTerms } from './sealed-terms.ts'

type Confirmation = Step<'confirmReceivable'>

const SAME_NUMBER = 'an invoice of this creditor with the same number'

/**
 * Returns the journal keys under which a confirmed invoice is recorded: one each for its document id, its content and
 * its number. Each key maps to the phrase for the error message about a duplicate of that kind.
 */
function entriesOf({
  document,
  digest,
  to = '',
  invoiceNumber,
}: InvoiceIdentity): Map<string, string> {
  const number = invoiceNumber && `${to.split('/')[0]} ${foldedNumber(invoiceNumber)}`
  const all = [
    [document, 'the same invoice'],
    [digest, 'an invoice with the same content'],
    [number, SAME_NUMBER],
  ] as const
  return new Map(
    all.flatMap(([value, words]) =>
      value === undefined
        ? []
        : [[`confirmed/${hash('sha256', value, 'base64url')}`, words] as const],
    ),
  )
}

async function digestOf(group: Group, document: string): Promise<string | undefined> {
  const content = await findContent(group, document)
  if (content === undefined) return undefined
  const digest = createHash('sha256')
  for await (const piece of content.pieces()) digest.update(piece)
  return digest.digest('hex')
}

/**
 * Throws `SERVICE_REFUSED` if this member has already confirmed the same invoice under another receivable, and
 * `SERVICE_NOT_READY` while that cannot be decided. Resolves with the digest of the invoice document, which the caller
 * must store in the operation's result for later checks.
 */
export async function assertFirstConfirmation(step: Confirmation, claim: Claim): Promise<string> {
  const { group, terms } = step
  const { number, document } = claim
  const digest =
    (await digestOf(group, document)) ?? refuse('invoiceNotHere', { receivable: number })
  const identity = { ...terms, document, digest }
  const { confirmationChecks, plannedConfirmations } = group.invoices
  await confirmationChecks.run(async () => {
    // Look at the running confirmations first, and at the chain afterwards. In the other order, a confirmation by another of
    // this member's accounts could finish between the two reads, and be missed by both.
    assertNoneInFlight(step, identity, plannedConfirmations)
    await followChain(step)
    await readMissing(step, terms.to?.split('/')[0] ?? '')
    assertNotListed(step, number, identity)
    plannedConfirmations.set(number, identity)
  })
  return digest
}

/**
 * Parts and the rest of an invoice need no confirmation, so they must refuse a copy of a confirmed invoice too. A request
 * compares the number. The content is compared before signing, where the operation can wait for the index.
 */
export async function assertNoCopy(scope: ActionScope, invoice: Debt): Promise<void> {
  const { group, store } = scope
  const { address } = invoice.creditor
  const ofMember = await membersOf(scope)
  const original = (await debtsWithNumber(scope, address, invoice.invoiceNumber)).find(
    ({ number, creditor, isConfirmed }) =>
      number !== invoice.number &&
      ofMember(creditor.address) === ofMember(address) &&
      (isConfirmed || store.invoices.confirmationOf(number) !== undefined),
  )
  if (original !== undefined)
    refuse('confirmedCopy', { receivable: original.number, likeness: SAME_NUMBER })
  if (scope.operation === undefined) return
  const { document } = await claimOf(group, invoice.number)
  const identity = { document, digest: await digestOf(group, document) }
  await group.invoices.confirmationChecks.run(async () => {
    await followChain(scope)
    assertNotListed(scope, invoice.number, identity)
  })
}

function assertNotListed({ store }: ActionScope, number: number, identity: InvoiceIdentity): void {
  for (const [entry, likeness] of entriesOf(identity)) {
    const other = store.counter(entry)
    if (other !== 0n && other !== BigInt(number))
      refuse('confirmedCopy', { receivable: other, likeness })
  }
}

const identityIn = ({ terms, result }: StoredOperation): InvoiceIdentity | undefined =>
  result?.digest === undefined ? undefined : { ...terms, digest: result.digest }

function assertNoneInFlight(
  { store, terms }: Confirmation,
  own: InvoiceIdentity,
  plans: Map<number, InvoiceIdentity>,
): void {
  const running = store.unfinished().filter(({ kind }) => kind === 'confirmReceivable')
  for (const number of plans.keys())
    if (!running.some((one) => one.terms.receivable === number)) plans.delete(number)
  const entries = entriesOf(own)
  for (const one of running) {
    const { receivable = 0 } = one.terms
    const others = entriesOf(identityIn(one) ?? plans.get(receivable) ?? {})
    if (receivable !== terms.receivable && [...others.keys()].some((entry) => entries.has(entry)))
      refuse('beingConfirmed', { receivable })
  }
}

async function followChain(step: ActionScope): Promise<void> {
  const { group, store } = step
  const toBlock = await group.client.getBlockNumber()
  const { indexedBlock } = await group.client.index.status()
  if (indexedBlock < toBlock)
    fail('SERVICE_UNAVAILABLE', `the index has reached block ${indexedBlock} of ${toBlock}`)
  const contract = await invoiceContracts(group)
  const accounts = await group.parties.namedAddresses()
  const lastOf = (account: string): number => Number(store.counter(`confirmed/block/${account}`))
  for (const last of new Set(accounts.map(lastOf).filter((one) => one < toBlock))) {
    const party = accounts.filter((one) => lastOf(one) === last)
    const filter = { contract, event: CONFIRMED, party, fromBlock: last + 1, toBlock }
    for await (const { topics, blockNumber } of everyItem(group.client.index.events, filter))
      await addConfirmation(step, Number(topics[1]), blockNumber)
    for (const one of party) store.setCounter(`confirmed/block/${one}`, toBlock)
  }
}

function add({ store }: ActionScope, number: number, identity: InvoiceIdentity): void {
  for (const entry of entriesOf(identity).keys()) store.setCounter(entry, number)
}

/**
 * Adds a confirmation that was found on the chain to the journal's list of confirmed invoices. The digest of the
 * invoice document is taken from the confirming operation if the journal has that, because the creditor may have erased
 * the document. Otherwise the document is read.
 */
async function addConfirmation(step: ActionScope, number: number, block: number): Promise<void> {
  const { group, store } = step
  for await (const [, one] of store.list('committed', {
    gt: padded(block),
    lt: padded(block + 1),
  })) {
    const identity = one.terms.receivable === number ? identityIn(one) : undefined
    if (identity !== undefined) return add(step, number, identity)
  }
  const claim = await claimOf(group, number)
  // Ignore the confirmation if the debtor is not one of our accounts. A foreign contract can name itself as debtor, and
  // confirm the invoice during any transaction in which this member calls it.
  if (!(await group.parties.namedAddresses()).includes(claim.debtor)) return undefined
  const creditor = await addFromDocument(step, claim)
  if (creditor === undefined) return undefined
  const count = store.counter(`confirmed/missing/${creditor}`) + 1n
  store.setCounter(`confirmed/missing/${creditor}/${count}`, number)
  return store.setCounter(`confirmed/missing/${creditor}`, count)
}

/**
 * Adds an invoice to the journal's list of confirmed invoices by reading its document. If the document's content is
 * missing, because it is erased or not yet fetched after a recovery, resolves with the creditor's name.
 */
async function addFromDocument(step: ActionScope, claim: Claim): Promise<string | undefined> {
  const { group, store } = step
  const { number, document } = claim
  const record = await findDocument(group, document).catch(unlessOutage)
  if (record === undefined) return undefined
  const to = memberOf(await group.parties.ofAddress(record.sender))
  const digest = await digestOf(group, document)
  const { invoiceNumber } = (await findTerms(group, claim)) ?? {}
  add(step, number, { document, digest, to, invoiceNumber })
  const isGivenUp =
    record.erasedBlock !== undefined && store.counter(`confirmed/lost/${to}/${number}`) !== 0n
  return digest === undefined && !isGivenUp && (await isOwnDocument(group, record)) ? to : undefined
}

/**
 * Tries again to read those confirmed invoices of a creditor whose documents were missing. Throws while one is still
 * missing, because the invoice that is being confirmed could be a copy of it. A user can accept that risk with
 * `lostUpTo`. If such a document turns up later, it is compared again.
 */
async function readMissing(step: Confirmation, creditor: string): Promise<void> {
  const { group, store, terms } = step
  const list = `confirmed/missing/${creditor}`
  const lost = `confirmed/lost/${creditor}`
  const missing = new Set<number>()
  for (let at = store.counter(list); at > 0n; at--) {
    const claim = await claimOf(group, Number(store.counter(`${list}/${at}`)))
    if ((await addFromDocument(step, claim)) !== undefined) missing.add(claim.number)
  }
  const numbers = [...missing].toSorted((a, b) => a - b)
  for (const [at, number] of numbers.entries()) store.setCounter(`${list}/${at + 1}`, number)
  store.setCounter(list, numbers.length)
  const awaited = numbers.filter((one) => store.counter(`${lost}/${one}`) === 0n)
  const last = awaited.at(-1) ?? 0
  if (last > (terms.lostUpTo ?? 0))
    refuse('possibleCopy', { receivables: awaited.join(' or '), creditor, lostUpTo: last })
  for (const one of awaited) store.setCounter(`${lost}/${one}`, 1)
}
