// @module-tag long
/** Code of the IR pipeline has the hashes of its suite, and its published source compiles to it again. */
import { concatBytes, to0x, utf8 } from '@bcos-ts/common'
import { startDevChain } from '@bcos-ts/dev-chain'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { Client, Contract, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { compileContract, CompilerThread, compileText } from '@bcos-ts/solidity'
import { expect, it, onTestFinished } from 'vitest'

const sourceWith = (more: string): string => `pragma solidity ^0.8.27;
interface Named { function name() external; }
contract Trace {
  error Low(uint needed);
  event Saved(string indexed id, uint grams);
  bytes32 constant ROLE = keccak256("ROLE");
  mapping(uint => uint) public numbers;
  mapping(string => uint) public grams;
  uint[] list;
  function put(string calldata id, uint given) external {
    require(given > 1, Low(2));
    (grams[id], numbers[7]) = (given, given);
    list.push(given);
    emit Saved(id, given);
  }
  function at(uint slot) external view returns (uint value) { assembly { value := sload(slot) } }
  function hashes() external pure returns (bytes32, bytes32, bytes4, bytes memory, bytes32) {
    return (ROLE, keccak256(abi.encode(1)), type(Named).interfaceId, abi.encodeWithSignature("name()"), Saved.selector);
  }
  function fail(uint divisor) external pure returns (uint) { require(divisor != 1, "one"); return 1 / divisor; }
  function caught(uint divisor) external view returns (string memory) {
    try this.fail(divisor) { return "nothing"; }
    catch Error(string memory reason) { return reason; }
    catch Panic(uint) { return "panic"; }
  }
  ${more}
}`
const SEVEN = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
const DEEP = `event Deep(${SEVEN.map(() => 'string').join()}, uint);
  function deep(${SEVEN.map((name) => `string calldata ${name}`).join()}, uint n) external { emit Deep(${SEVEN.join()}, n); }`
const requestFor = (text: string) => ({
  sources: new Map([['Trace.sol', text]]),
  main: 'Trace.sol',
})

it.each([
  { isGuomi: false, more: DEEP, viaIR: undefined },
  { isGuomi: true, more: DEEP, viaIR: undefined },
  { isGuomi: true, more: '', viaIR: true },
])('runs and verifies (guomi $isGuomi, viaIR $viaIR)', async ({ isGuomi, more, viaIR }) => {
  const chain = await startDevChain({ hasEthereum: false, isGuomi })
  const thread = new CompilerThread(() => {})
  onTestFinished(() => chain.stop())
  onTestFinished(() => thread.close())
  const client = new Client({ transport: httpTransport({ url: chain.url }) })
  const suite = await client.suite()
  const request = { ...requestFor(sourceWith(more)), suite: suite.name, viaIR }
  const { abi, code, source } = compileContract(request)
  expect(source).toMatchObject({ settings: { viaIR: true } })
  const trace = await Contract.deploy({ client, account: generateAccount(suite), abi }, code, [])
  const hash = (bytes: Uint8Array | string): string =>
    to0x(suite.hash(typeof bytes === 'string' ? utf8(bytes) : bytes))
  const words = (...values: bigint[]) =>
    encodeAbi(
      values.map(() => 'uint256'),
      values,
    )

  const { receipt } = await trace.send('put', '青岛', 5n)
  const topic = hash('Saved(string,uint256)')
  expect(receipt.logs[0]?.topics.map((one) => to0x(one))).toEqual([topic, hash('青岛')])
  expect([await trace.read('grams', '青岛'), await trace.read('numbers', 7n)]).toEqual([5n, 5n])
  for (const slot of [words(7n, 0n), concatBytes(utf8('青岛'), words(1n)), words(2n)])
    expect(await trace.read('at', BigInt(hash(slot)))).toBe(5n)
  const selector = hash('name()').slice(0, 10)
  const hashes = [hash('ROLE'), hash(words(1n)), selector, selector, topic]
  expect([...(await trace.call('hashes'))]).toEqual(hashes)
  await expect(trace.send('put', 'a', 0n)).rejects.toThrow('Low(needed: 2)')
  await expect(trace.read('fail', 0n)).rejects.toThrow('panic 0x12')
  await expect(trace.read('fail', 1n)).rejects.toThrow('one')
  expect([await trace.read('caught', 0n), await trace.read('caught', 1n)]).toEqual(['panic', 'one'])

  const address = trace.address0x
  const claim = { source, abi, suite: suite.name, address, creationInput: code }
  const verification = await thread.verify({ ...claim, code: await client.getCode(address) })
  expect(verification).toMatchObject({ match: 'exact', creation: 'same' })
})

it('is also chosen for a copy that only this pipeline can make', () => {
  const text = `pragma solidity ^0.8.0;
    contract A { struct S { uint a; } S[] all; function f(S[] memory given) public { all = given; } }`
  expect(compileText(text, 'A').source).toMatchObject({ settings: { viaIR: true } })
})

it('is refused for old compilers, and errors advise only what exists', () => {
  const old = requestFor('pragma solidity ^0.6.0; contract Trace {}')
  expect(() => compileContract({ ...old, viaIR: true })).toThrow('only 0.8 has the IR pipeline')
  expect(() => compileContract({ ...requestFor(sourceWith(DEEP)), viaIR: false })).toThrow(
    'Stack too deep. Try removing local variables',
  )
  const assembly = (code: string) =>
    `pragma solidity ^0.8.0; contract A { function f() public { assembly { ${code} } } }`
  expect(() => compileText(assembly('mcopy(0, 1, 2)'), 'A', 'guomi')).toThrow('National chains')
  expect(() => compileText(assembly('pop(msize())'), 'A')).toThrow('always on')
})
