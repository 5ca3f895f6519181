/** The index of chains that really execute: every list of payments is complete, or says what it lacks. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, fromHex } from '@bcos-ts/common'
import { ManualClock } from '@bcos-ts/common/internal/testing'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import { at } from '@bcos-ts/fixtures/node/ethereum/code'
import {
  ALICE,
  BOB,
  COINBASE,
  ETHER,
  Group,
  MEMBER,
  POOR,
} from '@bcos-ts/fixtures/node/ethereum/group'
import { memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import {
  chainSource,
  type ChainSourceInit,
  createIndexer,
  type Indexer,
  indexFolder,
} from '@bcos-ts/indexer/internal'
import {
  auditedAmounts,
  createHiddenAsset,
  createViewingKey,
  issueHiddenAsset,
} from '@bcos-ts/privacy'
import { type AbiItem, encodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type {
  BlockStore,
  ChainIndex,
  IndexPage,
  TransferFilter,
} from '@bcos-ts/protocol/internal/ports'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import { withHistory } from '@bcos-ts/storage-crud/history'
import { afterAll, describe, expect, it, onTestFinished } from 'vitest'
import * as hidden from '../hidden/hidden-chain.ts'

const { callOf } = hidden
const CODE = compiled(`pragma solidity ^0.6.10;
contract Token {
  mapping(address => uint256) public balanceOf;
  event Transfer(address indexed from, address indexed to, uint256 value);
  event Deposit(address indexed to, uint256 value);
  event Withdrawal(address indexed from, uint256 value);
  function mint(address to, uint256 value) public { balanceOf[to] += value; emit Transfer(address(0), to, value); }
  function transfer(address to, uint256 value) public { balanceOf[msg.sender] -= value; balanceOf[to] += value; emit Transfer(msg.sender, to, value); }
  function deposit() public payable { balanceOf[msg.sender] += msg.value; emit Deposit(msg.sender, msg.value); }
  function depositAndReport() public payable { mint(msg.sender, msg.value); emit Deposit(msg.sender, msg.value); }
  function stake(uint256 value) public { emit Deposit(msg.sender, value); }
  function withdraw(uint256 value) public { balanceOf[msg.sender] -= value; msg.sender.transfer(value); emit Withdrawal(msg.sender, value); }
}
contract Brief {
  constructor() public payable {}
  receive() external payable {}
  function end(address payable to) public { selfdestruct(to); }
}
contract Till {
  uint256[20] filler;
  event Deposit(address indexed to, uint256 value);
  function pay(address payable to) public payable {
    emit Deposit(msg.sender, msg.value);
    to.transfer(1);
    try this.fail(to) {} catch {}
    Brief(new Brief{value: 3}()).end(to);
    Brief burner = new Brief{value: 4}();
    burner.end(address(burner));
    address(burner).transfer(5);
  }
  function fail(address payable to) public { to.transfer(2); revert(); }
  function probe(Token token, address to) public payable { this.create{gas: 100000}(); token.transfer(to, 5); }
  function pretend(Token token, address to) public payable { token.transfer(to, 400); this.create{gas: 100000}(); }
  function conceal(Token token, address to) public payable { for (uint256 i; i < 20; i++) filler[i] += 1; try this.inner(token, to) {} catch {} }
  function inner(Token token, address to) public { this.create{gas: 100000}(); token.transfer(to, 700); revert(); }
  function create() public { assembly { pop(create(0, 0, 0)) } }
}
contract Loans { event Granted(uint256 amount); function grant(uint256 amount) public { emit Granted(amount); } }
contract Front {
  bytes32 constant SLOT = 0x360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc;
  event Upgraded(address indexed implementation);
  constructor(address to) public { assembly { sstore(SLOT, to) } }
  function upgrade(address to) public { assembly { sstore(SLOT, to) } emit Upgraded(to); }
  fallback() external { assembly { calldatacopy(0, 0, calldatasize()) pop(delegatecall(gas(), sload(SLOT), 0, calldatasize(), 0, 0)) } }
}
contract OddFront {
  address immutable target;
  constructor(address to) public { target = to; }
  fallback() external payable { (bool isDone,) = target.delegatecall(msg.data); require(isDone); }
}
contract BeaconFront {
  event BeaconUpgraded(address indexed beacon);
  event Granted(uint256 amount);
  constructor(address beacon) public { emit BeaconUpgraded(beacon); }
  fallback() external { emit Granted(5); }
}`)

const root = mkdtempSync(join(tmpdir(), 'bcos-ts-audit-'))
afterAll(() => rmSync(root, { recursive: true }))
const folder = (): string => mkdtempSync(join(root, 'part-'))

/** A storage with a history, and its rows as a process finds them that has another history, or the same after a crash. */
function storages() {
  const [inner, path] = [createMemoryStorage(), folder()]
  const storage = withHistory(inner, { path })
  const reopened = async (historyPath = path) => {
    const view = { select: inner.select.bind(inner), committedBlock: () => inner.committedBlock() }
    const idle = { ...storage, ...view, start: () => {}, stop: () => {} }
    const other = withHistory(idle, { path: historyPath })
    await other.start()
    return other
  }
  onTestFinished(() => storage.stop())
  return { storage, reopened }
}

