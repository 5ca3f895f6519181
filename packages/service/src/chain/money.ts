/**
 * The actions that open accounts, and create and issue assets, with the helpers for all payments.
 * @module
 */
import { EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS, type HiddenWallet, requiredHiddenAuditors } from '@bcos-ts/privacy'
import { type AuditorCheck, checkAuditor, findVault, fund } from '@bcos-ts/privacy/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { GroupSignature, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import { accountOfSuccessor, publishedData, type SigningAccount } from '@bcos-ts/sdk/internal'
import { foldedName } from '@bcos-ts/sdk/internal/audit'
import type { Terms } from '../api/types.ts'
import { refuse, ServiceError, unlessOutage, unlessRefused } from '../errors.ts'
import { assertStillPayable } from '../invoices/check.ts'
import { explain, type Explanation } from '../refusals/reasons.ts'
import type { Actions, Plan, Scope, Step } from './action.ts'
import { amountText, moneyText, unitsOf } from './amounts.ts'
import { freeEntryOf, issuerOf } from './asset-claims.ts'
import type { Group, Unsigned } from './group.ts'
import { type KnownAsset, shortNameIn } from './names.ts'
import { partyText } from './parties.ts'
import { referenceTerms, sharedReferenceOf, withReference } from './references.ts'
import { abiOf, creationOf } from './shipped.ts'
import { REASONS } from './transfer-texts.ts'

const ACCOUNTS_MAX = 100

interface Money {
  readonly amount?: string | undefined
  readonly asset?: string | undefined
}

/** Resolves the asset of a request, and converts the amount into its smallest unit. */
export async function moneyOf(
  { names }: Scope,
  money: Money,
): Promise<{ readonly asset: KnownAsset; readonly units: bigint }> {
  const asset = await names.pinnedAsset(money.asset ?? '')
  const units = unitsOf(money.amount ?? '', asset)
  return units > 0n ? { asset, units } : refuse('zeroAmount')
}

/**
 * Validates the amount and asset of a request, and returns them in normalised form with the asset's issuer, as fields
 * of the operation.
 */
export async function checkMoney(scope: Scope, money: Money): Promise<Terms> {
  const { asset, units } = await moneyOf(scope, money)
  return { amount: amountText(units, asset), asset: asset.name, issuer: partyText(asset.issuer) }
}

/**
 * Returns the auditor who will be able to read the amount of a hidden payment or offer. It is stored in the operation,
 * so that approvers see it.
 */
export async function auditorOf({ group, names }: Scope, money: Money): Promise<AuditorCheck> {
  const { id, isHidden } = await names.asset(money.asset ?? '')
  return isHidden ? group.references.auditors.get(id, () => checkAuditor(group.hidden, id)) : {}
}

/** Throws `SERVICE_REFUSED` if a payment would show its amount to an auditor that the member has not accepted. */
export function assertAuditorIsAccepted(
  { group }: Pick<Scope, 'group'>,
  { asset, auditor, notice }: Pick<Terms, 'asset' | 'auditor' | 'notice'>,
): void {
  if (notice === undefined || group.keys.acceptedAuditors.has(notice)) return
  refuse('doubtfulAuditor', { asset, notice, auditor, group: group.number })
}

/**
 * Returns a wallet for a hidden asset that is ready to spend `units`, and that accepts the auditor stored in the
 * operation. Throws `SERVICE_REFUSED` if the balance is too low.
 */
export async function fundedWallet(
  { group, account, terms }: Step,
  asset: KnownAsset,
  units: bigint,
): Promise<{ readonly wallet: HiddenWallet<Unsigned>; readonly viewingKey: Uint8Array }> {
  const viewingKey = await group.open(asset.id, account)
  const contract = group.contract(account, HIDDEN_ASSET_ADDRESS)
  const balance = await fund({ contract, asset: asset.id, viewingKey }, units, group.nowMs())
  if (balance < units) refuseAmount(balance, asset)
  const wallet = group.wallet(asset.id, account, viewingKey)
  if (terms.auditor !== undefined) wallet.acceptAuditor(fromHex(terms.auditor))
  return { wallet, viewingKey }
}

/** Throws `SERVICE_REFUSED` if the account's balance of a public asset is below `units`. */
export async function assertTokens(
  { group, account }: Step,
  asset: KnownAsset,
  units: bigint,
): Promise<void> {
  const balance = BigInt(
    await group.read(asset.id, 'balanceOf(address)', 'uint256', account.address),
  )
  if (balance < units) refuseAmount(balance, asset)
}

function refuseAmount(balance: bigint, asset: KnownAsset): never {
  return refuse('lowBalance', { money: moneyText(amountText(balance, asset), asset.name) })
}

/**
 * Checks a payment again just before it is signed, because an invoice that it concerns can have arrived while it was
 * waiting. Throws `SERVICE_REFUSED` if the payment must no longer be made.
 */
export async function assertStillDue(step: Step): Promise<void> {
  const { role, reason } = step.terms.transfer ?? {}
  if (role === 'delivery' && reason !== undefined)
    refuse('notDelivered', { message: REASONS[reason] })
  // Skip the invoice check when this member, as issuer, delivers or refunds a transfer between groups. The reference text of
  // such a payment concerns the original payer's invoices, and not this member's.
  if (role === undefined || role === 'order') await assertStillPayable(step, step.terms)
}

/**
 * Builds the unsigned transaction of a payment. If the payment starts a transfer between groups, pass the issuer's
 * account as `receiver`.
 */
export async function planPayment(
  step: Step,
  receiver: string = step.terms.to ?? '',
): Promise<Plan> {
  const { group, terms, round } = step
  await assertStillDue(step)
  const { asset, units } = await moneyOf(step, terms)
  const to = await group.parties.address(receiver, asset.isHidden ? asset.id : undefined)
  const reference = { asset, to, text: sharedReferenceOf(terms) }
  if (asset.isHidden) {
    const { wallet, viewingKey } = await fundedWallet(step, asset, units)
    return withReference(step, { ...(await wallet.pay(to, units)), viewingKey }, reference)
  }
  // The token contract rejects a payment above the balance anyway. So read the balance, for a helpful error, only after an
  // attempt has failed.
  if (round > 0) await assertTokens(step, asset, units)
  const call = { signature: 'transfer(address,uint256)', values: [to, units] }
  return withReference(step, group.unsigned(asset.id, call), reference)
}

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

async function planAsset({ group, names, terms }: Step): Promise<Plan> {
  const { name: given = '', decimals = 0, isPublic } = terms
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

async function planIssue(step: Step): Promise<Plan> {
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

/**
 * Returns a signer that acts as `address`: the account itself, or the account as the successor of that retired address. Otherwise
 * throws `SERVICE_REFUSED`.
 */
export async function actingFor(
  group: Group,
  account: SigningAccount,
  address: string,
  cause: string | Explanation,
): Promise<SigningAccount> {
  if (address === `0x${account.address}`) return account
  const acting = await group
    .read(SUCCESSORS_ADDRESS, GroupSignature.actingAccount, 'address', address)
    .catch(unlessRefused)
  if (acting === `0x${account.address}`) return accountOfSuccessor(account, address)
  throw new ServiceError('SERVICE_REFUSED', cause)
}

export const MONEY: Actions<'openAccount' | 'createAsset' | 'issue'> = {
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
