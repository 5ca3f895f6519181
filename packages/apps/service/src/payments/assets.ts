/**
 * The actions that open accounts, and create and issue assets.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS, requiredHiddenAuditors } from '@bcos-ts/privacy'
import { findVault } from '@bcos-ts/privacy/internal'
import { HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { publishedData } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Actions, Plan, Scope, Step } from '../chain/action.ts'
import { moneyText } from '../chain/amounts.ts'
import { freeEntryOf, issuerOf } from '../chain/asset-claims.ts'
import { actingFor, checkMoney, moneyOf } from '../chain/money.ts'
import { shortNameIn } from '../chain/names.ts'
import { partyText } from '../chain/parties.ts'
import { referenceTerms, sharedReferenceOf, withReference } from '../chain/references.ts'
import { abiOf, creationOf } from '../chain/shipped.ts'
import { refuse, unlessOutage, unlessRefused } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'

const ACCOUNTS_MAX = 100

/**
 * Throws `SERVICE_REFUSED` unless this member can create an asset of this name. `given` is `NAME`, or `MEMBER/NAME` with this
 * member's name.
 */
async function assertFree({ group, names }: Scope, given: string): Promise<void> {
  const name = shortNameIn(given)
  const full = `${foldedName((await group.parties.self()).name)}/${name}`
  if (given !== name && given !== full) refuse('foreignAssetName', { name: full })
  const taken =
    (await names.asset(given).catch(unlessOutage))?.issuer ?? (await names.claims(given))[0]?.by
  if (taken !== undefined)
    refuse('assetExists', {
      asset: given,
      issuer: partyText(taken),
      hint: taken.isOwn ? '' : `; create your own as ${full}`,
    })
}

async function planAsset({ group, names, terms }: Step<'createAsset'>): Promise<Plan> {
  const { name: given, decimals, isPublic } = terms
  const name = shortNameIn(given)
  await assertFree({ group, names }, given)
  const hasHiddenAssets =
    (await group
      .read(HIDDEN_ASSET_ADDRESS, HiddenSignature.versionOf, 'uint256', '')
      .catch(unlessRefused)) !== undefined
  if (!hasHiddenAssets && isPublic !== true) refuse('noHiddenAssets')
  const [auditor = EMPTY_BYTES] =
    (hasHiddenAssets ? await requiredHiddenAuditors(group.hidden) : []) ?? []
  const contract = isPublic === true ? 'RedeemableAsset' : 'HiddenIssuer'
  const entry = given === name ? name : freeEntryOf(name)
  const values = [entry, decimals, auditor, ...(isPublic === true ? [hasHiddenAssets] : [])]
  return {
    data: creationOf(group, contract, values),
    description: publishedData({ name }, abiOf(contract)),
  }
}

async function planIssue(step: Step<'issue'>): Promise<Plan> {
  const { group, terms, account } = step
  const { asset, units } = await moneyOf(step, terms)
  const hidden = asset.isHidden ? asset.id : undefined
  const viewingKey =
    hidden === undefined || terms.to !== undefined ? undefined : await group.open(hidden, account)
  const backing = hidden === undefined ? undefined : await findVault(group.hidden, hidden)
  if (backing !== undefined) {
    if (viewingKey === undefined) refuse('backedAsset', { asset: asset.name })
    return group.wallet(asset.id, account, viewingKey).deposit(backing.token, units)
  }
  const to =
    terms.to === undefined ? `0x${account.address}` : await group.parties.address(terms.to, hidden)
  const issuer = hidden === undefined ? asset.id : ((await issuerOf(group, hidden)) ?? '')
  const isContract = await group.hidden.at(issuer).hasCode()
  const owner = isContract
    ? await group.read(issuer, 'issuer()', 'address').catch(unlessRefused)
    : issuer
  const signer = await actingFor(
    group,
    account,
    owner ?? issuer,
    explain('notIssuer', { issuer: partyText(asset.issuer), asset: asset.name }),
  )
  const unsigned = isContract
    ? group.unsigned(issuer, { signature: 'issue(address,uint256)', values: [to, units] })
    : group.unsigned(HIDDEN_ASSET_ADDRESS, {
        signature: HiddenSignature.issue,
        values: [asset.id, to, units],
      })
  return withReference(step, { ...unsigned, signer }, { asset, to, text: sharedReferenceOf(terms) })
}

export const ASSETS: Actions<'openAccount' | 'createAsset' | 'issue'> = {
  openAccount: {
    approval: 'never',
    check: async ({ name, asset }, { group, names }) => {
      const known = group.accountNames()
      if (known.length >= ACCOUNTS_MAX && !known.includes(name))
        refuse('tooManyAccounts', { count: ACCOUNTS_MAX })
      return { account: name, asset: asset && (await names.asset(asset)).name }
    },
    plan: async ({ group, names, terms, account }) => {
      const asset = terms.asset === undefined ? undefined : await names.asset(terms.asset)
      if (asset?.isHidden === true) await group.open(asset.id, account)
      return undefined
    },
    text: ({ account, asset }) =>
      `Open the account ${account}${asset === undefined ? '' : ` in ${asset}`}`,
  },
  createAsset: {
    approval: 'never',
    check: ({ name, decimals, isPublic }) => ({ name, decimals, isPublic }),
    plan: planAsset,
    resultOf: ({ contractAddress: address }) => ({ address }),
    text: ({ name, decimals, isPublic }) =>
      `Create the ${isPublic === true ? 'public' : 'hidden'} asset ${name} with ${decimals} decimals`,
  },
  issue: {
    approval: 'byAmount',
    check: async (request, scope) => ({
      ...(await checkMoney(scope, request)),
      ...referenceTerms(request),
      to: request.to && (await scope.group.parties.checked(request.to)),
    }),
    plan: planIssue,
    text: ({ amount, asset, to }) =>
      `Issue ${moneyText(amount, asset)}${to === undefined ? '' : ` to ${to}`}`,
  },
}
