/**
 * Predicts a transaction's conflict keys: values, such as addresses, that stand for the state it
 * will use. Transactions with a common key are executed on the same thread. A wrong prediction
 * costs only time.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import { selectorOf } from '@bcos-ts/protocol/abi'
import type { ExecutableTransaction } from '../executable.ts'
import type { World } from '../world.ts'
import { selectorNumber } from './profile.ts'

/**
 * Functions of ERC-20 and ERC-721, each with the number of leading arguments that name an account
 * whose state it uses. Calls that share such an account, or their sender, are expected to conflict.
 */
const TOKEN_FUNCTIONS = [
  ['transfer(address,uint256)', 1],
  ['transferFrom(address,address,uint256)', 2],
  ['safeTransferFrom(address,address,uint256)', 2],
  ['approve(address,uint256)', 0],
] as const

const FIRST_ARGUMENT_END = 36
const WORD = 32
const ADDRESS_BYTES = 20
const NO_KEYS: readonly string[] = []

export class ConflictKeys {
  readonly #holders: ReadonlyMap<number, number>

  constructor(suite: CryptoSuite) {
    this.#holders = new Map(
      TOKEN_FUNCTIONS.map(([signature, count]) => [
        selectorNumber(selectorOf(signature, suite)),
        count,
      ]),
    )
  }

  /**
   * Predicts the values (conflict keys) on which a transaction conflicts with others, or returns
   * `undefined` if it must run serially. As a side effect, opens the same tables as
   * `openConflicts`.
   */
  of(call: ExecutableTransaction, world: World): readonly string[] | undefined {
    const { origin, to, value, ethereum } = call
    if (to === undefined) return undefined
    const keys = this.ofFunction(call, world) ?? NO_KEYS
    if (world.extension === undefined) return keys
    const { baseFee, coinbase } = world.extension
    // A transaction from or to the block's sealer runs serially, because the sealer's balance
    // depends on the tips of all earlier transactions.
    if (baseFee > 0n && (origin === coinbase || to === coinbase)) return undefined
    if (value > 0n) return [...keys, origin, to]
    const isCharged = ethereum !== undefined || baseFee > 0n
    return isCharged && keys[0] !== origin ? [...keys, origin] : keys
  }

  /**
   * The values on which a call is expected to conflict with others because of its function: those
   * that the contract has declared, and the accounts in a token function. `undefined` if there are
   * none.
   */
  ofFunction(
    { origin, to, data }: ExecutableTransaction,
    { native }: World,
  ): readonly string[] | undefined {
    const declared = to === undefined ? undefined : native.criticalFields(to, data, true)
    const holders = this.#holders.get(selectorNumber(data))
    if (holders === undefined || data.length < FIRST_ARGUMENT_END + WORD) return declared
    const keys = [origin]
    for (let end = FIRST_ARGUMENT_END; keys.length <= holders; end += WORD) {
      keys.push(rangeToHex(data, end - ADDRESS_BYTES, end))
    }
    return declared === undefined ? keys : keys.concat(declared)
  }
}
