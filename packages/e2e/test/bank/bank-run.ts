/**
 * The end of every plan: all owners claim everything that the model says they have. It finds money that is locked, which
 * no comparison of balances shows.
 * @module
 */
import { equalBytes } from '@bcos-ts/common'
import { auditHiddenAsset, type HiddenAssetContract } from '@bcos-ts/privacy'
import { ZERO_ADDRESS } from '@bcos-ts/protocol'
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

/** The regulator decrypts every amount of a hidden asset. `name` is the name of the asset on the chain. */
export async function auditAmounts(
  { books: { group, model }, report }: Pick<BankRunParts, 'books' | 'report'>,
  contract: HiddenAssetContract,
  { asset, name = asset, viewingKey }: { asset: Asset; name?: string; viewingKey: Uint8Array },
): Promise<void> {
  const listed = (await auditHiddenAsset(contract, { asset: name, viewingKey })).map(
    (one) => `${one.blockNumber} ${group.nameOf(one.from)} ${group.nameOf(one.to)} ${one.amount}`,
  )
  const paid = model.payments.flatMap((one) =>
    one.asset === asset ? `${one.block} ${one.from} ${one.to} ${one.amount}` : [],
  )
  if (listed.toSorted().join() !== paid.toSorted().join())
    report('audit', 'the records of a hidden asset differ from the model', listed.join())
}
