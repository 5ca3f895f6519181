/**
 * Methods that read the state of a block, or execute on it.
 * @module
 */
import { to0x } from '@bcos-ts/common'
import { TransactionStatus } from '@bcos-ts/protocol'
import { newerInstructionIn } from '@bcos-ts/protocol/internal/ethereum'
import type {
  AccountTotals,
  Simulation,
  SimulationResult,
  StateInspector,
} from '@bcos-ts/protocol/internal/ports'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { RpcError } from '../errors.ts'
import { quantity } from '../views/format.ts'
import type { Context, Methods, Params } from './context.ts'
import { EXTENSION_REMEDY, invalidParams, overLimit, refused } from './errors.ts'
import { failureOf } from './failures.ts'
import {
  isHeadTag,
  knownBlock,
  listOf,
  optional,
  readAddress,
  readObject,
  readQuantity,
} from './params.ts'
import { gasLimitOf, hasExtension } from './settings.ts'
import { simulateBlocks } from './simulated-blocks.ts'
import { readBlockOverride, readCall, readOverrides } from './simulation.ts'
import { accessListView, word } from './views.ts'

const IDLE_MS = 2000n
/** Maximum number of slots in one request of `eth_getStorageValues`. */
const SLOTS_MAX = 1024

const OF_INSTRUCTIONS: ReadonlySet<number> = new Set([
  TransactionStatus.badInstruction,
  TransactionStatus.stackUnderflow,
])

export function inspectorOf({ group, client = '' }: Context): StateInspector {
  if (group.inspector !== undefined) return group.inspector.forClient(client)
  throw refused(
    `the parts of group ${group.id} cannot inspect its state: use the method call of 2.x`,
  )
}

async function totalsOf(context: Context, [given, block]: Params): Promise<AccountTotals> {
  const { chain } = context.group
  const address = readAddress(given, 'address')
  const number = knownBlock(chain, block)
  if (number === chain.height()) return chain.accountOf(address)
  return inspectorOf(context).account(address, number)
}

function nextTimestampOf({ options, clock, group }: Context): bigint {
  if (options.nextTimestamp !== undefined) return options.nextTimestamp()
  const [now, head] = [BigInt(Math.floor(clock.nowMs())), group.chain.head()]
  return now > head.timestamp || head.number === 0 ? now : head.timestamp + 1n
}

/**
 * The time of the clock, for calls in a group that makes no more blocks. With the time of the last block, an expired time lock would stay
 * closed for tools.
 */
function idleTimeOf({ options, clock, group: { chain, sync } }: Context): bigint | undefined {
  const [now, head] = [BigInt(Math.floor(clock.nowMs())), chain.head()]
  const isIdle = head.number === 0 || now - head.timestamp >= IDLE_MS
  return isIdle && options.nextTimestamp === undefined && hasExtension(chain) && !sync.isFarBehind()
    ? now
    : undefined
}

/** Reads a simulation from the parameters: call, block, state overrides, block overrides. With `isNext`, the call runs as part of the next block. */
export function simulationOf(
  context: Context,
  [given, block, overrides, blockOverrides]: Params,
  isNext: boolean = block === 'pending',
): Simulation {
  const { chain } = context.group
  const number = knownBlock(chain, block)
  const override = readBlockOverride(blockOverrides, chain, number)
  const isLatest = !isNext && (block ?? 'latest') === 'latest'
  const request = readCall(given)
  const { gas = 0n } = request
  return {
    ...request,
    gas: gas === 0n || gas > gasLimitOf(chain) ? undefined : gas,
    block: number,
    isAtHead: isHeadTag(block),
    blockOverride: {
      ...override,
      timestamp: override.timestamp ?? (isLatest ? idleTimeOf(context) : undefined),
    },
    nextTimestamp: isNext ? nextTimestampOf(context) : undefined,
    overrides: optional(readOverrides, overrides, 'state overrides'),
  }
}

/**
 * The error of a failed call, with a remedy if the code uses a newer instruction. Without the extension `ethereum`, code of today's
 * compilers fails with a status that names no remedy.
 */
