/** With `safe_rules_2`, the contracts of one deployer share tables and names, and nobody else gains anything (protocol/table-owners). */
import { toHex } from '@bcos-ts/common'
import { type Call, ClosedChain, type Party, partyOf } from '@bcos-ts/fixtures/node/closed-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { describe, expect, it } from 'vitest'

const [OWNER, DEVELOPER, STRANGER, USER] = [partyOf(1), partyOf(2), partyOf(3), partyOf(4)]
const native = (digits: string): Address => digits.padStart(40, '0')
const [FACTORY, CRUD, CNS, PERMISSION] = ['1001', '1002', '1004', '1005'].map(native)

const CODES = compiled(`pragma solidity ^0.6.0;
interface Entry { function set(string calldata, string calldata) external; }
interface Entries { function get(int256) external returns (Entry); }
interface Table {
  function newEntry() external returns (Entry);
  function newCondition() external returns (address);
  function select(string calldata, address) external returns (Entries);
  function insert(string calldata, Entry) external returns (int256);
  function update(string calldata, Entry, address) external returns (int256);
}
interface Factory {
  function createTable(string calldata, string calldata, string calldata) external returns (int256);
  function openTable(string calldata) external returns (Table);
}
interface Names { function insert(string calldata, string calldata, string calldata, string calldata) external returns (int256); }
contract Lazy {
  Entry public last;
  uint256 count;
  function loans() internal returns (Table) { return Factory(address(0x1001)).openTable("loans"); }
  function create() public returns (int256) { return Factory(address(0x1001)).createTable("loans", "id", "step,note"); }
  function write() public returns (int256) {
    last = loans().newEntry();
    last.set("step", "asked");
    return loans().insert("k", last);
  }
  function first() internal returns (Entry) { return loans().select("k", loans().newCondition()).get(0); }
  function grant() public returns (int256) {
    Entry entry = first();
    entry.set("step", "granted");
    return loans().update("k", entry, loans().newCondition());
  }
  function tamper(Lazy other) public {
    other.write();
    other.last().set("note", "forged");
    first().set("step", "forged");
  }
  function alter() public { first().set("step", "forged"); }
  function move() public {
    Factory(address(0x1001)).createTable("loot", "step", "id,note");
    Factory(address(0x1001)).openTable("loot").insert("forged", first());
  }
  function publish(string memory version) public returns (int256) {
    return Names(address(0x1004)).insert("Orders", version, "0x00000000000000000000000000000000000000aa", "");
  }
  function tick() public returns (int256) { return int256(++count); }
}
contract Store is Lazy { constructor() public { create(); } }
contract KvStore is Lazy { constructor() public { Factory(address(0x1010)).createTable("loans", "id", "note, step"); } }
contract OtherFields is Lazy { constructor() public { Factory(address(0x1001)).createTable("loans", "id", "step"); } }
contract Controller { Store store = new Store(); function write() public returns (int256) { return store.write(); } }
contract Maker {
  function make(bytes memory code) public returns (address made) {
    assembly {
      made := create(0, add(code, 32), mload(code))
      if iszero(made) { returndatacopy(0, 0, returndatasize()) revert(0, returndatasize()) }
    }
  }
}
contract Lure { function run(Maker maker, bytes memory code) public returns (address) { return maker.make(code); } }`)

const KINDS = {
  '2.x': {},
  ethereum: { ethereum: { chainId: 7, balances: [], hasDirectCalls: true } },
} as const

