/** An application that pays in batches, and keeps its own books from the receipts. */
import { concatBytes, to0x } from '@bcos-ts/common'
import { standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import type { Transaction } from '@bcos-ts/protocol'
import { encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { type Client, DagTransfer, generateAccount, NativeAddress } from '@bcos-ts/sdk'
import { SeededRandom } from '../../test/consensus/chaos/seeded-random.ts'

const USERS = Array.from({ length: 20 }, (_, index) => `user${index}`)
const MONEY = 10n ** 15n
/** Large, so that a lost and a doubled payment do not cancel out. */
const AMOUNT_MAX = 1_000_000
const SELECTOR = selectorOf('userTransfer(string,string,uint256)', standardSuite)

interface Payment {
  readonly from: string
  readonly to: string
  readonly amount: bigint
  readonly transaction: Transaction
}

export class Payments {
  readonly acknowledged = new Set<string>()
  readonly #books = new Map(USERS.map((user) => [user, MONEY]))
  readonly #account = generateAccount(standardSuite)
  readonly #draw = new SeededRandom(1, 'payments')
  readonly #survivor: Client
  #open: readonly Payment[] = []

  /** `survivor` asks the node that is never killed. */
  constructor(survivor: Client) {
    this.#survivor = survivor
  }

  async openAccounts(): Promise<void> {
    const bank = new DagTransfer({ client: this.#survivor, account: this.#account })
    await Promise.all(USERS.map((user) => bank.userAdd(user, MONEY)))
  }

  /** The node may be dead: {@link settle} sends again what it has lost. */
  async send(client: Client, count: number): Promise<void> {
    this.#open = await Promise.all(Array.from({ length: count }, () => this.#sign()))
    await Promise.allSettled(
      this.#open.map(({ transaction }) =>
        client.request('sendRawTransaction', to0x(transaction.raw)),
      ),
    )
  }

  async settle(): Promise<void> {
    await Promise.all(
      this.#open.map(async ({ from, to, amount, transaction: { hash, raw } }) => {
        const known = await this.#survivor.getTransactionReceipt(to0x(hash)).catch(() => undefined)
        await this.#survivor.requireSuccess(known ?? (await this.#survivor.resend(raw)))
        this.acknowledged.add(to0x(hash))
        this.#books.set(from, this.#books.get(from)! - amount)
        this.#books.set(to, this.#books.get(to)! + amount)
      }),
    )
  }

  /** Nodes have equal blocks, each payment is in one of them, and all balances are those of the books. */
  async complaints(clients: readonly Client[], height: number): Promise<string[]> {
    const complaints: string[] = []
    const missing = new Set(this.acknowledged)
    for (let number = 1; number <= height; number++) {
      const blocks = await Promise.all(clients.map((client) => client.getBlockByNumber(number)))
      const contents = blocks.map(({ hash, transactions }) => [hash, ...transactions].join())
      if (new Set(contents).size > 1) complaints.push(`block ${number} differs between nodes`)
      for (const hash of blocks[0]!.transactions) {
        if (this.acknowledged.has(hash) && !missing.delete(hash))
          complaints.push(`${hash} ran twice`)
      }
    }
    if (missing.size > 0) complaints.push(`${missing.size} acknowledged payments are in no block`)
    for (const [index, client] of clients.entries()) {
      const bank = new DagTransfer({ client, account: this.#account })
      for (const [user, expected] of this.#books) {
        const balance = await bank.userBalance(user)
        if (balance !== expected)
          complaints.push(`node${index}: ${user} has ${balance}, not ${expected}`)
      }
    }
    return complaints
  }

  async #sign(): Promise<Payment> {
    const [from = '', to = ''] = this.#draw.some(USERS, 2)
    const amount = BigInt(1 + this.#draw.below(AMOUNT_MAX))
    const data = concatBytes(
      SELECTOR,
      encodeAbi(['string', 'string', 'uint256'], [from, to, amount]),
    )
    const transaction = await this.#survivor.sign(this.#account, {
      to: NativeAddress.dagTransfer,
      data,
    })
    return { from, to, amount, transaction }
  }
}
