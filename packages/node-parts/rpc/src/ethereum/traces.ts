/**
 * The methods `debug_trace…`.
 * @module
 */
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { Simulation, TracerChoice } from '@bcos-ts/protocol/internal/ports'
import { quantity } from '../views/format.ts'
import { openListing } from './block-listing.ts'
import { findMined } from './blocks.ts'
import type { Context, Methods, Params } from './context.ts'
import { invalidParams, refused } from './errors.ts'
import { listedBlock } from './listed-block.ts'
import {
  knownBlock,
  optional,
  readFlag,
  readHash,
  readObject,
  readQuantity,
  unexpected,
} from './params.ts'
import { inspectorOf, simulationOf } from './state.ts'

/** The accepted options of a trace. `timeout` and `reexec` change no trace. Tools send the options of the step tracer with every tracer. */
const TRACE_OPTIONS = [
  ['tracer', 'tracerConfig', 'timeout', 'reexec', 'limit'],
  ['disableStack', 'disableStorage', 'enableMemory', 'disableMemory'],
  ['enableReturnData', 'disableReturnData'],
].flat()
const CALL_OPTIONS = [...TRACE_OPTIONS, 'stateOverrides', 'blockOverrides', 'txIndex']

/** Throws for an unknown option that is set. If it were ignored, the client would take the trace for the one that it has asked for. */
function assertKnown(options: JsonObject, known: readonly string[], subject: string): void {
  for (const [key, value] of Object.entries(options)) {
    if (value === null || value === false || known.includes(key)) continue
    throw invalidParams(`${subject} has no option "${key.slice(0, 40)}"`)
  }
}

function readOptions(value: JsonValue | undefined): JsonObject {
  return optional(readObject, value, 'trace options') ?? {}
}

function readStepTracer(options: JsonObject): TracerChoice {
  const flag = (key: string): boolean => readFlag(options[key], key)
  return {
    name: 'stepTracer',
    disableStack: flag('disableStack'),
    disableStorage: flag('disableStorage'),
    // Older tools use the forms `disableMemory` and `disableReturnData`.
    enableMemory: flag('enableMemory') || options['disableMemory'] === false,
    enableReturnData: flag('enableReturnData') || options['disableReturnData'] === false,
    limit: Number(optional(readQuantity, options['limit'], 'limit') ?? 0),
  }
}

function readTracer(value: JsonValue | undefined, known = TRACE_OPTIONS): TracerChoice {
  const options = readOptions(value)
  assertKnown(options, known, 'this method')
  const { tracer: name, tracerConfig } = options
  const config = optional(readObject, tracerConfig, 'tracerConfig') ?? {}
  const flag = (key: string): boolean => readFlag(config[key], key)
  if ((name ?? '') === '') {
    assertKnown(config, [], 'tracerConfig without a tracer')
    return readStepTracer(options)
  }
  if (name === 'prestateTracer') {
    assertKnown(config, ['diffMode', 'includeEmpty', 'disableCode', 'disableStorage'], name)
    const [diffMode, includeEmpty] = [flag('diffMode'), flag('includeEmpty')]
    if (diffMode && includeEmpty) throw invalidParams('set either diffMode or includeEmpty')
    return {
      name,
      diffMode,
      includeEmpty,
      disableCode: flag('disableCode'),
      disableStorage: flag('disableStorage'),
    }
  }
  if (name === 'callTracer') {
    assertKnown(config, ['onlyTopCall', 'withLog'], name)
    return { name, onlyTopCall: flag('onlyTopCall'), withLog: flag('withLog') }
  }
  throw unexpected(name, 'tracer', '"callTracer" or "prestateTracer", or none for the steps')
}

async function traceBlock(context: Context, [given, options]: Params): Promise<JsonValue> {
  const tracer = readTracer(options)
  const number = knownBlock(context.group.chain, given)
  const { transactions } = listedBlock(context, number)
  if (transactions.length === 0) return []
  const traces = await inspectorOf(context).traceBlock(number, tracer)
  return transactions.map(({ transaction, position }) => ({
    txHash: `0x${transaction.hashText}`,
    result: traces[position],
  }))
}

function traceCall(context: Context, [call, block, options]: Params): Promise<JsonValue> {
  const tracer = readTracer(options, CALL_OPTIONS)
  const { stateOverrides, blockOverrides, txIndex } = readOptions(options)
  const index = optional(readQuantity, txIndex, 'txIndex')
  // With `txIndex`, a tag such as `latest` is replaced by its number. The call then sees the time of that block, and stays in that block if
  // another one is committed meanwhile.
  const at = index === undefined ? block : quantity(knownBlock(context.group.chain, block))
  const simulation = simulationOf(context, [call, at, stateOverrides, blockOverrides])
  const position = index === undefined ? undefined : positionOf(context, simulation, index)
  return inspectorOf(context).traceCall(simulation, tracer, position)
}

/** The position in the stored block of the transaction that Ethereum's methods list at an index. */
function positionOf(
  context: Context,
  { block, overrides = [] }: Simulation,
  index: bigint,
): number {
  if (overrides.some(({ replacesStorage }) => replacesStorage === true))
    throw invalidParams('with txIndex, override slots with "stateDiff" instead of "state"')
  if (block === 0) throw refused('no transaction in genesis')
  const listing = openListing(context, block)
  const position = listing.at(Number(index))?.position ?? (index === 0n ? 0 : undefined)
  if (position !== undefined) return position
  throw refused(
    `transaction index ${index} out of range: block ${block} has ${listing.count} transactions`,
  )
}

export const traceMethods: Methods = {
  debug_traceBlockByNumber: { access: 'trace', target: 'group', run: traceBlock },
  debug_traceBlockByHash: {
    access: 'trace',
    target: 'group',
    run: (context, [hash, options]) =>
      traceBlock(context, [`0x${readHash(hash, 'block hash')}`, options]),
  },
  debug_traceTransaction: {
    access: 'trace',
    target: 'group',
    run: async (context, [hash, options]) => {
      const tracer = readTracer(options)
      const mined = findMined(context, readHash(hash, 'transaction hash'))
      if (mined === undefined) throw refused('transaction not found')
      const [{ header }, { position }] = mined
      const traces = await inspectorOf(context).traceBlock(header.number, tracer, position)
      return traces.at(-1) ?? null
    },
  },
  debug_traceCall: { access: 'trace', target: 'group', run: traceCall },
}
