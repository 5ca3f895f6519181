/**
 * Two banks and a regulator as processes on loopback addresses, with a group in which the banks pay each other.
 * @module
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { until } from '@bcos-ts/common/internal/testing'
import { standardSuite } from '@bcos-ts/crypto'
import { type Account, addressOf, Client, Contract, generateAccount, Tables } from '@bcos-ts/sdk'
import { compileContract, sourcesOfFile } from '@bcos-ts/solidity'
import type { TestAlliance } from './fixture.ts'
import type { Machine } from './machines.ts'

const SOURCE = `// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;
import "@openzeppelin/contracts/token/ERC20/ERC20.sol";

contract Settlement is ERC20 {
    event Invoice(address indexed payer, string note, uint256 number);
    uint256 public invoices;

    constructor(address other) ERC20("Settlement yuan", "CNYS") {
        _mint(msg.sender, 50_000_000 ether);
        _mint(other, 50_000_000 ether);
    }

    function pay(address to, uint256 amount, string calldata note) external returns (bool) {
        emit Invoice(msg.sender, note, ++invoices);
        return transfer(to, amount);
    }
}`

export const GROUP = 2
const NAMES = [
  ['bank-a', 'Bank of China'],
  ['bank-b', 'Harbour Bank'],
  ['regulator', 'Central Bank'],
] as const

export interface Banks {
  readonly regulator: Machine
  readonly client: Client
  readonly token: string
  /** The accounts of Bank of China and of Harbour Bank. */
  readonly china: Account
  readonly treasury: Account
  readonly trade: Account
  /** Pays whole yuan. Resolves with the hash of the transaction and the time of its block. */
  pay(
    from: Account,
    to: Account,
    yuan: number,
    note: string,
  ): Promise<{ hash: string; timeMs: number }>
}

export async function startBanks(alliance: TestAlliance): Promise<Banks> {
  const machines = NAMES.map(([name, shown]) => alliance.addMachine(name, '--display-name', shown))
  const [a, b, regulator] = [machines[0]!, machines[1]!, machines[2]!]
  await a.create('bank-a', '--approvals', '1')
  await alliance.admit(b, 'bank-b')
  await alliance.admit(regulator, 'regulator', '--observer')
  const terms = ['--with', 'bank-b', '--observers', 'regulator', '--documents']
  await alliance.createGroup('payments', ...terms)
  await until('the group runs', async () =>
    (await Promise.all(machines.map((one) => one.ask('getBlockNumber', GROUP)))).every(Boolean),
  )
  const [china, treasury, trade] = [
    generateAccount(standardSuite),
    generateAccount(standardSuite),
    generateAccount(standardSuite),
  ]
  await a.do('account', 'register', china.address)
  await b.do('account', 'register', treasury.address, '--label', 'treasury')
  await b.do('account', 'register', trade.address, '--label', 'trade finance')

  const client = new Client({
    transport: alliance.transportOf(0),
    groupId: GROUP,
  })
  const file = join(alliance.folder, 'Settlement.sol')
  writeFileSync(file, SOURCE)
  const { abi, code, source } = compileContract({
    ...(await sourcesOfFile(file, alliance.folder)),
    contract: 'Settlement',
  })
  const publish = { name: 'Settlement', source }
  const { address } = await Contract.deploy(
    { client, account: china, abi },
    code,
    [addressOf(treasury)],
    { publish },
  )
  const tables = new Tables(client, china)
  await tables.create('t_limits', 'bank', ['daily', 'note'])
  await tables.insert('t_limits', 'bank-b', { daily: '5000000', note: '<b>new</b>' })
  await tables.update('t_limits', 'bank-b', { daily: '8000000' })
  const pay: Banks['pay'] = async (account, to, yuan, note) => {
    const amount = BigInt(Math.round(yuan * 100)) * 10n ** 16n
    const { receipt } = await new Contract(address, { client, account, abi }).send(
      'pay',
      addressOf(to),
      amount,
      note,
    )
    const { timestamp } = await client.getBlockHeaderByNumber(receipt.blockNumber)
    return { hash: receipt.transactionHash, timeMs: Number(timestamp) }
  }
  return { regulator, client, token: addressOf(address), china, treasury, trade, pay }
}
