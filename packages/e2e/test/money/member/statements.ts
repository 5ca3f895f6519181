/**
 * The promise about references, and the statements with which every run ends.
 * @module
 */
import type { Movement, Payment, Statement } from '@bcos-ts/service/internal'
import { jsonIn, type Machine } from './machine.ts'
import type { Asset } from './model.ts'
import { referenceOf } from './orders.ts'
import { within } from './system.ts'
import type { World } from './world.ts'

const LAG_SECONDS = 6

/** A payment of the staff or of `rival` has the reference of its order. Only a member that has lost a key may lack it. */
export function hasRightReference({ model, counts }: World, shown: Payment | Movement): boolean {
  const order = model.orderOf(shown.amount)
  if (order?.payment === undefined || shown.kind !== 'payment' || !order.isAgreed) return true
  if (shown.referenceProblem === 'missingKey')
    return [
      'loseAccountKey',
      'loseRootKey',
      'loseAuditorKey',
      'loseEverything',
      'oldTakeOver',
    ].some((step) => counts.has(step))
  return shown.reference === referenceOf(order.payment)
}

const sorted = (changes: readonly number[]): string =>
  changes
    .filter((one) => one !== 0)
    .toSorted((a, b) => a - b)
    .join()

/** What is wrong with the statement of a party, as this machine reads it. */
async function faultOf(
  world: World,
  reader: Machine,
  party: string,
  asset: Asset,
): Promise<string | undefined> {
  const { model } = world
  const [member, account = 'main'] = party.split('/')
  const flags = `-g ${asset.group} --member ${member} --account ${account} --since 2020-01-01 --json`
  // The short name can be ambiguous for `rival`, which may have imitated it.
  const id = asset.token ?? `${asset.issuer}/${asset.name.split('/').at(-1)}`
  const { code, text } = await reader.run(`statement ${id} ${flags}`)
  const expected = model.orders.flatMap(({ payment, effects }) => {
    if (payment?.asset !== asset) return []
    const sign = Number(payment.to === party) - Number(payment.from === party)
    return Array.from({ length: effects }, () => sign * payment.amount)
  })
  const lost = model.lostReadings[reader.name === 'authority' ? 'authority' : 'home']
  if (reader.name !== 'rival' && lost.has(asset) && text.includes('no viewing key'))
    return undefined
  // An account exists only in the groups in which it was used.
  if (code !== 0)
    return sorted(expected) === '' && text.includes('has no account') ? undefined : text
  const { opening, movements, closing } = jsonIn<Statement>(text)
  // The model does not know what `rival` has issued to itself, or redeemed.
  const known = movements.filter(
    ({ kind }) => party !== 'rival' || !['issue', 'redemption'].includes(kind),
  )
  const isRight =
    Number(opening.balance) === 0 &&
    (party === 'rival' || Number(closing.balance) === model.balance(party, asset)) &&
    sorted(known.map(({ change }) => Number(change))) === sorted(expected) &&
    movements.every((one) => hasRightReference(world, one))
  return isRight ? undefined : `${reader.name} reads ${text}, and the model has ${sorted(expected)}`
}

/** The statements of the honest member, of `rival` and of the regulator must all equal the model. */
export async function compareStatements(world: World): Promise<void> {
  const { model, features, home, rival } = world
  for (const asset of model.assets.filter(({ isTrusted }) => isTrusted)) {
    const isRegulated = features.shape === 'guide' && asset.group === 'business'
    const readings = [...model.accounts, 'rival'].flatMap((party) =>
      [party === 'rival' ? rival : home]
        .concat(isRegulated ? world.machine('authority') : [])
        .map((reader) => ({ party, reader })),
    )
    for (const { party, reader } of readings) {
      let fault: string | undefined
      await within(
        LAG_SECONDS,
        async () => (fault = await faultOf(world, reader, party, asset)) === undefined,
        2000,
      )
      if (fault !== undefined) world.report('truth', 'a statement differs from the books', fault)
    }
  }
}
