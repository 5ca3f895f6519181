/**
 * Balances 0x4003 (protocol/ethereum-execution §5): the money of a group with the extension `ethereum`, and the price of gas.
 * @module
 */
import { assert, utf8 } from '@bcos-ts/common'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { type Address, CLOSED_GROUP_KEY } from '@bcos-ts/protocol/internal'
import { NativeNumber } from '@bcos-ts/protocol/internal/contracts'
import {
  BALANCES_ADDRESS,
  ETHEREUM_ACCOUNTS,
  formerGasPriceKey,
  GAS_PRICE_KEY,
  TOTAL_SUPPLY_KEY,
} from '@bcos-ts/protocol/internal/ethereum'
import type { NativeBalances, TableDefinition } from '@bcos-ts/protocol/internal/ports'
import { builtIn, BY_VOTE } from '../framework/built-in-function.ts'
import { type NativeContract, type NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'
import { assertNotReplaced } from '../safe-rules.ts'
import { committeeOf, isOfCommittee, prefixed } from './access-rows.ts'
import { type Proposal, vote } from './committee-votes.ts'
import { fieldOf, newRow, ownTable, putRow, where } from './rows.ts'
import { committedConfig, writeConfig } from './system-config.ts'

const MINTERS: TableDefinition = {
  name: '_ethereum_minters_',
  keyField: 'key',
  valueFields: 'account',
}
const MINTER_KEY = 'minter'

/** The largest supply of the coin. All balances together are at most the supply, so none can overflow. */
const SUPPLY_MAX = 2n ** 256n - 1n

function emit(
  call: NativeFrame,
  event: string,
  accounts: readonly Address[],
  amount?: bigint,
): void {
  call.emitLog?.({
    address: BALANCES_ADDRESS,
    topics: [call.suite.hash(utf8(event)), ...accounts.map((one) => encodeAbi(['address'], [one]))],
    data: amount === undefined ? new Uint8Array(0) : encodeAbi(['uint256'], [amount]),
  })
}

function minters({ tables }: NativeFrame): readonly Address[] {
  return (tables.open(MINTERS.name)?.select(MINTER_KEY) ?? []).map((row) => fieldOf(row, 'account'))
}

function totalSupply({ tables }: NativeFrame): bigint {
  const [row] = ownTable(tables, ETHEREUM_ACCOUNTS).select(TOTAL_SUPPLY_KEY)
  return BigInt(row?.get('balance') ?? 0n)
}

/** Fails a delegated or a static call. In a delegated call, `sender` has called another contract and knows nothing of this one. */
function requireOwnCall({ isDelegated, isStatic }: NativeFrame): void {
  if (isDelegated === true) refuse('A delegated call cannot change balances')
  if (isStatic === true) refuse('A static call cannot change balances')
}

function balancesOf({ balances }: NativeFrame): NativeBalances {
  assert(balances !== undefined, 'with the extension, the executor passes the balances')
  return balances
}

function changeSupply(call: NativeFrame, account: Address, amount: bigint): void {
  const { tables } = call
  const supply = totalSupply(call) + amount
  if (supply > SUPPLY_MAX) refuse('The total supply would exceed 256 bits')
  const row = newRow(tables, { nonce: '0', balance: String(supply) })
  putRow(ownTable(tables, ETHEREUM_ACCOUNTS), TOTAL_SUPPLY_KEY, row, undefined)
  const balances = balancesOf(call)
  balances.setBalance(account, balances.balance(account) + amount)
}

function isGoverned({ tables }: NativeFrame): boolean {
  return committeeOf(tables).length > 0 || committedConfig(tables, CLOSED_GROUP_KEY) !== undefined
}

function mint(call: NativeFrame, to: Address, amount: bigint): void {
  requireOwnCall(call)
  assertNotReplaced(call.tables, call.sender)
  if (!minters(call).includes(call.sender) || !isGoverned(call)) {
    refuse(
      `Account ${prefixed(call.sender)} is no minter. The committee names one with grantMinter`,
    )
  }
  changeSupply(call, to, amount)
  emit(call, 'Minted(address,address,uint256)', [call.sender, to], amount)
}

function burn(call: NativeFrame, amount: bigint): void {
  requireOwnCall(call)
  if (balancesOf(call).balance(call.sender) < amount) refuse('The amount exceeds the balance')
  changeSupply(call, call.sender, -amount)
  emit(call, 'Burnt(address,uint256)', [call.sender], amount)
}

/**
 * Counts the signer's vote, and runs `apply` when the proposal is accepted. Votes go by the signer, so only direct calls count: any
 * contract that a member calls could vote in its name.
 */
function decide(call: NativeFrame, proposal: Proposal, apply: () => void): number {
  requireOwnCall(call)
  if (call.sender !== call.origin) refuse('Contracts cannot vote. Send the transaction directly')
  if (!isOfCommittee(call)) refuse(`Account ${prefixed(call.origin)} is no member of the committee`)
  const carry = (): number => {
    apply()
    return 1
  }
  return call.isDecided === true ? carry() : vote(call, proposal, carry)
}

function setMinter(call: NativeFrame, account: Address, isMinter: boolean): number {
  const { tables } = call
  const proposal = { key: `${prefixed(account)}_minter`, value: isMinter ? 'grant' : 'revoke' }
  return decide(call, proposal, () => {
    if (minters(call).includes(account) === isMinter) return
    const table = ownTable(tables, MINTERS)
    if (isMinter) table.insert(MINTER_KEY, newRow(tables, { account }), undefined)
    else
      table.remove(MINTER_KEY, { condition: where(tables, 'account', account), writer: undefined })
    emit(call, isMinter ? 'MinterGranted(address)' : 'MinterRevoked(address)', [account])
  })
}

function setGasPrice(call: NativeFrame, price: bigint): number {
  const setting = { key: GAS_PRICE_KEY, value: String(price) }
  return decide(call, setting, () => {
    // Stores the former gas price too. Receipts contain no price, so the price of old blocks must stay readable.
    const former = committedConfig(call.tables, GAS_PRICE_KEY)
    if (former !== undefined) {
      const kept = { key: formerGasPriceKey(call.blockNumber), value: former.value }
      writeConfig({ tables: call.tables, blockNumber: former.enableNumber }, kept, undefined)
    }
    writeConfig(call, setting, undefined)
    emit(call, 'GasPriceChanged(uint256)', [], price)
  })
}

const byVote = {
  permission: 'committee members, by vote. The result is 1 when the vote has passed, and 0 before',
  charges: ['Update'],
} as const

/** The native contract at 0x4003. Groups with the extension `ethereum` have it without further configuration. */
export const ethereumBalances: NativeContract = {
  name: 'Balances',
  address: NativeNumber.balances,
  extension: 'ethereum',
  summary:
    'Mints and burns the money of a group with the extension ethereum, and sets the price of gas.',
  memory: 'calldata',
  unknown: (): number => refuse('Balances has no such function'),
  events: [
    'Minted(address indexed minter, address indexed to, uint256 amount)',
    'Burnt(address indexed from, uint256 amount)',
    'MinterGranted(address indexed account)',
    'MinterRevoked(address indexed account)',
    'GasPriceChanged(uint256 price)',
  ],
  functions: [
    builtIn('mint(address to, uint256 amount)', {
      administers: false,
      permission: 'minters',
      charges: ['Insert', 'Update'],
      run: mint,
    }),
    builtIn('burn(uint256 amount)', { administers: false, charges: ['Update'], run: burn }),
    builtIn('totalSupply() view returns (uint256)', { charges: ['Select'], run: totalSupply }),
    builtIn('grantMinter(address account) returns (int256)', {
      administers: BY_VOTE,
      ...byVote,
      run: (call, account) => setMinter(call, account, true),
    }),
    builtIn('revokeMinter(address account) returns (int256)', {
      administers: BY_VOTE,
      ...byVote,
      run: (call, account) => setMinter(call, account, false),
    }),
    builtIn('listMinters() view returns (address[])', { charges: ['Select'], run: minters }),
    builtIn('setGasPrice(uint256 price) returns (int256)', {
      administers: { ...BY_VOTE, subjectArguments: 0 },
      ...byVote,
      run: setGasPrice,
    }),
    builtIn('gasPrice() view returns (uint256)', {
      charges: ['Select'],
      run: ({ tables }) => BigInt(committedConfig(tables, GAS_PRICE_KEY)?.value ?? 0n),
    }),
  ],
}
