/**
 * The end of every plan: all owners claim everything that the model says they have. It finds money that is locked, which
 * no comparison of balances shows.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import {
  auditedAmounts,
  auditHiddenAsset,
  earlierAuditorKeys,
  type HiddenAssetContract,
} from '@bcos-ts/privacy'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { listOf } from './audit.ts'
import type { Books } from './books.ts'
import type { Clients } from './clients.ts'
import type { Report } from './findings.ts'
import type { Message } from './group.ts'
import { type AccountName, ACCOUNTS, type Asset, type PublicAsset } from './plan.ts'

/** The coins that an account keeps for the fees of its last payments, at every price that a plan votes for. */
export const FEE_RESERVE: bigint = 10n ** 12n

export interface BankRunParts {
  readonly books: Books
  readonly clients: Clients
  readonly report: Report
}

/** The code of an account may refuse coins, so its owner removes that code first. */
export async function endDelegations({ books, clients, report }: BankRunParts): Promise<void> {
  const { group } = books
  const hasCode = async (name: AccountName): Promise<boolean> =>
    (await group.client.getCode(group.address(name))).length > 0
  for (const name of group.chainId === undefined ? [] : ACCOUNTS) {
    if (!(await hasCode(name))) continue
    const nothing = { to: 'ee'.repeat(20), data: new Uint8Array(), value: 0n }
    await clients.sendInOrder(group, name, [nothing], ZERO_ADDRESS)
    await books.update()
    if (await hasCode(name)) report('access', 'an owner cannot end its delegation', name)
  }
}

/** Each account unwraps its coins, and then pays all its tokens and coins to `bank`. */
export async function claimPublicAssets(parts: BankRunParts): Promise<void> {
  const { books, clients, report } = parts
  const { group, model } = books
  for (const asset of books.assets) {
    const claims = await Promise.all(
      ACCOUNTS.flatMap((by) => {
        const amount = model.balance(asset, by) - (asset === 'coin' ? FEE_RESERVE : 0n)
        return amount > 0n ? claimOf(books, asset, amount).then((message) => ({ by, message })) : []
      }),
    )
    const known = books.entries.length
    await Promise.all(claims.map(({ by, message }) => clients.order(group, by, message)))
    await books.update()
    const done = books.entries.slice(known).filter(({ receipt }) => receipt.status === 0)
    for (const { by, message } of claims) {
      const isDone = done.some(
        ({ call: { from, input } }) => group.nameOf(from) === by && equalBytes(input, message.data),
      )
      if (!isDone)
        report(
          'access',
          `an owner cannot spend its whole balance of ${asset}`,
          `${by}: ${books.fateOf(by, message)}`,
        )
    }
  }
}

async function claimOf({ group }: Books, asset: PublicAsset, amount: bigint): Promise<Message> {
  if (asset === 'coin') return { to: group.address('bank'), data: new Uint8Array(), value: amount }
  const number = Number(amount)
  return group.encode(
    asset === 'wrapped'
      ? { do: 'unwrap', amount: number }
      : { do: 'pay', asset, to: 'bank', amount: number },
    group,
  )
}

interface Audited {
  readonly asset: Asset
  /** The name of the asset on the chain. */
  readonly name?: string
  readonly viewingKey: Uint8Array
  /** An auditor who lacks the old key reads only the blocks from this one on. */
  readonly fromBlock?: number
}

/** The regulator decrypts every amount of a hidden asset, in the records of the chain and in the index. */
export async function auditAmounts(
  { books, report }: Pick<BankRunParts, 'books' | 'report'>,
  contract: HiddenAssetContract,
  { asset, name = asset, viewingKey, fromBlock = 0 }: Audited,
): Promise<void> {
  const { group, model, height: toBlock } = books
  const textOf = (one: { blockNumber: number; from: string; to: string }, amount: unknown) =>
    `${one.blockNumber} ${group.nameOf(one.from)} ${group.nameOf(one.to)} ${String(amount)}`
  const records = await auditHiddenAsset(contract, { asset: name, viewingKey, fromBlock })
  const listed = records.map((one) => textOf(one, one.amount))
  const paid = model.payments
    .filter((one) => one.asset === asset && one.block >= fromBlock)
    .map((one) => `${one.block} ${one.from} ${one.to} ${one.amount}`)
  if (listed.toSorted().join() !== paid.toSorted().join())
    report('audit', 'the records of a hidden asset differ from the model', listed.join())

  // That the index lacks no payment is the subject of `audit`.
  const { items } = await listOf((page) =>
    group.client.index.transfers({ ...page, fromBlock, toBlock }),
  )
  const indexed = items.filter(
    (one) => one.asset === name && !books.undone.has(one.transactionHash),
  )
  const earlierKeys = await earlierAuditorKeys(contract, [name], viewingKey)
  for (const one of indexed) {
    const { encryptedAmount } = one
    const [amount] = encryptedAmount
      ? auditedAmounts([{ asset: name, encryptedAmount }], viewingKey, earlierKeys)
      : [one.amount]
    if (!paid.includes(textOf(one, amount)))
      report('audit', 'a hidden amount in the index differs from the model', textOf(one, amount))
  }
}
