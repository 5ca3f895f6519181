/**
 * Gas of native contracts (protocol/native-contracts §10).
 * @module
 */

/** Price of one operation. */
const PRICES = {
  EQ: 3,
  GE: 3,
  GT: 3,
  LE: 3,
  LT: 3,
  NE: 3,
  Limit: 3,
  GetInt: 3,
  GetAddr: 3,
  Set: 3,
  GetByte32: 96,
  GetByte64: 192,
  GetString: 3,
  CreateTable: 16_000,
  OpenTable: 200,
  Select: 200,
  Insert: 10_000,
  Update: 10_000,
  Remove: 2500,
  PaillierAdd: 20_000,
  GroupSigVerify: 20_000,
  RingSigVerify: 20_000,
} as const

/** A kind of work that native contracts pay gas for. */
export type Operation = keyof typeof PRICES

/** Gas for one operation of each kind. */
export type PriceList = Readonly<Record<Operation, number>>

export const STANDARD_PRICES: PriceList = PRICES

/** Prices for a chain with `evm.enable_free_storage` in its genesis. */
export const FREE_STORAGE_PRICES: PriceList = {
  ...PRICES,
  CreateTable: 500,
  Insert: 200,
  Update: 200,
  Remove: 200,
}

const BYTES_PER_WORD = 32
const GAS_PER_WORD = 3
const QUADRATIC_DIVISOR = 512

/** Gas for this amount of memory. */
export function memoryGas(bytes: number): number {
  const words = Math.ceil(bytes / BYTES_PER_WORD)
  return GAS_PER_WORD * words + Math.floor((words * words) / QUADRATIC_DIVISOR)
}

/** Sums the gas of one call. */
export class GasMeter {
  readonly #prices: PriceList
  #operations = 0
  #memoryBytes = 0

  constructor(prices: PriceList) {
    this.#prices = prices
  }

  charge(operation: Operation, times = 1): void {
    this.#operations += this.#prices[operation] * times
  }

  /** Charges additional gas for contracts with their own work. */
  add(gas: number): void {
    this.#operations += gas
  }

  /** Records that the call needs at least this much memory at once. */
  growMemory(bytes: number): void {
    if (bytes > this.#memoryBytes) this.#memoryBytes = bytes
  }

  /** Resets the memory maximum. An update is charged for less than its call data (protocol/native-contracts §10). */
  setMemory(bytes: number): void {
    this.#memoryBytes = bytes
  }

  total(): number {
    return this.#operations + memoryGas(this.#memoryBytes)
  }
}
