/**
 * Lists the assets of a group, and the balances that the service's accounts have in them.
 * @module
 */
import { checkAuditor } from '@bcos-ts/privacy/internal'
import type { SigningAccount } from '@bcos-ts/sdk'
import { fullPage } from '@bcos-ts/sdk/internal'
import type { Asset, Balance, Cause, Page } from '../api/types.ts'
import type { Scope } from '../chain/action.ts'
import { amountText } from '../chain/amounts.ts'
import { assetIdOf, claimOfEntry, hiddenAssetsOf } from '../chain/asset-claims.ts'
import type { Group } from '../chain/group.ts'
import { tokensOf } from '../chain/money.ts'
import type { KnownAsset } from '../chain/names.ts'
import { createdAssets } from '../chain/new-assets.ts'
import { problemOf, unlessOutage } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'
import { supplyOf } from './redemptions.ts'

/**
 * The most tokens that are listed for one account. A limit is needed because any member can create tokens and send them
 * to any account.
 */
const TOKENS_MAX = 200

export const shownAsset = ({ id, ...asset }: KnownAsset): Asset => ({
  ...asset,
  assetId: assetIdOf({ id, isHidden: asset.isHidden }),
})

/** Describes an asset with its present supply and auditor. */
export async function auditedAsset(group: Group, asset: KnownAsset): Promise<Asset> {
  const supply = await supplyOf(group, asset).catch(unlessOutage)
  return {
    ...shownAsset(asset),
    ...(supply !== undefined && { supply: amountText(supply, asset) }),
    ...(asset.isHidden && (await checkAuditor(group.hidden, asset.id))),
  }
}

type Lacks = { readonly gaps: string[]; readonly gapCauses: Record<string, Cause> }

/** Lists the assets that members have created with the service, and those that this service's accounts hold. */
export async function listAssets(scope: Scope): Promise<Page<Asset>> {
  const found = new Map<string, KnownAsset>()
  const lacks: Lacks = { gaps: [], gapCauses: {} }
  for (const [, account] of await scope.group.accounts(lacks.gaps, lacks.gapCauses))
    for (const asset of await assetsOf(scope, account, lacks)) found.set(assetIdOf(asset), asset)
  for (const created of await createdAssets(scope.group)) {
    const asset = await scope.names.asset(assetIdOf(created)).catch(unlessOutage)
    if (asset !== undefined) found.set(assetIdOf(asset), asset)
  }
  const items = await Array.fromAsync(found.values(), (asset) => auditedAsset(scope.group, asset))
  return { items, ...(lacks.gaps.length > 0 && lacks) }
}

export async function listBalances(scope: Scope, only: string | undefined): Promise<Page<Balance>> {
  const named = only === undefined ? undefined : [await scope.names.asset(only)]
  const items: Balance[] = []
  const lacks: Lacks = { gaps: [], gapCauses: {} }
  for (const [name, account] of await scope.group.accounts(lacks.gaps, lacks.gapCauses)) {
    for (const asset of named ?? (await assetsOf(scope, account, lacks))) {
      const amounts = await amountsOf(scope.group, account, asset).catch((error: unknown) => {
        const { message, reason, values } = unlessOutage(error) ?? problemOf(error)
        return { problem: message, ...(reason && { cause: { reason, values } }) }
      })
      if ('amount' in amounts && Number(amounts.amount) > 0) scope.names.pinReceived(asset)
      items.push({ account: name, asset: shownAsset(asset), ...amounts })
    }
  }
  return { items, ...(lacks.gaps.length > 0 && lacks) }
}

async function assetsOf(
  { group, names }: Scope,
  { address }: SigningAccount,
  { gaps, gapCauses }: Lacks,
): Promise<readonly KnownAsset[]> {
  const { items, next } = await fullPage(group.client.index.balances, {
    holder: `0x${address}`,
    order: 'oldest',
    limit: TOKENS_MAX,
  })
  if (next !== null)
    gaps.push(`an account has more than ${TOKENS_MAX} tokens; ask for the others by name`)
  const assets: (KnownAsset | undefined)[] = []
  for (const name of await hiddenAssetsOf(group, address))
    if (!(await isEmptyEntry(group, name)))
      assets.push(await names.hiddenAsset(name).catch(unlessOutage))
  for (const { token, standard } of items)
    if (standard === 'erc20') assets.push(await names.asset(token).catch(unlessOutage))
  if (assets.includes(undefined)) {
    const { message, ...cause } = explain('brokenToken')
    gaps.push(message)
    gapCauses[message] = cause
  }
  return assets.filter((one) => one !== undefined)
}

/**
 * Whether this hidden asset is only a placeholder without supply, which reserves the name of a public asset. Accounts
 * are opened in such a placeholder only to publish their viewing keys.
 */
async function isEmptyEntry(group: Group, name: string): Promise<boolean> {
  const supply = await supplyOf(group, { id: name, isHidden: true }).catch(unlessOutage)
  return supply === 0n && (await claimOfEntry(group, name))?.isHidden === false
}

export async function amountsOf(
  group: Group,
  account: SigningAccount,
  asset: KnownAsset,
): Promise<Pick<Balance, 'amount' | 'locked'>> {
  if (!asset.isHidden)
    return { amount: amountText(await tokensOf(group, asset.id, account.address), asset) }
  const viewingKey = await group.viewingKey(asset.id, account.address)
  const {
    available = 0n,
    pending = 0n,
    locked,
  } = viewingKey === undefined ? {} : await group.wallet(asset.id, account, viewingKey).balance()
  return {
    amount: amountText(available + pending, asset),
    ...(locked !== undefined && { locked: amountText(locked, asset) }),
  }
}
