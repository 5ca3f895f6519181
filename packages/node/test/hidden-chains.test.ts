// @module-tag system
/** Payments that one wallet gets at the same time share blocks, and each is paid once whatever a leader does with them. */
import { BcosError } from '@bcos-ts/common'
import {
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
} from '@bcos-ts/privacy'
import type { Receipt, Transaction } from '@bcos-ts/protocol'
import { expect, it } from 'vitest'
import { partyOf, suites } from './closed-chain.ts'
import { HiddenGroup } from './hidden-group.ts'

const [payer, shop] = [partyOf(1, suites.standard), partyOf(2, suites.standard)]
const ones = (count: number): readonly number[] => Array.from({ length: count }, () => 1)

type Leader = (
  sent: Transaction[],
  block: number,
  group: HiddenGroup,
) => Transaction[] | Promise<Transaction[]>

/** Both accounts have 100. The leader makes a block of what was sent together. The outcome of what it omits is unknown. */
async function start(lead: Leader = (sent) => sent) {
  const group = await HiddenGroup.open({ sealers: [payer], isOpen: true })
  await group.fund(payer, 'cny', payer, shop)
  const pool: Transaction[] = []
  const sizes: number[] = []
  let mined: Promise<ReadonlyMap<Transaction, Receipt | undefined>>
  const mine = async () => {
    sizes.push(pool.length)
    const block = await lead(pool.splice(0), sizes.length, group)
    const receipts = await group.chain.mine(block)
    return new Map(block.map((one, at) => [one, receipts[at]]))
  }
  const write: HiddenAssetContract['write'] = async ({ signature, values }) => {
    const signed = group.chain.transaction(payer, [HIDDEN_ASSET_ADDRESS, signature, ...values])
    if (pool.push(signed) === 1) mined = new Promise(setImmediate).then(mine)
    const receipt = (await mined).get(signed)
    if (receipt === undefined)
      throw new BcosError('SDK_RECEIPT_TIMEOUT', 'no receipt', {
        details: { isOutcomeUnknown: true },
      })
    if (receipt.status !== 0)
      throw new BcosError('SDK_TRANSACTION_FAILED', String(group.chain.resultOf(receipt)), {
        details: {},
      })
  }
  const contract = { ...group.client(payer), write }
  const wallet = new HiddenWallet({ contract, asset: 'cny', viewingKey: payer.keys.secretKey })
  const pay = (amounts: readonly number[]) =>
    Promise.all(
      amounts.map((amount) =>
        wallet.pay(shop.address, BigInt(amount)).then(
          () => 'paid',
          ({ code }: BcosError) => code,
        ),
      ),
    )
  return { group, wallet, pay, sizes, balance: () => group.wallet(payer).balance() }
}

it('fills blocks while the account receives money', async () => {
  const { pay, sizes, balance } = await start(async (sent, _, group) => {
    await group.wallet(shop).pay(payer.address, 5n)
    return sent
  })
  await pay(ones(19))
  expect(sizes).toEqual([16, 3])
  expect(await balance()).toEqual({ available: 81n, pending: 10n })
})

it('keeps the order, and refuses only the payment that the real balance does not cover', async () => {
  const { pay, wallet, balance } = await start()
  const [outcomes] = await Promise.all([pay([60, 30, 20, 0, 6]), wallet.withdraw(4n)])
  expect(outcomes).toEqual(['paid', 'paid', 'PRIVACY_INVALID_INPUT', 'paid', 'paid'])
  expect((await balance()).available).toBe(0n)
})

it('pays all with a linear number of transactions when each block is reversed', async () => {
  const { pay, sizes, balance } = await start((sent) => sent.toReversed())
  await pay(ones(8))
  expect(sizes).toEqual([8, 4, 2, 1, 2, 1, 2, 1])
  expect((await balance()).available).toBe(92n)
})

it('never signs an omitted link again, and lets it take effect later', async () => {
  let kept: Transaction[] = []
  const { pay, balance } = await start((sent, block) => {
    if (block === 1) kept = sent.splice(1, 1)
    return block === 2 ? [...kept, ...sent] : sent
  })
  expect(await pay([1, 2, 4, 8])).toEqual(['paid', 'SDK_RECEIPT_TIMEOUT', 'paid', 'paid'])
  expect((await balance()).available).toBe(85n)
})

it('sends no proof from ahead for a key that the receiver has replaced', async () => {
  const { pay, sizes, balance } = await start(async (sent, block, group) => {
    if (block > 1) return sent
    const mine = group.chain.mine.bind(group.chain)
    // The key changes after this block, and before the wallet has its receipts.
    group.chain.mine = async (all) => {
      group.chain.mine = mine
      const receipts = await mine(all)
      await group.wallet(shop).replaceKey(createViewingKey())
      return receipts
    }
    return sent
  })
  await pay(ones(18))
  expect(sizes).toEqual([16, 2])
  expect((await balance()).available).toBe(82n)
})

it('ends the waiting payments unsigned during an outage, and pays again afterwards', async () => {
  const { pay } = await start((sent, block) => (block > 2 ? sent : []))
  expect((await pay([1, 1, 500, 1, 1, 1, 1])).slice(-3)).toEqual([
    'SDK_RECEIPT_TIMEOUT',
    'PRIVACY_UNFINISHED',
    'PRIVACY_UNFINISHED',
  ])
  expect(await pay([1])).toEqual(['paid'])
})
