// @module-tag system
/** A frozen token does not tell its decimals, so an audit must guess neither its amounts nor those of the asset that it backs. */
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { startDevNode } from '@bcos-ts/node'
import {
  createBackedAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
} from '@bcos-ts/privacy'
import {
  accountOf,
  Client,
  Contract,
  ContractLifeCycle,
  httpTransport,
  NativeContract,
} from '@bcos-ts/sdk'
import { compileText } from '@bcos-ts/solidity'
import { expect, it, onTestFinished } from 'vitest'

const SOURCE = `pragma solidity ^0.6.0;
contract Cash {
    uint8 public decimals = 2;
    mapping(address => uint256) public balanceOf;
    event Transfer(address indexed from, address indexed to, uint256 value);
    constructor() public { balanceOf[msg.sender] = 900; emit Transfer(address(0), msg.sender, 900); }
    function allowance(address, address) public pure returns (uint256) { return 900; }
    function approve(address, uint256) public pure returns (bool) { return true; }
    function transferFrom(address from, address to, uint256 value) public returns (bool) {
        balanceOf[from] -= value;
        balanceOf[to] += value;
        emit Transfer(from, to, value);
        return true;
    }
}`

it.for([
  ['national cryptography', { isGuomi: true, extensions: ['hidden_settlement'] }],
  ['a closed group', { extensions: ['closed_group', 'hidden_settlement'] }],
] as const)('lists the payments of a frozen token as unknown, with %s', async ([, init]) => {
  const node = await startDevNode(init)
  const client = new Client({ transport: httpTransport({ url: node.url }) })
  onTestFinished(async () => {
    await client.close()
    await node.stop()
  })
  const suite = await client.suite()
  const user = { client, account: accountOf(node.accounts[0]!.secretKey, suite) }
  const { abi, code } = compileText(SOURCE, 'Cash', suite.name)
  const token = (await Contract.deploy({ ...user, abi }, code, [])).address0x
  const contract = new NativeContract(user, HIDDEN_ASSET_ADDRESS)
  await createBackedAsset(contract, 'cash', { token, unit: 1n })
  const wallet = new HiddenWallet({ contract, asset: 'cash', viewingKey: createViewingKey() })
  await wallet.open()
  await wallet.deposit(token, 250n)
  const amounts = async (...options: readonly string[]): Promise<readonly string[]> => {
    const { out } = await bcosTs(['index', 'payments', '--url', node.url, '--json', ...options])
    const rows: Record<string, string>[] = out
      .trim()
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line))
    return rows
      .filter((row) => /^(?:900|250)$/.test(row['smallest_units'] ?? ''))
      .map((row) => `${row['smallest_units']} ${row['amount']}`)
  }
  await expect.poll(() => amounts()).toEqual(['900 9', '250 2.5', '250 2.5'])

  await new ContractLifeCycle(user).freeze(token)
  const unknown = ['900 unknown', '250 unknown', '250 unknown']
  expect(await amounts()).toEqual(unknown)
  expect(await amounts('--max', '10')).toEqual(unknown)
})
