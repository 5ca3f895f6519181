/**
 * Gas prices that differ from Ethereum's Istanbul, and those that depend on operands (protocol/execution §5).
 * @module
 */
import type { VersionRules } from '@bcos-ts/protocol'

/** Largest gas amount stored as a number, with room for sums. The rest is kept separately. */
export const COUNTED_GAS_MAX: number = 2 ** 52

/** The prices, in gas, that can differ between chains. */
export interface GasSchedule {
  readonly balance: number
  readonly extcodehash: number
  readonly sload: number
  /** Price to change a slot from zero. */
  readonly sstoreSet: number
  /** Price of an SSTORE that does not change a slot from zero. */
  readonly sstoreReset: number
  readonly sstoreUnchanged: number
  /** SSTORE fails immediately with this much gas or less (EIP-2200). */
  readonly sstoreSentry: number
  readonly create: number
  readonly callValue: number
  readonly callStipend: number
  /** Price to send a value to an account that does not exist. */
  readonly callNewAccount: number
  /** Price of a SELFDESTRUCT that sends a value to an account that does not exist. */
  readonly destroyNewAccount: number
}

const STANDARD_GAS: GasSchedule = {
  balance: 700,
  extcodehash: 700,
  sload: 200,
  sstoreSet: 20_000,
  sstoreReset: 5000,
  sstoreUnchanged: 800,
  sstoreSentry: 2300,
  create: 32_000,
  callValue: 9000,
  callStipend: 2300,
  callNewAccount: 0,
  destroyNewAccount: 25_000,
}

/** Differences of Constantinople, the revision of chains before 2.6 (protocol/execution §5). */
const CONSTANTINOPLE = {
  balance: 400,
  extcodehash: 400,
  // No minimum of gas: SSTORE has its usual price, regardless of the remaining gas.
  sstoreSentry: -1,
} as const

const NEW_ACCOUNT = 25_000

/** The gas prices of a chain. */
export function gasScheduleOf(isFreeStorage: boolean, rules: VersionRules): GasSchedule {
  const standard = isFreeStorage ? FREE_STORAGE_GAS : STANDARD_GAS
  const schedule = rules.chargesNewAccounts
    ? { ...standard, callNewAccount: NEW_ACCOUNT }
    : standard
  if (rules.evm === 'istanbul') return schedule
  return { ...schedule, ...CONSTANTINOPLE, sstoreUnchanged: schedule.sstoreReset }
}

/** Gas prices with `evm.enable_free_storage`. */
const FREE_STORAGE_GAS: GasSchedule = {
  ...STANDARD_GAS,
  sload: 1200,
  sstoreSet: 1200,
  sstoreReset: 1200,
  create: 16_000,
  callValue: 0,
  callStipend: 5,
  destroyNewAccount: 5,
}

/** Refund for a slot that becomes zero. */
export const SSTORE_CLEAR_REFUND = 15_000

export const COPY_WORD = 3
export const HASH_WORD = 6
export const LOG_BYTE = 8
export const EXP_BYTE = 50

export function wordsOf(bytes: number): number {
  return Math.ceil(bytes / 32)
}

/** Price of a memory with this many words. */
export function memoryGas(words: number): number {
  return 3 * words + Math.floor((words * words) / 512)
}
