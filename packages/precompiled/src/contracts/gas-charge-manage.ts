/**
 * GasChargeManage 0x1009 (protocol/system-contracts §10): chargers, appointed by the committee, give gas to accounts.
 * @module
 */
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { StateTables } from '@bcos-ts/protocol/ports'
import { builtIn, BY_APPOINTEE, BY_VOTE } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { isOfCommittee } from './access-rows.ts'
import { accountCode } from './account-freezing.ts'
import { remainGas, setRemainGas, viewAccount } from './account-rows.ts'
import { committedConfig, ConfigKey, writeConfig } from './system-config.ts'

const GAS_MAX = 2n ** 256n - 1n
const SEPARATOR = ','

/** The chargers in the state before the block. Two grants in one block do not see each other, and the later one wins. */
function chargers(tables: StateTables): ReadonlySet<Address> {
  const list = committedConfig(tables, ConfigKey.chargerList)?.value ?? ''
  return new Set(list.split(SEPARATOR).filter((address) => address !== ''))
}

function writeChargers(call: NativeFrame, addresses: Iterable<Address>): void {
  const list = [...addresses].toSorted().map((address) => address + SEPARATOR)
  writeConfig(call, { key: ConfigKey.chargerList, value: list.join('') }, undefined)
}

/** Error code for an account that cannot receive gas or become a charger. The account does not have to exist. */
function obstacle(call: NativeFrame, address: Address): number {
  const code = accountCode(viewAccount(call, address))
  return code === ResultCode.accountMissing ? ResultCode.done : code
}

/** An error code from -53002 on, as this chain returns it. Chains of 2.11 return only its low 64 bits. */
function codeIn({ rules }: NativeFrame, code: number): bigint {
  return rules.truncatesGasCodes === true ? BigInt.asUintN(64, BigInt(code)) : BigInt(code)
}

type Balance = readonly [code: number | bigint, gas: bigint]

/** Gas before and after the change. `change` returns the new amount or an error code. */
function changeGas(
  call: NativeFrame,
  { address, amount }: { readonly address: Address; readonly amount: bigint },
  change: (gas: bigint) => bigint | number,
): Balance {
  if (amount === 0n) return [ResultCode.zeroGas, 0n]
  const code = obstacle(call, address)
  if (code !== ResultCode.done) return [code, 0n]
  if (!chargers(call.tables).has(call.origin)) return [ResultCode.notCharger, 0n]
  const account = viewAccount(call, address)
  const changed = change(remainGas(call, address, account.exists ? account.table : undefined))
  if (typeof changed === 'number') return [codeIn(call, changed), 0n]
  setRemainGas(call, address, changed)
  return [ResultCode.done, changed]
}

const byCharger = 'chargers'
const byMember = 'committee members'

export const gasChargeManage: NativeContract = {
  name: 'GasChargeManage',
  address: NativeNumber.gasChargeManage,
  summary: 'Gas given to accounts, by chargers whom the committee names.',
  memory: 'output',
  unknown: (call: NativeFrame) => codeIn(call, ResultCode.undefinedGasFunction),
  functions: [
    builtIn('charge(address account, uint256 amount) returns (int256, uint256)', {
      administers: BY_APPOINTEE,
      permission: byCharger,
      run: (call, address, amount) =>
        changeGas(call, { address, amount }, (gas) =>
          gas + amount > GAS_MAX ? ResultCode.gasOverflow : gas + amount,
        ),
    }),
    builtIn('deduct(address account, uint256 amount) returns (int256, uint256)', {
      administers: BY_APPOINTEE,
      permission: byCharger,
      run: (call, address, amount) =>
        changeGas(call, { address, amount }, (gas) =>
          gas < amount ? ResultCode.notEnoughGas : gas - amount,
        ),
    }),
    builtIn('queryRemainGas(address account) view returns (int256, uint256)', {
      run(call, address): Balance {
        const account = viewAccount(call, address)
        const code = accountCode(account)
        const isGood = account.exists && code === ResultCode.done
        return [code, isGood ? remainGas(call, address, account.table) : 0n]
      },
    }),
    builtIn('grantCharger(address account) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run(call, address) {
        const code = obstacle(call, address)
        if (code !== ResultCode.done) return code
        if (!isOfCommittee(call)) return codeIn(call, ResultCode.grantChargerDenied)
        const present = chargers(call.tables)
        if (present.has(address)) return codeIn(call, ResultCode.chargerExists)
        writeChargers(call, [...present, address])
        return ResultCode.done
      },
    }),
    builtIn('revokeCharger(address account) returns (int256)', {
      administers: BY_VOTE,
      permission: byMember,
      run(call, address) {
        if (!isOfCommittee(call)) return codeIn(call, ResultCode.revokeChargerDenied)
        const present = chargers(call.tables)
        if (!present.has(address)) return codeIn(call, ResultCode.chargerMissing)
        writeChargers(
          call,
          [...present].filter((one) => one !== address),
        )
        return ResultCode.done
      },
    }),
    builtIn('listChargers() view returns (address[])', {
      run: ({ tables }) => [...chargers(tables)].toSorted(),
    }),
  ],
}
