/**
 * The helpers of all operations that move money: amounts, auditors, balances and signers.
 * @module
 */
import { fromHex } from '@bcos-ts/common/internal'
import { HIDDEN_ASSET_ADDRESS, type HiddenWallet } from '@bcos-ts/privacy'
import { type AuditorCheck, checkAuditor, fund } from '@bcos-ts/privacy/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { GroupSignature } from '@bcos-ts/protocol/internal/hidden'
import { accountOfSuccessor, type SigningAccount } from '@bcos-ts/sdk/internal'
import type { MoneyTerms, Terms } from '../api/terms.ts'
import { refuse, ServiceError, unlessRefused } from '../errors.ts'
import type { Explanation } from '../refusals/reasons.ts'
import type { Scope, Step } from './action.ts'
import { amountText, moneyText, unitsOf } from './amounts.ts'
import type { Group, Unsigned } from './group.ts'
import type { KnownAsset } from './names.ts'
import { partyText } from './parties.ts'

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
export async function checkMoney(scope: Scope, money: Money): Promise<MoneyTerms> {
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
  { group, account, terms }: Step & { readonly terms: Terms },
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

/** Reads the balance of an address in an ERC-20 token. */
export const tokensOf = async (group: Group, token: string, owner: string): Promise<bigint> =>
  BigInt(await group.read(token, 'balanceOf(address)', 'uint256', owner))

/** Throws `SERVICE_REFUSED` if the account's balance of a public asset is below `units`. */
export async function assertTokens(
  { group, account }: Step,
  asset: KnownAsset,
  units: bigint,
): Promise<void> {
  const balance = await tokensOf(group, asset.id, account.address)
  if (balance < units) refuseAmount(balance, asset)
}

function refuseAmount(balance: bigint, asset: KnownAsset): never {
  return refuse('lowBalance', { money: moneyText(amountText(balance, asset), asset.name) })
}

/**
 * Returns a signer that acts as `address`: the account itself, or the account as the successor of that retired address. Otherwise
 * throws `SERVICE_REFUSED`.
 */
export async function actingFor(
  group: Group,
  account: SigningAccount,
  address: string,
  cause: Explanation,
): Promise<SigningAccount> {
  if (address === `0x${account.address}`) return account
  const acting = await group
    .read(SUCCESSORS_ADDRESS, GroupSignature.actingAccount, 'address', address)
    .catch(unlessRefused)
  if (acting === `0x${account.address}`) return accountOfSuccessor(account, address)
  throw new ServiceError('SERVICE_REFUSED', cause)
}
