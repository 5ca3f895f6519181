/**
 * Loads the program of a compiler in Node.js, without the slow parts of its JavaScript.
 * @module
 */
import { readFileSync } from 'node:fs'
import { HIDDEN, standardJsonOf } from './sm3-compiler.ts'

/** None of these changes an output. A release that lacks the text runs as it is. */
export const SHORTCUTS: readonly (readonly [from: string, to: string])[] = [
  // 0.8 and 0.6 would decode their WebAssembly character by character.
  ['uncompress(base64DecToArr(source),', 'uncompress(Buffer.from(source, "base64"),'],
  ['typeof ENVIRONMENT_IS_NODE==="boolean"&&ENVIRONMENT_IS_NODE', 'true'],
  // 0.8 would ask its table for the function at every call that can throw.
  [
    'var getWasmTableEntry = funcPtr => wasmTable.get(funcPtr);',
    'var entries = [], getWasmTableEntry = index => entries[index] ??= wasmTable.get(index);',
  ],
  ['=> wasmTable.set(idx, func);', '=> { wasmTable.set(idx, func); entries[idx] = undefined; };'],
  // 0.8 would read its whole table to see whether a new callback is in it.
  ['updateTableMap(0, wasmTable.length);', ''],
  // V8 would check all of 0.4, only to warn that it is not asm.js.
  ['"use asm";', ''],
]

/** The text of a compiler's `soljson.js`, for Node.js only. */
export function readProgram(file: string): string {
  return SHORTCUTS.reduce((text, [from, to]) => text.replace(from, to), readFileSync(file, 'utf8'))
}

/** Starts a compiler's `soljson.js`. The result takes and returns standard JSON. */
export function loadCompiler(file: string): (input: string) => string {
  // oxlint-disable-next-line typescript/no-implied-eval -- the text is the installed compiler
  const start = new Function(HIDDEN, `${readProgram(file)}\nreturn Module`)
  return standardJsonOf(start())
}
