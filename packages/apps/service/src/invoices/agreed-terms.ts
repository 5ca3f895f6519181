/**
 * Reads the terms of an invoice for an operation, and checks them against what the caller expects.
 * @module
 */
import { until } from '@bcos-ts/common/internal'
import type { MoneyTerms, Terms } from '../api/terms.ts'
import type { Scope } from '../chain/action.ts'
import { amountText, moneyText } from '../chain/amounts.ts'
import { isSameAsset } from '../chain/asset-claims.ts'
import { findContent, findDocument, isOwnDocument } from '../chain/documents.ts'
import type { OpenedTerms } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { checkMoney, moneyOf } from '../chain/money.ts'
import type { KnownAsset } from '../chain/names.ts'
import { refusal, refuse, unlessOutage } from '../errors.ts'
import type { Claim } from './claims.ts'
import { findTerms } from './sealed-terms.ts'

const DELIVERY_MS = 20_000

/**
 * Reads the terms of an invoice (number, amount, asset and due date), and waits for the invoice document if it is
 * needed to decrypt them. Throws `SERVICE_NOT_READY` if the document does not arrive in time, and `SERVICE_REFUSED` if
 * this member cannot decrypt the terms.
 */
export async function readTerms(
  group: Group,
  claim: Claim,
): Promise<OpenedTerms & { readonly isKept: boolean }> {
  const { number, document } = claim
  const known = await findTerms(group, claim)
  if (known !== undefined) return known
  const record = await findDocument(group, document).catch(unlessOutage)
  const values = { receivable: number, self: (await group.parties.self()).name }
  if (!record || record.erasedBlock !== undefined || !(await isOwnDocument(group, record)))
    refuse('termsHidden', values)
  const error = () => refusal('invoiceNotArrived', values)
  await until(
    { periodMs: 250, timers: group.client.timers, limit: { ms: DELIVERY_MS, error } },
    async () => (await findContent(group, document)) !== undefined,
  )
  return (await findTerms(group, claim)) ?? refuse('termsDamaged', values)
}

/**
 * Returns the normalised terms of an invoice. Throws `SERVICE_REFUSED` if `expected` names another amount or asset, with the text
 * of `adviceFor` at the end of the message.
 */
export async function checkTerms(
  scope: Scope,
  claim: Claim,
  expected: Terms,
  adviceFor: (asset: KnownAsset) => string = () => '',
): Promise<MoneyTerms & Pick<OpenedTerms, 'invoiceNumber' | 'dueDate'>> {
  const { invoiceNumber, dueDate, units, assetId } = await readTerms(scope.group, claim)
  const asset = await scope.names.asset(assetId)
  const amount = amountText(units, asset)
  const given = await moneyOf(scope, {
    amount: expected.amount ?? amount,
    asset: expected.asset ?? assetId,
  })
  if (given.units !== units || !isSameAsset(given.asset, asset))
    refuse('otherAmount', {
      receivable: claim.number,
      money: moneyText(amount, asset.name),
      advice: adviceFor(asset),
    })
  return { invoiceNumber, dueDate, ...(await checkMoney(scope, { amount, asset: assetId })) }
}
