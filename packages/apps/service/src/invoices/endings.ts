/**
 * How a receivable ends: its debtor repays or rejects it, or its owner cancels it.
 * @module
 */
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import { readAccount } from '@bcos-ts/privacy/internal'
import type { Receivable, Terms } from '../api/types.ts'
import type { Actions, Plan, Scope, Step } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { isSameAsset } from '../chain/asset-claims.ts'
import { actingFor, assertTokens, auditorOf, fundedWallet, moneyOf } from '../chain/money.ts'
import { memberOf } from '../chain/parties.ts'
import { withReference } from '../chain/references.ts'
import { ensureShared } from '../chain/shipped.ts'
import { problemOf, refuse } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'
import { checkTerms, readTerms } from './agreed-terms.ts'
import { assertWithinOpenAmount } from './check.ts'
import { approveClaim, type Claim, claimOf, openClaim } from './claims.ts'
import { deliveryOf, expiryAfter } from './deliveries.ts'
import { getReceivable, shownClaim } from './lists.ts'
import { checkOwner, type EarlierOffer, lockedText } from './moving-owner.ts'
import { blindingOf } from './sealed-terms.ts'
import { NEW_INVOICES, owedTerms, owedText, restAdvice, termsText } from './terms-text.ts'

/**
 * A repayment in a hidden asset first locks its amount in an offer to the invoice's owner, which lasts this long. If
 * the invoice is sold before the repayment completes, the money stays locked until then.
 */
const OFFER_MINUTES = 5

type Repayment = Step<'repayReceivable'>

/**
 * Throws `SERVICE_REFUSED` unless this member owes the receivable, has confirmed it, and does not own it itself. The rest of
 * an invoice that is paid in parts needs no confirmation while its creditor owns it.
 */
export function assertRepayable(invoice: Receivable, isRest = false): void {
  const { number: receivable, creditor, debtor, owner, isConfirmed, hasTerms } = invoice
  if (!debtor.isOwn) refuse('otherParty', { name: debtor.name, does: 'repays', receivable })
  const endsParts = isRest && hasTerms === true && memberOf(owner) === memberOf(creditor)
  if (!isConfirmed && !endsParts) refuse('repaymentUnconfirmed', { receivable })
  if (owner.isOwn) refuse('ownInvoice', { receivable })
}

export async function planRepayment(step: Repayment): Promise<Plan> {
  const { group, terms, account } = step
  const claim = await openClaim(group, terms.receivable)
  const { contract, number } = claim
  assertRepayable(await shownClaim(step, claim))
  await checkTerms(step, claim, terms)
  await assertWithinOpenAmount(step, terms)
  const { asset, units } = await moneyOf(step, terms)
  const earlier = await checkOwner(step, claim, asset)
  const blinding = blindingOf(await readTerms(group, claim))
  const reference = { asset, to: claim.owner, text: terms.reference ?? terms.invoiceNumber }
  if (asset.isHidden) {
    const viewingKey = await group.open(asset.id, account)
    const offer = await offerToOwner(step, claim, blinding, earlier)
    const call = { signature: 'repay(bytes32,uint256)', values: [offer, number] }
    const plan = { ...group.unsigned(contract, call), viewingKey, result: { offer } }
    return withReference(step, plan, reference)
  }
  await allowToken(step, contract)
  const plan = group.unsigned(contract, {
    signature: 'repayInToken(uint256,address,uint256,bytes32)',
    values: [number, asset.id, units, blinding],
  })
  return withReference(step, plan, reference)
}

/**
 * Approves `InvoiceBook` to take the amount of a repayment. That is safe, because the contract takes tokens only from the account
 * that calls it.
 */
async function allowToken(step: Repayment, book: string): Promise<void> {
  const { group, terms, account } = step
  const { asset, units } = await moneyOf(step, terms)
  await assertTokens(step, asset, units)
  const allowed = await group.read(
    asset.id,
    'allowance(address,address)',
    'uint256',
    account.address,
    book,
  )
  if (BigInt(allowed) >= units) return
  const call = { signature: 'approve(address,uint256)', values: [book, units] }
  await group.contract(account, asset.id).write(call)
}

/**
 * The first step of repaying an invoice in a hidden asset: locks the amount in an offer to the invoice's owner, unless
 * an earlier attempt has done so. Only the paying account can complete that offer.
 */
