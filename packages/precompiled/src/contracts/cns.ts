/**
 * CNS 0x1004 (protocol/system-contracts §5): finds contracts by name and version.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { accountTable, ResultCode, SystemTableName } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import type { Entry, NativeContext } from '@bcos-ts/protocol/internal/ports'
import { compactJson } from '@bcos-ts/protocol/json'
import { builtIn, BY_OWN_RULES } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { parseAddress } from '../text.ts'
import {
  checkLength,
  CNS_NAME_BYTES_MAX,
  CNS_VERSION_BYTES_MAX,
  VALUE_BYTES_MAX,
} from './limits.ts'
import { claimName, nameWriter } from './name-owners.ts'
import { fieldOf, firstRow, newRow, systemTable, where } from './rows.ts'

interface Registration {
  readonly name: ByteText
  readonly version: ByteText
  readonly address: ByteText
  readonly abi: ByteText
}

const FIELDS_OF_REGISTRATION = 4

function register(call: NativeFrame, { name, version, address, abi }: Registration): number {
  const { tables, rules, gas } = call
  const table = systemTable(tables, SystemTableName.cns)
  const contract = rules.checksCnsAddresses ? parseAddress(address) : undefined
  const isRefused = rules.checksCnsAddresses && contract === undefined
  if (contract !== undefined) {
    // The contract's table is opened only for the side effect that it stays open in this block. The result does not depend on it.
    tables.open(accountTable(contract))
    if (rules.checksArguments) {
      checkLength(name, CNS_NAME_BYTES_MAX)
      checkLength(abi, VALUE_BYTES_MAX)
    }
  }
  const sameName = table.select(name)
  const [first] = sameName
  gas.charge('Select', sameName.length)
  if (version.length > CNS_VERSION_BYTES_MAX) return ResultCode.versionOverflow
  if (sameName.some((one) => fieldOf(one, 'version') === version)) {
    return ResultCode.nameAndVersionExist
  }
  if (isRefused) return ResultCode.invalidAddress
  const row = newRow(tables, { name, version, address, abi })
  const count = table.insert(name, row, nameWriter(call, name))
  if (count > 0) {
    claimName(call, name, first && parseAddress(fieldOf(first, 'address')))
    gas.charge('Insert', count)
    gas.growMemory(FIELDS_OF_REGISTRATION * count)
  }
  return count
}

function describe(name: ByteText, rows: readonly Entry[]): ByteText {
  return compactJson(
    rows.map((row) => ({
      name,
      version: fieldOf(row, 'version'),
      address: fieldOf(row, 'address'),
      abi: fieldOf(row, 'abi'),
    })),
  )
}

function ofVersion({ tables }: NativeFrame, name: ByteText, version: ByteText): readonly Entry[] {
  const table = systemTable(tables, SystemTableName.cns)
  return table.select(name, where(tables, 'version', version))
}

export const cns: NativeContract = {
  name: 'CNS',
  address: NativeNumber.cns,
  summary: 'Contracts by name and version.',
  memory: 'calldata',
  unknown: 'empty',
  functions: [
    builtIn(
      'insert(string name, string version, string contractAddress, string abi) returns (int256)',
      {
        administers: { ...BY_OWN_RULES, appliesIf: hasRestrictedNames, checksCaller: true },
        permission: 'access list of _sys_cns_',
        charges: ['OpenTable'],
        run: (call, ...[name, version, address, abi]) =>
          register(call, { name, version, address, abi }),
      },
    ),
    builtIn('selectByName(string name) view returns (string json)', {
      charges: ['OpenTable'],
      run({ tables, gas }, name) {
        const rows = systemTable(tables, SystemTableName.cns).select(name)
        // CNS charges the price of a field for each row here, not the price of a row.
        gas.charge('Set', rows.length)
        return describe(name, rows)
      },
    }),
    builtIn('selectByNameAndVersion(string name, string version) view returns (string json)', {
      charges: ['OpenTable', 'EQ'],
      run(call, name, version) {
        const rows = ofVersion(call, name, version)
        call.gas.charge('Select', rows.length)
        return describe(name, rows.slice(0, 1))
      },
    }),
    builtIn('getContractAddress(string name, string version) view returns (address)', {
      charges: ['OpenTable'],
      run(call, name, version) {
        const rows = ofVersion(call, name, version)
        call.gas.charge('Select', rows.length)
        return parseAddress(fieldOf(firstRow(rows), 'address')) ?? refuse()
      },
    }),
  ],
}

/** Whether CNS has an access list. Where every account may register a name, a contract needs no rights for it. */
function hasRestrictedNames({ tables }: NativeContext): boolean {
  const grants = tables.committedRows(SystemTableName.tableAccess, SystemTableName.cns)
  return grants.some(({ isRemoved }) => !isRemoved)
}
