// @module-tag system
import { fromHex, to0x } from '@bcos-ts/common'
import { suite } from '@bcos-ts/fixtures/node/memory-chain'
import {
  auditHiddenAsset,
  createHiddenAsset,
  createHiddenInvoice,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HIDDEN_ASSET_EVENTS,
  type HiddenBalance,
  type HiddenRecord,
  type HiddenWallet,
  issueHiddenAsset,
  readHiddenPayment,
} from '@bcos-ts/privacy/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { decodeAbi, decodeErrorText, decodeEvent } from '@bcos-ts/protocol/internal/abi'
import * as fc from 'fast-check'
import { beforeEach, describe, expect, it } from 'vitest'
import {
  addressOf,
  ALICE,
  ASSET,
  AUDITOR,
  AUDITOR_KEY,
  BANK,
  BOB,
  callOf,
  type Client,
  HiddenChain,
  type Route,
  routed,
} from './hidden-chain.ts'

const [OF_ALICE, OF_BOB] = [addressOf(ALICE), addressOf(BOB)]

let world: HiddenChain

const audit = (range = {}): Promise<readonly HiddenRecord[]> =>
  auditHiddenAsset(world.client(BANK), { asset: ASSET, viewingKey: AUDITOR_KEY, ...range })
const alice = (): HiddenWallet => world.wallet(world.client(ALICE))
const bob = (): HiddenWallet => world.wallet(world.client(BOB))
const agent = (route?: Route) => world.wallet(world.agentClient(route))
const issue = (to: string, amount: bigint, client = world.client(BANK)) =>
  issueHiddenAsset(client, ASSET, { to, amount })

