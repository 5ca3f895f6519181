/**
 * The actions that create and confirm receivables, and show their terms to a buyer. A *receivable* is the right to be paid for an
 * invoice.
 * @module
 */
import { bytesToBigInt } from '@bcos-ts/common'
import { handSecret, readAccount } from '@bcos-ts/privacy/internal'
import type { Terms } from '../api/types.ts'
import type { Actions, Plan, Scope, Step } from '../chain/action.ts'
import { assetIdOf, hiddenAssetsOf, hiddenNameIn } from '../chain/asset-claims.ts'
import { findContent, findDocument, shownDocument } from '../chain/documents.ts'
import { actingFor, checkMoney, moneyOf } from '../chain/money.ts'
import { isAddress, memberOf, partyText } from '../chain/parties.ts'
import { ensureShared } from '../chain/shipped.ts'
import { refuse } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'
import { checkTerms, readTerms } from './agreed-terms.ts'
import { assertUnpaid } from './check.ts'
import { type Claim, claimOf, openClaim } from './claims.ts'
import { assertFirstConfirmation } from './confirmed-once.ts'
import { shownClaim } from './lists.ts'
import { keptKey, sealTerms } from './sealed-terms.ts'
import { termsText } from './terms-text.ts'

const TERMS = ['invoiceNumber', 'amount', 'asset', 'dueDate'] as const
const SHARE = 'share(uint256,address,bytes)'

async function checkNewTerms(scope: Scope, request: Terms) {
  const missing = TERMS.filter((name) => request[name] === undefined)
  if (missing.length === TERMS.length) return {}
  if (missing.length > 0) refuse('incompleteTerms', { missing: missing.join(', ') })
  const { invoiceNumber, dueDate } = request
  return { invoiceNumber, dueDate, ...(await checkMoney(scope, request)) }
}

async function planCreation(step: Step<'createReceivable'>): Promise<Plan> {
  const { group, terms, account } = step
  const { document, invoiceNumber, dueDate = '' } = terms
  const register = await ensureShared(group, 'Receivables', account)
  const debtor = await group.parties.address(terms.debtor)
  if (invoiceNumber === undefined)
    return group.unsigned(register, {
      signature: 'issue(address,bytes32)',
      values: [debtor, document],
    })
  const { asset, units } = await moneyOf(step, terms)
  const { salt } = (await findContent(group, document)) ?? refuse('ownInvoiceNotHere')
  if (asset.isHidden) await group.open(asset.id, account)
  const owed = { invoiceNumber, dueDate, units, assetId: assetIdOf(asset) }
  const { debt, sealed, key } = sealTerms(group, owed, salt)
  const { handed, viewingKey } = await keptKey(group, key)
  const call = {
    signature: 'issue(address,bytes32,bytes32,bytes,bytes)',
    values: [debtor, document, debt, sealed, handed],
  }
  return { ...group.unsigned(await ensureShared(group, 'InvoiceBook', account), call), viewingKey }
}

/**
 * Checks that a debtor's request to confirm an invoice repeats the amount and asset that the chain has for it. A client
 * that is unaware of these on-chain terms has seen only the invoice document, and must not confirm an amount that it
 * has not seen.
 */
async function checkConfirmedTerms(scope: Scope, claim: Claim, request: Terms) {
  const given = [request.amount, request.asset].filter((one) => one !== undefined)
  if (claim.debt === undefined)
    return given.length === 0 ? {} : refuse('noTermsToConfirm', { receivable: claim.number })
  const terms = await checkTerms(scope, claim, request)
  if (given.length === 2) return terms
  return refuse('unnamedTerms', { receivable: claim.number, terms: termsText(terms) })
}

/**
 * Plans the confirmation of a receivable. Several members can create receivables for one document, and the contracts would let a
 * debtor confirm them all, so the service refuses duplicates.
 */
async function planConfirmation(step: Step<'confirmReceivable'>): Promise<Plan> {
  const { group, account, terms } = step
  const claim = await openClaim(group, terms.receivable)
  const { number, debtor, creditor, document, isConfirmed } = await shownClaim(step, claim)
  const refusal = explain('otherParty', { name: debtor.name, does: 'confirms', receivable: number })
  const signer = await actingFor(group, account, debtor.address, refusal)
  if (isConfirmed) refuse('confirmedAlready', { receivable: number })
  const { sender } = await shownDocument(group, await findDocument(group, document))
  // The document's sender must also match the creditor that is stored in the operation, because the check for duplicates
  // records the invoice number under that name.
  if (sender.name !== memberOf(creditor) || sender.name !== terms.to?.split('/')[0])
    refuse('foreignInvoice', { name: terms.to, sender: sender.name })
  const result = { digest: await assertFirstConfirmation(step, claim) }
  if (claim.debt === undefined) {
    const call = { signature: 'confirm(uint256)', values: [number] }
    return { ...group.unsigned(claim.contract, call), signer, result }
  }
  await checkConfirmedTerms(step, claim, terms)
  await assertUnpaid(step, terms)
  const { handed, viewingKey } = await keptKey(group, (await readTerms(group, claim)).key)
  const call = { signature: 'confirm(uint256,bytes)', values: [number, handed] }
  return { ...group.unsigned(claim.contract, call), signer, result, viewingKey }
}