async function errorOf(
  context: Context,
  simulation: Simulation,
  result: SimulationResult,
): Promise<RpcError> {
  const { to, block, data, overrides = [] } = simulation
  const error = failureOf(result)
  if (hasExtension(context.group.chain, block + 1) || !OF_INSTRUCTIONS.has(result.status))
    return error
  const code =
    to === undefined
      ? data
      : (overrides.find(({ address }) => address === to)?.code ??
        (await inspectorOf(context).account(to, block)).code)
  const name = newerInstructionIn(code)
  if (name === undefined) return error
  const other = context.suite.name === 'standard' ? `, or ${EXTENSION_REMEDY}` : ''
  return refused(
    `${error.message}: the code uses ${name}, which this group lacks without the extension ethereum. Compile with evmVersion "istanbul"${other}`,
  )
}

async function call(context: Context, params: Params): Promise<JsonValue> {
  const simulation = simulationOf(context, params)
  const result = await inspectorOf(context).simulate(simulation)
  if (result.status !== TransactionStatus.none) throw await errorOf(context, simulation, result)
  return to0x(result.output)
}

async function estimateGas(context: Context, params: Params): Promise<JsonValue> {
  const simulation = simulationOf(context, params, isHeadTag(params[1]))
  const result = await inspectorOf(context).estimateGas(simulation)
  if (result.status === TransactionStatus.none) return quantity(result.gas)
  if (result.status !== TransactionStatus.outOfGas) throw await errorOf(context, simulation, result)
  const allowance = simulation.gas ?? gasLimitOf(context.group.chain)
  throw refused(`out of gas: gas required exceeds allowance (${allowance})`)
}

async function storageValues(context: Context, [given, block]: Params): Promise<JsonValue> {
  const number = knownBlock(context.group.chain, block)
  const requests = Object.entries(readObject(given, 'requests')).map(
    ([key, slots]) => [readAddress(key, 'address'), listOf(readQuantity)(slots, 'slots')] as const,
  )
  const count = requests.reduce((sum, [, slots]) => sum + Math.max(1, slots.length), 0)
  if (count === 0) throw invalidParams('empty request: name an address with its slots')
  if (count > SLOTS_MAX) throw overLimit(`a request has at most ${SLOTS_MAX} slots`)
  const inspector = inspectorOf(context)
  const values: Record<string, string[]> = {}
  for (const [address, slots] of requests) {
    const words = (values[`0x${address}`] ??= [])
    for (const slot of slots)
      words.push(word(await context.turns.run(() => inspector.storage(address, slot, number))))
  }
  return values
}

export const stateMethods: Methods = {
  eth_getBalance: {
    access: 'read',
    target: 'group',
    run: async (context, params) => quantity((await totalsOf(context, params)).balance),
  },
  eth_getTransactionCount: {
    access: 'read',
    target: 'group',
    run: async (context, params) => {
      const [address, block] = params
      const { pool } = context.group
      const next = block === 'pending' ? pool.nextNonce(readAddress(address, 'address')) : undefined
      return quantity(next ?? (await totalsOf(context, params)).nonce)
    },
  },
  eth_getCode: {
    access: 'read',
    target: 'group',
    run: async (context, [address, block]) => {
      const number = knownBlock(context.group.chain, block)
      return to0x(
        (await inspectorOf(context).account(readAddress(address, 'address'), number)).code,
      )
    },
  },
  eth_getStorageAt: {
    access: 'read',
    target: 'group',
    run: async (context, [given, slot, block]) => {
      const address = readAddress(given, 'address')
      const number = knownBlock(context.group.chain, block)
      return word(await inspectorOf(context).storage(address, readQuantity(slot, 'slot'), number))
    },
  },
  eth_getStorageValues: { access: 'read', target: 'group', run: storageValues },
  eth_call: { access: 'read', target: 'group', run: call },
  eth_simulateV1: {
    access: 'read',
    target: 'group',
    run: (context, params) =>
      simulateBlocks(context, params, inspectorOf(context), nextTimestampOf(context)),
  },
  eth_estimateGas: { access: 'read', target: 'group', run: estimateGas },
  eth_createAccessList: {
    access: 'read',
    target: 'group',
    run: async (context, params) => {
      const simulation = simulationOf(context, params, isHeadTag(params[1]))
      const result = await inspectorOf(context).createAccessList(simulation)
      return {
        accessList: accessListView(result.accessList),
        gasUsed: quantity(result.gas),
        error: result.status === TransactionStatus.none ? undefined : failureOf(result).message,
      }
    },
  },
}
