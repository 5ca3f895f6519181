/**
 * SystemConfig 0x1000 (protocol/system-contracts §1): settings that all nodes of a chain share.
 * @module
 */
import type { ByteText } from '@bcos-ts/common'
import { ResultCode, SystemTableName, type VersionRules } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import { ETHEREUM_CHAIN_ID_KEY } from '@bcos-ts/protocol/internal/ethereum'
import type { StateTables, Writer } from '@bcos-ts/protocol/internal/ports'
import { builtIn, BY_VOTE } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { parseSigned } from '../numbers.ts'
import { lowerCase } from '../text.ts'
import { writerOf } from './access-rows.ts'
import { newRow, putRow, systemTable } from './rows.ts'

/** Keys of the table `_sys_config_`. The last two cannot be set from outside. */
export const ConfigKey = {
  txCountLimit: 'tx_count_limit',
  txGasLimit: 'tx_gas_limit',
  rpbftEpochSealerNum: 'rpbft_epoch_sealer_num',
  rpbftEpochBlockNum: 'rpbft_epoch_block_num',
  consensusTimeout: 'consensus_timeout',
  enableChargeManager: 'enable_charge_mgr',
  notifyRotate: 'notify_rotate',
  chargerList: 'charger_list',
} as const

/** The accepted values of each numeric setting: from `from` up to, but not including, `below`. */
const RANGES: Readonly<Record<string, { readonly from: bigint; readonly below?: bigint }>> = {
  [ConfigKey.txCountLimit]: { from: 1n },
  [ConfigKey.txGasLimit]: { from: 100_000n },
  [ConfigKey.rpbftEpochSealerNum]: { from: 1n },
  [ConfigKey.rpbftEpochBlockNum]: { from: 2n },
  // Seconds. The same time in milliseconds fits in 32 bits.
  [ConfigKey.consensusTimeout]: { from: 3n, below: 4_294_967n },
}

/** Whether a setting may have this value. Only the value is checked: the text is stored unchanged, with signs and leading zeros. */
function isAccepted(key: ByteText, value: ByteText, rules: VersionRules): boolean {
  if (key === ConfigKey.enableChargeManager) {
    return rules.hasAccountGas && (value === 'on' || value === 'off')
  }
  if (key === ConfigKey.consensusTimeout && !rules.hasConsensusTimeout) return false
  // With random selection an epoch needs one block to rotate and one to work.
  const hasTurns = key === ConfigKey.rpbftEpochBlockNum && rules.rotation === 'turns'
  const range = hasTurns ? { from: 1n } : RANGES[key]
  const number = parseSigned(value, 64)
  if (range === undefined || number === undefined) return false
  return number >= range.from && (range.below === undefined || number < range.below)
}

/**
 * Writes the row of a key, effective with the current block. Returns the number of rows, or −50000 without permission.
 */
export function writeConfig(
  { tables, blockNumber }: Pick<NativeFrame, 'tables' | 'blockNumber'>,
  setting: { readonly key: ByteText; readonly value: ByteText },
  writer: Writer,
): number {
  const row = newRow(tables, { ...setting, enable_num: String(blockNumber) })
  return putRow(systemTable(tables, SystemTableName.config), setting.key, row, writer)
}

/** A setting and the block in which it became effective. */
export interface ConfigSetting {
  readonly value: ByteText
  readonly enableNumber: number
}

/**
 * The effective value of a key before the current block, by the rule of protocol/permissions §1. `undefined` unless there is
 * exactly one row.
 */
export function committedConfig(tables: StateTables, key: ByteText): ConfigSetting | undefined {
  const rows = tables
    .committedRows(SystemTableName.config, key)
    .filter(({ isRemoved }) => !isRemoved)
  const [row] = rows
  return rows.length === 1 && row !== undefined
    ? settingOf((field) => row.fields.get(field), tables.parentNumber)
    : undefined
}

/** The value of a key including changes of this block, if the key was effective before it. */
export function currentConfig(tables: StateTables, key: ByteText): ConfigSetting | undefined {
  const rows = systemTable(tables, SystemTableName.config).select(key)
  const [row] = rows
  return rows.length === 1 && row !== undefined
    ? settingOf((field) => row.get(field), tables.parentNumber)
    : undefined
}

function settingOf(
  read: (field: string) => ByteText | undefined,
  number: number,
): ConfigSetting | undefined {
  const enableNumber = Number(read('enable_num'))
  return enableNumber <= number ? { value: read('value') ?? '', enableNumber } : undefined
}

export const systemConfig: NativeContract = {
  name: 'SystemConfig',
  address: NativeNumber.systemConfig,
  summary: 'Parameters that all nodes of a chain share.',
  memory: 'output',
  unknown: 0,
  functions: [
    builtIn('setValueByKey(string key, string value) returns (int256)', {
      administers: { ...BY_VOTE, subjectArguments: 1, grantedWith: SystemTableName.config },
      permission: 'access list of _sys_config_',
      run(call, key, value) {
        const setting = { key: lowerCase(key), value }
        if (!isAccepted(setting.key, value, call.rules)) return ResultCode.invalidConfigValue
        const isCharging = setting.key === ConfigKey.enableChargeManager && value === 'on'
        // Account gas does not apply with the extension `ethereum`.
        if (isCharging && committedConfig(call.tables, ETHEREUM_CHAIN_ID_KEY) !== undefined) {
          return ResultCode.invalidConfigValue
        }
        return writeConfig(call, setting, writerOf(call))
      },
    }),
  ],
}
