import { bareHex, bytesArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { CallRequest, CallResult, Deadline } from '@bcos-ts/protocol/internal/ports'
import { executeTransaction } from './execute-transaction.ts'
import { openWorld, type WorldComponents, type WorldPlace } from './open-world.ts'
import type { World } from './world.ts'

/** Gas limit and gas price of a read-only call (protocol/transactions §6). */
const CALL_GAS = 0x7fff_ffff_ffff_ffffn
const CALL_GAS_PRICE = 1n

/** A read-only message call (protocol/transactions §6). Its writes are discarded with its tables. */
export function executeCall(request: CallRequest, world: World): CallResult {
  const from = asAddress(request.from ?? ZERO_ADDRESS, 'from')
  const to = asAddress(request.to ?? ZERO_ADDRESS, 'to')
  const data = bytesArgument(request.data, 'data')
  const value = asValue(request.value ?? 0n)
  const terms = { gas: CALL_GAS, gasPrice: CALL_GAS_PRICE, isSigned: false }
  const { status, output } = executeTransaction({ origin: from, to, value, data, ...terms }, world)
  // Copies the output, because a native contract may return an array that receipts also use, and
  // the caller could change it.
  return { status, output: new Uint8Array(output) }
}

/**
 * Validates and normalises an address. A malformed one would name an account without code, and the call would succeed
 * with an empty output.
 */
function asAddress(address: unknown, argument: string): Address {
  if (typeof address === 'string' && /^(?:0x)?[\da-f]{40}$/i.test(address)) return bareHex(address)
  throw new InvalidArgumentError(argument, 'must be 40 hexadecimal digits')
}

function asValue(given: bigint | number): bigint {
  const value = Number.isSafeInteger(given) ? BigInt(given) : given
  if (typeof value === 'bigint' && value >= 0n) return value
  throw new InvalidArgumentError('value', 'must be a bigint from 0')
}

/** Executes a read-only call on the given state, without a chain, for example in another thread. Errors of `deadline` are rethrown. */
export function callAt(
  request: CallRequest,
  components: WorldComponents,
  { deadline, ...place }: WorldPlace & { readonly deadline: Deadline },
): CallResult {
  return executeCall(request, { ...openWorld(components, place), deadline })
}
