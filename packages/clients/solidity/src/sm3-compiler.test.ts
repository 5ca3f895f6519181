import { toHex } from '@bcos-ts/common'
import { expect, it } from 'vitest'
import { compileText } from './compile.ts'
import { COMPILERS } from './compilers.ts'
import { loadSm3Compiler } from './sm3-compiler.ts'

/** `PUSH4` with the selector of `balanceOf(address,uint256)`, and `PUSH3` with that of Keccak. */
const NATIONAL = '636497e071'
const STANDARD = '62fdd58e'

it.each(COMPILERS)(
  '$version calls libraries by the selectors of each suite',
  { tags: 'long' },
  ({ version }) => {
    const text = `pragma solidity ${version};
    library L { function balanceOf(address, uint256) public pure returns (uint256) { return 7; } }
    contract A { function f() public pure returns (uint256) { return L.balanceOf(address(0), 1); } }`
    const { code, libraries = [] } = compileText(text, 'A', 'guomi')
    expect(toHex(code)).toContain(NATIONAL.slice(2))
    expect(toHex(libraries[0]!.library.code)).toContain(NATIONAL)
    expect(toHex(compileText(text, 'L').code)).toContain(STANDARD)
  },
)

it.each([...COMPILERS, { version: '0.7.0', packageName: 'solc' }])(
  'refuses a program that is not $version',
  (compiler) => {
    expect(() => loadSm3Compiler(compiler, 'var Module = {}')).toThrow(
      expect.objectContaining({
        code: 'CLI_SOLIDITY_FAILED',
        message: expect.stringContaining(`hash function of Solidity ${compiler.version}`),
      }),
    )
  },
)
