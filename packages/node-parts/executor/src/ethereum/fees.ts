/**
 * Computes the gas prices that a transaction pays, and decides which transactions are free (protocol/ethereum-execution
 * §4).
 * @module
 */
import { fromHex, isHex, toHex } from '@bcos-ts/common/internal'
import { type Address, type CryptoSuite, SystemTableName } from '@bcos-ts/protocol/internal'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { ExecutableTransaction } from '../executable.ts'
import { committee } from '../gas-charging.ts'
import type { World } from '../world.ts'

const NODE_ID_BYTES = 64
const FIRST_SYSTEM_CONTRACT: Address = addressOfNative('systemConfig')
const ROTATION: Address = addressOfNative('workingSealerManager')
const SEALER_TYPES: ReadonlySet<string | undefined> = new Set(['sealer', 'wSealer'])

/** Prices in wei for one gas. */
export interface Fee {
  /** The maximum price that the transaction offers. The sender's balance must cover it for the whole gas limit. */
  readonly offered: bigint
  readonly price: bigint
  /** The part of `price` that the sealer gets. The rest is burnt. */
  readonly tip: bigint
}

const FREE: Fee = { offered: 0n, price: 0n, tip: 0n }

/** The gas prices of a transaction. `undefined` if its maximum fee is below the base fee, or below its own tip. */
export function feeOf(
  transaction: ExecutableTransaction,
  world: World,
  baseFee: bigint,
): Fee | undefined {
  const { ethereum, isSigned } = transaction
  if (baseFee === 0n) return FREE
  if (ethereum === undefined) {
    const isFree = !isSigned || isAdministrative(transaction, world)
    return isFree ? FREE : { offered: baseFee, price: baseFee, tip: 0n }
  }
  const { maxFeePerGas: offered, maxPriorityFeePerGas } = ethereum
  if (!isSigned && offered === 0n) return FREE
  if (offered < baseFee || offered < maxPriorityFeePerGas) return undefined
  const tip = least(maxPriorityFeePerGas, offered - baseFee)
  return { offered, price: baseFee + tip, tip }
}

export const least = (a: bigint, b: bigint): bigint => (a < b ? a : b)

/**
 * Whether a 2.x transaction administers the group, and so is free. Such transactions keep a group running, and can
 * lower a gas price that nobody can pay. They go straight to a native contract, so they run no code of their sender's
 * choice.
 */
function isAdministrative({ origin, to }: ExecutableTransaction, world: World): boolean {
  if (to === undefined || !world.native.isNative(to)) return false
  if (world.native.gate?.isAdministrative(to) === true) return true
  if (to === ROTATION) return isSealer(origin, world)
  const isOfSystem = (to >= FIRST_SYSTEM_CONTRACT && to < ROTATION) || to === BALANCES_ADDRESS
  return isOfSystem && committee(world.tables).includes(origin)
}

function isSealer(account: Address, { tables, suite }: World): boolean {
  return tables
    .committedRows(SystemTableName.consensus, 'node')
    .filter(({ isRemoved, fields }) => !isRemoved && SEALER_TYPES.has(fields.get('type')))
    .some(({ fields }) => accountOfNode(fields.get('node_id'), suite) === account)
}

/** The account address of a node id. `undefined` for an invalid id, because the consensus contract accepts any 128 characters. */
export function accountOfNode(id: string | undefined, suite: CryptoSuite): Address | undefined {
  return id !== undefined && isHex(id, NODE_ID_BYTES)
    ? toHex(suite.address(fromHex(id)))
    : undefined
}
