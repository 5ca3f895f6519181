/**
 * Redemptions, in which a holder gives money back to its issuer. That lowers the supply, and the issuer owes the holder its value
 * outside the chain.
 * @module
 */
import { findVault } from '@bcos-ts/privacy/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { Page, Payment } from '../api/types.ts'
import type { Actions, Plan, Scope, Step } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import type { AssetRef } from '../chain/group-memory.ts'
import type { Group } from '../chain/group.ts'
import { assertTokens, checkMoney, fundedWallet, moneyOf, tokensOf } from '../chain/money.ts'
import { createdAssets } from '../chain/new-assets.ts'
import { NO_PARTY, withReference } from '../chain/references.ts'
import { shippedAssetAt } from '../chain/shipped-assets.ts'
import { refuse, unlessOutage } from '../errors.ts'
import { listPayments } from './list.ts'
import type { ScopeWithOperations } from './payment-reader.ts'

/**
 * Builds the transaction of a redemption. The contract `PublicAsset` cannot burn tokens, so the tokens
 * are paid to the token contract's own address instead, from where nobody can move them.
 */
async function planRedemption(step: Step<'redeem'>): Promise<Plan> {
  const { group, terms } = step
  const { asset, units } = await moneyOf(step, terms)
  const reference = { asset, to: NO_PARTY, text: terms.reference }
  if (asset.isHidden) {
    const { wallet } = await fundedWallet(step, asset, units)
    return withReference(step, await wallet.withdraw(units), reference)
  }
  const contract =
    (await shippedAssetAt(group, asset.id)) ?? refuse('notRedeemable', { asset: asset.name })
  await assertTokens(step, asset, units)
  const burns = contract === 'RedeemableAsset'
  const plan = group.unsigned(
    asset.id,
    burns
      ? { signature: 'redeem(uint256)', values: [units] }
      : { signature: 'transfer(address,uint256)', values: [asset.id, units] },
  )
  return withReference(step, plan, burns ? reference : { ...reference, to: asset.id })
}

export const REDEMPTIONS: Actions<'redeem'> = {
  redeem: {
    approval: 'byAmount',
    spendsOwnBalance: true,
    check: (request, scope) => checkMoney(scope, request),
    plan: planRedemption,
    text: ({ amount, asset }) => `Redeem ${moneyText(amount, asset)}`,
  },
}

/** Returns the supply of an asset, which is what has been issued and not redeemed, in the smallest unit. */
export async function supplyOf(group: Group, { id, isHidden }: AssetRef): Promise<bigint> {
  if (isHidden) {
    const outputs = ['address', 'bytes', 'uint256']
    const found = await group.hidden.read({
      signature: HiddenSignature.assetOf,
      values: [id],
      outputs,
    })
    return BigInt(String(found[2]))
  }
  const total = BigInt(await group.read(id, 'totalSupply()', 'uint256'))
  if ((await shippedAssetAt(group, id)) === undefined) return total
  return total - (await tokensOf(group, id, id))
}

/** Returns the addresses to which holders send this member's assets to redeem them. */
export async function redemptionAddresses({ group, names }: Scope): Promise<readonly string[]> {
  const addresses = [`0x${ZERO_ADDRESS}`]
  for (const { id, isHidden } of await createdAssets(group)) {
    const token = isHidden ? undefined : await names.asset(id).catch(unlessOutage)
    if (token?.issuer.isOwn === true) addresses.push(id)
  }
  return addresses
}

/**
 * Whether a payment is a redemption for which this member, as the issuer, owes the holder money outside the chain. That
 * is not so for a hidden asset that is backed by a token, because its vault contract has already paid the holder in
 * that token.
 */
async function isOwed({ group, names }: Scope, payment: Payment) {
  const { from, to, issuer, smallestUnits, assetId = '' } = payment
  // Ignore payments of zero: ERC-20 lets any account transfer zero tokens in another's name, which would fake a redemption.
  if (issuer?.isOwn !== true || from === undefined || smallestUnits === '0') return false
  const asset = await names.asset(assetId).catch(unlessOutage)
  if (asset === undefined) return false
  if (asset.isHidden)
    return to === undefined && (await findVault(group.hidden, asset.id)) === undefined
  return (
    (to?.address ?? asset.id) === asset.id && (await shippedAssetAt(group, asset.id)) !== undefined
  )
}

const withoutReceiver = (payment: Payment): Payment => ({ ...payment, to: undefined })

/** Returns the payment as a redemption, or `undefined` unless it redeems an asset of this member. */
export async function shownRedemption(
  scope: Scope,
  payment: Payment | undefined,
): Promise<Payment | undefined> {
  return payment && (await isOwed(scope, payment)) ? withoutReceiver(payment) : undefined
}

/** The redemptions of the assets of this member, the newest first. */
export async function listRedemptions(
  scope: ScopeWithOperations,
  paging: { readonly cursor: string | undefined; readonly limit: number },
): Promise<Page<Payment>> {
  const to = await redemptionAddresses(scope)
  const page = await listPayments(scope, { ...paging, to, all: true }, (one) => isOwed(scope, one))
  return { ...page, items: page.items.map(withoutReceiver) }
}
