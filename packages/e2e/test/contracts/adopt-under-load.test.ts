// @module-tag long
/** A busy chain with only `safe_rules` adopts `safe_rules_2`, and a node without data executes the blocks of both rules. */
import { execFile } from 'node:child_process'
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { compiled } from '@bcos-ts/fixtures/node/solidity'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { type Account, generateAccount } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'
import { COMMAND, startTestChain } from '../support/chain-kit.ts'
import { allReach, Load } from '../support/load.ts'

const STOCK = compiled(`pragma solidity ^0.6.0;
interface Entry { function set(string calldata, string calldata) external; }
interface Table { function newEntry() external returns (Entry); function insert(string calldata, Entry) external returns (int256); }
interface Factory {
  function createTable(string calldata, string calldata, string calldata) external returns (int256);
  function openTable(string calldata) external returns (Table);
}
contract Stock {
  constructor() public { Factory(address(0x1001)).createTable("stock", "item", "place"); }
  function put() public {
    Table table = Factory(address(0x1001)).openTable("stock");
    Entry entry = table.newEntry();
    entry.set("place", "shelf");
    require(table.insert("bolt", entry) == 1);
  }
}`).get('Stock')!

const run = (...args: string[]) => promisify(execFile)(process.execPath, [COMMAND, ...args])

it(
  'goes on writing while it adopts the rules, and a new node reaches the same block',
  async () => {
    const chain = await startTestChain({
      prepare: ({ nodes }) => {
        for (const { folder } of nodes) {
          const file = join(folder, 'conf', 'group.1.genesis')
          writeFileSync(file, readFileSync(file, 'utf8').replace('safe_rules_2=true', ''))
        }
      },
    })
    onTestFinished(() => chain.dispose())
    const [{ client, folder }, last] = [chain.nodes[0]!, chain.nodes[3]!]
    const [developer, user] = [generateAccount(chain.suite), generateAccount(chain.suite)]
    const deploy = async (by: Account) => (await client.send(by, { data: STOCK })).contractAddress
    const put = (to: string) => client.send(user, { to, data: selectorOf('put()', chain.suite) })
    const first = await deploy(developer)
    await expect(put(await deploy(developer))).rejects.toThrow('belongs to')
    expect((await run('doctor', folder)).stdout).toContain('lacks the extension safe_rules_2')

    const load = new Load(chain)
    const adoption = { isDone: false }
    const writes = (async () => {
      while (!adoption.isDone) await put(first)
    })()
    const adopted = await run('extension', 'adopt', chain.folder).finally(
      () => (adoption.isDone = true),
    )
    expect(adopted.stdout).toContain('has all protections')
    await writes
    const refusal = await deploy(developer).catch(String)
    const [grant = ''] = /grantUserTableManager stock 0x\w{40}/.exec(refusal) ?? []
    await run('console', folder, '-c', grant)
    for (const contract of [first, await deploy(developer)]) await put(contract)
    await run('extension', 'replace-owner', chain.folder)
    await load.stop()
    expect(load.delivered.size).toBeGreaterThan(0)

    await last.stop()
    rmSync(join(last.folder, 'data'), { recursive: true })
    last.start()
    const { blockNumber } = await put(first)
    await allReach(chain, blockNumber)
    expect(await last.client.getBlockHashByNumber(blockNumber)).toBe(
      await client.getBlockHashByNumber(blockNumber),
    )
    expect(await last.client.getOwner()).toBe(chain.owner()?.address0x)
  },
  10 * HANG_MS,
)
