/**
 * Prepares a hidden payment as one link of a *chain*: several payments of an account that are proved in sequence and sent without
 * waiting for a block. A payment that needs a preparing transaction cannot be a link, and runs alone.
 * @module
 */
import { fromHex } from '@bcos-ts/common'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/privacy'
import { type LinkOrder, OwnAccount } from '@bcos-ts/privacy/internal'
import type { NativeCall } from '@bcos-ts/sdk'
import type { Plan, Step } from './action.ts'
import { assertStillDue, moneyOf } from './money.ts'
import { ReaderKeys } from './reader-keys.ts'
import { sharedReferenceOf, withReference } from './references.ts'

/**
 * Returns what the prover needs for the payment, and a function that turns the proven call into a plan. Resolves with `undefined`
 * if the payment cannot be a link.
 */
export async function planLink(
  step: Step,
  chain: object,
): Promise<{ readonly order: LinkOrder; planOf(call: NativeCall): Promise<Plan> } | undefined> {
  const { group, terms, account } = step
  const { asset, units } = await moneyOf(step, terms)
  if (!asset.isHidden || terms.endsInvoice === true) return undefined
  await assertStillDue(step)
  const { keysOfChains } = group.references
  const keys = keysOfChains.get(chain) ?? new ReaderKeys(group)
  keysOfChains.set(chain, keys)
  const ownKey = await keys.present({ asset: asset.id, owner: `0x${account.address}` })
  const viewingKey = keys.owned.get(ownKey?.slice(2) ?? '')
  if (viewingKey === undefined) return undefined
  const to = await group.parties.address(terms.to ?? '', asset.id)
  const auditor = terms.auditor === undefined ? undefined : fromHex(terms.auditor)
  const own = new OwnAccount({ ...group.walletInit(asset.id, account, viewingKey), auditor })
  const reference = { asset, to, text: sharedReferenceOf(terms), keys }
  return {
    order: { own, to, amount: units, memo: new Uint8Array(32) },
    planOf: (call) =>
      withReference(step, { ...group.unsigned(HIDDEN_ASSET_ADDRESS, call), viewingKey }, reference),
  }
}
