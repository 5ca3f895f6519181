/** Transactions that viem has signed, in the pool and the chain of a group with the extension `ethereum`. */
import { fromHex, systemClock, systemTimers, to0x, toHex } from '@bcos-ts/common'
import { leastGas } from '@bcos-ts/executor'
import { ClosedChain, partyOf, setAccount, suites } from '@bcos-ts/fixtures/node/closed-chain'
import { createTxPool } from '@bcos-ts/ledger'
import {
  decodeList,
  decodeTransaction,
  encodeInteger,
  encodeList,
  Transaction,
  TransactionStatus,
} from '@bcos-ts/protocol/internal'
import { decodeAnyTransaction, HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { SubmissionOutcome, TxPool } from '@bcos-ts/protocol/internal/ports'
import {
  bytesToHex,
  type Hex,
  keccak256,
  serializeTransaction,
  toBytes,
  type TransactionSerializable,
} from 'viem'
import { type PrivateKeyAccount, privateKeyToAccount } from 'viem/accounts'
import { beforeEach, describe, expect, it } from 'vitest'

const suite = suites.standard
const CHAIN_ID = 7001
const PAYEE = `0x${'ab'.repeat(20)}` as const
const sealer = partyOf(9)
const accountOf = (digit: number) =>
  privateKeyToAccount(to0x(new Uint8Array(32).fill(digit)) as Hex)
const [alice, bob] = [accountOf(1), accountOf(2)]
const bare = ({ address }: PrivateKeyAccount): string => address.slice(2).toLowerCase()

const decode = (raw: string): Transaction => decodeAnyTransaction(fromHex(raw.slice(2)), suite)

async function signed(nonce: number, fields: object = {}, by = alice): Promise<Transaction> {
  const usual = { type: 'eip1559', chainId: CHAIN_ID, gas: 100_000n, to: PAYEE } as const
  return decode(await by.signTransaction({ ...usual, nonce, ...fields }))
}

describe('an Ethereum transaction', async () => {
  const common = { nonce: 300, gas: 50_000n, to: PAYEE, value: 5n, data: '0x00ff' } as const
  const accessList = [{ address: PAYEE, storageKeys: [`0x${'00'.repeat(31)}07`] }] as const
  const fees = { chainId: CHAIN_ID, maxFeePerGas: 9n, maxPriorityFeePerGas: 2n, accessList }
  const authorization = await bob.signAuthorization({ address: PAYEE, chainId: 0, nonce: 4 })
  const kinds: Record<string, TransactionSerializable> = {
    'without a chain': { ...common, gasPrice: 9n },
    'of type 0': { ...common, chainId: CHAIN_ID, gasPrice: 9n },
    'of type 1': { ...common, chainId: CHAIN_ID, gasPrice: 9n, accessList },
    'of type 2': { ...common, ...fees },
    'of type 4': { ...common, ...fees, authorizationList: [authorization] },
  }

  it.each(Object.entries(kinds))('%s has the hash and sender of Ethereum', async (_, fields) => {
    const raw = await alice.signTransaction(fields)
    const transaction = decode(raw)
    expect(`0x${transaction.hashText}`).toBe(keccak256(raw))
    expect(transaction.sender(suite)).toBe(bare(alice))
    expect(Transaction.signingHashes([transaction])).toEqual(transaction.signingHash)
    expect(transaction).toMatchObject({ nonce: 300n, gasPrice: 9n, value: 5n, to: 'ab'.repeat(20) })
    expect(toHex(transaction.data)).toBe('00ff')
    expect(transaction.ethereum?.accessList.flatMap(({ slots }) => slots)).toEqual(
      fields.accessList === undefined ? [] : [7n],
    )
    expect(() => decodeTransaction(transaction.raw, suite)).toThrow(/invalid transaction/)
    expect(() => decodeAnyTransaction(transaction.raw, suites.guomi)).toThrow(/invalid transaction/)
  })

  it('has one encoding', async () => {
    const raw = await alice.signTransaction(kinds['of type 2']!)
    const list = decodeList(fromHex(raw.slice(4)))
    const items = list.items.map((_, index) => list.raw(index))
    const typed = (changed: readonly Uint8Array[]): string => `0x02${toHex(encodeList(changed))}`
    const variants = [
      `${raw}00`,
      `0x03${raw.slice(4)}`,
      typed([...items, encodeInteger(0)]),
      typed(items.slice(0, -1)),
      typed(items.with(1, fromHex('8300012c'))),
      typed(items.with(5, fromHex('c0'))),
      typed(items.with(9, encodeInteger(2))),
    ]
    expect(decode(typed(items)).hashText).toBe(decode(raw).hashText)
    for (const variant of variants) expect(() => decode(variant)).toThrow(/invalid transaction/)
    const order = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n
    const mirror = items
      .with(9, encodeInteger(1 - list.number(9)))
      .with(11, encodeInteger(order - list.bigint(11)))
    expect(decode(typed(mirror)).isWellFormed(suite)).toBe(false)
  })
})

describe('a pool', () => {
  let group: ClosedChain
  let pool: TxPool

  async function open(hasEthereum = true, isOpen = true): Promise<void> {
    const ethereum = { chainId: CHAIN_ID, balances: [[bare(alice), 100n] as const] }
    group = await ClosedChain.open({
      sealers: [sealer],
      isOpen,
      ...(hasEthereum && { ethereum }),
    })
    const parts = { suite, clock: systemClock, timers: systemTimers, leastGas }
    pool = createTxPool(
      { chainId: 1, groupId: 1, noncesAhead: 64 },
      { ...parts, chain: group.chain.store },
    )
  }
  beforeEach(() => open())

  const next = (): readonly Transaction[] => pool.fetch(1000, new Set())
  const reasonOf = (transaction: Transaction): string => pool.submit(transaction).reason

  async function mine(transactions = next()): Promise<readonly number[]> {
    const { store } = group.chain
    const receipts = await group.mine(transactions)
    pool.removeMined(store.block(store.height())!, store.headHash())
    return receipts.map(({ status }) => status)
  }

  it('seals by arrival and by nonce, and waits for a gap', async () => {
    const [first, second, third] = await Promise.all([0, 1, 2].map((nonce) => signed(nonce)))
    const own = group.transaction(sealer, [PAYEE.slice(2), new Uint8Array(0)])
    for (const one of [third!, own, first!]) expect(reasonOf(one)).toBe('Success')
    expect([next(), pool.size(), pool.nextNonce(bare(alice))]).toEqual([[own, first], 2, 1n])
    pool.submit(second!)
    expect([next(), pool.nextNonce(bare(alice))]).toEqual([[first, own, second, third], 3n])
    expect(pool.checkProposal(next())).toBeUndefined()
    expect(await mine(pool.fetch(3, new Set()))).toEqual([0, 0, 0])
    expect([next(), pool.size(), pool.nextNonce(bare(alice))]).toEqual([[third], 1, 3n])
    expect(group.chain.store.nonces(1)).toEqual([own.nonceText])
    expect(reasonOf(second!)).toMatch(/^nonce too low/)
  })

  it("refuses with geth's texts", async () => {
    pool.submit(await signed(0, { value: 60n }))
    const refusals: readonly (readonly [RegExp, object])[] = [
      [/^already known/, { nonce: 0, value: 60n }],
      [/^replacement transaction underpriced/, { nonce: 0 }],
      [/^insufficient funds for gas \* price \+ value/, { value: 41n }],
      [/^intrinsic gas too low/, { gas: 20_999n }],
      [/^exceeds block gas limit/, { gas: 300_000_001n }],
      [/^invalid chain id/, { chainId: 1 }],
      [/^only replay-protected/, { type: 'legacy', chainId: undefined }],
    ]
    for (const [text, fields] of refusals) expect(reasonOf(await signed(1, fields))).toMatch(text)
    const creation = { type: 'legacy', chainId: undefined, to: undefined, gasPrice: 10n ** 11n }
    expect(reasonOf(await signed(0, creation, bob))).toBe('Success')
  })

  it('keeps the configured number of transactions of a sender after a gap', async () => {
    for (let nonce = 1; nonce <= 64; nonce++) pool.submit(await signed(nonce))
    expect([reasonOf(await signed(65)), pool.size()]).toEqual([
      expect.stringMatching(/too high/),
      0,
    ])
    pool.submit(await signed(0))
    expect([reasonOf(await signed(65)), next().length]).toEqual(['Success', 66])
  })

  it('cannot be filled behind a transaction that never runs', { tags: 'long' }, async () => {
    const { keys } = partyOf(1)
    const sign = (nonce: number): Transaction => {
      const fields = {
        type: 'eip1559',
        chainId: CHAIN_ID,
        gas: 21_000n,
        to: PAYEE,
        nonce,
        value: nonce === 0 ? 100n : 0n,
      } as const
      const signature = suite.sign(suite.hash(toBytes(serializeTransaction(fields))), keys)
      const [r, s] = [bytesToHex(signature.subarray(0, 32)), bytesToHex(signature.subarray(32, 64))]
      return decode(serializeTransaction(fields, { r, s, yParity: signature[64]! }))
    }
    for (let nonce = 0; nonce < 8300; nonce++) pool.submit(sign(nonce))
    expect(pool.size()).toBe(8300)
    await mine([group.transaction(partyOf(1), [bare(bob), new Uint8Array(0)], 1n), sign(0)])
    expect([pool.size(), pool.pending().length]).toEqual([0, 8192])
  })

  it('replaces a transaction for a higher fee, in its place', async () => {
    const outcomes: SubmissionOutcome[] = []
    const [later, higher] = [await signed(1), await signed(0, { maxFeePerGas: 110n })]
    pool.submit(await signed(0, { maxFeePerGas: 100n }), (outcome) => outcomes.push(outcome))
    pool.submit(later)
    expect(reasonOf(await signed(0, { maxFeePerGas: 109n }))).toMatch(/underpriced/)
    pool.submit(higher)
    expect([next(), outcomes.map(({ type }) => type)]).toEqual([[higher, later], ['dropped']])
  })

  it('takes a skipped transaction again, and the index lists it only when it has run', async () => {
    const { store } = group.chain
    const [payment, later] = [await signed(0, { value: 100n }), await signed(1)]
    for (const one of [payment, later]) pool.submit(one)
    const pay = (from: number, to: PrivateKeyAccount, value: bigint): Transaction =>
      group.transaction(partyOf(from), [bare(to), new Uint8Array(0)], value)
    const { notEnoughCash, invalidNonce } = TransactionStatus
    expect(await mine([pay(1, bob, 1n), payment, later])).toEqual([0, notEnoughCash, invalidNonce])
    expect([store.transaction(payment.hashText), pool.pending(), next()]).toEqual([
      undefined,
      [later],
      [],
    ])
    await mine([pay(2, alice, 1n)])
    expect(reasonOf(payment)).toBe('Success')
    expect(await mine()).toEqual([0, 0])
    expect(store.transaction(payment.hashText)?.blockNumber).toBe(3)
  })

  it('drops a transaction whose nonce a delegation or a rival has used', async () => {
    const second = await signed(2)
    for (const one of [await signed(0), await signed(1), second]) pool.submit(one)
    const wish = await alice.signAuthorization({ address: PAYEE, chainId: CHAIN_ID, nonce: 0 })
    await mine([await signed(0, { type: 'eip7702', authorizationList: [wish] }, bob)])
    expect(pool.size()).toBe(2)
    await mine([await signed(1, { value: 1n })])
    expect(pool.pending()).toEqual([second])
  })

  it('finds the flaw in the proposal of a cheating leader', async () => {
    const [used, first] = [await signed(0), await signed(1)]
    await mine([used])
    const heartbeat = [HEARTBEAT_ADDRESS, new Uint8Array(0)] as const
    const ofNode = group.transaction({ ...sealer, keys: sealer.nodeKeys }, heartbeat)
    const flawed = [
      [used],
      [first, first],
      [await signed(2)],
      [await signed(1, { chainId: 1 })],
      [group.transaction(sealer, heartbeat)],
    ]
    for (const proposal of flawed) expect(pool.checkProposal(proposal)).toMatch(/^transaction/)
    expect(pool.checkProposal([first, ofNode])).toBeUndefined()
  })

  it('of a closed group takes only the transactions of registered accounts', async () => {
    await open(true, false)
    expect(reasonOf(await signed(0))).toMatch(/^This group is closed/)
    await group.send(sealer, setAccount(partyOf(1), 'write'))
    expect(reasonOf(await signed(0))).toBe('Success')
  })

  it('has no Ethereum transactions without the extension', async () => {
    await open(false)
    const transaction = await signed(0)
    expect(pool.import(transaction, sealer.nodeId).reason).toMatch(/bcos-ts extension/)
    expect(pool.checkProposal([transaction])).toMatch(/no extension/)
    await expect(group.mine([transaction])).rejects.toMatchObject({
      code: 'EXECUTOR_INVALID_BLOCK',
    })
  })
})
