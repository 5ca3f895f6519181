import { createRequire } from 'node:module'
import { fileOf } from '@bcos-ts/fixtures/packages'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import { defineContract, interfacesOf, solidityOf } from '@bcos-ts/precompiled'
import { signatureOf } from '@bcos-ts/protocol/abi'
import { expect, it } from 'vitest'

const REFUSED_BY_SOLIDITY =
  `abstract address after alias anonymous apply as assembly auto bool break byte bytes bytes1 bytes32 case
  catch constant constructor continue contract copyof days default define delete do else emit enum ether event external false
  final fixed fixed128x18 for function gwei hex hours if immutable implements import in inline int int8 interface internal is let
  library macro mapping match minutes modifier mutable new null of override partial pragma private promise public pure reference
  relocatable return sealed seconds sizeof static string struct supports switch throw true try type typedef typeof ufixed
  ufixed8x0 uint uint256 unchecked unicode using var view virtual weeks wei while years`.split(
    /\s+/,
  )
const NAMES_OF_FUNCTIONS =
  `fallback receive finney szabo super this _ error revert from global transient layout at msg abi
  uint7 uint8x1 bytes33 fixed8 fixed8x81`.split(/\s+/)
const WORDS = [...REFUSED_BY_SOLIDITY, ...NAMES_OF_FUNCTIONS]

const define = (name: string, signatures: readonly string[], events: readonly string[] = []) => {
  const functions = Object.fromEntries(signatures.map((one) => [one, () => {}]))
  return defineContract({ name, address: 0x5100, events, functions })
}

/** The signatures of the functions and events that the compiler finds. */
function compiled(content: string, solc = 'solc-latest'): string[] {
  const compiler = createRequire(fileOf('solidity', '/')).resolve(solc)
  const settings = { outputSelection: { '*': { '*': ['abi'] } } }
  const input = { language: 'Solidity', sources: { a: { content } }, settings }
  const { contracts, errors = [] } = JSON.parse(runSolc(compiler, input))
  expect(errors.filter((one: { severity: string }) => one.severity === 'error')).toEqual([])
  return Object.values<{ abi: [] }>(contracts.a).flatMap(({ abi }) => abi.map(signatureOf))
}

it.each([
  ['solc-latest', interfacesOf],
  ['solc-latest', solidityOf],
])(
  '%s compiles parameters, results and fields with any name',
  { tags: 'system' },
  (solc, textOf) => {
    const contract = define(
      'days',
      WORDS.map(
        (word, at) => `f${at}(uint8 ${word}, (bool ${word}) ${word}_) returns (bool ${word})`,
      ),
      WORDS.map((word, at) => `E${at}(uint8 indexed ${word})`),
    )
    expect(compiled(textOf(contract), solc)).toHaveLength(2 * WORDS.length)
  },
)

it('renames only what clashes, and names each member that Solidity cannot declare', () => {
  const clashing = define(
    'Bank',
    [
      ...WORDS.map((word) => `${word}()`),
      'renew(uint64 id, string reference) returns (uint64 id)',
      'IBank((bool, bool _0) order, bool OrderStruct)',
      'OrderStruct2((uint8 a) order)',
      'Paid()',
    ],
    ['Paid(uint8 a)'],
  )
  const events = WORDS.map((word) => `${word}()`)
  const text = interfacesOf(clashing, define('Bank', [], events))
  const found = compiled(text)
  for (const word of NAMES_OF_FUNCTIONS) expect(found).toContain(`${word}()`)
  for (const word of REFUSED_BY_SOLIDITY)
    expect(text).toContain(`// The function ${word}() cannot be declared`)
  expect(text).toContain(
    'renew(uint64 id, string memory reference_) external returns (uint64 id_);',
  )
  expect(text).toContain('// The event Paid(uint8) cannot be declared: a function has its name.')
})
