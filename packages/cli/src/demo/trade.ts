/**
 * Finances and repays an invoice through the services of the members, and leaves two more for the visitor.
 * @module
 */
import { Readable } from 'node:stream'
import { text as textOf } from 'node:stream/consumers'
import { systemClock, systemRandom, toHex, utf8 } from '@bcos-ts/common'
import { serviceInitOf } from '@bcos-ts/provision/internal/organisation'
import {
  type Kind,
  LOCAL_ACTOR,
  moneyText,
  type Operation,
  type Requests,
  ServiceClient,
  ServiceGateway,
} from '@bcos-ts/service/internal'
import { UsageError } from '@bcos-ts/shell/internal'
import { GROUP as group, type LocalAlliance, type MemberName } from './local-alliance.ts'

const asset = 'cny'
const ISSUED = '90000000.00'
const OFFER_MINUTES = 28 * 24 * 60
const DEPOSITED = '70000000.00'
const REDEEMED = '40000000.00'
const TERM_MS = 90 * 86_400_000
const FIRST_NUMBER = 7731
const INVOICES = {
  financed: { goods: '1,200 battery packs', amount: '48300000.00', price: '47318642.57' },
  offered: { goods: '300 inverters', amount: '12600000.00', price: '12348000.00' },
  open: { goods: '80 km of cable', amount: '2150000.00' },
} as const

export class Trade {
  readonly #alliance: LocalAlliance
  readonly #clients = new Map<MemberName, ServiceClient>()
  /** A random id for the idempotency keys that belong to this run. Only the first run of a folder creates the asset. */
  readonly #run = toHex(systemRandom.bytes(16))
  #isClosed = false

