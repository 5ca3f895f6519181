// A payment in one group releases goods in another. If the goods are not released, the buyer gets the money back.
import { readFileSync } from 'node:fs'
import { startDevNode } from '@bcos-ts/node'
import { compiledContract, connectChains, Relay } from '@bcos-ts/relay'
import { accountOf, Client, Contract, GroupManagement, httpTransport } from '@bcos-ts/sdk'
import { compileContract } from '@bcos-ts/solidity'

// One node with two groups. Payments are in group 1, goods in group 2.
const node = await startDevNode()
const payments = new Client({ transport: httpTransport({ url: node.url }) })
const groups = new GroupManagement(payments)
const { timestamp } = await payments.getBlockByNumber(0)
await groups.generateGroup(2, { sealers: await payments.getSealerList(), timestamp })
await groups.startGroup(2)
const goods = payments.group(2)

const suite = await payments.suite()
const accountAt = (index: number) => accountOf(node.accounts[index]!.secretKey, suite)
const [seller, buyer, carrier] = [accountAt(0), accountAt(1), accountAt(2)]

// Each group verifies the other one in a contract. The relay only carries the messages. Its account has deployed
// nothing, because receivers run with its permissions.
const [here, there] = await connectChains(
  { name: 'payments', client: payments, account: carrier, deployer: seller },
  { name: 'goods', client: goods, account: carrier, deployer: seller },
)
const end = new AbortController()
const relay = new Relay({ chains: [here, there], pollMs: 50 }).run(end.signal)

const source = readFileSync(new URL('./Trade.sol', import.meta.url), 'utf8')
const sources = new Map([['Trade.sol', source]])
const [money, till, warehouse] = [
  await compiledContract('Token'),
  compileContract({ sources, main: 'Trade.sol', contract: 'Till' }),
  compileContract({ sources, main: 'Trade.sol', contract: 'Warehouse' }),
]
const account = seller
const token = await Contract.deploy({ client: payments, account, abi: money.abi }, money.code, [
  'Coin',
  1000,
])
const shop = await Contract.deploy({ client: payments, account, abi: till.abi }, till.code, [
  here.messenger,
  here.channel,
  token.address,
])
const store = await Contract.deploy(
  { client: goods, account, abi: warehouse.abi },
  warehouse.code,
  [there.messenger, there.channel],
)
await shop.send('setPeer', store.address)
await store.send('setPeer', shop.address)
await token.send('transfer', buyer.address, 600)

/** Pays, and waits until the till has passed the money on or returned it. */
async function buy(item: number, amount: number): Promise<void> {
  await token.as(buyer).send('approve', shop.address, amount)
  await shop.as(buyer).send('buy', item, amount)
  console.log(`the buyer has paid ${amount} for item ${item}; the till holds the money`)
  while ((await token.call('balanceOf', shop.address))[0] !== 0n) {
    await new Promise((resolve) => setTimeout(resolve, 50))
  }
  const [owner] = await store.call('ownerOf', item)
  const [left] = await token.call('balanceOf', buyer.address)
  const isSold = owner === buyer.address0x
  console.log(`item ${item} is ${isSold ? '' : 'not '}released; the buyer has ${String(left)} left`)
}

await buy(7, 250)
await buy(8, 250) // there is no such item

end.abort()
await relay
await node.stop()
