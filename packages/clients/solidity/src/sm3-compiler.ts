/**
 * Turns a Solidity compiler into one for national cryptography, in memory, while it is loaded.
 *
 * A compiler has one Keccak-256 function. It makes selectors, topics and interface ids with it, and the hashes that the
 * optimiser computes in advance. Here that function computes SM3, as in the official compilers for these chains.
 * @module
 */
import { sm3 } from '@bcos-ts/crypto/sm3'
import type { CompilerPackage } from './compilers.ts'
import { CompilationError } from './errors.ts'

/** A text of the program, and what takes its place. `$&` is the text itself. */
type Edit = readonly [from: string | RegExp, to: string]

/** WebAssembly cannot get another import, so it calls `invoke_vii` with an index that no function has. */
const wasmEdits = (importOfInvoke: number): readonly Edit[] => [
  ['new WebAssembly.Module(binary)', `new WebAssembly.Module(redirect(binary,${importOfInvoke}))`],
  [/function invoke_vii\(index, ?a1, ?a2\) ?\{/, '$&if(index===-1)return hashInto(HEAPU8,a1,a2);'],
]

/** By release. In JavaScript, the hash function is the one that pads a block of 136 bytes. */
const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  '0.8.39': wasmEdits(1),
  '0.6.10': wasmEdits(3),
  '0.5.2': [['function EVa(a,c){', '$&return hashInto(HEAPU8,a,c);']],
  '0.4.25': [['function _Oa(a,b){', '$&hashInto(HEAPU8,HEAP32[b>>2],a);return 1;']],
}

/** Without these, the program assumes a bare engine, and leaves the process or the page alone. */
export const HIDDEN = 'process, require, module, window, importScripts, print'

/** What the program of a compiler defines. Old releases have `compileStandard` instead of `solidity_compile`. */
interface Solidity {
  readonly _solidity_compile?: unknown
  readonly _solidity_reset?: () => void
  cwrap(name: string, returned: string, types: readonly string[]): (...values: unknown[]) => string
}

/**
 * Loads the text of a compiler's `soljson.js` with SM3 as its hash function. The result takes and returns standard JSON.
 * In a browser it needs a worker that may evaluate text. Throws `CLI_SOLIDITY_FAILED` for the text of another release.
 */
export function loadSm3Compiler(
  { version, packageName }: CompilerPackage,
  program: string,
): (input: string) => string {
  const edits = EDITS[version]
  if (edits?.every(([from]) => program.replace(from, '').length < program.length) !== true) {
    const reason = `the hash function of Solidity ${version} was not found in it; install exactly that release`
    throw new CompilationError(packageName, reason)
  }
  // Engines would warn that 0.4 is not asm.js.
  const plain = program.replace('"use asm";', '')
  const edited = edits.reduce((text, [from, to]) => text.replace(from, to), plain)
  // oxlint-disable-next-line typescript/no-implied-eval -- the text is the installed compiler
  const start = new Function(`hashInto, redirect, ${HIDDEN}`, `${edited}\nreturn Module`)
  return standardJsonOf(start(hashInto, redirect))
}

/** The function of a started program that takes and returns standard JSON. */
export function standardJsonOf(solidity: Solidity): (input: string) => string {
  const name = solidity._solidity_compile === undefined ? 'compileStandard' : 'solidity_compile'
  const compile = solidity.cwrap(name, 'string', ['string', 'number', 'number'])
  return (input) => {
    // Without functions that read files: the input contains all sources.
    const output = compile(input, 0, 0)
    solidity._solidity_reset?.()
    return output
  }
}

/** `input` points to the address and the length of the bytes. */
function hashInto(memory: Uint8Array, output: number, input: number): void {
  const [start = 0, length = 0] = new Uint32Array(memory.buffer, input, 2)
  memory.set(sm3(memory.subarray(start, start + length)), output)
}

const HEADER_BYTES = 8
const CODE_SECTION = 10
/** `i32.xor`, `i32.store8 offset=135`: Keccak-256 sets the last bit of its block. */
const PADDING = [0x73, 0x3a, 0x00, 0x87, 0x01]
/** No locals; `i32.const -1`, `local.get 0`, `local.get 1`, `call`. */
const CALL = [0x00, 0x41, 0x7f, 0x20, 0x00, 0x20, 0x01, 0x10]
const NOP = 0x01

/** Overwrites the body of the hash function with a call of an import, so that nothing moves. */
function redirect(wasm: Uint8Array, imported: number): Uint8Array {
  let at = HEADER_BYTES
  const readNumber = (): number => {
    let value = 0
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = wasm[at++] ?? 0
      value |= (byte & 0x7f) << shift
    }
    return value
  }
  const readSized = (): Uint8Array => {
    const size = readNumber()
    return wasm.subarray(at, (at += size))
  }
  while (at < wasm.length && wasm[at++] !== CODE_SECTION) readSized()
  const [, count] = [readNumber(), readNumber()]
  for (let index = 0; index < count; index++) {
    const body = readSized()
    if (!hasPadding(body)) continue
    body.fill(NOP, 0, -1).set([...CALL, imported])
    break
  }
  return wasm
}

function hasPadding(body: Uint8Array): boolean {
  const [first = 0] = PADDING
  for (let at = body.indexOf(first); at !== -1; at = body.indexOf(first, at + 1)) {
    if (PADDING.every((byte, index) => body[at + index] === byte)) return true
  }
  return false
}
