/**
 * Loads the program of a compiler in Node.js, without the slow parts of its JavaScript.
 * @module
 */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { HIDDEN } from './sm3-compiler.ts'

interface Solc {
  compile(input: string): string
  /** For releases before 0.5, whose `compile` function has another meaning. */
  compileStandardWrapper?(input: string): string
}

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

/** The compiler behind the wrapper of its package. The result takes and returns standard JSON. */
export function loadCompiler(file: string): (input: string) => string {
  // oxlint-disable-next-line typescript/no-implied-eval -- the text is the installed compiler
  const start = new Function(HIDDEN, `${readProgram(file)}\nreturn Module`)
  const wrap: (program: unknown) => Solc = createRequire(file)('./wrapper.js')
  const solc = wrap(start())
  return (input) => solc.compileStandardWrapper?.(input) ?? solc.compile(input)
}
