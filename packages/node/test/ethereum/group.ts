/** A group with the extension, mined by hand. Every block runs serially, in lanes and on ethereumjs, which must agree. */
import { deepStrictEqual, equal } from 'node:assert/strict'
import { bytesToBigInt, concatBytes, EMPTY_BYTES, fromHex, toHex } from '@bcos-ts/common/internal'
import { createInterpreter, tableAccountState } from '@bcos-ts/evm-adapter'
import { withEthereumjs } from '@bcos-ts/evm-ethereumjs'
import { createBlockExecutor, type LaneComponents } from '@bcos-ts/executor/internal'
import { chainContracts } from '@bcos-ts/node'
import {
  type Address,
  type Block,
  encodeBytes,
  encodeInteger,
  encodeList,
  type Receipt,
  signTransaction,
  type Transaction,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { decodeErrorText } from '@bcos-ts/protocol/internal/abi'
import { EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'
import type {
  BlockExecutor,
  BlockStore,
  VirtualMachine,
  WorkWatch,
} from '@bcos-ts/protocol/internal/ports'
import { createBlockTables } from '@bcos-ts/storage-crud'
import { ClosedChain, type ClosedChainInit, type Party, partyOf, suites } from '../closed-chain.ts'
import { inlineLanes } from '../inline-lanes.ts'
import { deployer, suite } from '../memory-chain.ts'
import { at, callData } from './code.ts'

export const CHAIN_ID = 7001
export const ETHER: bigint = 10n ** 18n
export const ALICE: Party = partyOf(1)
export const BOB: Party = partyOf(2)
export const POOR: Party = partyOf(3)
export const MEMBER: Party = partyOf(4)
export const SEALER: Party = partyOf(5)
export const COINBASE: Address = toHex(suite.address(SEALER.nodeKeys.publicKey))

const contracts = chainContracts(suites)
export const interpreter: VirtualMachine = createInterpreter({ hash: suite.hash })
export const ethereumjs: VirtualMachine = withEthereumjs(interpreter)

export interface Fields {
  /** @default a creation */
  readonly to?: Address | undefined
  readonly data?: Uint8Array
  readonly value?: bigint
}

export interface EthereumFields extends Fields {
  readonly nonce?: bigint
  readonly gas?: bigint
  readonly fee?: bigint
  readonly tip?: bigint
  /** `null`: type 0 without one. */
  readonly chainId?: number | null
  readonly accessList?: readonly Address[]
  /** Encoded. */
  readonly authorizations?: readonly Uint8Array[]
}

function signedList(
  { keys }: Party,
  prefix: Uint8Array,
  items: readonly Uint8Array[],
  base = 0,
): Uint8Array {
  const signature = suite.sign(suite.hash(concatBytes(prefix, encodeList(items))), keys)
  const [r, s] = [0, 32].map((from) =>
    encodeInteger(bytesToBigInt(signature.subarray(from, from + 32))),
  )
  return encodeList([...items, encodeInteger(base + signature[64]!), r!, s!])
}

export function authorization(by: Party, delegate: Address, nonce: bigint): Uint8Array {
  const items = [encodeInteger(CHAIN_ID), encodeBytes(fromHex(delegate)), encodeInteger(nonce)]
  return signedList(by, Uint8Array.of(5), items)
}

export function ethereumTransaction(by: Party, fields: EthereumFields): Transaction {
  const {
    to = '',
    data = EMPTY_BYTES,
    value = 0n,
    nonce = 0n,
    gas = 5_000_000n,
    fee = 0n,
    tip = 0n,
  } = fields
  const { chainId = CHAIN_ID, accessList = [], authorizations } = fields
  const call = [
    encodeInteger(gas),
    encodeBytes(fromHex(to)),
    encodeInteger(value),
    encodeBytes(data),
  ]
  if (chainId === null) {
    const items = [encodeInteger(nonce), encodeInteger(fee), ...call]
    return new EthereumTransaction(signedList(by, EMPTY_BYTES, items, 27), suite)
  }
  const listed = accessList.map((one) =>
    encodeList([encodeBytes(fromHex(one)), encodeList([encodeBytes(ZERO_HASH)])]),
  )
  const items = [
    ...[chainId, nonce, tip, fee].map((one) => encodeInteger(one)),
    ...call,
    encodeList(listed),
  ]
  if (authorizations !== undefined) items.push(encodeList(authorizations))
  const type = Uint8Array.of(authorizations === undefined ? 2 : 4)
  return new EthereumTransaction(concatBytes(type, signedList(by, type, items)), suite)
}

export const textOf = ({ output }: Pick<Receipt, 'output'>): string | undefined =>
  decodeErrorText(output, suite)

class Watch implements WorkWatch {
  readonly laneMs = 0
  readonly work: number[] = []
  fromLanes = 0

  startPass(): void {}

  begin(_: number, isOfLane: boolean): void {
    this.work.push(0)
    if (isOfLane) this.fromLanes += 1
  }

  note(work: number): undefined {
    this.work[this.work.length - 1] = work
  }
}

export class Group {
  readonly base: ClosedChain
  readonly store: BlockStore
  readonly #components: LaneComponents
  readonly #others: readonly BlockExecutor[]
  readonly laneJobs: () => number
  /** Transactions of the last block whose results came from lanes. */
  fromLanes = 0
  #nonce = 0n

  private constructor(base: ClosedChain) {
    const { storage, chain } = base
    this.base = base
    this.store = chain.store
    this.#components = {
      ...contracts,
      ...chain.inspected?.world,
      suite,
      openTables: (parentNumber) => createBlockTables({ storage, parentNumber, hash: suite.hash }),
      accounts: tableAccountState(suite.hash),
      vm: createInterpreter({ hash: suite.hash, compileAfter: 0 }),
      isFreeStorage: false,
      hashOf: (number) => chain.store.hashOf(number),
    }
    const pool = inlineLanes(this.#components, () => Array.from({ length: 60 }, (_, turn) => turn))
    const profile = {
      costOf: () => 100,
      noteCost() {},
      mayRunBeside: () => true,
      noteConflict() {},
    }
    const payoff = { mayTry: () => true, note() {} }
    const parallel = {
      pool,
      now: () => 0,
      overhead: { segment: 0, transaction: 0 },
      payoff,
      profile,
    }
    this.laneJobs = pool.jobs
    this.#others = [
      createBlockExecutor({ ...this.#components, chain: chain.store, parallel }),
      this.executorWith(ethereumjs),
    ]
  }

  /** Alice and Bob have money. With `isLater`, the group starts without the extension. */
  static async open({
    isLater = false,
    ...init
  }: Partial<ClosedChainInit> & { isLater?: boolean } = {}): Promise<Group> {
    const balances = [ALICE, BOB].map(({ address }) => [address, ETHER] as const)
    const ethereum = isLater ? {} : { ethereum: { chainId: CHAIN_ID, balances } }
    return new Group(
      await ClosedChain.open({ sealers: [SEALER], isOpen: true, ...ethereum, ...init }),
    )
  }

  executorWith(vm: VirtualMachine): BlockExecutor {
    return createBlockExecutor({ ...this.#components, chain: this.store, vm })
  }

  /** With the next nonce of its sender. */
  eth(by: Party, fields: EthereumFields): Transaction {
    return ethereumTransaction(by, { nonce: this.nonceOf(by.address), ...fields })
  }

  /** A transaction of 2.x. */
  older(
    { keys }: Pick<Party, 'keys'>,
    { to, data = EMPTY_BYTES, value = 0n }: Fields,
  ): Transaction {
    const terms = {
      gasPrice: 9n,
      gas: 1n,
      blockLimit: 500n,
      chainId: 1n,
      groupId: 1n,
      extraData: EMPTY_BYTES,
    }
    return signTransaction({ nonce: (this.#nonce += 1n), ...terms, to, data, value }, keys, suite)
  }

  proposal(transactions: readonly Transaction[]): Block {
    const head = this.store.head()
    const header = {
      ...head,
      number: head.number + 1,
      parentHash: this.store.headHash(),
      timestamp: 1_800_000_000_500n + BigInt(head.number),
      extraData: [],
      sealerList: [SEALER.nodeId],
    }
    return { header, transactions, receipts: [], signatures: [] }
  }

  async mine(...transactions: readonly Transaction[]): Promise<readonly Receipt[]> {
    const block = this.proposal(transactions)
    const serial = new Watch()
    const executed = this.base.chain.executor.execute(block, { isWorkLimited: true, watch: serial })
    for (const other of this.#others) {
      const watch = new Watch()
      const again = other.execute(block, { isWorkLimited: true, watch })
      deepStrictEqual(again.block, executed.block)
      equal(again.notes, executed.notes)
      if (other !== this.#others[0]) continue
      deepStrictEqual(watch.work, serial.work)
      this.fromLanes = watch.fromLanes
    }
    await this.store.commit(executed, [])
    return executed.block.receipts
  }

  async one(transaction: Transaction): Promise<Receipt> {
    return (await this.mine(transaction))[0]!
  }

  async deploy(code: string, by: Party = ALICE): Promise<Address> {
    const { status, contractAddress } = await this.one(this.older(by, { data: deployer(code) }))
    equal(status, 0)
    return contractAddress
  }

  /** The number that a 2.x transaction returns, or the text of its failure. */
  async send(by: Party, to: Address, data: Uint8Array): Promise<number | string> {
    return this.base.resultOf(await this.one(this.older(by, { to, data })))
  }

  /** Makes {@link MEMBER} the committee. */
  async found(): Promise<void> {
    const data = callData('grantCommitteeMember(address)', `0x${MEMBER.address}`)
    equal(await this.send(MEMBER, at(0x1008), data), 1)
  }

  read(to: Address, data: Uint8Array = EMPTY_BYTES): bigint {
    return bytesToBigInt(
      this.base.chain.executor.call({ from: POOR.address, to, value: 0n, data }).output,
    )
  }

  nonceOf(address: Address): bigint {
    return this.store.accountOf(address).nonce
  }

  balanceOf(address: Address): bigint {
    return this.store.accountOf(address).balance
  }

  async tableNames(): Promise<ReadonlySet<string>> {
    const names = new Set<string>()
    for await (const { table } of this.base.storage.scan()) names.add(table)
    return names
  }
}