async function indexOf(chain: BlockStore, init: Partial<ChainSourceInit>): Promise<Indexer> {
  const source = chainSource({ chain, store: chain, suite, ...init })
  const index = createIndexer({
    source,
    place: indexFolder(folder()),
    suite,
    workClock: new ManualClock(),
  })
  await index.start()
  onTestFinished(() => index.stop())
  await index.reached(chain.height())
  return withAllPages(index)
}

const kindsOf = ({ gaps = [] }: IndexPage<unknown>): string[] => gaps.map(({ kind }) => kind)

async function paymentsOf(index: ChainIndex, filter: TransferFilter = {}) {
  const page = await index.transfers({ limit: 1000, order: 'oldest', ...filter })
  const list = page.items.map(({ from, to, amount }) => [
    from.slice(2),
    to.slice(2),
    Number(amount),
  ])
  return { ...page, list }
}

describe('the coin', () => {
  const balances = [ALICE, BOB].map(({ address }) => [address, ETHER] as const)
  const genesis = { ethereum: { chainId: 7001, balances } }

  async function busyGroup() {
    const { storage, reopened } = storages()
    await storage.start()
    const group = await Group.open({ storage })
    await group.found()
    await group.send(MEMBER, at(0x4003), callOf('grantMinter(address)', `0x${ALICE.address}`))
    await group.send(MEMBER, at(0x4003), callOf('setGasPrice(uint256)', 10n))
    const till = (await group.one(group.older(ALICE, { data: CODE.get('Till')! }))).contractAddress
    const terms = { fee: 13n, tip: 3n }
    const pay = callOf('pay(address)', `0x${POOR.address}`)
    await group.mine(
      group.eth(ALICE, { to: till, data: pay, value: 100n, ...terms }),
      group.older(BOB, { to: POOR.address, value: 6n }),
      group.older(BOB, { to: at(0x4004), value: 7n }),
      group.older(BOB, { to: till, data: fromHex('00'), value: 8n }),
      group.older(ALICE, {
        to: at(0x4003),
        data: callOf('mint(address,uint256)', `0x${POOR.address}`, 9n),
      }),
      group.older(BOB, { to: at(0x4003), data: callOf('burn(uint256)', 10n) }),
    )
    return { group, till, reopened }
  }

  it('lists every payment that took effect, and has the balances of the state', async () => {
    const { group, till, reopened } = await busyGroup()
    const index = await indexOf(group.store, { rows: await reopened(), genesis })
    const [brief, burner] = [expect.any(String), expect.any(String)]
    const page = await paymentsOf(index)
    expect(page.list).toEqual([
      [ZERO_ADDRESS, ALICE.address, 1e18],
      [ZERO_ADDRESS, BOB.address, 1e18],
      [ALICE.address, till, 100],
      [till, POOR.address, 1],
      [till, brief, 3],
      [brief, POOR.address, 3],
      [till, burner, 4],
      [burner, ZERO_ADDRESS, 4],
      [till, burner, 5],
      [burner, ZERO_ADDRESS, 5],
      [BOB.address, POOR.address, 6],
      [ZERO_ADDRESS, POOR.address, 9],
      [BOB.address, ZERO_ADDRESS, 10],
    ])
    expect(new Set(page.items.map(({ standard }) => standard))).toEqual(new Set(['coin']))
    expect(kindsOf(page)).toEqual(['fees'])
    const tips = await paymentsOf(index, { to: COINBASE, fees: true })
    expect([tips.items, tips.gaps]).toMatchObject([[{ isFee: true }], undefined])
    const held = await index.balances()
    expect(held.gaps).toBeUndefined()
    expect(
      new Map(held.items.map(({ holder, amount }) => [holder.slice(2), BigInt(amount)])),
    ).toEqual(
      new Map(
        [ALICE.address, BOB.address, POOR.address, till, COINBASE].map((one) => [
          one,
          group.balanceOf(one),
        ]),
      ),
    )
    const [{ transactionHash: transaction } = { transactionHash: '' }] = page.items.slice(2)
    expect((await index.transactions({ transaction })).items).toMatchObject([{ value: '100' }])
    expect((await index.events()).items.map(({ logIndex }) => logIndex)).not.toContain(-1)
  })

  it('without the history, lists what the blocks show, names the blocks, and shows no balance', async () => {
    const { group, till, reopened } = await busyGroup()
    const index = await indexOf(group.store, { rows: await reopened(folder()), genesis })
    const page = await paymentsOf(index, { fromBlock: 5 })
    expect(page.list).toEqual([
      [ALICE.address, till, 100],
      [BOB.address, POOR.address, 6],
      [ZERO_ADDRESS, POOR.address, 9],
      [BOB.address, ZERO_ADDRESS, 10],
    ])
    expect(page.gaps).toMatchObject([{ kind: 'calls', fromBlock: 5, toBlock: 5 }])
    expect(await index.balances()).toMatchObject({ items: [], gaps: [{ kind: 'calls' }] })
  })

  it('counts deposits and withdrawals of a wrapped coin once, and no other event of that name', async () => {
    const { storage } = storages()
    await storage.start()
    const group = await Group.open({ storage })
    const { contractAddress: to } = await group.one(
      group.older(ALICE, { data: CODE.get('Token')! }),
    )
    await group.mine(
      group.older(ALICE, { to, data: callOf('deposit()'), value: 10n }),
      group.older(ALICE, { to, data: callOf('transfer(address,uint256)', `0x${BOB.address}`, 3n) }),
      group.older(ALICE, { to, data: callOf('withdraw(uint256)', 1n) }),
      group.older(BOB, { to, data: callOf('depositAndReport()'), value: 20n }),
      group.older(BOB, { to, data: callOf('stake(uint256)', 500n) }),
    )
    const index = await indexOf(group.store, { rows: storage, genesis })
    const { items } = await index.balances({ token: to, order: 'oldest' })
    expect(items.map(({ amount }) => amount)).toEqual(['6', '23'])
  })

  it('counts a wrapped coin behind a clone, and reports a gap behind an unknown proxy', async () => {
    const { storage } = storages()
    await storage.start()
    const group = await Group.open({ storage })
    const deploy = async (data: Uint8Array) =>
      (await group.one(group.older(ALICE, { data }))).contractAddress
    const token = await deploy(CODE.get('Token')!)
    const solady = `602c80600b6000396000f33d3d3d3d363d3d37363d73${token}5af43d3d93803e602a57fd5bf3`
    const clone = await deploy(fromHex(solady))
    const odd = await deploy(
      concatBytes(CODE.get('OddFront')!, encodeAbi(['address'], [`0x${token}`])),
    )
    const callBoth = (data: Uint8Array, value = 0n) =>
      group.mine(...[clone, odd].map((to) => group.older(ALICE, { to, data, value })))
    await callBoth(callOf('deposit()'), 500n)
    const fromBlock = group.store.height()
    await callBoth(callOf('transfer(address,uint256)', `0x${BOB.address}`, 200n))
    await callBoth(callOf('withdraw(uint256)', 100n))
    const index = await indexOf(group.store, { rows: storage, genesis })
    const known = await index.balances({ token: clone })
    expect([known.items.map(({ amount }) => amount), known.gaps]).toEqual([
      ['200', '200'],
      undefined,
    ])
    const gaps = [{ kind: 'deposits', fromBlock, toBlock: fromBlock + 2 }]
    for (const page of [
      await index.transfers({ token: odd }),
      await index.transfers({ toBlock: fromBlock }),
      await index.tokens(),
    ])
      expect(page.gaps).toMatchObject(gaps)
    expect(kindsOf(await index.balances({ token: odd }))).toEqual(['deposits', 'negative-balance'])
  })
})

