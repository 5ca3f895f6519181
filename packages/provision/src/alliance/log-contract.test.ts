import { toHex } from '@bcos-ts/common'
import { compileText } from '@bcos-ts/solidity'
import { expect, it } from 'vitest'
import { LOG_CODE, LOG_SOURCE } from './log-contract.ts'

it.each(['standard', 'guomi'] as const)(
  'the %s code of the log is its compiled source',
  (suite) => {
    expect(toHex(compileText(LOG_SOURCE, 'StatementLog', suite).code)).toBe(LOG_CODE[suite])
  },
)
