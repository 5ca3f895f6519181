/**
 * The contract of a hidden asset is frozen, and so does not tell its decimals. The service of `bank` must not guess them.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { ContractLifeCycle } from '@bcos-ts/sdk'
import type { Operation } from '@bcos-ts/service/internal'
import type { Books } from './books.ts'
import type { MemberService } from './member-service.ts'
import type { Network, NetworkInit } from './network.ts'
import { membersOf } from './node-files.ts'
import { succeeds } from './settlement-cheats.ts'
import { until } from './time.ts'

const asset = 'chilled'

/** Resolves with what has happened, for the counts. */
export async function payWithFrozenIssuer(
  { books, network, features, time, report }: NetworkInit & { books: Books; network: Network },
  service: MemberService,
): Promise<string> {
  const { client, id } = books.group
  const common = { group: String(id), retry: true, wait: 1 }
  const finish = (ask: () => Promise<Operation>): Promise<void> =>
    until(time, 'an operation in the asset of a frozen contract succeeds', () =>
      ask().then(
        ({ state }) => state === 'succeeded',
        () => false,
      ),
    )
  const create = () =>
    service.client().call('createAsset', { ...common, name: asset, decimals: 2 }, { key: asset })
  await finish(create)
  const contract = (await create()).result?.address ?? ''
  /** The members vote until the contract has the state. The restart empties the cache of the service. */
  const change = async (act: 'freeze' | 'unfreeze'): Promise<boolean> => {
    for (const member of membersOf(features, id)) {
      const lifeCycle = new ContractLifeCycle({ client, account: network.account(member) })
      await succeeds(lifeCycle[act](contract))
      const { state } = await lifeCycle.getStatus(contract)
      if ((state === 'frozen') !== (act === 'freeze')) continue
      await service.maintain('restart')
      return true
    }
    return false
  }
  const pay = (key: string) =>
    service.client().call('pay', { ...common, to: 'bank/savings', amount: '7', asset }, { key })

  if (!(await change('freeze'))) return 'no frozen issuer'
  const answer = await pay('chilled-first').then((value) => JSON.stringify(value), messageOf)
  if (!answer.includes('its decimals are not known'))
    report('once', 'a service guesses the decimals of an asset', answer)

  await change('unfreeze')
  await finish(() =>
    service.client().call('issue', { ...common, asset, amount: '100' }, { key: 'chilled-issue' }),
  )
  await finish(() =>
    service
      .client()
      .call('openAccount', { ...common, name: 'savings', asset }, { key: 'chilled-open' }),
  )
  await change('freeze')
  await finish(() => pay('chilled-pinned'))
  await change('unfreeze')
  const { items } = await service.client().call('listBalances', { group: common.group, asset })
  const balances = String(items.map(({ amount }) => amount))
  if (balances !== '93.00,7.00')
    report('once', 'a payment has moved another amount while its issuer was frozen', balances)
  return 'frozen issuer'
}