  constructor(alliance: LocalAlliance) {
    this.#alliance = alliance
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([...this.#clients.values()].map(({ gateway }) => gateway.close()))
  }

  async finance(say: (line: string) => void): Promise<void> {
    const [run, invoice] = [this.#run, INVOICES.financed]
    await this.#write('bank-a', 'createAsset', { name: asset, decimals: 2 }, 'asset')
    const issuing = async (): Promise<void> => {
      await this.#write('bank-a', 'issue', { asset, amount: ISSUED }, `issue-${run}`)
      say(`bank-a has issued ${moneyText(ISSUED, asset)}, whose payments are hidden.`)
    }
    const [receivable] = await Promise.all([this.#invoice(invoice, run, say), issuing()])
    const terms = { receivable, amount: invoice.price, asset }
    await this.#offer(terms, run)
    say(`bank-a has offered ${moneyText(invoice.price, asset)} for it, and locked that money.`)
    await this.#alliance.retry('bank-b sees the offer', async () => {
      const { items } = await this.#client('bank-b').call('listOffers', { group })
      return items.some((one) => one.receivable?.number === receivable)
    })
    const { transaction } = await this.#write('bank-b', 'acceptOffer', terms, `sale-${run}`)
    say('bank-b has accepted. One transaction has moved both the money and the receivable.')
    for (const name of ['authority', 'bank-c'] as const) {
      const { amount } = await this.#alliance.retry(`${name} sees the sale`, async () => {
        const { items } = await this.#client(name).call('listPayments', { group, transaction })
        return items[0]
      })
      say(`${name} sees that bank-a has paid bank-b ${moneyText(amount, asset)}.`)
    }
    say(`authority reads the invoice: ${await this.#read('authority', receivable)}`)
    await this.#closeBooks(receivable, say)
  }

  async #closeBooks(receivable: number, say: (line: string) => void): Promise<void> {
    const [run, owed] = [this.#run, moneyText(INVOICES.financed.amount, asset)]
    await this.#write(
      'bank-a',
      'issue',
      { asset, amount: DEPOSITED, to: 'bank-c' },
      `deposit-${run}`,
    )
    say(`bank-a has issued ${moneyText(DEPOSITED, asset)} to bank-c.`)
    await this.#write('bank-c', 'repayReceivable', { receivable }, `repayment-${run}`)
    say(`bank-c has repaid ${owed}. One transaction has paid bank-a and ended the claim.`)
    await this.#write('bank-b', 'redeem', { asset, amount: REDEEMED }, `redemption-${run}`)
    say(`bank-b has redeemed ${moneyText(REDEEMED, asset)} at bank-a, which lowers the supply.`)
    const { opening, movements, closing } = await this.#alliance.retry(
      'bank-c has its statement',
      () => this.#client('bank-c').call('getStatement', { group, asset }),
    )
    const line = (name: string, amount: string): void =>
      say(`  ${name.padEnd(32)}${moneyText(amount, asset).padStart(20)}`)
    say('The statement of bank-c for this month:')
    line('opening balance', opening.balance)
    for (const { kind, party, amount, change } of movements.filter(
      (one) => Number(one.change) !== 0,
    ))
      line(party ? `${kind} ${change.startsWith('-') ? 'to' : 'from'} ${party.name}` : kind, amount)
    line('closing balance', closing.balance)
  }

  /** Creates two more invoices for the visitor. Resolves with the numbers of a receivable that has an offer, and of one that has none. */
  async leaveWork(): Promise<readonly [offered: number, open: number]> {
    const { offered, open } = INVOICES
    const receivable = await this.#invoice(offered, `offered-${this.#run}`, () => {})
    const terms = { receivable, amount: offered.price, asset }
    const [other] = await Promise.all([
      this.#invoice(open, `open-${this.#run}`, () => {}),
      this.#offer(terms, `offered-${this.#run}`),
    ])
    return [receivable, other]
  }

  /** Issues an invoice, and lets the debtor confirm it. Resolves with the number of the receivable. */
  async #invoice(
    { goods, amount }: { readonly goods: string; readonly amount: string },
    id: string,
    say: (line: string) => void,
  ): Promise<number> {
    // A debtor confirms each invoice number only once, so a later run in this folder continues the numbers of the earlier ones.
    const { items } = await this.#alliance.retry('bank-b lists its invoices', () =>
      this.#client('bank-b').call('listReceivables', { group, limit: 1 }),
    )
    const number = String(FIRST_NUMBER + (items[0]?.number ?? 0))
    const dueDate = new Date(systemClock.nowMs() + TERM_MS).toISOString().slice(0, 10)
    const name = `invoice-${number}.txt`
    const content = utf8(
      `Invoice ${number}: ${goods} for ${moneyText(amount, 'yuan')}, due in 90 days\n`,
    )
    const sent = await this.#write(
      'bank-b',
      'sendDocument',
      { name, to: 'bank-a,bank-c', content },
      `document-${id}`,
    )
    const claim = {
      document: sent.result?.document ?? '',
      debtor: 'bank-c',
      invoiceNumber: number,
      amount,
      asset,
      dueDate,
    }
    const { result } = await this.#write('bank-b', 'createReceivable', claim, `claim-${id}`)
    const receivable = result?.receivable ?? 0
    say(`bank-b has sent ${name} to bank-c. Receivable ${receivable} is the claim to its payment.`)
    await this.#write(
      'bank-c',
      'confirmReceivable',
      { receivable, amount, asset },
      `confirmation-${id}`,
    )
    say('bank-c has confirmed the debt.')
    return receivable
  }

  async #offer(terms: Requests['makeOffer'], id: string): Promise<void> {
    await this.#write('bank-a', 'makeOffer', { ...terms, minutes: OFFER_MINUTES }, `offer-${id}`)
  }

  #read(name: MemberName, receivable: number): Promise<string> {
    return this.#alliance.retry(`${name} has the invoice`, async () => {
      const client = this.#client(name)
      const { document } = await client.call('getReceivable', { group, receivable })
      return (await textOf((await client.readDocument({ group, document })).pieces())).trim()
    })
  }

  /** Sends a write to a member's service, and repeats it until the member's node has the steps before it. The idempotency key makes that safe. */
  #write<TKind extends Kind>(
    name: MemberName,
    kind: TKind,
    request: Requests[TKind] & { readonly content?: Uint8Array },
    id: string,
  ): Promise<Operation> {
    const { content } = request
    const input: Requests[Kind] = Object.assign({}, request, { content: undefined })
    return this.#alliance.retry(`${name} has done ${kind}`, async () => {
      const client = this.#client(name)
      const upload = content && (await client.gateway.storeUpload(Readable.from([content]), 0))
      const options = { key: `demo-${id}`, ...(upload && { upload }) }
      const operation = await client.call<Kind>(
        kind,
        { group, ...input, retry: true, wait: 2 },
        options,
      )
      return operation.state === 'succeeded' && operation
    })
  }

  #client(name: MemberName): ServiceClient {
    const known = this.#clients.get(name)
    if (known !== undefined) return known
    const folder = this.#alliance.folderOf(name)
    const init = this.#isClosed ? undefined : serviceInitOf(folder)
    if (init === undefined) throw new UsageError(folder, 'it has no service')
    const client = new ServiceClient(new ServiceGateway(init, { hasThread: false }), LOCAL_ACTOR)
    this.#clients.set(name, client)
    return client
  }
}
