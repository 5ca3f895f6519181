/**
 * A hidden asset in one group, with the wallets of `alice` and `bob`.
 * @module
 */
import { isBcosError } from '@bcos-ts/common'
import {
  createHiddenAsset,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  createViewingKey,
  publicViewingKey,
  TransferProofs,
} from '@bcos-ts/privacy'
import { NativeContract, type NativeResult } from '@bcos-ts/sdk'
import { auditAmounts } from './bank-run.ts'
import type { Books } from './books.ts'
import type { Clients } from './clients.ts'
import type { Report } from './findings.ts'
import { NOWHERE } from './model.ts'
import type { Network } from './network.ts'
import type { Action } from './plan.ts'
import { prepareOrder } from './tampering.ts'

const ASSET = 'cny'
const OWNERS = ['alice', 'bob'] as const
const ISSUED = 1_000_000n
const proofs = new TransferProofs()

type Owner = (typeof OWNERS)[number]

export class HiddenAsset {
  readonly #books: Books
  readonly #network: Network
  readonly #viewingKeys = { alice: createViewingKey(), bob: createViewingKey() }
  readonly #auditorKey = createViewingKey()

  constructor(books: Books, network: Network) {
    this.#books = books
    this.#network = network
  }

  async create(): Promise<void> {
    const { group, model } = this.#books
    const bank = this.#contractOf('bank')
    await createHiddenAsset(bank, ASSET, publicViewingKey(this.#auditorKey))
    await Promise.all(OWNERS.map((owner) => this.#walletOf(owner).open()))
    await Promise.all(
      OWNERS.map(async (to) => {
        const { receipt } = await issueHiddenAsset(bank, ASSET, {
          to: group.address(to),
          amount: ISSUED,
        })
        const place = { transaction: receipt.transactionHash, block: receipt.blockNumber }
        model.pay(place, { asset: 'hidden', from: NOWHERE, to, amount: ISSUED })
        await this.#walletOf(to).collect()
      }),
    )
  }

  /** The wallet makes the proofs. Each transaction is an order like any other. */
  async pay(
    step: Action & { readonly kind: 'payHidden' },
    clients: Clients,
    report: Report,
  ): Promise<void> {
    const { group } = this.#books
    const { by, amount, links = 1 } = step
    const to = by === 'alice' ? 'bob' : 'alice'
    const native = this.#contractOf(by)
    const contract: HiddenAssetContract = {
      account: native.account,
      read: (call) => native.read(call),
      write: (call) =>
        prepareOrder(
          { books: this.#books, clients, report },
          step,
          HIDDEN_ASSET_ADDRESS,
          call,
        ).send({ do: 'payHidden', from: by, to, amount }),
    }
    try {
      const wallet = this.#walletOn(contract, by)
      await Promise.all(
        Array.from({ length: links }, () => wallet.pay(group.address(to), BigInt(amount))),
      )
    } catch (error) {
      // The amount exceeds the balance.
      if (!isBcosError(error) || BigInt(amount) < ISSUED) throw error
    }
  }

  /** Each owner withdraws all that it has. */
  async redeem(report: Report): Promise<void> {
    const { model } = this.#books
    for (const from of OWNERS) {
      const [wallet, amount] = [this.#walletOf(from), model.balance('hidden', from)]
      try {
        await wallet.collect()
        const { receipt } = await wallet.withdraw(amount)
        const place = { transaction: receipt.transactionHash, block: receipt.blockNumber }
        model.pay(place, { asset: 'hidden', from, to: NOWHERE, amount })
      } catch (error) {
        if (!isBcosError(error)) throw error
        report('access', 'an owner cannot withdraw its hidden money', error.message)
      }
    }
  }

  async check(report: Report): Promise<void> {
    const audited = { asset: 'hidden', name: ASSET, viewingKey: this.#auditorKey } as const
    await auditAmounts({ books: this.#books, report }, this.#contractOf('bank'), audited)
    for (const owner of OWNERS) {
      const { available, pending } = await this.#walletOf(owner).balance()
      const excess = available + pending - this.#books.model.balance('hidden', owner)
      if (excess !== 0n)
        report('balances', 'a hidden balance differs from the model', `${owner} has ${excess} more`)
    }
  }

  #contractOf(name: Owner | 'bank'): NativeContract {
    const user = { client: this.#books.group.client, account: this.#network.account(name) }
    return new NativeContract(user, HIDDEN_ASSET_ADDRESS)
  }

  #walletOf(owner: Owner): HiddenWallet<NativeResult> {
    return this.#walletOn(this.#contractOf(owner), owner)
  }

  #walletOn<TResult>(contract: HiddenAssetContract<TResult>, owner: Owner): HiddenWallet<TResult> {
    return new HiddenWallet({
      contract,
      asset: ASSET,
      viewingKey: this.#viewingKeys[owner],
      proofs,
      hasQueue: true,
    })
  }
}
