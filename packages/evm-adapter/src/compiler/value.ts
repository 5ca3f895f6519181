import type { Word } from '../interpreter/words.ts'
import { SAFE } from '../interpreter/words.ts'

/**
 * Representation of a value in JavaScript: `number` is always a number, `test` is a boolean for 1 or 0, `word` is a
 * number or a bigint.
 */
export type Shape = 'number' | 'test' | 'word'

/** A value in compiled code. Its expression is generated at first use, or never. */
export interface Value {
  shape: Shape
  /** Upper bound of a number. */
  max: number
  /** Upper bound of the number of bits. */
  readonly bits: number
  readonly constant: Word | undefined
  /** For a value from the initial stack: its position from the top. */
  readonly slot: number | undefined
  /** For a value that was read from the call data: its offset there. */
  readonly callDataFrom: number | undefined
  /** The expression. Generates the values that it needs first. */
  readonly express: () => string
  /** The variable with the value, if there is one. */
  name: string | undefined
  /** How deeply the expression of this value nests operations, counted down to variables. */
  nesting: number
}

const PLAIN = {
  bits: 256,
  constant: undefined,
  slot: undefined,
  callDataFrom: undefined,
  name: undefined,
  nesting: 1,
} as const

export function constantValue(constant: Word): Value {
  const isNumber = typeof constant === 'number'
  return {
    ...PLAIN,
    shape: isNumber ? 'number' : 'word',
    max: isNumber ? constant : Infinity,
    constant,
    express: () => literal(constant),
  }
}

export function numberValue(max: number, express: () => string): Value {
  return { ...PLAIN, shape: 'number', max: Math.min(max, SAFE), express }
}

export function testValue(express: () => string): Value {
  return { ...PLAIN, shape: 'test', max: 1, express }
}

export function wordValue(express: () => string): Value {
  return { ...PLAIN, shape: 'word', max: Infinity, express }
}

/** A word with at most this many bits. */
export function shortWordValue(bits: number, express: () => string): Value {
  return { ...PLAIN, shape: 'word', max: Infinity, bits, express }
}

export function slotValue(slot: number, express: () => string): Value {
  return { ...PLAIN, shape: 'word', max: Infinity, slot, express }
}

export function callDataValue(callDataFrom: number, express: () => string): Value {
  return { ...PLAIN, shape: 'word', max: Infinity, callDataFrom, express }
}

/** Whether two values are known to be equal. */
export function isSame(a: Value, b: Value): boolean {
  return a === b || (a.constant !== undefined && a.constant === b.constant)
}

function literal(word: Word): string {
  return typeof word === 'number' ? String(word) : `${word}n`
}
