/** What a newcomer from Ethereum's libraries writes. */
import { createRequire } from 'node:module'
import { to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/crypto'
import { runSolc } from '@bcos-ts/fixtures/solidity/solc'
import { describe, expect, expectTypeOf, it } from 'vitest'
import {
  accountOf,
  addressOf,
  artifactCode,
  Client,
  Contract,
  generateAccount,
  httpTransport,
  readArtifact,
} from '../src/index.ts'
import { NOTES_ABI, notesCode, setup, TRANSPORTS } from './support.ts'

const SOURCE = `pragma solidity ^0.6.10; pragma experimental ABIEncoderV2;
contract Club {
  struct Card { uint256 points; uint256 length; }
  event Given(address indexed to, string indexed why, Card card);
  address public owner = msg.sender;
  function give(address to, string memory why, uint8 points) public { emit Given(to, why, Card(points, 1)); }
  function cards() public pure returns (Card[1] memory all, bool isGold) { return ([Card(7, 9)], true); }
}`

const CARD = [
  { name: 'points', type: 'uint256' },
  { name: 'length', type: 'uint256' },
] as const
const [TO, WHY] = [
  { name: 'to', type: 'address' },
  { name: 'why', type: 'string' },
] as const
const abi = [
  { type: 'function', name: 'owner', outputs: [{ name: '', type: 'address' }] },
  { type: 'function', name: 'give', inputs: [TO, WHY, { name: 'points', type: 'uint8' }] },
  {
    type: 'function',
    name: 'cards',
    outputs: [
      { name: 'all', type: 'tuple[1]', components: CARD },
      { name: 'isGold', type: 'bool' },
    ],
  },
  {
    type: 'event',
    name: 'Given',
    inputs: [
      { ...TO, indexed: true },
      { ...WHY, indexed: true },
      { name: 'card', type: 'tuple', components: CARD },
    ],
  },
] as const

const solc = createRequire(import.meta.url).resolve('solc')
const settings = { outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } }
const input = { language: 'Solidity', sources: { a: { content: SOURCE } }, settings }
const output = JSON.parse(runSolc(solc, input)).contracts.a.Club
const Club = { abi, bytecode: `0x${output.evm.bytecode.object}` }

const account = generateAccount(standardSuite)
const [ANN, BEN] = [`0x${'AB'.repeat(20)}`, 'cd'.repeat(20)]

