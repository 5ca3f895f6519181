/** The development chain has no documents, so tests create the invoices of `seller` to `buyer` in the contracts. */
import type { Members } from '@bcos-ts/fixtures/service/members'
import { Connection } from '../src/chain/connection.ts'
import { ensureShared } from '../src/chain/shipped.ts'
import { claimCount } from '../src/invoices/claims.ts'
import { keptKey, sealTerms } from '../src/invoices/sealed-terms.ts'

export type ChainInvoices = Awaited<ReturnType<typeof chainInvoices>>

async function onChain(members: Members, name: string) {
  const connection = new Connection(members.initOf(name), 'http')
  const own = await connection.group(1)
  return { connection, own, account: await own.writer('main') }
}

export async function chainInvoices(members: Members) {
  const seller = await onChain(members, 'seller')
  const buyer = await onChain(members, 'buyer')
  const bank = await onChain(members, 'bank')
  await ensureShared(seller.own, 'Receivables', seller.account)
  const book = await ensureShared(seller.own, 'InvoiceBook', seller.account)
  const send = ({ own, account }: typeof seller, signature: string, values: unknown[]) =>
    own.contract(account, book).write({ signature, values: Object(values) })

  const move = (from: typeof seller, to: typeof seller, receivable: number) =>
    send(from, 'transferFrom(address,address,uint256)', [
      from.account.address,
      to.account.address,
      receivable,
    ])

  /** The buyer can read the terms of an unconfirmed invoice, as with its document. */
  async function create(invoiceNumber: string, units: bigint, assetId: string, confirms: boolean) {
    const terms = { invoiceNumber, dueDate: '2027-03-31', units, assetId }
    const { debt, sealed, key } = sealTerms(seller.own, terms, '11'.repeat(32))
    const values = [new Uint8Array(32), debt, sealed, (await keptKey(seller.own, key)).handed]
    const debtor = buyer.account.address
    await send(seller, 'issue(address,bytes32,bytes32,bytes,bytes)', [debtor, ...values])
    const receivable = await claimCount(seller.own)
    const { handed } = await keptKey(buyer.own, key)
    await (confirms
      ? send(buyer, 'confirm(uint256,bytes)', [receivable, handed])
      : send(seller, 'share(uint256,address,bytes)', [receivable, debtor, handed]))
    return receivable
  }

  return {
    seller,
    confirmed: (number: string, units: bigint, asset: string) => create(number, units, asset, true),
    unconfirmed: (number: string, units: bigint, asset: string) =>
      create(number, units, asset, false),
    /** Confirms past the service, as releases did that took parts for a confirmed invoice. */
    confirm: (receivable: number) =>
      send(buyer, 'confirm(uint256,bytes)', [receivable, new Uint8Array()]),
    sell: (receivable: number) => move(seller, bank, receivable),
    sellBack: (receivable: number) => move(bank, seller, receivable),
    close: () => Promise.all([seller, buyer, bank].map(({ connection }) => connection.close())),
  }
}