async function offerToOwner(
  step: Repayment,
  claim: Claim,
  blinding: Uint8Array,
  earlier: readonly EarlierOffer[],
): Promise<string> {
  const { group, terms, account } = step
  const { asset, units: amount } = await moneyOf(step, terms)
  const made = earlier.find(({ to }) => to === claim.owner)
  if (made !== undefined) return made.id
  const { wallet } = await fundedWallet(step, asset, amount).catch((error: unknown) => {
    const { code, message } = problemOf(error)
    if (earlier.length === 0 || code !== 'SERVICE_REFUSED') throw error
    return refuse('soldDuringRepayment', { cause: message, locked: lockedText(earlier) })
  })
  const changes = async () => (await readAccount(group.hidden, asset.id, account.address)).counter
  const before = await changes()
  const { id, result } = await wallet.offer({
    to: claim.owner,
    amount,
    blinding,
    expiresAt: await expiryAfter(group, OFFER_MINUTES),
    delivery: await deliveryOf(group, 'repay', claim),
  })
  await group.client
    .send(account, { to: HIDDEN_ASSET_ADDRESS, data: result.data })
    .catch(async (error: unknown) => {
      // If the account's balance has changed, the agent has probably added received payments to it after the proof was made,
      // which invalidates the proof. Report a temporary error, so that the operation tries again with the new balance.
      if ((await changes()) !== before) refuse('changedDuringRepayment')
      throw error
    })
  return id
}

/**
 * Validates an offer to settle an invoice by paying only its remainder. Throws `SERVICE_REFUSED` unless the invoice is
 * in a hidden asset, and the offer is in that asset and below the invoice's amount.
 */
export async function assertRest(scope: Scope, claim: Claim, offered: Terms): Promise<void> {
  const { number } = claim
  const terms = await checkTerms(scope, claim, {})
  const owed = await moneyOf(scope, terms)
  const rest = await moneyOf(scope, offered)
  if (!owed.asset.isHidden)
    refuse('publicRest', {
      receivable: number,
      advice: claim.isConfirmed
        ? `repay it in full, or ${NEW_INVOICES}`
        : restAdvice(number, false),
    })
  if (!isSameAsset(rest.asset, owed.asset) || rest.units >= owed.units)
    refuse('restTooHigh', { receivable: number, money: moneyText(terms.amount, terms.asset) })
}

async function planEnding(
  { group, account, terms: { receivable } }: Step<'rejectReceivable' | 'cancelReceivable'>,
  verb: 'reject' | 'cancel',
): Promise<Plan> {
  const claim = await openClaim(group, receivable)
  const { name, address } = await group.parties.ofAddress(
    verb === 'reject' ? claim.debtor : claim.owner,
  )
  const refusal = explain('otherParty', { name, does: `${verb}s`, receivable })
  const signer = await actingFor(group, account, address, refusal)
  if (verb === 'reject' && claim.isConfirmed) refuse('rejectionTooLate', { receivable })
  const book = await ensureShared(group, 'InvoiceBook', account)
  if (verb === 'cancel') await approveClaim(group, signer, claim, book)
  return {
    ...group.unsigned(book, { signature: `${verb}(uint256)`, values: [receivable] }),
    signer,
    viewingKey: await group.keys.firstViewingKey(),
  }
}

export const ENDINGS: Actions<'repayReceivable' | 'rejectReceivable' | 'cancelReceivable'> = {
  repayReceivable: {
    approval: 'byAmount',
    spendsOwnBalance: true,
    check: async (request, scope) => {
      const { receivable, paysInFull } = request
      const claim = await claimOf(scope.group, receivable)
      const shown = await shownClaim(scope, claim)
      assertRepayable(shown)
      if (claim.debt === undefined) refuse('noTermsToRepay', { receivable })
      const owed = await checkTerms(
        scope,
        claim,
        request,
        ({ isHidden }) => `. For less, ${isHidden ? restAdvice(receivable, true) : NEW_INVOICES}`,
      )
      const terms = { receivable, name: shown.documentName, ...owed, paysInFull }
      await assertWithinOpenAmount(scope, terms)
      return { ...terms, ...(await auditorOf(scope, terms)) }
    },
    plan: planRepayment,
    text: (terms) =>
      `Repay receivable ${terms.receivable} to its present owner${termsText(terms)}${terms.paysInFull === true ? ', in full besides any other payment for it' : ''}`,
  },
  rejectReceivable: {
    approval: 'never',
    check: async ({ receivable }, scope) => {
      const invoice = await getReceivable(scope, receivable)
      return { ...owedTerms(invoice), to: invoice.creditor.name }
    },
    plan: (step) => planEnding(step, 'reject'),
    text: ({ receivable, to }) => `Reject receivable ${receivable} of ${to}`,
  },
  // Cancelling a receivable always needs a second person, because the owner gives up the whole claim and gets nothing.
  cancelReceivable: {
    approval: 'always',
    check: async ({ receivable }, scope) => owedTerms(await getReceivable(scope, receivable)),
    plan: (step) => planEnding(step, 'cancel'),
    text: ({ receivable, debtor, ...terms }) =>
      `Cancel receivable ${receivable}${owedText(terms)}, so that ${debtor} owes nothing for it`,
  },
}
