/**
 * ContractLifeCycle 0x1007 (protocol/system-contracts §8): freezes and unfreezes contracts, and manages their managers.
 * @module
 */
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { Table } from '@bcos-ts/protocol/ports'
import { builtIn, MANAGES_CONTRACT } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { withOwnership } from '../ownership.ts'
import { isOfCommittee } from './access-rows.ts'
import {
  addManager,
  isManager,
  managersOf,
  removeManager,
  setFrozen,
  viewAccount,
} from './account-rows.ts'
import { renounceManagers, restrict } from './unmanaged-contracts.ts'

/** A contract and its managers, or an error code. */
type Found = { readonly table: Table; readonly isFrozen: boolean } | number

function findContract(call: NativeFrame, address: Address): Found {
  const account = viewAccount(call, address)
  if (!account.exists) return ResultCode.contractTableMissing
  return account.hasCode ? account : ResultCode.notContract
}

/** The same as {@link findContract}, for callers that must be a manager. */
function findOwnContract(call: NativeFrame, address: Address): Found {
  const found = findContract(call, address)
  if (typeof found === 'number') return found
  const { rules, origin } = call
  const isAllowed = isManager(found.table, origin) || (rules.hasCommittee && isOfCommittee(call))
  return isAllowed ? found : ResultCode.notManager
}

const STATUS_TEXTS = {
  available: 'The contract is available.',
  frozen: 'The contract has been frozen. You can invoke this contract after unfreezing it.',
  missing: 'The address is nonexistent.',
  notContract: 'This is not a contract address.',
} as const

function statusText(call: NativeFrame, address: Address): string {
  const found = findContract(call, address)
  if (found === ResultCode.contractTableMissing) return STATUS_TEXTS.missing
  if (typeof found === 'number') return STATUS_TEXTS.notContract
  return found.isFrozen ? STATUS_TEXTS.frozen : STATUS_TEXTS.available
}

const permission = 'a manager of the contract, or a member of the committee'

export const contractLifeCycle: NativeContract = {
  name: 'ContractLifeCycle',
  address: NativeNumber.contractLifeCycle,
  summary: 'Contracts frozen and unfrozen, and those who may do it.',
  memory: 'output',
  unknown: 'empty',
  functions: [
    builtIn('freeze(address contractAddress) returns (int256)', {
      administers: MANAGES_CONTRACT,
      permission,
      run(call, contract) {
        const found = findOwnContract(call, contract)
        if (typeof found === 'number') return found
        if (found.isFrozen) return ResultCode.contractFrozen
        const proposal = { key: `freeze_${contract}`, value: 'freeze' }
        return restrict(call, found.table, proposal, () => setFrozen(call, found.table, true))
      },
    }),
    builtIn('unfreeze(address contractAddress) returns (int256)', {
      administers: MANAGES_CONTRACT,
      permission,
      run(call, contract) {
        const found = findOwnContract(call, contract)
        if (typeof found === 'number') return found
        return found.isFrozen ? setFrozen(call, found.table, false) : ResultCode.contractAvailable
      },
    }),
    builtIn('grantManager(address contractAddress, address user) returns (int256)', {
      administers: MANAGES_CONTRACT,
      permission,
      run(call, contract, user) {
        const found = findOwnContract(call, contract)
        if (typeof found === 'number') return found
        if (isManager(found.table, user)) return ResultCode.managerExists
        const proposal = { key: `manager_${contract}`, value: user }
        return restrict(call, found.table, proposal, () => addManager(call, found.table, user))
      },
    }),
    builtIn('revokeManager(address contractAddress, address user) returns (int256)', {
      administers: MANAGES_CONTRACT,
      permission,
      existsIn: (rules) => rules.revokesManagers,
      run(call, contract, user) {
        const found = findOwnContract(call, contract)
        if (typeof found === 'number') return found
        // The last manager cannot be removed. This is checked before the address to remove.
        if (managersOf(found.table).length === 1) return ResultCode.lastManager
        if (!isManager(found.table, user)) return ResultCode.managerMissing
        return removeManager(call, found.table, user)
      },
    }),
    withOwnership(
      builtIn('renounceManagers()', {
        administers: false,
        permission: 'the constructor of a contract',
        run: renounceManagers,
      }),
    ),
    builtIn('getStatus(address contractAddress) view returns (int256, string)', {
      run: (call, contract) => [ResultCode.done, statusText(call, contract)] as const,
    }),
    builtIn('listManager(address contractAddress) view returns (int256, address[])', {
      run(call, contract) {
        const found = findContract(call, contract)
        if (typeof found === 'number') return [found, []] as const
        return [ResultCode.done, managersOf(found.table)] as const
      },
    }),
  ],
}
