/**
 * The methods `debug_trace…`.
 * @module
 */
import type { JsonObject, JsonValue } from '@bcos-ts/protocol/internal/json'
import type { TracerChoice } from '@bcos-ts/protocol/internal/ports'
import { findMined } from './blocks.ts'
import type { Context, Methods, Params } from './context.ts'
import { refused } from './errors.ts'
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

function readOptions(value: JsonValue | undefined): JsonObject {
  return optional(readObject, value, 'trace options') ?? {}
}

function readStepTracer(options: JsonObject): TracerChoice {
  const flag = (key: string): boolean => readFlag(options[key], key)
  return {
    name: 'stepTracer',
    disableStack: flag('disableStack'),
    disableStorage: flag('disableStorage'),
    // Older tools use the second form.
    enableMemory: flag('enableMemory') || options['disableMemory'] === false,
    enableReturnData: flag('enableReturnData'),
    limit: Number(optional(readQuantity, options['limit'], 'limit') ?? 0),
  }
}

function readTracer(value: JsonValue | undefined): TracerChoice {
  const { tracer: name, tracerConfig } = readOptions(value)
  if ((name ?? '') === '') return readStepTracer(readOptions(value))
  const config = optional(readObject, tracerConfig, 'tracerConfig') ?? {}
  const flag = (key: string): boolean => readFlag(config[key], key)
  if (name === 'prestateTracer') {
    return {
      name,
      diffMode: flag('diffMode'),
      disableCode: flag('disableCode'),
      disableStorage: flag('disableStorage'),
    }
  }
  if (name === 'callTracer') {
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
  debug_traceCall: {
    access: 'trace',
    target: 'group',
    run: (context, [call, block, options]) => {
      const { stateOverrides, blockOverrides } = readOptions(options)
      const simulation = simulationOf(context, [call, block, stateOverrides, blockOverrides])
      return inspectorOf(context).traceCall(simulation, readTracer(options))
    },
  },
}
