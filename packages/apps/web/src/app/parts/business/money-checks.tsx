/**
 * What a person should know about the member's money before a decision: that it is too little, or what has arrived already.
 * @module
 */
import type { Balance, Offer } from '@bcos-ts/service/internal'
import { readService } from '../../net/service.ts'
import { differenceOf, isPositive, sumOf } from '../../state/amounts.ts'
import { useChain } from '../../state/chain.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Waiting } from './cause.tsx'
import { type Deed, useWords } from './words.ts'

const SPENDING: ReadonlySet<Deed['kind']> = new Set([
  'pay',
  'transfer',
  'repayReceivable',
  'makeOffer',
  'redeem',
] as const)

/** Warns that an amount is above the balance. It is only a warning, because money can arrive before the approval. A list has a check of its own. */
export function Shortfall(props: {
  readonly deed: Deed
  readonly balances: readonly Balance[] | undefined
}) {
  const { b, money } = useWords()
  const { amount, asset, account = 'main' } = props.deed.terms
  const has = props.balances?.find(
    (one) => one.account === account && one.asset.name === asset,
  )?.amount
  if (!SPENDING.has(props.deed.kind) || amount === undefined || has === undefined) return null
  if (!isPositive(differenceOf(amount, has))) return null
  return <p class="notice warning">{b('aboveBalance', { money: money({ amount: has, asset }) })}</p>
}

/** The parts that the owner of an invoice has received, beside the offer of its rest. */
export function ReceivedParts({ offer }: { readonly offer: Offer }) {
  const { b, money, list } = useWords()
  const { receivedParts: parts, hasUnreadParts, receivable, amount, asset } = offer
  if (parts === undefined || receivable?.amount === undefined || amount === undefined) return null
  const amounts = [...parts, { amount, asset }].filter((one) => one.asset === receivable.asset)
  const missing = differenceOf(receivable.amount, sumOf(amounts.map((one) => one.amount)))
  const isShort = isPositive(missing)
  const sentences = [
    parts.length === 0 ? b('partsNone') : b('partsReceived', { parts: list(parts.map(money)) }),
    hasUnreadParts === true ? b('partsUnread') : '',
    isShort
      ? b('partsShort', { money: money({ amount: missing, asset: receivable.asset }) })
      : b('partsWhole'),
  ]
  return <p class={isShort ? 'cause notice warning' : 'cause'}>{sentences.join('')}</p>
}

/**
 * Shows a shortfall, or the parts already received, in a dialog. It reads only once, because the dialog stays open while its order changes
 * balances and offers.
 */
export function MoneyChecks({ deed }: { readonly deed: Deed }) {
  const { groupId } = useChain()
  const { kind, terms } = deed
  // An order from before a reload gets no check of the balance, because it may have spent its money already.
  const maySpend = SPENDING.has(kind) && !('confirmedMs' in deed && deed.confirmedMs !== undefined)
  const isRest = kind === 'acceptOffer' && terms.isRepayment === true
  const { value, error } = useAnswer(
    async () => ({
      balances: maySpend ? (await readService(groupId, 'balances')).items : [],
      offers: isRest ? (await readService(groupId, 'offers')).items : [],
    }),
    [],
  )
  if (value === undefined) return isRest ? <Waiting error={error} /> : null
  const offer = value.offers.find(
    ({ receivedParts, receivable, amount }) =>
      receivedParts !== undefined &&
      receivable?.number === terms.receivable &&
      amount === terms.amount,
  )
  return offer ? (
    <ReceivedParts offer={offer} />
  ) : (
    <Shortfall deed={deed} balances={value.balances} />
  )
}
