/**
 * Writes the fixture of `stored-invoices.test.ts`. It needs the sources of 0.5.0, which took parts for a confirmed invoice:
 * node --conditions=@bcos-ts/source test/record-invoices.ts FILE
 */
import { rmSync, writeFileSync } from 'node:fs'
import {
  extensionsOf,
  extensionsOfNewGroup,
  genesisKeysOf,
} from '@bcos-ts/protocol/internal/groups'
import { ServiceClient } from '../src/internal.ts'
import { chainInvoices } from './chain-invoices.ts'
import { GROUP as group } from './members.ts'
import { packed, PEOPLE, start } from './stored-members.ts'
import { write } from './support.ts'

const extensions = genesisKeysOf(extensionsOfNewGroup(extensionsOf({ hasHiddenSettlement: true })))
const accounts = { bank: [], buyer: [], seller: [] }
const { members, folder, node } = await start({ extensions, accounts, files: {} })
const [bank, buyer, seller] = [members.open('bank'), members.open('buyer'), members.open('seller')]
let token = ''
for (const one of [bank, buyer, seller]) await write(one, 'openAccount', { name: 'main' })
for (const name of ['cny', 'eur']) {
  const asset = { name, decimals: 0, isPublic: name === 'eur' }
  token = (await write(bank, 'createAsset', asset)).result!.address!
  for (const one of [bank, buyer, seller])
    await write(one, 'openAccount', { name: 'main', asset: name })
  await write(bank, 'issue', { asset: name, amount: '100000', to: 'buyer' })
}

const chain = await chainInvoices(members)
await chain.confirmed('INV-7001', 1000n, 'hidden:cny')
await chain.confirmed('INV-7002', 2000n, token)
await chain.unconfirmed('INV-7003', 3000n, token)
await chain.confirmed('INV-7004', 4000n, token)
await write(seller, 'shareReceivable', { receivable: 4, to: 'bank' })
await chain.sell(4)
await chain.confirmed('INV-7005', 5000n, token)
for (const receivable of [1, 2, 3, 4, 5]) await buyer.call('getReceivable', { group, receivable })

const ann = new ServiceClient(buyer.gateway, PEOPLE[0]!)
const pay = (key: string, amount: string, asset: string, invoiceNumber?: string) =>
  write(ann, 'pay', { to: 'seller', amount, asset, invoiceNumber }, key)
await pay('hidden-part', '400', 'cny', 'INV-7001')
await pay('public-part', '500', 'eur', 'INV-7002')
await pay('unconfirmed-part', '600', 'eur', 'INV-7003')
await pay('sold-part', '700', 'eur', 'INV-7004')
await pay('prepayment', '90', 'eur', 'INV-7009')

const rule = { group, people: ['ann', 'bo'], limits: [] }
await buyer.call('setApprovalRule', rule, { key: 'rule', knownActors: PEOPLE })
await pay('plain', '150', 'eur')
await pay('part-of-confirmed', '250', 'cny', 'INV-7001')
await pay('part-of-unconfirmed', '350', 'eur', 'INV-7003')
await pay('rest-of-sold', '3300', 'eur', 'INV-7004')
await pay('whole', '5000', 'eur', 'INV-7005')

await chain.close()
await Promise.all([bank, buyer, seller].map(({ gateway }) => gateway.close()))
await members.client.close()
await node.stop()
writeFileSync(process.argv[2]!, packed(folder, members, extensions), { flag: 'wx' })
rmSync(folder, { recursive: true })