describe('a refused CREATE', () => {
  async function deceivedChain() {
    const { storage, reopened } = storages()
    const chain = await memoryChain({ storage })
    const deploy = async (name: string) =>
      (await chain.send(undefined, CODE.get(name)!)).contractAddress
    const [token, till] = [await deploy('Token'), await deploy('Till')]
    await chain.send(token, callOf('mint(address,uint256)', `0x${till}`, 2000n))
    await chain.send(
      at(0x1005),
      callOf('insert(string,string)', '_sys_tables_', `0x${BOB.address}`),
    )
    const sent = ['probe', 'pretend', 'conceal'].map((name) =>
      chain.transaction(
        till,
        callOf(`${name}(address,address)`, `0x${token}`, `0x${POOR.address}`),
        undefined,
        9n,
      ),
    )
    await chain.mine(...sent)
    const [, ...undone] = sent.map(({ hashText }) => `0x${hashText}`)
    return { chain, till, undone, reopened }
  }

  async function expectMarked(index: ChainIndex, till: Address, undone: readonly string[]) {
    const page = await paymentsOf(index, { fromBlock: 4 })
    expect(page.list).toEqual([[till, POOR.address, 5]])
    for (const { gaps } of [page, await index.balances(), await index.events()])
      expect(gaps?.map(({ transactionHash }) => transactionHash)).toEqual(undone)
    expect((await index.balances({ holder: POOR.address })).items).toMatchObject([{ amount: '5' }])
    const { items } = await index.transactions({ fromBlock: 5, order: 'oldest' })
    expect(items.map(({ hasUndoneWrites }) => hasUndoneWrites)).toEqual([undefined, true, true])
    expect(await index.rowChanges()).not.toHaveProperty('gaps')
  }

  it('marks the transactions whose writes it undid, and lists none of their events as payments', async () => {
    const { chain, till, undone, reopened } = await deceivedChain()
    await expectMarked(await indexOf(chain.store, { rows: await reopened() }), till, undone)
  })

  it('is found by executing the chain again, or else its blocks are named', async () => {
    const { chain, till, undone, reopened } = await deceivedChain()
    const rows = await reopened(folder())
    const openChain = (storage: typeof chain.storage) =>
      memoryChain({ storage: { ...storage, start: () => {} } })
    const replay = { path: folder(), sizeMax: 100, openChain }
    await expectMarked(await indexOf(chain.store, { rows, replay }), till, undone)
    const index = await indexOf(chain.store, { rows, replay: { ...replay, sizeMax: 3 } })
    const gaps = [{ kind: 'undone', fromBlock: 5, toBlock: 5 }]
    expect(await index.transfers()).toMatchObject({ gaps })
    expect(await index.transactions({ transaction: undone[0] })).toMatchObject({ gaps })
    expect(await index.transfers({ toBlock: 4 })).not.toHaveProperty('gaps')
    expect(await index.rowChanges()).toMatchObject({
      gaps: [{ kind: 'rows', fromBlock: 1, toBlock: 5 }],
    })
  })
})

