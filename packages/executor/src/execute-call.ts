import { ZERO_ADDRESS } from '@bcos-ts/protocol'
import {
  type CallRequest,
  type CallResult,
  type Deadline,
  deadlineOf,
  type Patience,
  type VmHost,
} from '@bcos-ts/protocol/ports'
import { executeTransaction } from './execute-transaction.ts'
import { openWorld, type WorldComponents, type WorldPlace } from './open-world.ts'
import type { World } from './world.ts'

/** Gas limit and gas price of a read-only call (protocol/transactions §6). */
const CALL_GAS = 0x7fff_ffff_ffff_ffffn
const CALL_GAS_PRICE = 1n

/** A read-only message call (protocol/transactions §6). Its writes are discarded with its tables. */
export function executeCall(request: CallRequest, world: World): CallResult {
  const { from, to = ZERO_ADDRESS, value, data } = request
  const terms = { gas: CALL_GAS, gasPrice: CALL_GAS_PRICE, isSigned: false }
  const { status, output } = executeTransaction({ origin: from, to, value, data, ...terms }, world)
  return { status, output }
}

/** The same without a chain, such as in another thread. Errors of `deadline` are rethrown. */
export function callAt(
  request: CallRequest,
  components: WorldComponents,
  place: WorldPlace & { readonly deadline: Deadline },
): CallResult
/** @deprecated Pass a `deadline`. */
export function callAt(
  request: CallRequest,
  components: WorldComponents,
  { patience }: WorldPlace & { readonly patience: Patience },
): CallResult
export function callAt(
  request: CallRequest,
  components: WorldComponents,
  { deadline, patience, ...place }: WorldPlace & Pick<VmHost, 'deadline' | 'patience'>,
): CallResult {
  const world = openWorld(components, place)
  return executeCall(request, { ...world, deadline: deadline ?? deadlineOf(patience) })
}
