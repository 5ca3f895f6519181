import { expect, it } from 'vitest'
import { compileWith } from './compile-steps.ts'
import { compilerFile, runCompiler } from './run-compiler.ts'

const missing = { version: '0.6.0', packageName: 'solc-missing', evmVersion: 'istanbul' }

it('names the package of a compiler that is not installed', () => {
  const error = expect.objectContaining({
    code: 'CLI_SOLIDITY_NOT_INSTALLED',
    message: 'Solidity 0.6.0 is not installed: npm install solc-missing@npm:solc@0.6.0',
  })
  expect(() => runCompiler({ compiler: missing, input: '{}' })).toThrow(error)
  expect(() => compilerFile(missing)).toThrow(error)
})

it('also shows why the newest compiler has refused the source', async () => {
  const sources = new Map([['A.sol', 'pragma solidity >=0.6.0; contract A { uint x = y; }']])
  const compiling = compileWith({ sources, main: 'A.sol' }, async (run) =>
    runCompiler(run.refusal === undefined ? run : { ...run, compiler: missing }),
  )
  await expect(compiling).rejects.toThrow(/npm install solc-missing.*Undeclared identifier/s)
})