/**
 * Prepares an account to buy a receivable. Opens the account in the invoice's asset, and stores on the chain the
 * buyer's own copy of the key that decrypts the invoice's terms. The buyer needs that copy if the creditor erases the
 * invoice document.
 */
export async function prepareToOwn({ group, account }: Step, claim: Claim): Promise<void> {
  if (claim.debt === undefined) return
  const { key, isKept, assetId } = await readTerms(group, claim)
  const hidden = hiddenNameIn(assetId)
  if (hidden !== undefined) await group.open(hidden, account)
  if (isKept) return
  const values = [claim.number, account.address, (await keptKey(group, key)).handed]
  await group.contract(account, claim.contract).write({ signature: SHARE, values })
}

async function planSharing({
  group,
  account,
  terms: { receivable, to },
}: Step<'shareReceivable'>): Promise<Plan> {
  const claim = await openClaim(group, receivable)
  if (claim.debt === undefined) refuse('noTermsToShare', { receivable })
  const { name } = await group.parties.ofAddress(claim.owner)
  const refusal = explain('otherParty', { name, does: 'shares the terms of', receivable })
  const signer = await actingFor(group, account, claim.owner, refusal)
  const reader = await group.parties.address(to)
  const { key, assetId } = await readTerms(group, claim)
  const assets = [...(await hiddenAssetsOf(group, reader))]
  const asset =
    assets.find((one) => one === hiddenNameIn(assetId)) ??
    assets.at(-1) ??
    refuse('noViewingKeyYet', { name: to })
  const { viewingKey } = await readAccount(group.hidden, asset, reader)
  const values = [receivable, reader, handSecret(key, viewingKey)]
  return { ...group.unsigned(claim.contract, { signature: SHARE, values }), signer }
}

export const RECEIVABLES: Actions<'createReceivable' | 'confirmReceivable' | 'shareReceivable'> = {
  createReceivable: {
    approval: 'never',
    check: async (request, scope) => {
      const { group } = scope
      const { id, name, sender, recipients } = await shownDocument(
        group,
        await findDocument(group, request.document),
      )
      const debtor = await group.parties.checked(request.debtor)
      const key = isAddress(debtor) ? await group.parties.ofAddress(debtor) : undefined
      if (key?.registeredBy !== undefined) refuse('unnamedDebtor', { debtor: partyText(key) })
      const [member] = (key?.name ?? debtor).split('/')
      if (!sender.isOwn || !recipients.some(({ party }) => party.name === member))
        refuse('unsentInvoice', { debtor })
      return { document: id, name, debtor, ...(await checkNewTerms(scope, request)) }
    },
    plan: planCreation,
    resultOf: ({ output }) => ({ receivable: Number(bytesToBigInt(output)) }),
    text: ({ name = 'a document', debtor, ...terms }) =>
      `Create a receivable that ${debtor} owes for ${JSON.stringify(name)}${termsText(terms)}`,
  },
  confirmReceivable: {
    approval: 'always',
    check: async (request, scope) => {
      const claim = await claimOf(scope.group, request.receivable)
      const terms = await checkConfirmedTerms(scope, claim, request)
      const { number, document, documentName: name, creditor } = await shownClaim(scope, claim)
      const { lostUpTo, paysInFull } = request
      const confirmation = {
        receivable: number,
        document,
        name,
        to: creditor.name,
        lostUpTo,
        paysInFull,
        ...terms,
      }
      await assertUnpaid(scope, confirmation)
      return confirmation
    },
    plan: planConfirmation,
    text: ({ receivable, to, name, ...terms }) =>
      `Confirm the debt to ${to} in receivable ${receivable}${name === undefined ? '' : `, for ${JSON.stringify(name)}`}${termsText(terms)}${terms.paysInFull === true ? ', in full besides any earlier payment for it' : ''}${terms.lostUpTo === undefined ? '' : `, and stop waiting for its lost invoices up to receivable ${terms.lostUpTo}`}`,
  },
  shareReceivable: {
    approval: 'never',
    check: async ({ receivable, to }, { group }) => ({
      receivable: (await claimOf(group, receivable)).number,
      to: await group.parties.checked(to),
    }),
    plan: planSharing,
    text: ({ receivable, to }) => `Show the terms of receivable ${receivable} to ${to}`,
  },
}
