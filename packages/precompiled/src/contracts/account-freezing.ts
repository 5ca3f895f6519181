/**
 * Lets the committee freeze and unfreeze external accounts (protocol/system-contracts §9). An account has a table, and can be frozen,
 * only after it has deployed a contract or received gas. With the extension `ethereum` or `ownership`, every address without a contract is an account.
 * @module
 */
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import type { NativeFrame } from '../framework/declaration.ts'
import { hasOwnership } from '../ownership.ts'
import { isCommitteeMember, isOfCommittee, ownersOf, prefixed } from './access-rows.ts'
import { type AccountView, setFrozen, tableOfAccount, viewAccount } from './account-rows.ts'

/** Error code for an account that cannot be changed, or 0. */
export function accountCode(account: AccountView): number {
  if (!account.exists) return ResultCode.accountMissing
  if (account.hasCode) return ResultCode.notAccount
  return account.isFrozen ? ResultCode.accountFrozen : ResultCode.done
}

function codeOf({ hasEthereum, tables }: NativeFrame, account: AccountView): number {
  const isAccount = !account.exists && (hasEthereum === true || hasOwnership(tables))
  return isAccount ? ResultCode.done : accountCode(account)
}

export function freezeAccount(call: NativeFrame, address: Address): number {
  const account = viewAccount(call, address)
  const code = codeOf(call, account)
  if (code === ResultCode.accountMissing || code === ResultCode.notAccount) return code
  if (!isOfCommittee(call)) return ResultCode.noAuthorized
  if (isCommitteeMember(call.tables, prefixed(address))) return ResultCode.noAuthorized
  // The owner of the group may not freeze its own account, because it could not unfreeze itself.
  if (address === call.origin && ownersOf(call.tables).includes(address))
    return ResultCode.noAuthorized
  return code === ResultCode.accountFrozen
    ? code
    : setFrozen(call, tableOfAccount(call, address), true)
}

export function unfreezeAccount(call: NativeFrame, address: Address): number {
  const account = viewAccount(call, address)
  const code = codeOf(call, account)
  if (code === ResultCode.accountMissing || code === ResultCode.notAccount) return code
  if (!isOfCommittee(call)) return ResultCode.noAuthorized
  return account.exists && account.isFrozen
    ? setFrozen(call, account.table, false)
    : ResultCode.accountAvailable
}

export function statusText(call: NativeFrame, address: Address): string {
  switch (codeOf(call, viewAccount(call, address))) {
    case ResultCode.accountMissing:
      return 'The address is nonexistent.'
    case ResultCode.notAccount:
      return 'This is not a account address.'
    case ResultCode.accountFrozen:
      return 'The account has been frozen. You can use this account after unfreezing it.'
    default:
      return 'The account is available.'
  }
}
