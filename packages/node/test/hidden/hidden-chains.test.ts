// @module-tag system
/** Payments that one wallet gets at the same time share blocks, and each is paid once whatever a leader does with them. */
import { BcosError } from '@bcos-ts/common'
import { partyOf, suites } from '@bcos-ts/fixtures/node/closed-chain'
import {
  createAuditorChange,
  createHiddenInvoice,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  replaceHiddenAuditor,
} from '@bcos-ts/privacy'
import type { Receipt, Transaction } from '@bcos-ts/protocol'
import { NativeAddress } from '@bcos-ts/protocol/abi'
import { describe, expect, it } from 'vitest'
import { HiddenGroup, REGULATOR_KEY } from './hidden-group.ts'

const [payer, shop] = [partyOf(1, suites.standard), partyOf(2, suites.standard)]
const ones = (count: number): readonly number[] => Array.from({ length: count }, () => 1)

type Leader = (
  sent: Transaction[],
  block: number,
  group: HiddenGroup,
) => Transaction[] | Promise<Transaction[]>

const invalidProof = (hash: string) =>
  new BcosError('SDK_TRANSACTION_FAILED', 'the proof is invalid', { details: { hash } })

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
  const wallet = new HiddenWallet({
    contract,
    asset: 'cny',
    viewingKey: payer.keys.secretKey,
    hasQueue: true,
  })
  const pay = (amounts: readonly number[]) =>
    Promise.all(
      amounts.map((amount) =>
        wallet.pay(shop.address, BigInt(amount)).then(
          () => 'paid',
          ({ code }: BcosError) => code,
        ),
      ),
    )
  /** The change happens after the first two links of the next block. */
  const interrupt = (change: () => Promise<unknown>): void => {
    const mineAll = group.chain.mine.bind(group.chain)
    group.chain.mine = async (all) => {
      group.chain.mine = mineAll
      const first = await mineAll(all.slice(0, 2))
      await change()
      return [...first, ...(await mineAll(all.slice(2)))]
    }
  }
  return {
    group,
    contract,
    interrupt,
    wallet,
    pay,
    sizes,
    balance: () => group.wallet(payer).balance(),
  }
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

describe('a node that calls the first links failed', () => {
  const FALSE = 'PRIVACY_FALSE_RECEIPT'

  async function startLying(
    links: number,
    lead?: Leader,
    meanwhile?: (group: HiddenGroup) => Promise<unknown>,
  ) {
    const started = await start(lead)
    const { write } = started.contract
    let count = 0
    started.contract.write = async (call) => {
      const number = ++count
      if (number > links) return write(call)
      await write(call).catch(() => {})
      if (number === links) await meanwhile?.(started.group)
      throw invalidProof(`link ${number}`)
    }
    return started
  }

  it('gets no second payment after it has committed them', async () => {
    const { pay, wallet, balance } = await startLying(4)
    const first = wallet.pay(shop.address, 60n).catch((error: unknown) => error)
    expect(await pay([1, 2, 4])).toEqual([FALSE, FALSE, FALSE])
    expect(await first).toMatchObject({ details: { isOutcomeUnknown: true, hash: 'link 1' } })
    expect((await balance()).available).toBe(33n)
  })

  it('gets none when it commits them later', async () => {
    let kept: Transaction[] = []
    const { pay, balance } = await startLying(4, (sent, block) => {
      if (block === 1) kept = sent.splice(0)
      return block === 2 ? [...kept, ...sent] : sent
    })
    expect(await pay([1, 2, 4, 8])).toEqual([FALSE, FALSE, FALSE, FALSE])
    expect((await balance()).available).toBe(85n)
  })

  it('gets none when another program has changed the balance since', async () => {
    const { pay, balance } = await startLying(4, undefined, (group) =>
      group.wallet(payer).pay(shop.address, 16n),
    )
    expect(await pay([1, 2, 4, 8])).not.toContain('paid')
    expect((await balance()).available).toBe(69n)
  })

  it('gets none with a counter that overflows', async () => {
    const { pay, contract, sizes, balance } = await startLying(2)
    const honest = { ...contract }
    contract.read = async (call) => {
      const values = await honest.read(call)
      if (sizes.length > 0 || !call.signature.startsWith('accountOf')) return values
      return values.with(4, BigInt(String(values[4])) + 2n ** 64n)
    }
    expect(await pay([1, 2])).toEqual([FALSE, FALSE])
    expect((await balance()).available).toBe(97n)
  })
})

it('repeats invoices between other payments when each block is reversed', async () => {
  const { wallet, pay, balance } = await start((sent) => sent.toReversed())
  const invoice = (amount: bigint) => wallet.payInvoice(shop.address, createHiddenInvoice(amount))
  await Promise.all([invoice(1n), invoice(2n), invoice(4n), pay([8]), invoice(16n), pay([32])])
  expect((await balance()).available).toBe(37n)
})

it('pays all after one payment of another program has spoilt the chain', async () => {
  const { pay, balance } = await start(async (sent, block, group) => {
    if (block === 1) await group.wallet(payer).pay(shop.address, 16n)
    return sent
  })
  await pay([1, 2, 4, 8])
  expect((await balance()).available).toBe(69n)
})

describe('in the middle of a chain', () => {
  const changes: Record<string, (group: HiddenGroup) => Promise<unknown>> = {
    'a new key of the receiver': (group) => group.wallet(shop).replaceKey(createViewingKey()),
    'a new auditor': async (group) => {
      const keys = { asset: 'cny', oldKey: REGULATOR_KEY, viewingKey: createViewingKey() }
      const client = group.client(payer)
      return replaceHiddenAuditor(client, 'cny', await createAuditorChange(client, keys))
    },
    'the arrival of 100 payments': ({ chain }) =>
      chain.mine(
        ones(100).map((amount) =>
          chain.transaction(payer, [
            HIDDEN_ASSET_ADDRESS,
            'issue(string,address,uint256)',
            'cny',
            payer.address,
            amount,
          ]),
        ),
      ),
  }

  it.each(Object.entries(changes))('%s stops no payment', async (_, change) => {
    const { group, interrupt, pay, balance } = await start()
    interrupt(() => change(group))
    expect(await pay([1, 2, 4, 8])).toEqual(['paid', 'paid', 'paid', 'paid'])
    expect((await balance()).available).toBe(85n)
  })

  it('a freeze ends the other payments', async () => {
    const { group, interrupt, pay, sizes } = await start()
    const govern = (verb: string, account: string) =>
      group.send(shop, [NativeAddress.chainGovernance, `${verb}(address)`, account])
    await group.send(payer, [undefined, Uint8Array.of(0)])
    await govern('grantCommitteeMember', shop.address)
    interrupt(() => govern('freezeAccount', payer.address))
    expect(await pay([1, 2, 4, 8])).toEqual([
      'paid',
      'paid',
      'SDK_TRANSACTION_FAILED',
      'SDK_TRANSACTION_FAILED',
    ])
    expect(sizes).toEqual([4])
    expect((await group.wallet(shop).balance()).pending).toBe(3n)
  })
})
