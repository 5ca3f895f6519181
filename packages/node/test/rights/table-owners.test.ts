/** The extension `table_owners` (protocol/table-owners), and the terms of a genesis. */
import { fromHex, toHex } from '@bcos-ts/common'
import { type Call, ClosedChain, partyOf } from '@bcos-ts/fixtures/node/closed-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { publicViewingKey } from '@bcos-ts/privacy'
import {
  type Address,
  DEFAULT_RULES,
  GENESIS_DEFAULTS,
  genesisMark,
  ResultCode,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { describe, expect, it } from 'vitest'

const [A, B, C] = [partyOf(1), partyOf(2), partyOf(3)]
const native = (digits: string): Address => digits.padStart(40, '0')
const [FACTORY, CRUD, PERMISSION] = [native('1001'), native('1002'), native('1005')]
const ROW = '{"amount":"500"}'
const create = (name: string): Call => [
  FACTORY,
  'createTable(string,string,string)',
  name,
  'id',
  'amount',
]
const insert = (name: string): Call => [
  CRUD,
  'insert(string,string,string,string)',
  name,
  'k',
  ROW,
  '',
]
const WRITES: readonly Call[] = [
  insert('loans'),
  [CRUD, 'update(string,string,string,string,string)', 'loans', 'k', ROW, '{}', ''],
  [CRUD, 'remove(string,string,string,string)', 'loans', 'k', '{}', ''],
]

const CODE = compiled(`pragma solidity ^0.6.0;
interface Entry { function set(string calldata, string calldata) external; }
interface Table {
  function newEntry() external returns (Entry);
  function newCondition() external returns (address);
  function insert(string calldata, Entry) external returns (int256);
  function update(string calldata, Entry, address) external returns (int256);
  function remove(string calldata, address) external returns (int256);
  function set(string calldata, Entry) external returns (int256);
}
interface Factory {
  function createTable(string calldata, string calldata, string calldata) external returns (int256);
  function openTable(string calldata) external returns (Table);
}
contract Book {
  constructor() public { Factory(address(0x1010)).createTable("book", "id", "amount"); }
  function write(string memory name, uint256 kind) public returns (int256) {
    Table table = Factory(kind == 3 ? address(0x1010) : address(0x1001)).openTable(name);
    Entry entry = table.newEntry();
    entry.set("amount", "1");
    if (kind == 0) return table.insert("k", entry);
    if (kind == 1) return table.update("k", entry, table.newCondition());
    return kind == 2 ? table.remove("k", table.newCondition()) : table.set("k", entry);
  }
  function delegate(bytes memory input) public returns (int256) {
    (bool isDone, bytes memory output) = address(0x1002).delegatecall(input);
    require(isDone, "refused");
    return abi.decode(output, (int256));
  }
}`).get('Book')!

async function open(hasOwners = true) {
  const chain = await ClosedChain.open({
    sealers: [A, B, C],
    extensions: hasOwners ? ['table_owners'] : [],
  })
  await chain.send(A, create('loans'))
  const [first, second] = [await chain.deploy(A, CODE), await chain.deploy(B, CODE)]
  const through = async (by: typeof A, contract: Address, table: string) => {
    const results = []
    for (const kind of [0, 1, 2, 3])
      results.push(await chain.send(by, [contract, 'write(string,uint256)', table, kind]))
    return results.map((result) => result === 1)
  }
  const grant = (table: string, writer: Address) =>
    chain.sendAll([B, C], [PERMISSION, 'insert(string,string)', table, `0x${writer}`])
  return { chain, first, second, through, grant }
}

const [ALLOWED, REFUSED] = [Array(4).fill(true), Array(4).fill(false)]

describe('a table with an owner', () => {
  it('is written by the account that has created it, and by no other', async () => {
    const { chain } = await open()
    for (const write of WRITES) {
      expect(await chain.send(B, write)).toBe(
        `The table loans belongs to 0x${A.address}. The sealers let another account or contract write it with: grantUserTableManager loans 0x${B.address}`,
      )
      expect(await chain.send(A, write)).toBe(1)
    }
    expect(await chain.send(B, create('loans'))).toBe(ResultCode.tableExists)
    expect(await chain.send(B, insert('loans'))).toContain(A.address)
  })

  it('is safe from a contract that its owner calls', async () => {
    const { chain, second, through } = await open()
    expect(await through(A, second, 'loans')).toEqual(REFUSED)
    expect(await chain.send(A, [second, 'delegate(bytes)', chain.dataOf(insert('loans'))])).toBe(
      'refused',
    )
  })

  it('is written by its contract for everybody, but not past it, also not by the deployer', async () => {
    const { chain, first, second, through } = await open()
    expect(await through(C, first, 'book')).toEqual(ALLOWED)
    expect(await through(A, second, 'book')).toEqual(REFUSED)
    expect(await chain.send(A, insert('book'))).toContain(`belongs to 0x${first}`)
  })

  it('gets a further account, and a new version of its contract, by vote', async () => {
    const { chain, first, second, through, grant } = await open()
    await grant('loans', C.address)
    expect(await chain.send(C, insert('loans'))).toBe(1)
    expect(await through(C, second, 'loans')).toEqual(REFUSED)
    await grant('book', second)
    expect(await through(C, second, 'book')).toEqual(ALLOWED)
    expect(await through(C, first, 'book')).toEqual(REFUSED)
  })

  it('does not exist without the extension', async () => {
    const { chain, second, through } = await open(false)
    expect(await chain.send(B, insert('loans'))).toBe(1)
    expect(await through(C, second, 'book')).toEqual(ALLOWED)
  })
})

describe('the terms of a genesis', () => {
  const keyOf = (digit: number) => toHex(publicViewingKey(new Uint8Array(32).fill(digit)))
  const asset = (name: string, key: string): Call => [
    HIDDEN_ASSET_ADDRESS,
    'createAssetV2(string,bytes)',
    name,
    fromHex(key),
  ]

  it('hold in the first block, and change by vote', async () => {
    const chain = await ClosedChain.open({
      sealers: [A, B, C],
      hasDocuments: true,
      extensions: ['ownership'],
      rules: { ...withHiddenTransfers(DEFAULT_RULES), hasHiddenAssetsV2: true },
      terms: { documentDays: 3653, auditor: keyOf(1) },
    })
    for (const key of ['', keyOf(2)])
      expect(await chain.send(A, asset('dark', key))).toContain(
        `requires the auditor 0x${keyOf(1)}`,
      )
    expect(await chain.send(A, asset('cny', keyOf(1)))).toBe(0)
    expect(chain.read(A, [DOCUMENTS_ADDRESS, 'limits()'])).toBe('107374182400;315619200')
    await chain.sendAll([A, B], [HIDDEN_ASSET_ADDRESS, 'requireAuditor(bytes)', fromHex(keyOf(2))])
    expect(await chain.send(A, asset('usd', keyOf(2)))).toBe(0)
  })

  it('are part of block 0, and need their extensions', async () => {
    const text = `[consensus]\nnode.0=${A.nodeId}\n[extensions]\ndocument_days=30\nrequired_auditor=0x${keyOf(1).toUpperCase()}`
    const { genesis } = parseGenesisFile(text, 'genesis')
    expect(genesisMark({ ...GENESIS_DEFAULTS, ...genesis })).toContain(
      `-document_days-30-required_auditor-${keyOf(1)}`,
    )
    await expect(ClosedChain.open({ sealers: [A], terms: genesis.terms! })).rejects.toThrow(
      'it needs documents=true',
    )
  })
})
