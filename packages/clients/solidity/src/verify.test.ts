import { concatBytes, fromHex, toHex } from '@bcos-ts/common'
import type { SuiteName } from '@bcos-ts/crypto'
import { describe, expect, it } from 'vitest'
import { compileContract } from './compile.ts'
import { linkCode } from './libraries.ts'
import { readPublishedSource, sourceOfBuildInfo } from './published-source.ts'
import { runCompiler } from './run-compiler.ts'
import { type VerifyRequest, verifyWith } from './verify.ts'

const ADDRESS = '12'.repeat(20)
const LIBRARY = '34'.repeat(20)
const TEXT = `pragma solidity ^0.8.0;
library Sum { function add(uint a) public pure returns (uint) { return a + 1; } }
contract Bank {
  uint public limit = 1;
  event Paid(address indexed from, address indexed to);
  function pay(address to) public { limit = Sum.add(limit); emit Paid(msg.sender, to); }
}`

const verify = (request: VerifyRequest) => verifyWith(request, async (run) => runCompiler(run))

/** The constructor returns the end of its code. Real deployments are in the tests of the web console. */
function deployed(text: string, suite: SuiteName = 'standard'): VerifyRequest {
  const compiled = compileContract({
    sources: new Map([['Bank.sol', text]]),
    main: 'Bank.sol',
    suite,
  })
  const linked = linkCode(compiled, [fromHex(LIBRARY)])
  const code = fromHex(toHex(linked).replace(/^.*?f3(?:fe|00)(?=6080)/, ''))
  const { abi, source } = compiled
  return {
    abi,
    source,
    suite,
    address: ADDRESS,
    code,
    creationInput: concatBytes(linked, Uint8Array.of(7)),
  }
}

describe('a published source', { tags: 'long' }, () => {
  it.each([
    ['^0.8.0', 'standard'],
    ['^0.8.0', 'guomi'],
    ['^0.6.0', 'standard'],
    ['^0.4.25', 'standard'],
  ] as const)('of Solidity %s is verified on a %s chain', async (pragma, suite) => {
    expect(await verify(deployed(TEXT.replace('^0.8.0', pragma), suite))).toMatchObject({
      match: 'exact',
      creation: 'same',
      constructorArguments: '0x07',
      libraries: [{ name: 'Bank.sol:Sum', address: `0x${LIBRARY}` }],
      addedToAbi: [],
      missingInAbi: [],
    })
  })

  const claiming = (text: string) => verify({ ...deployed(TEXT), source: deployed(text).source })

  it('is found out when its code, its constructor or its comments are others', async () => {
    expect(await claiming(TEXT.replace('Sum.add(limit)', 'Sum.add(0)'))).toMatchObject({
      match: 'different',
    })
    expect(await claiming(TEXT.replace('= 1;', '= 2;'))).toMatchObject({
      match: 'code',
      creation: 'different',
    })
    expect(await claiming(`${TEXT} // audited`)).toMatchObject({ match: 'code', creation: 'same' })
    expect(await verify({ ...deployed(TEXT), creationInput: undefined })).toMatchObject({
      creation: 'unknown',
    })
  })

  it('does not vouch for a false ABI, a flag, or files that take no part', async () => {
    const request = deployed(TEXT)
    const swapped = JSON.stringify(request.abi).replace('"from"', '"receiver"')
    const source = readPublishedSource(request.source)!
    const sources = { ...source.sources, 'Honest.sol': 'contract Honest {}' }
    const found = await verify({
      ...request,
      abi: JSON.parse(swapped),
      source: { ...source, sources },
    })
    expect(found).toMatchObject({
      units: ['Bank.sol'],
      addedToAbi: ['event Paid(address indexed receiver, address indexed to)'],
      missingInAbi: ['event Paid(address indexed from, address indexed to)'],
    })
    for (const [claim, match] of [
      [{ match: 'exact', verified: true }, 'unchecked'],
      [{ ...source, compiler: '0.7.6' }, 'unchecked'],
      [{ ...source, contract: 'constructor' }, 'different'],
      [{ ...source, settings: { evmVersion: 5 } }, 'different'],
    ] as const) {
      expect(await verify({ ...request, source: claim })).toMatchObject({ match })
    }
  })
})

it('finds a contract in the build information of Hardhat', () => {
  const settings = { viaIR: true, outputSelection: {} }
  const sources = { 'a/Bank.sol': { content: TEXT }, 'b/Bank.sol': { content: 'contract Bank {}' } }
  const text = `\uFEFF${JSON.stringify({ solcVersion: '0.8.39', input: { sources, settings } })}`
  expect(sourceOfBuildInfo(text, 'Sum')).toMatchObject({ unit: 'a/Bank.sol', compiler: '0.8.39' })
  expect(sourceOfBuildInfo(text, 'b/Bank.sol:Bank').settings).toEqual({ viaIR: true })
  expect(() => sourceOfBuildInfo(text, 'Bank')).toThrow('write a/Bank.sol:Bank or b/Bank.sol:Bank')
  expect(() => sourceOfBuildInfo(text, 'Shop')).toThrow('no source of this build declares it')
  expect(() => sourceOfBuildInfo('{"abi":[]}', 'Bank')).toThrow('"solcVersion"')
})