async function open(init: Partial<Parameters<typeof ClosedChain.open>[0]>) {
  const extensions = ['safe_rules', 'safe_rules_2'] as const
  const terms = { sealers: [OWNER], isOpen: true, owner: OWNER, extensions }
  const chain = await ClosedChain.open({ ...terms, ...init })
  /** The new address, or the reason of the failure. */
  const make = async (by: Party, call: Call): Promise<string> => {
    const [receipt] = await chain.mine([chain.transaction(by, call)])
    if (receipt!.status !== 0) return String(chain.resultOf(receipt!))
    return call[0] === undefined ? receipt!.contractAddress : toHex(receipt!.output.subarray(12))
  }
  const deploy = (by: Party, name: string) => make(by, [undefined, CODES.get(name)!])
  const write = (contract: string) => chain.send(USER, [contract, 'write()'])
  /** Sends the command that a refusal names. */
  const remedy = async (refusal: number | string, verb = 'insert', by = [OWNER]) => {
    const [, list, address] = /grantUserTableManager (\S+) (0x\w{40})$/.exec(String(refusal)) ?? []
    const results = await chain.sendAll(by, [
      PERMISSION!,
      `${verb}(string,string)`,
      list!,
      address!,
    ])
    expect(results.at(-1)).toBe(1)
  }
  return { chain, make, deploy, write, remedy, first: await deploy(DEVELOPER, 'Store') }
}

const insert: Call = [CRUD!, 'insert(string,string,string,string)', 'loans', 'k', '{}', '']
const FOREIGN = /^The table loans belongs to 0x\w{40}\. /

