/**
 * Says what has become of an order.
 * @module
 */
import type { Order, OrderProgress } from '../../net/orders.ts'
import { useText } from '../../state/language.ts'
import { TransactionLink } from '../references.tsx'
import { Cause } from './cause.tsx'
import { useWords } from './words.ts'

export type Stage = OrderProgress | 'asking' | 'sending' | 'notArrived' | 'notKept'

interface OrderProps {
  readonly order: Order
}

const AFTER_DONE: Partial<Record<Order['kind'], 'allowed' | 'ordered'>> = {
  payList: 'allowed',
  transfer: 'ordered',
}
const TONES = { done: 'good', waiting: 'warning', unknown: 'warning', never: 'bad' } as const

function OutcomeWords(props: OrderProps & { readonly progress: OrderProgress }) {
  const [t, { b }] = [useText(), useWords()]
  const [{ kind, isEnteredAgain }, { outcome, isFileLost }] = [props.order, props.progress]
  const after = (outcome === 'done' && AFTER_DONE[kind]) || outcome
  const [verdict, meaning] =
    isEnteredAgain === true && outcome === 'done'
      ? [t('orderWasDone'), t('orderNothingMore')]
      : [
          b(after === 'ordered' ? 'order_ordered' : `order_${outcome}`),
          b(isFileLost === true ? 'fileLost' : `after_${after}`),
        ]
  return (
    <>
      <strong>{verdict}</strong> {meaning}
    </>
  )
}

export function OutcomeNotice({
  stage,
  order,
}: OrderProps & { readonly stage: Exclude<Stage, 'asking'> }) {
  const { b } = useWords()
  if (stage === 'sending') return <p class="notice">{b('orderSending')}</p>
  if (typeof stage === 'string') return <p class="notice warning">{b(`order_${stage}`)}</p>
  const { outcome, operation, cause } = stage
  if (operation?.state === 'declined') return <p class="notice">{b('orderDeclined')}</p>
  const isOld = order.isEnteredAgain === true && outcome === 'done'
  return (
    <div class={`notice ${isOld ? 'warning' : TONES[outcome]}`}>
      <OutcomeWords order={order} progress={stage} />{' '}
      {operation?.transaction !== undefined && outcome !== 'unknown' && (
        <TransactionLink hash={operation.transaction}>{b('showTransaction')}</TransactionLink>
      )}
      {cause !== undefined && <Cause {...cause} />}
    </div>
  )
}