describe('a hidden asset on a chain with restricted deployment', () => {
  beforeEach(async () => {
    world = await HiddenChain.start()
    await createHiddenAsset(world.client(BANK), ASSET, AUDITOR)
    for (const wallet of [alice(), bob(), agent()]) await wallet.open()
    await issue(world.agent, 1000n)
    await agent().collect()
  })

  it('does not let a contract act as its caller', async () => {
    const [bank, owner] = [world.client(BANK, 'delegate'), world.client(ALICE, 'delegate')]
    const refusal = 'a delegated call cannot change a hidden asset'
    await expect(issue(world.agent, 1_000_000n, bank)).rejects.toThrow(refusal)
    await expect(createHiddenAsset(bank, 'other')).rejects.toThrow(refusal)
    await expect(world.wallet(bank).open()).rejects.toThrow(refusal)
    await expect(world.wallet(owner).collect()).rejects.toThrow(refusal)
    await expect(world.wallet(owner).pay(OF_BOB, 0n)).rejects.toThrow(refusal)
    await expect(world.wallet(owner).withdraw(0n)).rejects.toThrow(refusal)
    const erasure = callOf('collect(string,address,uint256,bytes)', ASSET, OF_ALICE, 0, '0x')
    await expect(world.send(ALICE, world.agent, routed('delegate', erasure))).rejects.toThrow(
      refusal,
    )
    await expect(agent('callCode').collect()).rejects.toThrow(refusal)
    await expect(agent('readOnly').collect()).rejects.toThrow('a static call')
    expect(world.supply()).toBe(1000n)
  })

  it('keeps no part of a payment that fails after a refused creation', async () => {
    const payment = await world.prepare(world.agentClient(), (wallet) => wallet.pay(OF_BOB, 7n))
    // The debit, then the credit, then the first record.
    for (const changes of [6, 12, 13]) {
      await world.send(BOB, world.agent, routed(changes, payment))
      expect(await agent().balance()).toEqual({ available: 1000n, pending: 0n })
      expect(await bob().balance()).toEqual({ available: 0n, pending: 0n })
    }
  })

  it('shows auditor and parties the payments that took effect, whatever the logs say', async () => {
    const memo = new Uint8Array(32).fill(9)
    const undone = await agent('createAfter').pay(OF_BOB, 5n)
    expect(undone.logs).toHaveLength(1)
    const { logs } = await agent().pay(OF_BOB, 777n, memo)
    const blockNumber = world.chain.store.head().number
    await agent().withdraw(23n)

    const [from, to, nobody] = [world.agent, OF_BOB, ZERO_ADDRESS].map((one) => `0x${one}`)
    const paid = { kind: 'payment', blockNumber, asset: ASSET, from, to, memo: to0x(memo) }
    const payment = { ...paid, amount: 777n }
    const records = [
      { kind: 'issue', from: nobody, to: from, amount: 1000n },
      payment,
      { kind: 'withdrawal', from, to: nobody, amount: 23n },
    ]
    expect(await audit()).toMatchObject(records)
    expect(await agent().history()).toMatchObject(records)
    expect(await bob().history()).toEqual([payment])
    const range = { fromBlock: blockNumber, toBlock: blockNumber }
    expect(await audit(range)).toEqual([payment])
    expect(await audit({ ...range, viewingKey: createViewingKey() })).toEqual([
      { ...paid, amount: undefined },
    ])
    const event = decodeEvent(HIDDEN_ASSET_EVENTS, logs[0]!, suite)
    expect(event?.values.map(({ value }) => String(value))).toEqual([
      from,
      to,
      ASSET,
      paid.memo,
      '0',
    ])
  })

  it('tells contracts of a paid invoice from the next block on, and only for its amount', async () => {
    const invoice = createHiddenInvoice(250n)
    const question = callOf('payerOf(string,address,bytes32)', ASSET, OF_BOB, invoice.id)
    const payer = () => world.read(question, ['address'])[0]
    await expect(agent().payInvoice(OF_BOB, { ...invoice, amount: 1n })).rejects.toMatchObject({
      code: 'PRIVACY_INVALID_INPUT',
    })
    await agent().pay(OF_BOB, 1n, invoice.id)
    expect(payer()).toBe(`0x${ZERO_ADDRESS}`)

    const askAfter = async (
      operate: (wallet: HiddenWallet) => Promise<unknown>,
      asked: Uint8Array,
    ) => {
      const data = await world.prepare(world.agentClient(), operate)
      const { output } = await world.send(
        BOB,
        world.agent,
        callOf('askAfter(bytes,bytes)', data, asked),
      )
      return fromHex(String(decodeAbi(['bytes'], output)[0]))
    }
    const early = await askAfter((wallet) => wallet.payInvoice(OF_BOB, invoice), question)
    expect(early).toEqual(new Uint8Array(32))
    expect(payer()).toBe(`0x${world.agent}`)
    await expect(agent().payInvoice(OF_BOB, invoice)).rejects.toThrow('the invoice is paid already')
    const record = callOf('recordAt(string,address,uint256)', ASSET, OF_BOB, 2)
    expect(decodeErrorText(await askAfter((wallet) => wallet.pay(OF_BOB, 2n), record), suite)).toBe(
      'no earlier block has this record',
    )
    expect(await bob().balance()).toEqual({ available: 0n, pending: 253n })
  })

  it('lets an owner collect while payments arrive', async () => {
    await issue(OF_ALICE, 40n)
    const collection = await world.prepare(world.client(ALICE), (wallet) => wallet.collect())
    await bob().pay(OF_ALICE, 0n)
    await issue(OF_ALICE, 2n)
    await world.send(ALICE, HIDDEN_ASSET_ADDRESS, collection)
    expect(await alice().balance()).toEqual({ available: 40n, pending: 2n })
    // None of the earlier sums of her pending payments can be collected again.
    const signature = 'collectPayments(string,address,uint256,uint256,bytes)'
    for (const payments of [0, 1, 3, 2n ** 255n]) {
      const again = callOf(signature, ASSET, OF_ALICE, 1, payments, '0x')
      await expect(world.send(ALICE, HIDDEN_ASSET_ADDRESS, again)).rejects.toThrow(
        'the number of payments is wrong',
      )
    }
    await alice().collect()
    expect(await alice().balance()).toEqual({ available: 42n, pending: 0n })
  })

  it('refuses a stale note, and rebuilds a balance from the records after a wrong one', async () => {
    const large = 2n ** 50n
    await issue(OF_ALICE, large)
    await alice().collect()
    const stale = await world.prepare(world.client(ALICE), (wallet) => wallet.collect())
    await alice().pay(OF_BOB, 1n)
    await expect(world.send(ALICE, HIDDEN_ASSET_ADDRESS, stale)).rejects.toThrow(
      'the balance has changed',
    )
    const careless = callOf('collect(string,address,uint256,bytes)', ASSET, OF_ALICE, 0, '0x01')
    await world.send(ALICE, HIDDEN_ASSET_ADDRESS, careless)
    await issue(OF_ALICE, 5n)
    expect(await alice().balance()).toEqual({ available: large - 1n, pending: 5n })
  })

  it('has transactions that readHiddenPayment reads as the contract does', async () => {
    const access = { viewingKey: AUDITOR_KEY, as: 'auditor', suite } as const
    const data = await world.prepare(world.client(ALICE), (wallet) => wallet.pay(OF_BOB, 0n))
    // The contract ignores the upper bits of offsets and addresses.
    for (const word of [0, 1, 4]) data[4 + 32 * word] = 0x80
    await world.send(ALICE, HIDDEN_ASSET_ADDRESS, data)
    const read = readHiddenPayment(data, access)
    expect(read).toMatchObject({ asset: ASSET, from: `0x${OF_ALICE}`, amount: 0n })
    expect((await audit()).at(-1)).toMatchObject(read!)
    expect(readHiddenPayment(data, { ...access, asset: 'other' })).toBeUndefined()
    for (const length of [4, 40, 300, 600]) {
      expect(readHiddenPayment(data.subarray(0, length), access)).toBeUndefined()
    }
  })
})

interface Step {
  readonly operation: 'issue' | 'pay' | 'collect' | 'withdraw' | 'replay'
  readonly actor: number
  readonly receiver: number
  /** Percent of the available amount. */
  readonly share: number
  readonly trick: Route | undefined
}

