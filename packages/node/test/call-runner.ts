/**
 * A contract that makes the calls that a transaction lists, so that a test decides call by call what fails, what goes
 * on and what is undone.
 * @module
 */
import { concatBytes, EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'

/**
 * Compiled from this Yul by solc 0.6.10, optimised:
 *
 * ```
 * for { let at := 0 } lt(at, calldatasize()) {} {
 *   let head := calldataload(at)
 *   let size := and(shr(160, head), 0xffffffff)
 *   let limit := and(shr(192, head), 0xffffffffffffff)
 *   if iszero(limit) { limit := gas() }
 *   let to := and(head, 0xffffffffffffffffffffffffffffffffffffffff)
 *   calldatacopy(0, add(at, 32), size)
 *   let isGood := 0
 *   switch and(byte(0, head), 3)
 *   case 0 { isGood := call(limit, to, 0, 0, size, 0, 0) }
 *   case 1 { isGood := staticcall(limit, to, 0, size, 0, 0) }
 *   case 2 { isGood := delegatecall(limit, to, 0, size, 0, 0) }
 *   default { revert(0, size) }
 *   returndatacopy(0, 0, returndatasize())
 *   if and(iszero(isGood), iszero(iszero(and(byte(0, head), 4)))) { revert(0, returndatasize()) }
 *   log1(0, returndatasize(), isGood)
 *   at := add(add(at, 32), size)
 * }
 * return(0, returndatasize())
 * ```
 */
export const RUNNER: Uint8Array = fromHex(
  '60c78061000f600039806000f350fe60005b3681101560c157803563ffffffff8160a01c1666ffffffffffffff8260c01c' +
    '16801515602c575a90505b6001600160a01b038316602083818701600037600085811a60038116600081146065576001' +
    '811460735760028114608357866000fd6090565b8283888586898bf192506090565b60006000886000888afa92506090' +
    '565b60006000886000888af492505b503d600060003e6004811615158215161560a9573d6000fd5b50803d6000a15080' +
    '84870101955050505050505b6002565b503d6000f3',
)

const KINDS = { call: 0, static: 1, delegate: 2, revert: 3 } as const
const MUST_SUCCEED = 4

export interface RunnerCall {
  /** @default 'call' */
  readonly kind?: 'call' | 'static' | 'delegate'
  readonly to: Address
  readonly data: Uint8Array
  /** @default all that is left */
  readonly gas?: number
  /** A failure of the call reverts all before it; otherwise the contract goes on. */
  readonly mustSucceed?: boolean
}

/** Call data for the contract: the calls in their order. What each answers is logged, with 1 where it was good. */
export function runnerData(
  calls: readonly RunnerCall[],
  end: 'stay' | 'revert' = 'stay',
): Uint8Array {
  const steps = calls.map(({ kind = 'call', to, data, gas = 0, mustSucceed = false }) =>
    step(KINDS[kind] + (mustSucceed ? MUST_SUCCEED : 0), { to, data, gas }),
  )
  if (end === 'revert') {
    steps.push(step(KINDS.revert, { to: '00'.repeat(20), data: EMPTY_BYTES, gas: 0 }))
  }
  return concatBytes(...steps)
}

function step(
  mode: number,
  { to, data, gas }: { readonly to: Address; readonly data: Uint8Array; readonly gas: number },
): Uint8Array {
  const head = new Uint8Array(32)
  const view = new DataView(head.buffer)
  view.setBigUint64(0, BigInt(gas))
  head[0] = mode
  view.setUint32(8, data.length)
  head.set(fromHex(to), 12)
  return concatBytes(head, data)
}
