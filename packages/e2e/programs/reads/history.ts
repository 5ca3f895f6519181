/** A chain of token transfers in full blocks, and the reads that applications and explorers make of it. */
import { randomInt } from 'node:crypto'
import { concatBytes, to0x, utf8 } from '@bcos-ts/common'
import { type AbiValue, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { compileText } from '@bcos-ts/solidity'
import type { Request, Sent, Server } from './servers.ts'

const SOURCE = `pragma solidity ^0.8.0;
contract Shop {
  struct Order { address buyer; uint64 grams; uint256 price; string product; }
  mapping(address => uint256) public balanceOf;
  Order[] orders;
  event Transfer(address indexed from, address indexed to, uint256 value);
  constructor() { balanceOf[msg.sender] = 10 ** 18; }
  function transfer(address to, uint256 value) public {
    balanceOf[msg.sender] -= value;
    balanceOf[to] += value;
    emit Transfer(msg.sender, to, value);
  }
  function order(uint256 count) public {
    for (uint256 i = 0; i < count; i++) orders.push(Order(msg.sender, 500, orders.length + 1, "green tea"));
  }
  function page(uint256 first, uint256 count) public view returns (Order[] memory list) {
    list = new Order[](count);
    for (uint256 i = 0; i < count; i++) list[i] = orders[first + i];
  }
}`

const [ORDERS, ORDERS_AT_ONCE, PAGE] = [1000, 100, 300]
const TRANSFERS_AT_ONCE = 10_000
/** Shorter blocks come from the start and the end of a load. */
const FULL_SHARE = 0.8
/** A C++ node executes no call from the zero address. */
const CALLER = `0x${'1'.repeat(40)}`

/** All of it can be sent to another process. */
export interface History {
  readonly shop: string
  readonly holders: number
  readonly blocks: readonly { readonly number: number; readonly hashes: readonly string[] }[]
  /** The selectors and the topic, which depend on the suite. */
  readonly balanceOf: string
  readonly page: string
  readonly topic: string
}

const holderOf = (index: number): string => (index + 1).toString(16).padStart(40, 'a')
const wordOf = (digits: string): string => digits.padStart(64, '0')
const pick = <T>(list: readonly T[]): T => list[randomInt(list.length)]!
const quantity = (number: number): string => `0x${number.toString(16)}`

/** Gives each of `holders` accounts one transfer. */
export async function writeHistory(server: Server, holders: number): Promise<History> {
  const { suite } = server
  const { code } = compileText(SOURCE, 'Shop', suite.name)
  const shop = (await server.commit([{ data: code }])).contractAddress
  const call = (name: string, types: readonly string[], ...values: AbiValue[]): Sent => ({
    to: shop,
    data: concatBytes(selectorOf(`${name}(${types.join()})`, suite), encodeAbi(types, values)),
  })
  const order = call('order', ['uint256'], ORDERS_AT_ONCE)
  let receipt = await server.commit(Array.from({ length: ORDERS / ORDERS_AT_ONCE }, () => order))
  const first = Number(receipt.blockNumber) + 1
  for (let done = 0; done < holders; done += TRANSFERS_AT_ONCE) {
    const length = Math.min(TRANSFERS_AT_ONCE, holders - done)
    const transfer = (at: number) =>
      call('transfer', ['address', 'uint256'], holderOf(done + at), 1)
    receipt = await server.commit(Array.from({ length }, (_, at) => transfer(at)))
    if (receipt.logs.length === 0) throw new Error('a transfer has failed')
  }
  const blocks = []
  for (let number = first; number <= Number(receipt.blockNumber); number++)
    blocks.push({ number, hashes: await server.hashesOf(number) })
  const largest = Math.max(...blocks.map(({ hashes }) => hashes.length))
  return {
    shop,
    holders,
    blocks: blocks.filter(({ hashes }) => hashes.length >= FULL_SHARE * largest),
    balanceOf: to0x(selectorOf('balanceOf(address)', suite)),
    page: to0x(selectorOf('page(uint256,uint256)', suite)),
    topic: to0x(suite.hash(utf8('Transfer(address,address,uint256)'))),
  }
}

export interface Read {
  readonly what: string
  /** Requests of a round. */
  readonly count: number
  /** Each request chooses its block, transaction or holder at random. */
  readonly of2x?: () => Request
  readonly ofEthereum?: () => Request
}

export function readsOf({ shop, holders, blocks, ...known }: History): Record<string, Read> {
  const hash = () => pick(pick(blocks).hashes)
  const block = () => quantity(pick(blocks).number)
  const holder = () => wordOf(holderOf(randomInt(holders)))
  const calls = (data: () => string) => ({
    of2x: (): Request => ['call', 1, { from: CALLER, to: shop, value: '0x0', data: data() }],
    ofEthereum: (): Request => ['eth_call', { to: shop, data: data() }, 'latest'],
  })
  const page = () =>
    [randomInt(ORDERS - PAGE), PAGE].map((one) => wordOf(one.toString(16))).join('')
  return {
    balance: { what: '`balanceOf`', count: 2000, ...calls(() => known.balanceOf + holder()) },
    page: { what: `a view of ${PAGE} structs`, count: 50, ...calls(() => known.page + page()) },
    receipt: {
      what: 'a receipt',
      count: 300,
      of2x: () => ['getTransactionReceipt', 1, hash()],
      ofEthereum: () => ['eth_getTransactionReceipt', hash()],
    },
    transaction: {
      what: 'a transaction',
      count: 300,
      of2x: () => ['getTransactionByHash', 1, hash()],
      ofEthereum: () => ['eth_getTransactionByHash', hash()],
    },
    header: {
      what: 'a header',
      count: 1000,
      of2x: () => ['getBlockHeaderByNumber', 1, block(), false],
    },
    proof: {
      what: 'a receipt with its proof',
      count: 60,
      of2x: () => ['getTransactionReceiptByHashWithProof', 1, hash()],
    },
    block: {
      what: 'a block with its transactions',
      count: 20,
      of2x: () => ['getBlockByNumber', 1, block(), true],
      ofEthereum: () => ['eth_getBlockByNumber', block(), true],
    },
    receipts: {
      what: 'the receipts of a block',
      count: 20,
      of2x: () => ['getBatchReceiptsByBlockNumberAndRange', 1, block(), '0', '-1', false],
      ofEthereum: () => ['eth_getBlockReceipts', block()],
    },
    event: {
      what: 'one event in the whole chain',
      count: 40,
      ofEthereum: () => [
        'eth_getLogs',
        { fromBlock: '0x0', address: shop, topics: [known.topic, null, `0x${holder()}`] },
      ],
    },
  }
}
