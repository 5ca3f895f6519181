// Payments with hidden amounts, and a regulator who can read them.
import { startDevNode } from '@bcos-ts/node'
import {
  auditHiddenAsset,
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
} from '@bcos-ts/privacy'
import { accountOf, Client, httpTransport, NativeContract } from '@bcos-ts/sdk'

const node = await startDevNode({ hasHiddenTransfers: true })
const client = new Client({ transport: httpTransport({ url: node.url }) })
const suite = await client.suite()
const [bank, alice, bob] = node.accounts.map(({ secretKey }) => {
  const account = accountOf(secretKey, suite)
  return new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
})

// The bank issues euros, and the regulator gets a key that reads every payment.
const regulatorKey = createViewingKey()
await createHiddenAsset(bank!, 'euro', publicViewingKey(regulatorKey))
const wallets = [alice!, bob!].map(
  (contract) => new HiddenWallet({ contract, asset: 'euro', viewingKey: createViewingKey() }),
)
const [ofAlice, ofBob] = wallets
for (const wallet of wallets) await wallet.open()
await issueHiddenAsset(bank!, 'euro', { to: alice!.account.address, amount: 1000n })
await ofAlice!.collect()

await ofAlice!.pay(bob!.account.address, 250n)
console.log('Alice has', await ofAlice!.balance())
console.log('Bob has', await ofBob!.balance())

// Everyone sees the records of the asset. Without a key, those of payments contain no amount.
const read = async (viewingKey: Uint8Array) => {
  const records = await auditHiddenAsset(bank!, { asset: 'euro', viewingKey })
  return records.find(({ kind }) => kind === 'payment')?.amount
}
console.log('The regulator reads', await read(regulatorKey))
console.log('Others read', await read(createViewingKey()))
await node.stop()
