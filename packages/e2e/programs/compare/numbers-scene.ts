/** Every numeric argument of every native contract and table object, at every border of a number. */
import { BORDER_NUMBERS } from '@bcos-ts/fixtures/precompiled/model/programs'
import type { AbiValue } from '@bcos-ts/protocol/abi'
import { callData, type NamedAccount, namedAccounts, native } from './calls.ts'
import { BLOCK_SIZE } from './reference-node.ts'
import type { PlannedTransaction, Scene } from './scene.ts'
import type { SceneInit } from './scenes.ts'

type Call = readonly [to: number | string, signature: string, ...values: readonly AbiValue[]]

const [TABLES, PARALLEL, GOVERNANCE, CHARGING, TRANSFER] = [0x1001, 0x1006, 0x1008, 0x1009, 0x5002]
const NOBODY = 'ab'.repeat(20)
/** Objects of a block, in the order in which {@link opening} makes them. */
const [TABLE, CONDITION, ENTRY, ROWS] = [0x10001, 0x10002, 0x10003, 0x10004]
const OPENING: readonly Call[] = [
  [TABLES, 'openTable(string)', 't'],
  [TABLE, 'newCondition()'],
  [TABLE, 'newEntry()'],
  [TABLE, 'select(string,address)', 'p', object(CONDITION)],
]
const COMPARISONS = ['EQ', 'NE', 'GT', 'GE', 'LT', 'LE']

function object(address: number): string {
  return `0x${native(address)}`
}

export class NumbersScene implements Scene {
  readonly #init: SceneInit
  readonly #account: NamedAccount
  readonly #blocks: (readonly Call[])[]

  constructor(init: SceneInit) {
    this.#init = init
    const [account] = namedAccounts(init.suite, ['ann'])
    if (account === undefined) throw new Error('there is an account')
    this.#account = account
    const self = `0x${account.address}`
    const contracts = BORDER_NUMBERS.flatMap((number) => this.#contractCalls(self, number))
    const objects = BORDER_NUMBERS.map((number) => OPENING.concat(objectCalls(number)))
    this.#blocks = [
      [
        [GOVERNANCE, 'grantCommitteeMember(address)', self],
        [CHARGING, 'grantCharger(address)', self],
        [TRANSFER, 'userAdd(string,uint256)', 'ua', 100n],
        [TRANSFER, 'userAdd(string,uint256)', 'ub', 5n],
        [TABLES, 'createTable(string,string,string)', 't', 'k', 'a,b'],
      ],
      ...BORDER_NUMBERS.slice(0, 3).map((number) =>
        OPENING.concat([
          [ENTRY, 'set(string,int256)', 'a', number],
          [TABLE, 'insert(string,address)', 'p', object(ENTRY)],
        ]),
      ),
      ...chunks(contracts, BLOCK_SIZE),
      ...objects,
    ]
  }

  next(): readonly PlannedTransaction[] | undefined {
    return this.#blocks.shift()?.map(([to, signature, ...values]) => ({
      label: `${typeof to === 'number' ? `0x${to.toString(16)}` : to}.${signature} ${values.join(' ')}`,
      to: typeof to === 'number' ? native(to) : to,
      data: callData(this.#init.suite, signature, values),
      signer: this.#account.keys,
    }))
  }

  #contractCalls(self: string, number: bigint): readonly Call[] {
    const unsigned = BigInt.asUintN(256, number)
    const user = `u${unsigned % 1000n}`
    return [
      [GOVERNANCE, 'updateCommitteeMemberWeight(address,int256)', self, number],
      [GOVERNANCE, 'queryCommitteeMemberWeight(address)', self],
      [GOVERNANCE, 'updateThreshold(int256)', number],
      [GOVERNANCE, 'queryThreshold()'],
      [CHARGING, 'charge(address,uint256)', `0x${NOBODY}`, unsigned],
      [CHARGING, 'deduct(address,uint256)', `0x${NOBODY}`, unsigned],
      [CHARGING, 'charge(address,uint256)', `0x${NOBODY}`, 3n],
      [CHARGING, 'queryRemainGas(address)', `0x${NOBODY}`],
      [TRANSFER, 'userAdd(string,uint256)', user, unsigned],
      [TRANSFER, 'userSave(string,uint256)', 'ua', unsigned],
      [TRANSFER, 'userTransfer(string,string,uint256)', 'ua', 'ub', unsigned],
      [TRANSFER, 'userDraw(string,uint256)', 'ua', unsigned],
      [
        PARALLEL,
        'registerParallelFunctionInternal(address,string,uint256)',
        `0x${NOBODY}`,
        'f(uint256,string)',
        unsigned,
      ],
      // Whether it may run beside others is decided by what was registered in an earlier block.
      [NOBODY, 'f(uint256,string)', unsigned, 'text'],
    ]
  }
}

function objectCalls(number: bigint): readonly Call[] {
  const unsigned = BigInt.asUintN(256, number)
  const select: Call = [TABLE, 'select(string,address)', 'p', object(CONDITION)]
  return [
    [ROWS, 'get(int256)', number],
    [ENTRY, 'set(string,int256)', 'a', number],
    [ENTRY, 'getInt(string)', 'a'],
    [ENTRY, 'getUInt(string)', 'a'],
    [ENTRY, 'set(string,uint256)', 'b', unsigned],
    [ENTRY, 'getInt(string)', 'b'],
    [ENTRY, 'getUInt(string)', 'b'],
    ...COMPARISONS.flatMap((name): Call[] => [
      [CONDITION, `${name}(string,int256)`, 'a', number],
      select,
      // Both ends open, but for the one that is set next.
      [CONDITION, 'EQ(string,string)', 'a', '_VALUE_UNLIMITED_'],
    ]),
    [CONDITION, 'GE(string,int256)', 'a', -1000n],
    [CONDITION, 'limit(int256)', number],
    select,
    [CONDITION, 'limit(int256,int256)', number, 1n],
    select,
    [CONDITION, 'limit(int256,int256)', 1n, number],
    select,
  ]
}

function chunks<T>(items: readonly T[], size: number): (readonly T[])[] {
  const count = Math.ceil(items.length / size)
  return Array.from({ length: count }, (_, index) => items.slice(size * index, size * (index + 1)))
}
