/**
 * Chooses among declarations with one signature. The signature names neither the indexed parameters of an event nor the
 * results of a function, so the versions of a contract can differ in both.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import type { LogEntry } from '../receipt.ts'
import { type AbiItem, decodeEventAs, decodeResult } from './contract.ts'
import { type DecodedAbiValue, decodeExactly } from './decode.ts'
import { layoutOf } from './event-layout.ts'
import { namedArguments } from './named-values.ts'
import type { NamedAbiValue } from './value-types.ts'

/** A log as one declaration reads it. */
export interface LogReading {
  readonly item: AbiItem
  readonly args: Readonly<Record<string, NamedAbiValue>>
}

/**
 * Reads a log with each layout that fits it exactly. Several readings mean that values could be swapped. Of declarations
 * with one layout, the last gives the names.
 */
export function readLog(
  forms: readonly AbiItem[],
  log: Pick<LogEntry, 'topics' | 'data'>,
): LogReading[] {
  const readings = new Map<string, LogReading>()
  for (const item of forms) {
    const event = ifFitting(() => decodeEventAs(item, log, decodeExactly))
    if (event === undefined) continue
    const values = event.values.map(({ value }) => value)
    readings.set(layoutOf(item), { item, args: namedArguments(item.inputs ?? [], values) })
  }
  return [...readings.values()]
}

/** Reads the output of a function with the last declaration that fits it exactly, or else with the last one. Throws `PROTOCOL_INVALID_ABI`. */
export function readOutput(
  forms: readonly AbiItem[],
  output: Uint8Array,
): { readonly item: AbiItem; readonly values: readonly DecodedAbiValue[] } {
  const fits = ({ outputs = [] }: AbiItem) => ifFitting(() => decodeExactly(outputs, output))
  const item = (forms.length > 1 ? forms.findLast(fits) : undefined) ?? forms.at(-1)!
  return { item, values: decodeResult(item, output) }
}

function ifFitting<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}
