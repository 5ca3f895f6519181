/**
 * Prepares a hidden payment for a *chain*: a sequence of payments (*links*) from one account, each proved against the
 * balance that the previous one leaves, and sent without waiting for a block. A payment that first needs another
 * transaction runs alone instead.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import { type LinkOrder, OwnAccount } from '@bcos-ts/privacy/internal'
import type { NativeCall } from '@bcos-ts/sdk'
import type { Plan, Step } from '../chain/action.ts'
import { moneyOf } from '../chain/money.ts'
import { ReaderKeys } from '../chain/reader-keys.ts'
import { sharedReferenceOf, withReference } from '../chain/references.ts'
import { assertStillDue } from './pay.ts'

/**
 * Prepares a hidden payment to be sent directly after the account's previous one, without waiting for a block. Returns
 * the prover's input, and a function that builds the unsigned transaction from the proven call. Resolves with
 * `undefined` if the payment must run alone.
 */
export async function planLink(
  step: Step<'pay'>,
  chain: object,
): Promise<{ readonly order: LinkOrder; planOf(call: NativeCall): Promise<Plan> } | undefined> {
  const { group, terms, account } = step
  const { asset, units } = await moneyOf(step, terms)
  if (!asset.isHidden || terms.endsInvoice === true) return undefined
  await assertStillDue(step)
  const keys = group.references.keysOfChains.getOrInsertComputed(chain, () => new ReaderKeys(group))
  const ownKey = await keys.present({ asset: asset.id, owner: `0x${account.address}` })
  const viewingKey = keys.owned.get(ownKey?.slice(2) ?? '')
  if (viewingKey === undefined) return undefined
  const to = await group.parties.address(terms.to, asset.id)
  const auditor = terms.auditor === undefined ? undefined : fromHex(terms.auditor)
  const own = new OwnAccount({ ...group.walletInit(asset.id, account, viewingKey), auditor })
  const reference = { asset, to, text: sharedReferenceOf(terms), keys }
  return {
    order: { own, to, amount: units, memo: new Uint8Array(32) },
    planOf: (call) =>
      withReference(step, { ...group.unsigned(HIDDEN_ASSET_ADDRESS, call), viewingKey }, reference),
  }
}
