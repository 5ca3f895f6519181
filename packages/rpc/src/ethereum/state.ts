/**
 * Methods that read the state of a block, or execute on it.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { AccountTotals, Simulation, StateInspector } from '@bcos-ts/protocol/ports'
import { quantity } from '../views/format.ts'
import type { Context, Methods, Params } from './context.ts'
import { invalidParams, refused } from './errors.ts'
import { failureOf } from './failures.ts'
import { isHeadTag, knownBlock, optional, readAddress, readObject, readQuantity } from './params.ts'
import { gasLimitOf } from './settings.ts'
import { readCall, readOverrides } from './simulation.ts'
import { accessListView, word } from './views.ts'

export function inspectorOf({ group }: Context): StateInspector {
  if (group.inspector !== undefined) return group.inspector
  throw refused(
    `the parts of group ${group.id} cannot inspect its state: use the method call of 2.x`,
  )
}

function totalsOf(context: Context, [given, block]: Params): AccountTotals {
  const { chain } = context.group
  const address = readAddress(given, 'address')
  const number = knownBlock(chain, block)
  const latest = number === chain.height() ? chain.accountOf?.(address) : undefined
  return latest ?? inspectorOf(context).account(address, number)
}

function nextTimestampOf({ options, clock, group }: Context): bigint {
  if (options.nextTimestamp !== undefined) return options.nextTimestamp()
  const [now, head] = [BigInt(Math.floor(clock.nowMs())), group.chain.head()]
  return now > head.timestamp || head.number === 0 ? now : head.timestamp + 1n
}

/** Parameters: call, block, state overrides, block overrides. `isNext`: it runs as part of the next block. */
export function simulationOf(
  context: Context,
  [given, block, overrides, blockOverrides]: Params,
  isNext: boolean = block === 'pending',
): Simulation {
  const { chain } = context.group
  if (Object.keys(optional(readObject, blockOverrides, 'block overrides') ?? {}).length > 0) {
    throw invalidParams('block overrides are not supported')
  }
  const request = readCall(given)
  const { gas = 0n } = request
  return {
    ...request,
    gas: gas === 0n || gas > gasLimitOf(chain) ? undefined : gas,
    block: knownBlock(chain, block),
    nextTimestamp: isNext ? nextTimestampOf(context) : undefined,
    overrides: optional(readOverrides, overrides, 'state overrides'),
  }
}

async function call(context: Context, params: Params): Promise<JsonValue> {
  const result = await inspectorOf(context).simulate(simulationOf(context, params))
  // 2.x refuses a call to an address without code.
  if (result.status === TransactionStatus.callAddressError) return '0x'
  if (result.status !== TransactionStatus.none) throw failureOf(result)
  return to0x(result.output)
}

async function estimateGas(context: Context, params: Params): Promise<JsonValue> {
  const simulation = simulationOf(context, params, isHeadTag(params[1]))
  const result = await inspectorOf(context).estimateGas(simulation)
  if (result.status === TransactionStatus.none) return quantity(result.gas)
  if (result.status !== TransactionStatus.outOfGas) throw failureOf(result)
  const allowance = simulation.gas ?? gasLimitOf(context.group.chain)
  throw refused(`out of gas: gas required exceeds allowance (${allowance})`)
}

export const stateMethods: Methods = {
  eth_getBalance: (context, params) => quantity(totalsOf(context, params).balance),
  eth_getTransactionCount: (context, params) => {
    const [address, block] = params
    const { pool } = context.group
    const next = block === 'pending' ? pool.nextNonce?.(readAddress(address, 'address')) : undefined
    return quantity(next ?? totalsOf(context, params).nonce)
  },
  eth_getCode: (context, [address, block]) => {
    const number = knownBlock(context.group.chain, block)
    return to0x(inspectorOf(context).account(readAddress(address, 'address'), number).code)
  },
  eth_getStorageAt: (context, [given, slot, block]) => {
    const address = readAddress(given, 'address')
    const number = knownBlock(context.group.chain, block)
    return word(inspectorOf(context).storage(address, readQuantity(slot, 'slot'), number))
  },
  eth_call: call,
  eth_estimateGas: estimateGas,
  eth_createAccessList: async (context, params) => {
    const simulation = simulationOf(context, params, isHeadTag(params[1]))
    const result = await inspectorOf(context).createAccessList(simulation)
    return {
      accessList: accessListView(result.accessList),
      gasUsed: quantity(result.gas),
      error: result.status === TransactionStatus.none ? undefined : failureOf(result).message,
    }
  },
}
