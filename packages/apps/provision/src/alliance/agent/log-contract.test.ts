import { createRequire } from 'node:module'
import { toHex, utf8 } from '@bcos-ts/common'
import { guomiSuite } from '@bcos-ts/crypto'
import { compilerFile, COMPILERS, compileText } from '@bcos-ts/solidity/internal'
import { expect, it } from 'vitest'
import { LOG_CODE, LOG_SOURCE } from './log-contract.ts'

it('the standard code of the log is its compiled source', () => {
  expect(toHex(compileText(LOG_SOURCE, 'StatementLog').code)).toBe(LOG_CODE.standard)
})

it('the guomi code of the log is its source, compiled without the optimiser, with selectors of SM3', () => {
  const file = compilerFile(COMPILERS.find(({ version }) => version === '0.6.10')!)
  const solc: { compile(input: string): string } = createRequire(file)('./index.js')
  const input = {
    language: 'Solidity',
    sources: { 'StatementLog.sol': { content: LOG_SOURCE } },
    settings: {
      evmVersion: 'istanbul',
      optimizer: { enabled: false, runs: 1 },
      outputSelection: { '*': { '*': ['evm.bytecode.object', 'evm.methodIdentifiers'] } },
    },
  }
  const { contracts } = JSON.parse(solc.compile(JSON.stringify(input)))
  const { bytecode, methodIdentifiers } = contracts['StatementLog.sol'].StatementLog.evm
  let code: string = bytecode.object
  for (const [signature, selector] of Object.entries<string>(methodIdentifiers)) {
    code = code.replace(selector, toHex(guomiSuite.hash(utf8(signature))).slice(0, 8))
  }
  expect(code).toBe(LOG_CODE.guomi)
})
