// @module-tag long
/** The loader replaces slow parts of each compiler's JavaScript. The output must be that of the unchanged package. */
import { execFileSync } from 'node:child_process'
import { dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { COMPILERS } from '../src/compilers.ts'
import { loadCompiler } from '../src/load-compiler.ts'
import { compilerFile } from '../src/run-compiler.ts'

/** Every compiler accepts this source. The loop and the strings give the optimiser work. */
const VALID = `contract Ledger {
  mapping(string => uint256) balances;
  event Paid(string to, uint256 amount);
  function pay(string memory to, uint256[] memory amounts) public returns (bytes32) {
    for (uint256 i = 0; i < amounts.length; i++) balances[to] += amounts[i];
    require(balances[to] > 0, "nothing");
    emit Paid(to, balances[to]);
    return keccak256(abi.encodePacked(to, "five"));
  }
}`
/** A compiler reports an error by an exception inside its WebAssembly, which takes other paths of its JavaScript. */
const INVALID = 'contract Broken { function pay() public { missing(); } '

const INPUTS = [VALID, INVALID].map((content) =>
  JSON.stringify({
    language: 'Solidity',
    sources: { 'a.sol': { content } },
    settings: {
      optimizer: { enabled: true },
      outputSelection: { '*': { '*': ['abi', 'metadata', 'evm.bytecode'] } },
    },
  }),
)

/** It runs in a process of its own, because the older packages install handlers for the whole process. */
const UNCHANGED = `const solc = require(process.argv[1])
const compile = solc.compileStandardWrapper ?? solc.compile
console.log(JSON.stringify(process.argv.slice(2).map((input) => compile(input))))`

it.each(COMPILERS)('Solidity $version gives the output of its unchanged package', (compiler) => {
  const file = compilerFile(compiler)
  const words = ['--no-warnings', '-e', UNCHANGED, join(dirname(file), 'index.js'), ...INPUTS]
  const expected = JSON.parse(execFileSync(process.execPath, words, { encoding: 'utf8' }))
  const compile = loadCompiler(file)
  const outputs = INPUTS.map((input) => compile(input))
  expect(outputs).toEqual(expected)
  expect(outputs[0]).toMatch(/"object":"6080/)
  expect(outputs[1]).toContain('ParserError')
})
