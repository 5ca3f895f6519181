/**
 * The bank run of the holders. Successors claim all that retired accounts have, and the audit shows who has signed for whom.
 * @module
 */
import { bareHex, bytesToBigInt } from '@bcos-ts/common/internal'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { listOf } from './audit.ts'
import type { KeyParts } from './key-clients.ts'
import type { KeyModel } from './key-model.ts'
import {
  type Decision,
  type Holder,
  HOLDERS,
  type Holding,
  homeOf,
  type KeyAct,
} from './key-plan.ts'
import type { Keys } from './keys.ts'

const when = <T>(isWanted: boolean, one: T): readonly T[] => (isWanted ? [one] : [])
const decide = (decision: Decision, of: Holder): KeyAct => ({
  act: 'decide',
  decision,
  of,
  by: 'admin',
})

/** The decisions that end all restrictions. An account without an owner gets no successor, so a vote releases it. */
function releasesOf(model: KeyModel, of: Holder): readonly KeyAct[] {
  const { isFrozen, isRetired, owner } = model.account(of)
  return [
    ...when(isFrozen, decide('unfreezeAccount', of)),
    ...when(isRetired && owner === undefined, decide('releaseAccount', of)),
    ...when(model.writers.title.has(of), decide('revokeWrite', of)),
    ...when(model.areTitlesFrozen && of === HOLDERS[0], decide('unfreeze', of)),
  ]
}

/** An owner takes over each of its accounts that nobody can use. */
function repairsOf(model: KeyModel, of: Holder): readonly KeyAct[] {
  const { isRetired, owner } = model.account(of)
  const obstacle = isRetired ? model.whyNotActing(model.lastOf(of), of) : model.whyNoSigner(of)
  if (obstacle === undefined) return []
  return owner === undefined
    ? [{ act: 'register', of, member: homeOf(of) }]
    : [{ act: 'retire', of, member: owner, successor: owner }]
}

export async function claimHoldings(keys: Keys): Promise<void> {
  const { model, payments, parts } = keys
  const takeAll = async (actsOf: (of: Holder) => readonly KeyAct[]): Promise<void> => {
    await keys.takeAll(HOLDERS.flatMap(actsOf))
    await parts.books.update()
  }
  const isRetired = (of: Holder): boolean => model.account(of).isRetired
  const claim = (of: Holder, holding: Holding): KeyAct => {
    const route = isRetired(of) ? 'successor' : 'own key'
    return { act: 'pay', of, holding, route, isWhole: true }
  }
  await takeAll((of) => releasesOf(model, of))
  // A repair can retire a successor.
  for (let round = 0; round < 2; round++) await takeAll((of) => repairsOf(model, of))
  await takeAll((of) => [
    claim(of, 'token'),
    ...payments.titles.get(of)!.map(() => claim(of, 'title')),
    ...when(isRetired(of), claim(of, 'coin')),
  ])
  await takeAll((of) => when(!isRetired(of), claim(of, 'coin')))
  for (const holder of HOLDERS) await compareRest(parts, holder)
}

async function compareRest({ books, report }: KeyParts, holder: Holder): Promise<void> {
  const { group, model } = books
  const address = group.address(holder)
  const { to, data } = group.message(group.address('token'), 'balanceOf(address)', address)
  const tokens = bytesToBigInt(await group.client.read(address, to, data))
  const coins = group.hasGenesisCoins
    ? BigInt(String(await group.ethereum('eth_getBalance', `0x${address}`, 'latest')))
    : 0n
  if (tokens !== model.balance('token', holder) || coins !== model.balance('coin', holder))
    report('balances', 'the balances of a holder differ from the model', holder)
}

/** Call it when the index has all blocks. The general audit has compared the amounts. */
export async function auditSuccessors({ books, report }: KeyParts): Promise<void> {
  const { group, entries } = books
  const { index } = group.client
  const events = await listOf((page) => index.events({ ...page, contract: SUCCESSORS_ADDRESS }))
  const transfers = await listOf((page) => index.transfers({ ...page, fromBlock: 1 }))
  const acted = entries.filter(({ call, transaction }) => call.from !== bareHex(transaction.from))
  if (events.items.length !== acted.length)
    report('audit', 'the calls of successors differ from the model')
  for (const { call, transaction } of acted) {
    const parties = `${call.from} ${bareHex(transaction.from)}`
    const event = events.items.find((one) => one.transactionHash === transaction.hash)
    const named = event?.arguments?.map(({ value }) => bareHex(String(value))).join(' ')
    if (event?.event !== 'CalledAs' || named !== parties)
      report('audit', 'a call of a successor does not name both accounts', transaction.hash)
    const isPayment = ['token', 'titles'].includes(group.nameOf(call.to)) || call.value > 0n
    const first = transfers.items.find((one) => one.transactionHash === transaction.hash)
    const shown = first && `${bareHex(first.from)} ${bareHex(first.sender)}`
    const isMissing = first === undefined && group.nameOf(call.to) === 'titles'
    if (isMissing || (isPayment && first !== undefined && shown !== parties))
      report('audit', 'a payment of a successor lacks its payer or its signer', transaction.hash)
  }
}
