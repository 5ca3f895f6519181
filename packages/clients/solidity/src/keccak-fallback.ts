/**
 * For programs that run an ordinary compiler for a chain with SM3: replaces its hashes in the code. Without the
 * optimiser, each is the operand of a PUSH. Sources for which that could be wrong are refused.
 * @module
 */
import { equalBytes, fromUtf8, toHex, utf8 } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import { signatureOf } from '@bcos-ts/protocol/abi'
import { CompilationError } from './errors.ts'
import type { ContractOutput } from './output.ts'
import { replaceTokens, textsIn } from './scan.ts'

const PUSH4 = 0x63
const PUSH32 = 0x7f
const SELECTOR_BYTES = 4
const WORD_BYTES = 32
/** Error messages that compilers add. */
const BUILT_IN_ERRORS = ['Error(string)', 'Panic(uint256)']
/** Signatures as constant text in a source. */
const WRITTEN_SIGNATURE = /\bencodeWithSignature\s*\(\s*["']([^"']*)["']/g
/** Interface ids, which the compiler computes from selectors. */
const INTERFACE_ID = /\.interfaceId\b/
const NUMBER = /\b(?:0x[\da-fA-F][\da-fA-F_]*|\d[\d_]*)\b/g
const REMEDY = 'load the compiler with loadSm3Compiler'

export interface Sm3Request {
  readonly unit: string
  readonly code: Uint8Array
  /** All contracts that the sources have. */
  readonly contracts: readonly ContractOutput[]
  readonly sources: ReadonlyMap<string, string>
}

/** The code with SM3 selectors and topics. Throws `CLI_SOLIDITY_FAILED` when a constant cannot be found. */
export function withSm3Selectors({ unit, code, contracts, sources }: Sm3Request): Uint8Array {
  const texts = [...sources.values()].map((text) =>
    replaceTokens(text, (token) => (/^\/[/*]/.test(token) ? ' ' : token)),
  )
  if (texts.some((text) => INTERFACE_ID.test(text))) {
    throw new CompilationError(unit, `interfaceId cannot be made; ${REMEDY}`)
  }
  const signaturesOf = (type: string): readonly string[] =>
    contracts.flatMap(({ abi }) => abi.filter((item) => item.type === type).map(signatureOf))
  // Library functions with storage parameters are not in the ABI.
  const functions = contracts.flatMap(({ evm }) => Object.keys(evm.methodIdentifiers ?? {}))
  const written = texts.flatMap((text) =>
    [...text.matchAll(WRITTEN_SIGNATURE)].map(([, signature = '']) => signature),
  )
  const changed = code.slice()
  const selected = [...functions, ...signaturesOf('error'), ...written, ...BUILT_IN_ERRORS]
  const hashed = [...selected, ...signaturesOf('event')].map((text) => utf8(text))
  refuseWrittenHashes(unit, texts, [...hashed, ...texts.flatMap(textsIn)])
  for (const signature of new Set(selected)) replaceSelector(unit, signature, { code, changed })
  for (const text of texts.flatMap(textsIn)) replaceHash(unit, text, { code, changed })
  for (const signature of new Set(signaturesOf('event'))) {
    const [from, to] = hashesOf(signature)
    requireFullLength(unit, signature, from)
    replace(Uint8Array.of(PUSH32, ...from), Uint8Array.of(PUSH32, ...to), { code, changed })
  }
  return changed
}

/** In the code, a written constant looks like the hash that it equals. */
function refuseWrittenHashes(
  unit: string,
  texts: readonly string[],
  hashed: readonly Uint8Array[],
): void {
  const numbers = texts
    .flatMap((text) => text.match(NUMBER) ?? [])
    .map((number) => BigInt(number.replaceAll('_', '')).toString(16))
  const starts = new Set(
    [...numbers, ...texts.flatMap(textsIn).map((text) => toHex(text))].map((digits) =>
      digits.replace(/^0/, '').slice(0, 7),
    ),
  )
  const found = hashed.find((text) =>
    starts.has(toHex(standardSuite.hash(text)).replace(/^0/, '').slice(0, 7)),
  )
  if (found === undefined) return
  throw new CompilationError(unit, `a constant equals the hash of "${fromUtf8(found)}"; ${REMEDY}`)
}

interface Codes {
  /** The compiler's value. */
  readonly code: Uint8Array
  readonly changed: Uint8Array
}

/** Selectors are separate constants, or the left part of a word for memory. */
function replaceSelector(unit: string, signature: string, codes: Codes): void {
  const [from, to] = hashesOf(signature).map((hash) => hash.subarray(0, SELECTOR_BYTES))
  if (from === undefined || to === undefined) return
  requireFullLength(unit, signature, from)
  const rest = new Uint8Array(WORD_BYTES - SELECTOR_BYTES)
  replace(Uint8Array.of(PUSH4, ...from), Uint8Array.of(PUSH4, ...to), codes)
  replace(Uint8Array.of(PUSH32, ...from, ...rest), Uint8Array.of(PUSH32, ...to, ...rest), codes)
}

/** The compile-time hash of a text. */
function replaceHash(unit: string, text: Uint8Array, codes: Codes): void {
  const [from, to] = [standardSuite.hash(text), guomiSuite.hash(text)]
  const zeros = from.findIndex((byte) => byte !== 0)
  const pushed = Uint8Array.of(PUSH32 - zeros, ...from.subarray(zeros))
  if (zeros === 0) replace(pushed, Uint8Array.of(PUSH32, ...to), codes)
  else if (placesOf(pushed, codes.code).length > 0) {
    throw new CompilationError(
      unit,
      `the hash of a text in it begins with a zero and cannot be replaced by one of SM3: ${fromUtf8(text)}; ${REMEDY}`,
    )
  }
}

/** A constant with a leading zero byte has a shorter PUSH, where another value may not fit. */
function requireFullLength(unit: string, signature: string, hash: Uint8Array): void {
  if (hash[0] !== 0) return
  throw new CompilationError(
    unit,
    `${signature} has a hash that cannot be replaced by one of SM3; ${REMEDY}`,
  )
}

function hashesOf(signature: string): readonly [keccak: Uint8Array, sm3: Uint8Array] {
  const bytes = utf8(signature)
  return [standardSuite.hash(bytes), guomiSuite.hash(bytes)]
}

/** Searches the original code, so that nothing is replaced twice. */
function replace(from: Uint8Array, to: Uint8Array, { code, changed }: Codes): void {
  for (const place of placesOf(from, code)) changed.set(to, place)
}

function placesOf(wanted: Uint8Array, code: Uint8Array): readonly number[] {
  const places: number[] = []
  const [first = 0] = wanted
  for (let at = code.indexOf(first); at !== -1; at = code.indexOf(first, at + 1)) {
    if (equalBytes(code.subarray(at, at + wanted.length), wanted)) places.push(at)
  }
  return places
}
