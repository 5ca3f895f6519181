// @module-tag system
/** A wallet on the SDK forms chains. Code of a program inside a write delays no other call of its wallet. */
import { startDevNode } from '@bcos-ts/node'
import {
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  HiddenWallet,
  type HiddenWalletInit,
  issueHiddenAsset,
  TransferProofs,
} from '@bcos-ts/privacy'
import {
  accountOf,
  Client,
  httpTransport,
  type NativeCall,
  NativeContract,
  type SigningAccount,
} from '@bcos-ts/sdk'
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest'

const node = await startDevNode({ hasHiddenTransfers: true })
const client = new Client({ transport: httpTransport({ url: node.url }) })
const account = accountOf(node.accounts[0]!.secretKey, await client.suite())
const contractOf = (by: SigningAccount = account) =>
  new NativeContract({ client, account: by }, HIDDEN_ASSET_ADDRESS)
const [native, viewingKey] = [contractOf(), createViewingKey()]
const walletOf = (init?: Partial<HiddenWalletInit>) =>
  new HiddenWallet({ contract: native, asset: 'cny', viewingKey, ...init })
const pay = (wallet: HiddenWallet) => wallet.pay(account.address, 1n)

async function spentBy(work: () => Promise<unknown>): Promise<bigint> {
  const { available } = await walletOf().balance()
  await work()
  return available - (await walletOf().balance()).available
}

beforeAll(async () => {
  await createHiddenAsset(native, 'cny')
  await walletOf().open()
  await issueHiddenAsset(native, 'cny', { to: account.address, amount: 100n })
  await walletOf().collect()
})
afterAll(async () => {
  await client.close()
  await node.stop()
})

it('pays many at once by default, and makes each proof with the given prover', async () => {
  const proofs = new TransferProofs()
  const [prove, wallet] = [vi.spyOn(proofs, 'prove'), walletOf({ proofs })]
  expect(await spentBy(() => Promise.all(Array.from({ length: 10 }, () => pay(wallet))))).toBe(10n)
  expect(prove.mock.calls.length).toBeGreaterThanOrEqual(10)
})

it('pays many at once with another signer, if the program asks for a queue', async () => {
  const contract = contractOf({ ...account, sign: async (fields) => account.sign(fields) })
  const wallet = walletOf({ contract, hasQueue: true })
  expect(await spentBy(() => Promise.all([pay(wallet), pay(wallet)]))).toBe(2n)
})

it('names a receiver that is no text', async () => {
  const [wallet, to] = [walletOf(), JSON.parse('null')]
  await expect(wallet.pay(to, 1n)).rejects.toMatchObject({ code: 'PRIVACY_INVALID_INPUT' })
})

type Wait = () => Promise<unknown>
const replacing = (name: 'write' | 'writeAndDecode') => (wait: Wait) =>
  Object.assign(contractOf(), {
    [name]: (call: NativeCall) => wait().then(() => native[name](call)),
  })

describe.each([
  ['write', replacing('write')],
  ['writeAndDecode', replacing('writeAndDecode')],
  [
    'sign',
    (wait: Wait) =>
      contractOf({ ...account, sign: (fields) => wait().then(() => account.sign(fields)) }),
  ],
])("a program's own %s", (_, contractWith) => {
  it('can wait for a call of its wallet among concurrent payments, or never end', async () => {
    const waits: Wait[] = [() => new Promise(() => {})]
    const wallet = walletOf({ contract: contractWith(async () => waits.shift()?.()) })
    const inner = new Promise((resolve) => {
      waits.push(() => new Promise(() => resolve(wallet.withdraw(2n).then(() => pay(wallet)))))
    })
    expect(await spentBy(() => Promise.race([pay(wallet), pay(wallet), inner]))).toBe(3n)
  })
})