describe.each(Object.entries(KINDS))('under the rules of %s', (_, kind) => {
  it('the contracts of one deployer write the table that each of them creates', async () => {
    const { chain, deploy, write, first } = await open(kind)
    const lazy = await deploy(DEVELOPER, 'Lazy')
    expect(await write(lazy)).toMatch(FOREIGN)
    expect(await chain.send(DEVELOPER, [lazy, 'create()'])).toBe(ResultCode.tableExists)
    const others = [lazy]
    for (const name of ['Store', 'KvStore', 'Controller'])
      others.push(await deploy(DEVELOPER, name))
    for (const contract of [first, ...others]) expect(await write(contract)).toBe(1)
    expect(await chain.send(USER, [first, 'grant()'])).toBe(5)
  })

  it.each([
    ['another account', STRANGER, 'Store', 'This contract'],
    ['another account, within a contract', STRANGER, 'Controller', 'This contract'],
    ['other fields', DEVELOPER, 'OtherFields', 'It has other fields'],
  ])('a deployment with %s fails, and its remedy harms nobody', async (_how, by, name, cause) => {
    const { deploy, write, remedy, first } = await open(kind)
    const second = await deploy(DEVELOPER, 'Store')
    const refusal = await deploy(by, name)
    expect(refusal).toMatch(FOREIGN)
    expect(refusal).toContain(cause)
    expect(refusal).toContain('-pem owner.pem')
    await remedy(refusal)
    const third = await deploy(by, name)
    for (const contract of [first, second, third]) expect(await write(contract)).toBe(1)
    await remedy(refusal, 'remove')
    expect(await write(third)).toMatch(FOREIGN)
    for (const contract of [first, second]) expect(await write(contract)).toBe(1)
  })

  it('a stranger gains nothing through the contracts of the deployer', async () => {
    const { chain, make, deploy, write } = await open(kind)
    const [lazy, maker] = [await deploy(DEVELOPER, 'Lazy'), await deploy(DEVELOPER, 'Maker')]
    await chain.send(STRANGER, [lazy, 'create()'])
    expect(await write(lazy)).toMatch(FOREIGN)
    expect(await make(STRANGER, [maker, 'make(bytes)', CODES.get('Store')!])).toMatch(FOREIGN)
    const [lure, foreignMaker] = [await deploy(STRANGER, 'Lure'), await deploy(STRANGER, 'Maker')]
    const lured = (name: string) =>
      make(DEVELOPER, [lure, 'run(address,bytes)', `0x${maker}`, CODES.get(name)!])
    expect(await lured('Store')).toMatch(FOREIGN)
    const made = [
      await lured('Lazy'),
      await make(STRANGER, [maker, 'make(bytes)', CODES.get('Lazy')!]),
      await make(DEVELOPER, [foreignMaker, 'make(bytes)', CODES.get('Lazy')!]),
    ]
    for (const contract of made) {
      for (const by of [DEVELOPER, STRANGER]) await chain.send(by, [contract, 'create()'])
      expect(await write(contract)).toMatch(FOREIGN)
    }
  })

  it('a factory that all users call works after the grant that its refusal names', async () => {
    const { make, deploy, write, remedy, first } = await open(kind)
    const child: Call = [await deploy(DEVELOPER, 'Maker'), 'make(bytes)', CODES.get('Store')!]
    expect(await write(await make(DEVELOPER, child))).toBe(1)
    await remedy(await make(USER, child))
    for (const contract of [first, await make(STRANGER, child)])
      expect(await write(contract)).toBe(1)
  })

  it('a stranger changes no row through an entry that it has read', async () => {
    const { chain, deploy, first } = await open(kind)
    const thief = await deploy(STRANGER, 'Lazy')
    expect(await chain.send(STRANGER, [thief, 'tamper(address)', `0x${first}`])).toBe(0)
    const [row] = chain.storage.select('u_loans', 'k')
    expect([row?.fields.get('step'), row?.fields.get('note')]).toEqual(['asked', undefined])
  })

  it('a first grant leaves the creator of a table or a contract its right', async () => {
    const { chain, write, remedy, first } = await open(kind)
    await remedy(await chain.send(STRANGER, insert))
    expect([await chain.send(STRANGER, insert), await write(first)]).toEqual([1, 1])
    const writers = [`0x${first}`, `0x${USER.address}`]
    await chain.send(OWNER, [PERMISSION!, 'grantWrite(address,address)', ...writers])
    const tick = (by: Party) => chain.send(by, [first, 'tick()'])
    expect([await tick(USER), await tick(DEVELOPER)]).toEqual([1, 2])
    expect(await tick(STRANGER)).toEqual(expect.any(String))
  })

  it('a contract is open again after its last grant, unless its deployer has got one too', async () => {
    const { chain, first } = await open(kind)
    const change = (verb: string, { address }: Party) =>
      chain.send(DEVELOPER, [
        PERMISSION!,
        `${verb}Write(address,address)`,
        `0x${first}`,
        `0x${address}`,
      ])
    const isOpen = async () => typeof (await chain.send(STRANGER, [first, 'tick()'])) === 'number'
    await change('grant', USER)
    await change('revoke', USER)
    expect(await isOpen()).toBe(true)
    expect([await change('grant', USER), await change('grant', DEVELOPER)]).toEqual([1, 1])
    await change('revoke', USER)
    expect(await isOpen()).toBe(false)
  })

  it('a list limits the signers as in 2.x once the creator is taken off it', async () => {
    const { chain, write, remedy, first } = await open(kind)
    await remedy(`grantUserTableManager loans 0x${DEVELOPER.address}`)
    await remedy(`grantUserTableManager loans 0x${first}`, 'remove')
    expect(await write(first)).toBe(ResultCode.noAuthorized)
    expect(await chain.send(DEVELOPER, [first, 'write()'])).toBe(1)
  })

  it('the owner still deploys, creates and registers after the first grant to an operator', async () => {
    const { chain, deploy } = await open(kind)
    const register = (by: Party, name: string, version: string) =>
      chain.send(by, [CNS!, 'insert(string,string,string,string)', name, version, `0x${CRUD}`, ''])
    await register(DEVELOPER, 'Shop', '1')
    await chain.send(OWNER, [native('1008'), 'grantOperator(address)', `0x${USER.address}`])
    const create: Call = [FACTORY!, 'createTable(string,string,string)', 'own', 'id', 'note']
    expect(await chain.send(STRANGER, create)).toBe(ResultCode.noAuthorized)
    expect(await deploy(STRANGER, 'Lazy')).not.toMatch(/^\w{40}$/)
    expect(await register(STRANGER, 'Free', '1')).toBe(ResultCode.noAuthorized)
    expect(await chain.send(OWNER, create)).toBe(0)
    expect(await deploy(OWNER, 'Lazy')).toMatch(/^\w{40}$/)
    expect([await register(OWNER, 'Own', '1'), await register(DEVELOPER, 'Shop', '2')]).toEqual([
      1, 1,
    ])
  })

  it('the next contract of a deployer adds versions to a name, for others after a grant', async () => {
    const { chain, deploy, remedy, first } = await open(kind)
    const second = await deploy(DEVELOPER, 'Lazy')
    const publish = (by: Party, contract: string, version: string) =>
      chain.send(by, [contract, 'publish(string)', version])
    expect([await publish(USER, first, '1'), await publish(DEVELOPER, second, '2')]).toEqual([1, 1])
    expect(await publish(DEVELOPER, await deploy(STRANGER, 'Lazy'), '3')).toContain('belongs to')
    await remedy(await publish(USER, second, '3'))
    expect([await publish(USER, second, '3'), await publish(USER, first, '4')]).toEqual([1, 1])
    const register = (by: Party, version: string) =>
      chain.send(by, [
        CNS!,
        'insert(string,string,string,string)',
        '订 单',
        version,
        `0x${CRUD}`,
        '',
      ])
    expect(await register(STRANGER, '1')).toBe(1)
    await remedy(await register(USER, '2'))
    expect(await register(USER, '2')).toBe(1)
  })
})

