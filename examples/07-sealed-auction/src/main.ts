// An auction with sealed bids: each bid is a payment whose amount only the auctioneer and a notary can read.
import { startDevNode } from '@bcos-ts/node'
import {
  auditHiddenAsset,
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenRecord,
  HiddenWallet,
  issueHiddenAsset,
  publicViewingKey,
} from '@bcos-ts/privacy'
import { accountOf, Client, httpTransport, NativeContract } from '@bcos-ts/sdk'

const node = await startDevNode({ hasHiddenTransfers: true })
const client = new Client({ transport: httpTransport({ url: node.url }) })
const suite = await client.suite()
const [auctioneer, ...bidders] = node.accounts.slice(0, 4).map(({ secretKey }) => {
  const account = accountOf(secretKey, suite)
  const contract = new NativeContract({ client, account }, HIDDEN_ASSET_ADDRESS)
  const viewingKey = createViewingKey()
  return { contract, wallet: new HiddenWallet({ contract, asset: 'coin', viewingKey }) }
})

const notaryKey = createViewingKey()
await createHiddenAsset(auctioneer!.contract, 'coin', publicViewingKey(notaryKey))
await auctioneer!.wallet.open()
for (const { contract, wallet } of bidders) {
  await wallet.open()
  const to = contract.account.address
  await issueHiddenAsset(auctioneer!.contract, 'coin', { to, amount: 1000n })
  await wallet.collect()
}

// Bids. The money is on its way, so that no bidder can offer more than they have.
for (const [i, amount] of [310n, 450n, 275n].entries()) {
  await bidders[i]!.wallet.pay(auctioneer!.contract.account.address, amount)
}
const toBlock = await client.getBlockNumber()

// After the end, the auctioneer reads the bids, keeps the highest one and returns the others.
const bidsIn = (records: readonly HiddenRecord[]) =>
  records
    .filter(
      ({ kind, to }) => kind === 'payment' && to.endsWith(auctioneer!.contract.account.address),
    )
    .toSorted((a, b) => Number(b.amount! - a.amount!))
const [best, ...others] = bidsIn(await auctioneer!.wallet.history({ toBlock }))
await auctioneer!.wallet.collect()
for (const { from, amount } of others) await auctioneer!.wallet.pay(from, amount!)
console.log(`${best!.from} wins with`, best!.amount)

// The notary confirms the winner, and the losing bids stay secret.
const audit = { asset: 'coin', viewingKey: notaryKey, toBlock }
const [confirmed] = bidsIn(await auditHiddenAsset(auctioneer!.contract, audit))
console.log('The notary confirms:', confirmed!.from === best!.from)
await node.stop()