describe('a first program', () => {
  it('takes a key as text, and never shows a wrong one', () => {
    const key = new Uint8Array(32).fill(0xab)
    for (const text of [to0x(key), ` ${to0x(key).slice(2).toUpperCase()}\n`]) {
      expect(accountOf(text, standardSuite).address).toBe(accountOf(key, standardSuite).address)
    }
    expect(() => accountOf(to0x(key).slice(0, -1), standardSuite)).toThrow(
      /^[^b]*usable(?!.*abab).*64 hex/,
    )
  })

  it('reads without an account, compares addresses, and has the names of structs', async () => {
    const { client, node } = await setup()
    const { address } = await Contract.deploy({ client, account }, Club)
    const transport = httpTransport({ url: node.httpUrl.replace('http://', '') })
    const club = new Contract(address, { client: new Client({ transport }), abi })
    expect(await club.read('owner')).toBe(addressOf(account))
    expect(addressOf(ANN)).toBe(`0x${'ab'.repeat(20)}`)
    const { all, isGold } = await club.read('cards')
    expectTypeOf(all[0].points).toEqualTypeOf<bigint>()
    expect([all[0].points, all[0].length, isGold]).toEqual([7n, 9n, true])
    expect(await club.call('cards')).toStrictEqual([[[7n, 9n]], true])
    await expect(club.send('give', ANN, '', 1)).rejects.toMatchObject({ code: 'SDK_NO_ACCOUNT' })
  })

  it('reads a national chain without an account', async () => {
    const { client } = await setup('http', { suite: 'guomi' })
    const init = { client, account: generateAccount(await client.suite()) }
    const artifact = { abi: NOTES_ABI, bytecode: '0x00' }
    await expect(Contract.deploy(init, artifact)).rejects.toThrow('this chain with SM3')
    const guomi = { bytecode: to0x(notesCode('guomi')) }
    const notes = await Contract.deploy(init, { ...artifact, guomi })
    await notes.send('note', 1, 2)
    const reader = new Contract(notes.address, { client, abi: NOTES_ABI })
    expect(await reader.pastEvents('Noted', { args: { key: 1 } })).toMatchObject([
      { args: { value: 2n } },
    ])
  })

  it.each(TRANSPORTS)('finds past events by their arguments (%s)', async (name) => {
    const { client } = await setup(name)
    const club = await Contract.deploy({ client, account }, Club)
    await club.send('give', ANN, 'new', 1)
    await club.send('give', BEN, 'new', 2)
    await club.send('give', ANN, 'old', 3)
    const points = async (options: Parameters<typeof club.pastEvents<'Given'>>[1]) =>
      (await club.pastEvents('Given', options)).map(({ args }) => Number(args.card.points))
    expect(await points({})).toEqual([1, 2, 3])
    expect(await points({ args: { to: ANN } })).toEqual([1, 3])
    expect(await points({ args: { why: 'new' }, to: 4 })).toEqual([1, 2])
    await expect(points({ to: 5 })).rejects.toThrow('the node has the blocks up to 4, not 5')
    expect(await points({ args: { to: [ANN, BEN], why: 'old' } })).toEqual([3])
    expect(await points({ topics: [BEN] })).toEqual([2])
    expect(await points({ from: 3, to: 3 })).toEqual([2])
    expect(await points({ from: 99 })).toEqual([])
    // @ts-expect-error -- a struct cannot be compared
    await expect(points({ args: { card: 1 } })).rejects.toThrow('card cannot be compared')
  })

  it('learns which function and argument is wrong, and what to do', async () => {
    const { client } = await setup()
    const club = new Contract(BEN, { client, account, abi: readArtifact(output).abi })
    const give = 'give(address to, string why, uint8 points)'
    await expect(club.send('give', '0x1234', '', 1)).rejects.toThrow(
      `${give}, argument to: ABI type address: 2 bytes`,
    )
    await expect(club.send('give', ANN, '', 256)).rejects.toThrow(`${give}, argument points: `)
    await expect(club.send('give', ANN)).rejects.toThrow(
      `${give}: ABI type arguments: 1 values for 3`,
    )
    await expect(club.call('owner')).rejects.toThrow('there is no contract at this address')
    const lines = new Contract(BEN, { client, abi: JSON.parse('["function owner()"]') })
    await expect(lines.call('owner')).rejects.toThrow('convert lines of text')
    const deploy = (code: string) => Contract.deploy({ client, account, abi: [] }, code)
    await expect(deploy('60806040525f80fd')).rejects.toThrow(/PUSH0.*dev --ethereum/)
    await expect(deploy('605ffe5f')).rejects.toThrow(/\(status 10\)$/)
  })
})

describe('an artifact', () => {
  const linkReferences = { 'L.sol': { L: [{ start: 1, length: 20 }] } }
  const code = `0x73__$${'0'.repeat(34)}$__00`

  it.each([
    ['Hardhat', { contractName: 'A', abi, bytecode: code, linkReferences }],
    ['Foundry', { abi, bytecode: { object: code, linkReferences } }],
    ['solc', { abi, evm: { bytecode: { object: code.slice(2), linkReferences } } }],
  ])('of %s is read and linked', (_, json) => {
    const artifact = readArtifact(`\ufeff${JSON.stringify(json)}`)
    expect(artifact.abi).toEqual(abi)
    expect(() => artifactCode(artifact)).toThrow('the address of the library L')
    expect(to0x(artifactCode(artifact, { libraries: { L: BEN } }))).toBe(`0x73${BEN}00`)
  })

  it.each([
    '{',
    'null',
    '[]',
    '{"abi":[]}',
    '{"abi":[],"bytecode":null}',
    '{"abi":[],"bytecode":"0xg"}',
  ])('is not %s', (text) => {
    expect(() => artifactCode(readArtifact(text))).toThrow(
      expect.objectContaining({ code: 'SDK_INVALID_ARTIFACT' }),
    )
  })
})