it.each([1, 2])(
  'lists the hidden payments of version %i, also those of contracts',
  async (version) => {
    const { storage, reopened } = storages()
    const chain = await hidden.HiddenChain.start(undefined, { storage })
    const [bank, agent] = [chain.client(hidden.BANK), chain.agentClient()]
    const values = [hidden.ASSET, hidden.AUDITOR]
    if (version === 1) await bank.write({ signature: 'createAsset(string,bytes)', values })
    else await createHiddenAsset(bank, hidden.ASSET, hidden.AUDITOR)
    for (const client of [bank, agent]) await chain.wallet(client).open()
    await issueHiddenAsset(bank, hidden.ASSET, { to: chain.agent, amount: 900n })
    await chain.wallet(agent).collect()
    await chain.wallet(chain.agentClient('revertAfter')).pay(bank.account.address, 1n)
    await chain.wallet(agent).pay(bank.account.address, 236n)
    await chain.wallet(agent).withdraw(50n)
    const index = await indexOf(chain.chain.store, { rows: storage })
    const page = await paymentsOf(index, { minAmount: '100' })
    expect(page.list).toEqual([
      [ZERO_ADDRESS, chain.agent, 900],
      [chain.agent, bank.account.address, 0],
    ])
    expect(page.items[1]).toMatchObject({ standard: 'hidden', asset: 'euro', isAmountHidden: true })
    expect(kindsOf(page)).toEqual(['hidden-amounts'])
    const listed = [{ asset: 'euro', encryptedAmount: page.items[1]?.encryptedAmount ?? '' }]
    expect(auditedAmounts(listed, hidden.AUDITOR_KEY)).toEqual([236n])
    if (version === 2) expect(auditedAmounts(listed, createViewingKey())).toEqual([undefined])
    expect((await index.tokens()).items).toMatchObject([
      { asset: 'euro', supply: '850', transfers: 3 },
    ])
    const late = await paymentsOf(
      await indexOf(chain.chain.store, { rows: await reopened(folder()) }),
    )
    expect(late.list).toHaveLength(version === 1 ? 1 : 3)
    expect(kindsOf(late)).toContain('calls')
  },
)

