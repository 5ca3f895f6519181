// A supplier sends an invoice to its buyer, and sells the receivable to a bank for hidden deposit money.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { privateKeyFromPem } from '@bcos-ts/crypto/key-file'
import {
  createBackedAsset,
  createViewingKey,
  HiddenWallet,
  publicViewingKey,
  reportHiddenAsset,
} from '@bcos-ts/privacy'
import { compiledContract } from '@bcos-ts/relay'
import { addressOf, Contract } from '@bcos-ts/sdk'
import { compileContract, INCLUDED_FOLDER, sourcesOfFile } from '@bcos-ts/solidity'
import { catchUp, connect, connectWriter, type Party, until } from './alliance.ts'

const INVOICE = 'Invoice 7731: 1,200 battery packs for 4830000000 fen, due in 90 days'
const [DEPOSIT, PRICE] = [9_000_000_000n, 4_731_864_257n]
const asset = 'deposits'

/** Returns the contract as each party reaches it: through its own node, with its own account. */
async function deploy(party: Party, template: string): Promise<(user: Party) => Contract> {
  const sources = await sourcesOfFile(join(INCLUDED_FOLDER, `${template}.sol`), INCLUDED_FOLDER)
  const { abi, code } = compileContract({ ...sources, suite: party.account.suite.name })
  const { address } = await Contract.deploy({ ...party, abi }, code, [])
  return (user) => new Contract(address, { ...user, abi })
}

/** The wallet reveals its payments to no other auditor than the regulator. */
async function openWallet({ hidden: contract }: Party) {
  const keys = { viewingKey: createViewingKey(), auditor: publicViewingKey(auditor.secretKey) }
  const wallet = new HiddenWallet({ contract, asset, ...keys })
  await wallet.open()
  return wallet
}

const [bank, supplier, buyer, rival, regulator] = await Promise.all([
  connectWriter('bank-a'),
  connectWriter('supplier'),
  connectWriter('buyer'),
  connect('bank-b'),
  connect('regulator'),
])

// The bank hides a round sum of its deposit token. The group requires the regulator's public key as auditor.
const auditor = privateKeyFromPem(readFileSync('regulator/keys/viewing.pem', 'utf8'))
const { abi, code } = await compiledContract('Token', bank.account.suite.name)
const { address: token } = await Contract.deploy({ ...bank, abi }, code, ['Deposits', DEPOSIT])
await createBackedAsset(bank.hidden, asset, { token, auditor: publicViewingKey(auditor.secretKey) })
const money = await openWallet(bank)
await money.deposit(token, DEPOSIT)
await money.collect()
const [receivablesOf, saleOf] = [
  await deploy(bank, 'Receivables'),
  await deploy(bank, 'HiddenNftSale'),
]
const [receivables, sale] = [receivablesOf(bank), saleOf(bank)]

// The supplier names only the buyer. The chain adds the regulator.
await catchUp(supplier, bank)
const income = await openWallet(supplier)
const to = [(await buyer.documents.member())!]
const { id } = await supplier.documents.send({ name: 'invoice-7731.txt', content: INVOICE, to })
await receivablesOf(supplier).send('issue', addressOf(buyer.account), id)
await receivablesOf(supplier).send('approve', sale.address, 1)
await until('the invoice has arrived', async () =>
  (await supplier.documents.get(id)).recipients.every(({ status }) => status === 'received'),
)
await catchUp(buyer, supplier)
await receivablesOf(buyer).send('confirm', 1)

// The bank locks the price for one call. That call moves the money and the receivable together.
const delivery = {
  contract: sale.address,
  signature: 'sell(bytes32,address,uint256)',
  values: [receivables.address, 1],
}
const terms = { amount: PRICE, delivery }
await catchUp(bank, buyer)
const { timestamp } = await bank.client.getBlockHeaderByNumber(await bank.client.getBlockNumber())
const offer = await money.offer({
  ...terms,
  to: addressOf(supplier.account),
  expiresAt: Number(timestamp) + 3_600_000,
})
await catchUp(supplier, bank)
await income.take(offer.id, terms)
const [owner] = await receivablesOf(supplier).call('ownerOf', 1)
console.log('The bank owns the receivable:', owner === addressOf(bank.account))
console.log(`The supplier has got ${(await income.balance()).pending} fen.`)

for (const [name, party, viewingKey] of [
  ['The regulator', regulator, auditor.secretKey],
  ['The other bank', rival, createViewingKey()],
] as const) {
  await catchUp(party, supplier)
  const invoice = await party.documents.read(id).then(
    ({ content }) => new TextDecoder().decode(content),
    (error: Error) => error.message,
  )
  const { events } = await reportHiddenAsset(party.hidden, { asset, viewingKey })
  const price = events.find(({ kind }) => kind === 'settlement')!.amount
  console.log(`${name} sees\n  invoice: ${invoice}\n  price: ${price ?? 'hidden'}`)
}