it('in a closed group, the deployer needs a vote to write past its first contract', async () => {
  const sealers = [OWNER, DEVELOPER, USER]
  const { deploy, write, remedy, first } = await open({ sealers, isOpen: false })
  const refusal = await deploy(DEVELOPER, 'Store')
  expect(refusal).toContain('the sealers vote')
  await remedy(refusal, 'insert', [OWNER, USER])
  for (const contract of [first, await deploy(DEVELOPER, 'Store')])
    expect(await write(contract)).toBe(1)
})

it.each([
  ['safe_rules', { extensions: ['safe_rules'] }],
  ['table_owners', { extensions: ['table_owners'], isOpen: false, owner: undefined }],
] as const)('with only %s, sealers refuse a change of a foreign row', async (_, init) => {
  const { chain, deploy, write, first } = await open({
    ...init,
    sealers: [DEVELOPER, STRANGER, USER],
  })
  const thief = await deploy(STRANGER, 'Lazy')
  await write(first)
  const { store, executor } = chain.chain
  const propose = (...calls: readonly Call[]) => {
    const header = { ...store.head(), number: store.height() + 1, parentHash: store.headHash() }
    const transactions = calls.map((call) => chain.transaction(STRANGER, call))
    return executor.execute(
      { header, transactions, receipts: [], signatures: [] },
      { isWorkLimited: true },
    )
  }
  const honest: Call[] = [
    [first, 'grant()'],
    [first, 'write()'],
    [first, 'grant()'],
  ]
  expect(propose(...honest).block.receipts.map(({ status }) => status)).toEqual([0, 0, 0])
  const thefts: Call[] = [
    [thief, 'tamper(address)', `0x${first}`],
    [thief, 'alter()'],
    [thief, 'move()'],
  ]
  for (const theft of thefts)
    expect(() => propose(...honest, theft)).toThrow('a row of a table that it may not write')
})

it('stored blocks keep their hashes, with and without the extension', async () => {
  const hashes = []
  for (const extensions of [['safe_rules'], ['safe_rules', 'safe_rules_2']] as const) {
    const { chain, deploy, write, remedy, first } = await open({ extensions })
    await write(await deploy(DEVELOPER, 'Controller'))
    await deploy(STRANGER, 'Store')
    await chain.send(STRANGER, [await deploy(STRANGER, 'Lazy'), 'tamper(address)', `0x${first}`])
    await remedy(await chain.send(STRANGER, insert))
    for (const contract of [first, await deploy(DEVELOPER, 'Lazy')])
      await chain.send(DEVELOPER, [contract, 'publish(string)', contract])
    const founder = `0x${USER.address}`
    await chain.send(OWNER, [native('1008'), 'grantCommitteeMember(address)', founder])
    await chain.send(OWNER, [native('1008'), 'grantOperator(address)', founder])
    hashes.push(toHex(chain.chain.store.headHash()))
  }
  expect(hashes).toMatchInlineSnapshot(`
    [
      "4e74b6e3c62c52858b3197abd4c122172806a03047513b1513221a391afbf2cd",
      "33a8c7d735021fae5a46a38dd32a98a7b68050dcfc21f524f42f4f222e1f5ada",
    ]
  `)
})