it('decodes proxies and clones with the ABI of their implementation at that time', async () => {
  const { storage } = storages()
  const chain = await memoryChain({ storage })
  const deploy = async (name: string, ...args: readonly Address[]) => {
    const words = encodeAbi(
      args.map(() => 'address'),
      args.map((one) => `0x${one}`),
    )
    return (await chain.send(undefined, concatBytes(CODE.get(name)!, words))).contractAddress
  }
  const [first, second, unknown] = [
    await deploy('Loans'),
    await deploy('Loans'),
    await deploy('Loans'),
  ]
  const [proxy, beacon] = [await deploy('Front', first), await deploy('Front', first)]
  const code = `3d602d80600a3d3981f3363d3d373d3d3d363d73${second}5af43d82803e903d91602b57fd5bf3`
  const { contractAddress: clone } = await chain.send(undefined, fromHex(code))
  const grant = (to: Address, amount: bigint) =>
    chain.transaction(to, callOf('grant(uint256)', amount))
  const upgrade = (to: Address) => chain.transaction(to, callOf('upgrade(address)', `0x${second}`))
  const index = await indexOf(chain.store, { rows: storage })
  await chain.mine(grant(proxy, 1n))
  await index.reached(chain.store.height())
  await chain.mine(
    grant(proxy, 2n),
    upgrade(proxy),
    grant(proxy, 3n),
    grant(clone, 4n),
    upgrade(beacon),
  )
  await chain.mine(grant(await deploy('BeaconFront', beacon), 5n), grant(unknown, 6n))
  for (const [address, name] of [
    [first, 'old'],
    [second, 'new'],
  ] as const) {
    const inputs = [{ name, type: 'uint256' }]
    const abi: AbiItem[] = [
      { type: 'function', name: 'grant', inputs },
      { type: 'event', name: 'Granted', inputs },
    ]
    const entry = [name, '1', `0x${address}`, JSON.stringify(abi)]
    await chain.send(at(0x1004), callOf('insert(string,string,string,string)', ...entry))
  }
  await index.reached(chain.store.height())
  const events = await index.events({ event: 'Granted', order: 'oldest' })
  expect(
    events.items.map((one) => `${one.arguments?.[0]?.name} ${String(one.arguments?.[0]?.value)}`),
  ).toEqual(['old 1', 'old 2', 'new 3', 'new 4', 'new 5'])
  const calls = await index.transactions({ method: 'grant' })
  expect([calls.items.length, kindsOf(calls), kindsOf(events)]).toEqual([
    5,
    ['undecoded'],
    ['undecoded'],
  ])
  expect((await index.events({ event: 'Granted', contract: clone })).items).toHaveLength(1)
  expect(await index.address({ address: proxy })).toMatchObject({
    abi: null,
    proxy: { implementation: `0x${second}`, abi: [{ name: 'grant' }, { name: 'Granted' }] },
  })
})
