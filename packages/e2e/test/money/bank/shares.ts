/**
 * A flood of one account, beside a payment of another and the junk of a stranger. The heavy work of an honest user.
 * @module
 */
import { equalBytes, isBcosError } from '@bcos-ts/common'
import { accountOf } from '@bcos-ts/sdk'
import type { Books } from './books.ts'
import type { Clients } from './clients.ts'
import type { Message } from './group.ts'
import type { Network, NetworkInit } from './network.ts'
import type { Operation } from './plan.ts'

/** Storing these takes longer than the time of a block, by the estimate of a leader. */
const HEAVY_SLOTS = 11_000

export interface FloodParts extends Pick<NetworkInit, 'features' | 'report'> {
  readonly books: Books
  readonly clients: Clients
  readonly network: Network
}

export async function flood(parts: FloodParts, count: number): Promise<void> {
  const { books, clients, report } = parts
  const { group } = books
  const payment = await group.encode({ do: 'pay', asset: 'token', to: 'bank', amount: 1 }, group)
  const known = books.entries.length
  const senders = [...Array.from({ length: count }, () => 'alice' as const), 'bob'] as const
  await Promise.all([...senders.map((by) => clients.order(group, by, payment)), sendJunk(parts)])
  await books.update()
  const sealed = books.entries
    .slice(known)
    .map(({ transaction: { from, blockNumber } }) => ({ by: group.nameOf(from), blockNumber }))
  const at = sealed.findIndex(({ by }) => by === 'bob')
  const ahead = sealed.filter(
    ({ by, blockNumber }, index) =>
      index < at && by === 'alice' && blockNumber === sealed[at]?.blockNumber,
  )
  if (ahead.length > 1)
    report('shares', 'a block gives a sender a second turn before another has its first')
}

/** Limits delay valid work and never drop it. An Ethereum account also goes on after a transaction above them. */
export async function sendHeavy({ books, clients, network, report }: FloodParts): Promise<void> {
  const { group } = books
  const run = (operation: Operation): Promise<Message> =>
    group.encode({ do: 'run', on: 'puppet', program: [operation] }, group)
  const isCommitted = async (sent: Promise<unknown>, { data }: Message): Promise<boolean> => {
    const known = books.entries.length
    await sent
    await books.update()
    return books.entries.slice(known).some(({ transaction }) => equalBytes(transaction.input, data))
  }
  network.leaders[group.id].cheat = undefined
  const heavy = await run({ op: 'write', slots: HEAVY_SLOTS })
  const payment = await group.encode({ do: 'pay', asset: 'token', to: 'bank', amount: 1 }, group)
  const both = [clients.order(group, 'alice', payment), clients.order(group, 'member0', heavy)]
  if (!(await isCommitted(Promise.all(both), heavy)))
    report('shares', 'a transaction within the limits of gas and work is not committed')

  const extensions = Object(await group.client.request('getExtensions'))
  if (Reflect.get(extensions, 'work_receipts')?.isOn !== true) return
  const excessive = await run({ op: 'tooMuchWork' })
  if (!(await isCommitted(clients.sendInOrder(group, 'member0', [excessive, payment]), payment)))
    report('shares', 'an account is left behind a transaction that needs too much work')
}

async function sendJunk({
  books: { group },
  network,
  features,
  report,
}: FloodParts): Promise<void> {
  const isPriced = group.chainId !== undefined && Number(await group.ethereum('eth_gasPrice')) > 0
  if (features.groups[group.id].access !== 'closed' && !isPriced) return
  const stranger = accountOf(network.keysOf('stranger').secretKey, network.suite)
  try {
    await group.client.transact(stranger, { to: group.address('bank'), data: new Uint8Array(100) })
    report('shares', 'a block stores the transaction of a stranger for free')
  } catch (error) {
    const isTold =
      isBcosError(error, 'SDK_TRANSACTION_REFUSED') &&
      /SenderNotRegistered|insufficient funds/.test(error.message)
    if (!isTold) throw error
  }
}
