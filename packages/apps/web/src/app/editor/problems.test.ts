// @module-tag long
import { messageOf } from '@bcos-ts/common/internal'
import { compileText } from '@bcos-ts/solidity'
import { expect, it } from 'vitest'
import { problemsIn } from './problems.ts'

it.each(['0.8.39', '0.6.10', '0.4.25'])(
  'finds the lines of errors of Solidity %s',
  { tags: 'long' },
  (version) => {
    let message = ''
    try {
      compileText(`pragma solidity ${version};\ncontract A {\n  uint a = b;\n  uint c = d;\n}`, 'A')
    } catch (error) {
      message = messageOf(error)
    }
    const first = {
      unit: 'A.sol',
      line: 3,
      column: 12,
      message: expect.stringContaining('Undeclared'),
    }
    // Solidity 0.4 stops at the first error.
    expect(problemsIn(message)).toEqual(
      version === '0.4.25' ? [first] : [first, { ...first, line: 4 }],
    )
  },
)