const party = fc.constantFrom(0, 1, 2, 2)
const STEP = fc.record<Step>({
  operation: fc.constantFrom('issue', 'pay', 'pay', 'pay', 'collect', 'withdraw', 'replay'),
  actor: party,
  receiver: party,
  share: fc.integer({ min: 0, max: 60 }),
  trick: fc.option(
    fc.oneof(
      fc.constantFrom<Route>('delegate', 'readOnly', 'callCode', 'revertAfter', 'createAfter'),
      fc.integer({ min: 1, max: 15 }),
    ),
    { freq: 2, nil: undefined },
  ),
})

/** Alice, Bob and the agent, with balances in plain numbers. No trick may have an effect. */
class Economy {
  readonly balances = [0, 1, 2].map(() => ({ available: 0n, pending: 0n }))
  readonly #issuer: number
  readonly #sent: (() => Promise<unknown>)[] = []

  constructor(issuer: number) {
    this.#issuer = issuer
  }

  client(actor: number, trick?: Route): Client {
    return actor === 2 ? world.agentClient(trick) : world.client([ALICE, BOB][actor]!, trick)
  }

  async issue(
    receiver: number,
    amount: bigint,
    trick?: Route,
    actor = this.#issuer,
  ): Promise<void> {
    const to = this.client(receiver).account.address
    const isHonest = trick === undefined && actor === this.#issuer
    await attempt(issue(to, amount, this.client(actor, trick)), isHonest)
    if (isHonest) this.balances[receiver]!.pending += amount
  }

  /** `meanwhile` runs between the wallet's reads and its transaction. */
  async collect(actor: number, trick?: Route, meanwhile?: () => Promise<void>): Promise<void> {
    const client = this.client(actor, trick)
    const balance = this.balances[actor]!
    const { pending } = balance
    const write: Client['write'] = async (call) => {
      await meanwhile?.()
      return client.write(call)
    }
    await attempt(world.wallet({ ...client, write }).collect(), trick === undefined)
    if (trick !== undefined) return
    balance.available += pending
    balance.pending -= pending
  }

  async spend(actor: number, receiver: number | undefined, amount: bigint, trick?: Route) {
    const client = this.client(actor, trick)
    const write: Client['write'] = async (call) => {
      if (trick === undefined) this.#sent.push(() => client.write(call))
      return client.write(call)
    }
    const wallet = world.wallet({ ...client, write })
    const to = receiver === undefined ? undefined : this.client(receiver).account.address
    await attempt(to ? wallet.pay(to, amount) : wallet.withdraw(amount), trick === undefined)
    if (trick !== undefined) return
    this.balances[actor]!.available -= amount
    if (receiver !== undefined) this.balances[receiver]!.pending += amount
  }

  async step({ operation, actor, receiver, share, trick }: Step): Promise<void> {
    const amount = (this.balances[actor]!.available * BigInt(share)) / 100n
    const units = BigInt(share) * 10n ** 8n
    if (operation === 'issue') await this.issue(receiver, units, trick, actor)
    else if (operation === 'collect')
      await this.collect(actor, trick, () => this.issue(actor, units))
    else if (operation === 'replay')
      await this.#sent
        .at(-1 - (share % 3))?.()
        .catch(() => {})
    else await this.spend(actor, operation === 'pay' ? receiver : undefined, amount, trick)
  }
}

async function attempt(operation: Promise<unknown>, mustSucceed: boolean): Promise<void> {
  await (mustSucceed ? operation : operation.catch(() => {}))
}

const totalOf = ({ available, pending }: HiddenBalance): bigint => available + pending

function sumFor(address: string, records: readonly HiddenRecord[]): bigint {
  const signed = ({ from, to, amount }: HiddenRecord): bigint =>
    amount! * (BigInt(to === `0x${address}`) - BigInt(from === `0x${address}`))
  return records.reduce((sum, record) => sum + signed(record), 0n)
}

async function expectConserved(seed: number, steps: number): Promise<void> {
  world = await HiddenChain.start()
  const issuer = 2 * (seed % 2)
  const economy = new Economy(issuer)
  await createHiddenAsset(economy.client(issuer), ASSET, AUDITOR)
  for (const actor of economy.balances.keys()) {
    await world.wallet(economy.client(actor)).open()
    await economy.issue(actor, 10n ** 10n)
    await economy.collect(actor)
  }
  for (const step of await fc.sample(fc.noBias(STEP), { seed, numRuns: steps })) {
    await economy.step(step)
    expect(world.supply()).toBe(economy.balances.reduce((sum, one) => sum + totalOf(one), 0n))
  }
  const records = await audit()
  expect(sumFor(ZERO_ADDRESS, records)).toBe(-world.supply())
  for (const [actor, balance] of economy.balances.entries()) {
    const client = economy.client(actor)
    const { address } = client.account
    expect(await world.wallet(client).balance()).toEqual(balance)
    expect(sumFor(address, records)).toBe(totalOf(balance))
    expect(sumFor(address, await world.wallet(client).history())).toBe(totalOf(balance))
  }
}

describe('with dishonest users and contracts', () => {
  it("the supply is conserved, and the auditor's sums equal the balances", () =>
    expectConserved(1, 30))

  it.for([2, 3, 4])('the same holds for seed %d, at length', { tags: 'long' }, (seed) =>
    expectConserved(seed, 50),
  )
})
