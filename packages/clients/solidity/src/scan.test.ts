import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { outlineOf, unreadableTextIn } from './scan.ts'

describe('what stands at the top level of a source', () => {
  it.each([
    ['pragma solidity ^0.6.0;', ['^0.6.0']],
    ['pragma solidity^0.4.25;', ['^0.4.25']],
    ['pragma solidity\n  >= 0.4.22 /* wide */ < 0.9.0 // true\n;', ['>= 0.4.22 < 0.9.0']],
    ['pragma solidity "0.6.10";', ['0.6.10']],
    ['pragma solidity ^0.6.0; pragma solidity >=0.6.5;', ['^0.6.0', '>=0.6.5']],
    ['pragma experimental ABIEncoderV2; pragma abicoder v2;', []],
    [
      '// pragma solidity ^0.4.0;\n/* pragma solidity ^0.5.0; */ pragma solidity 0.6.10;',
      ['0.6.10'],
    ],
    ['contract A { string s = "; pragma solidity ^0.4.0;"; } pragma solidity 0.6.0;', ['0.6.0']],
    ['pragma solidity ^0.6.0', []],
  ])('pragmas of %j', (source, pragmas) => {
    expect(outlineOf(source).pragmas).toEqual(pragmas)
  })

  it.each([
    ['import "./A.sol";', ['./A.sol']],
    ["import'./A.sol';", ['./A.sol']],
    ['import{A,B as C}from"./A.sol";import * as D from "D.sol";', ['./A.sol', 'D.sol']],
    ['import "./A.sol" as A;', ['./A.sol']],
    ['import {\n  A, // "no.sol"\n  B\n} from "./A.sol";', ['./A.sol']],
    ['import "https://example.org/A.sol"; import "B.sol";', ['https://example.org/A.sol', 'B.sol']],
    ['library L { function f() public {} } import "A.sol";', ['A.sol']],
    ['contract A { function f() public { g("import \\"B.sol\\";"); } }', []],
  ])('imports of %j', (source, imports) => {
    expect(outlineOf(source).imports).toEqual(imports)
  })

  it('names libraries, and no variables that are called so', () => {
    const source = 'library A { } contract B { uint library; } library C{ struct D { uint e; } }'
    expect(outlineOf(source).libraries).toEqual(['A', 'C'])
  })

  it('is read from any text', async () => {
    const piece = fc.constantFrom('import', ' ', '"a"', "'", '{', '}', ';', '/*', '*/', '//', '\n')
    await fc.assert(
      fc.property(fc.array(piece), (pieces) => {
        const text = pieces.join('')
        const { imports } = outlineOf(text)
        expect(outlineOf(`import "A.sol";${text}`)).toEqual({
          pragmas: [],
          imports: ['A.sol', ...imports],
          libraries: [],
        })
        const comment = `/* ${text.replaceAll('*/', '* /')} */`
        expect(outlineOf(`${comment} import ${comment} "B.sol";`).imports).toEqual(['B.sol'])
      }),
    )
  })
})

it('text in another encoding is found in quotes, and passed over in comments', () => {
  expect(unreadableTextIn('// \uFFFD\ncontract A { string s = "a"; }')).toBeUndefined()
  expect(unreadableTextIn('contract A { string s = "\uFFFD"; }')).toBe('"\uFFFD"')
})
