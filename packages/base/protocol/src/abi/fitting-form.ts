/**
 * Chooses among declarations with one signature. The signature names neither the indexed parameters of an event nor the
 * results of a function, so the versions of a contract can differ in both.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import { InvalidAbiError } from '../errors.ts'
import type { LogEntry } from '../receipt.ts'
import { type AbiItem, decodeEventAs, decodeResult } from './contract.ts'
import { type DecodedAbiValue, decodeExactly } from './decode.ts'
import { layoutOf } from './event-layout.ts'
import { namedArguments } from './named-values.ts'
import type { AbiParameter } from './type.ts'
import type { NamedAbiValue } from './value-types.ts'

/** A log as one declaration reads it. */
export interface LogReading {
  readonly item: AbiItem
  readonly args: Readonly<Record<string, NamedAbiValue>>
}

/**
 * Reads a log with each layout that fits it exactly. Several readings mean that values could be swapped. Of declarations
 * with one layout, the last gives the names, unless it has moved one.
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
    const layout = layoutOf(item)
    const key = movesName(readings.get(layout)?.item.inputs, item.inputs) ? `${layout}+` : layout
    readings.set(key, { item, args: namedArguments(item.inputs ?? [], values) })
  }
  return [...readings.values()]
}

/** Reads the output of a function with the last declaration that fits it exactly, or else with the last one. Throws `PROTOCOL_INVALID_ABI`. */
export function readOutput(
  forms: readonly AbiItem[],
  output: Uint8Array,
): { readonly item: AbiItem; readonly values: readonly DecodedAbiValue[] } {
  const fits = ({ outputs = [] }: AbiItem) => ifFitting(() => decodeExactly(outputs, output))
  const fitting = forms.length > 1 ? forms.filter(fits) : []
  const item = fitting.at(-1) ?? forms.at(-1)!
  if (fitting.some(({ outputs }) => movesName(outputs, item.outputs))) {
    const reason = 'it fits two versions that order their names differently; use the ABI of one'
    throw new InvalidAbiError('data', reason)
  }
  return { item, values: decodeResult(item, output) }
}

/** Whether a name has another place in the other list, so that the lists would give it different values. */
function movesName(
  one: readonly AbiParameter[] = [],
  other: readonly AbiParameter[] = [],
): boolean {
  return one.some(({ name, components }, at) =>
    name && name !== other[at]?.name && other.some((later) => later.name === name)
      ? true
      : movesName(components, other[at]?.components),
  )
}

function ifFitting<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}
