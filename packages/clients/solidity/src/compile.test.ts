// @module-tag system
import { toHex } from '@bcos-ts/common'
import { describe, expect, it } from 'vitest'
import { compileContract, compileText } from './compile.ts'
import { CompilerThread } from './compiler-thread.ts'
import { linkCode } from './libraries.ts'

const contract = (name: string, pragma: string, body = '') =>
  `pragma solidity ${pragma};\ncontract ${name} { ${body} function f() public pure returns (uint) { return 1; } }`

const PUSH0 = 0x5f
const PUSH1 = 0x60
const PUSH32 = 0x7f

/** The instructions of a code, without the data of each PUSH, and without what follows the code. */
function instructionsOf(code: Uint8Array): readonly number[] {
  const found: number[] = []
  const INVALID = 0xfe
  for (let at = 0; at < code.length && code[at] !== INVALID; at++) {
    const instruction = code[at] ?? 0
    found.push(instruction)
    if (instruction >= PUSH1 && instruction <= PUSH32) at += instruction - PUSH1 + 1
  }
  return found
}

describe('a compiler is chosen by pragma', () => {
  it.each([
    ['^0.4.24', '6080604052'],
    ['^0.5.0', '6080604052'],
    ['>=0.5.0 <0.7.0', '6080604052'],
    ['0.6.10', '6080604052'],
    ['^0.8.0', '6080604052'],
  ])('%s', (pragma) => {
    const { code, abi } = compileText(contract('A', pragma), 'A')
    expect(code.length).toBeGreaterThan(50)
    expect(abi).toHaveLength(1)
  })

  const compile = (source: string) =>
    compileContract({ sources: new Map([['A.sol', source]]), main: 'A.sol' })

  it.each(['^0.6.0', '^0.8.0'])('%s is compiled for what an older chain executes', (pragma) => {
    const main = 'A.sol'
    const text = `pragma solidity ${pragma}; contract A { function f() public view returns (uint) { return address(this).balance; } }`
    const codeFor = (evm: 'istanbul' | 'constantinople') =>
      toHex(compileContract({ sources: new Map([[main, text]]), main, evm }).code)
    // BALANCE of ADDRESS, where Istanbul has SELFBALANCE.
    expect(codeFor('constantinople')).toContain('3031')
    expect(codeFor('istanbul')).not.toContain('3031')
  })

  it('and an older one when the newest that it names refuses', async () => {
    const source = `pragma solidity >=0.4.24 <0.9.0;
      contract A { string text; function set(string n) public { text = n; } }`
    const shown: (string | undefined)[] = []
    const thread = new CompilerThread((text) => shown.push(text))
    const made = await thread.compile({ sources: new Map([['A.sol', source]]), main: 'A.sol' })
    await thread.close()
    expect(made).toEqual(compile(source))
    // A compiler that takes longer also reports its seconds.
    expect(shown.filter((text) => text !== undefined && !/: \d+ s$/.test(text))).toEqual(
      ['0.8.39', '0.6.10', '0.5.2', '0.4.25'].map((v) => `compiling A.sol with Solidity ${v}`),
    )
    expect(shown.at(-1)).toBeUndefined()
  })

  it('and its thread can be cancelled, and then compiles again', async () => {
    const source = contract('A', '^0.8.0')
    const request = { sources: new Map([['A.sol', source]]), main: 'A.sol' }
    const thread = new CompilerThread(() => {})
    const cancelled = thread.compile(request)
    thread.cancel()
    await expect(cancelled).rejects.toThrow('A.sol does not compile: the compiler was stopped')
    expect(await thread.compile(request)).toEqual(compile(source))
    await thread.close()
  })

  it('and the newest explains what none of them takes', () => {
    const wrong = 'pragma solidity >=0.5.0 <0.7.0; contract A { uint x = y; }'
    expect(() => compile(wrong)).toThrow(
      /^A.sol does not compile with Solidity 0.6.10, nor with 0.5.2: A.sol:1:55: DeclarationError/,
    )
    const odd = 'pragma solidity =>0.6.0; contract A {}'
    expect(() => compile(odd)).toThrow('Invalid version pragma')
  })

  it('and makes no instruction that chains do not know', () => {
    const { code } = compile('pragma solidity ^0.8.0; contract A { uint x = 0; }')
    expect(instructionsOf(code)).not.toContain(PUSH0)
  })

  it('and refused when there is none', () => {
    for (const pragma of ['^0.9.0', '0.4.11']) {
      expect(() => compileText(contract('A', pragma), 'A')).toThrow(
        expect.objectContaining({
          code: 'CLI_SOLIDITY_VERSION',
          message: expect.stringContaining(
            `A.sol asks for Solidity ${pragma}, and there are 0.8.39`,
          ),
        }),
      )
    }
  })

  it('and leaves no traces on the process', () => {
    const before = process.listenerCount('uncaughtException')
    compileText(contract('A', '^0.4.24'), 'A')
    expect(process.listenerCount('uncaughtException')).toBe(before)
  })
})

describe('libraries', () => {
  it.each(['^0.4.25', '^0.5.0', '^0.6.0', '^0.8.0'])('have places in the code by %s', (pragma) => {
    const made = compileText(
      `pragma solidity ${pragma};
      library Inner { function g() public pure returns (uint) { return 2; } }
      library LibraryWithANameThatIsLongerThanItsPlace {
        function h() public pure returns (uint) { return Inner.g(); } }
      contract A {
        function f() public pure returns (uint) { return LibraryWithANameThatIsLongerThanItsPlace.h(); }
        function g() public pure returns (uint) { return Inner.g(); } }`,
      'A',
    )
    const names = made.libraries?.map(({ library }) => library.name).toSorted()
    expect(names).toEqual(['Inner', 'LibraryWithANameThatIsLongerThanItsPlace'])
    const address = new Uint8Array(20).fill(0xab)
    const linked = toHex(linkCode(made, [address, address]))
    expect(linked.split(`73${'ab'.repeat(20)}`)).toHaveLength(3)
    const outer = made.libraries?.find(({ library }) => library.name !== 'Inner')
    expect(outer?.library.libraries?.[0]?.library.name).toBe('Inner')
  })
})
