/**
 * A vote replaces an auditor without its old key. The service of `bank` must pay nothing until its owner accepts that.
 * @module
 */
import { messageOf, to0x } from '@bcos-ts/common/internal'
import { runCommand } from '@bcos-ts/fixtures/service/run-command'
import {
  allowHiddenAuditor,
  createAuditorChange,
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  issueHiddenAsset,
  publicViewingKey,
  replaceHiddenAuditor,
} from '@bcos-ts/privacy'
import { NativeContract } from '@bcos-ts/sdk'
import { commands, type Operation } from '@bcos-ts/service/internal'
import type { Books } from './books.ts'
import type { MemberService } from './member-service.ts'
import type { Network, NetworkInit } from './network.ts'
import { membersOf } from './node-files.ts'
import type { AccountName } from './plan.ts'
import { succeeds } from './settlement-cheats.ts'
import { until } from './time.ts'

const asset = 'audited'

/** Resolves with what has happened, for the counts. */
export async function payUnderNewAuditor(
  { books, network, features, time, report }: NetworkInit & { books: Books; network: Network },
  service: MemberService,
): Promise<string> {
  const { client, id } = books.group
  const [api, group, viewingKey] = [service.client(), String(id), createViewingKey()]
  const nativeOf = (by: AccountName) =>
    new NativeContract({ client, account: network.account(by) }, HIDDEN_ASSET_ADDRESS)
  const finish = (ask: () => Promise<Operation>) =>
    until(time, 'an operation in the audited asset succeeds', () =>
      ask().then(
        ({ state }) => state === 'succeeded',
        () => false,
      ),
    )
  const creator = nativeOf('bank')
  if (!(await succeeds(createHiddenAsset(creator, asset, publicViewingKey(createViewingKey())))))
    return 'no audited asset'
  for (const name of ['main', 'savings'])
    await finish(() =>
      api.call(
        'openAccount',
        { group, name, asset, retry: true, wait: 1 },
        { key: `open-${name}` },
      ),
    )
  await issueHiddenAsset(creator, asset, { to: books.group.address('bank'), amount: 100n })
  for (const by of membersOf(features, id))
    await succeeds(allowHiddenAuditor(nativeOf(by), asset, publicViewingKey(viewingKey)))
  const change = await createAuditorChange(creator, { asset, viewingKey })
  if (!(await succeeds(replaceHiddenAuditor(creator, asset, change)))) return 'same auditor'

  const key = to0x(publicViewingKey(viewingKey))
  const payment = { to: 'bank/savings', amount: '7', asset }
  const pay = () => api.call('pay', { group, ...payment, retry: true, wait: 1 }, { key: 'audited' })
  const content = btoa('to,amount\nbank/savings,9\n')
  const list = { group, name: 'audited.csv', content, asset, wait: 0 }
  const payments = [{ ...payment, key: 'audited-many' }]
  const accept = (typed: string) =>
    runCommand((context) => commands.acceptAuditor(context, { asset, key: typed }), {
      client: api,
      folder: service.home,
      group,
    })
  await accept(to0x(publicViewingKey(createViewingKey())))
  for (const attempt of [
    pay,
    () => api.call('payMany', { group, payments, wait: 0 }),
    () => api.call('payList', list, { key: 'audited-list' }),
  ]) {
    const answer = await attempt().then((value) => JSON.stringify(value), messageOf)
    if (!answer.includes(`accept-auditor ${asset} ${key}`))
      report('rights', 'a service pays under an auditor that nobody has accepted', answer)
  }
  await accept(key)
  await finish(pay)
  const { items } = await api.call('listBalances', { group, asset })
  const balances = String(items.map(({ amount }) => amount))
  if (balances !== '93,7') report('once', 'a refused payment has run later', balances)
  return 'new auditor'
}
