/**
 * Asks for the confirmation of an order, sends it until its outcome is known, and shows that outcome.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { sleep, systemTimers } from '@bcos-ts/common/internal'
import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import {
  awaitOperation,
  type Draft,
  findOperation,
  type Order,
  sendOrder,
  type OrderProgress,
} from '../../net/orders.ts'
import { useChain } from '../../state/chain.ts'
import { KeptOrders } from '../../state/kept-orders.ts'
import { useText } from '../../state/language.ts'
import { ChangesContext } from '../../state/service.ts'
import { useSession } from '../../state/session.ts'
import { Button } from '../buttons.tsx'
import { TransactionLink } from '../references.tsx'
import { Cause } from './cause.tsx'
import { CloseButton, Dialog } from './dialog.tsx'
import { ConfirmContext, DraftButton } from './draft-button.tsx'
import { waysOn } from './invoice-drafts.ts'
import { TermsList } from './terms.tsx'
import { type BusinessText, operationText, useWords } from './words.ts'

const PAUSE_MS = 2000
/** After this time, the user may have paid in another way. An order that has never arrived then needs a new confirmation. */
const FRESH_MS = 600_000

/** The surroundings of a page that writes. It first settles the orders that were left unsettled. */
export function Orders(props: {
  readonly title: ComponentChildren
  readonly children: ComponentChildren
}) {
  const words = useWords()
  const [{ groupId, nodes }, { user }] = [useChain(), useSession()]
  const kept = useMemo(() => new KeptOrders([nodes[0]?.nodeId ?? '', groupId, user]), [])
  const [order, setOrder] = useState<Order | undefined>(() => kept.all()[0])
  const [changes, setChanges] = useState(0)
  const confirm = (draft: Draft): void => setOrder(kept.orderFor(draft))
  return (
    <ConfirmContext.Provider value={confirm}>
      <ChangesContext.Provider value={changes}>
        {props.title}
        {order === undefined &&
          kept.all().map((one) => (
            <p key={one.key} class="notice warning with-button">
              <span>{words.b('orderUnsettled', { what: operationText(words, one) })}</span>
              <Button text={words.b('orderCheck')} onClick={() => setOrder(one)} />
            </p>
          ))}
        {props.children}
        {order !== undefined && (
          <OrderDialog
            key={order.key}
            {...{ order, kept }}
            onChange={() => setChanges((before) => before + 1)}
            onClose={() => setOrder(undefined)}
          />
        )}
      </ChangesContext.Provider>
    </ConfirmContext.Provider>
  )
}

interface DialogProps {
  readonly order: Order
  readonly kept: KeptOrders
  readonly onChange: () => void
  readonly onClose: () => void
}

type Stage = OrderProgress | 'asking' | 'sending' | 'notArrived' | 'notKept'

const pause = (): Promise<void> => sleep(systemTimers, PAUSE_MS)

/** Repeats the order while its dialog is open. */
function useStage({ order, kept, onChange }: DialogProps): readonly [Stage, () => void] {
  const { groupId } = useChain()
  const [stage, setStage] = useState<Stage>(order.confirmedMs === undefined ? 'asking' : 'sending')
  const life = useRef({ isOpen: true, isBusy: false, wasSent: order.confirmedMs !== undefined })
  const settle = async (sent: Order): Promise<void> => {
    const now = life.current
    now.isBusy = true
    let progress: OrderProgress | undefined
    while (now.isOpen && (progress?.outcome ?? 'unknown') === 'unknown') {
      if (progress !== undefined) await pause()
      if (!now.isOpen) return
      progress = await (progress?.operation === undefined
        ? sendOrder(groupId, sent, now.wasSent)
        : awaitOperation(groupId, progress.operation))
      now.wasSent = true
      setStage(progress)
    }
    now.isBusy = false
    // A reload must not send again what the user knows as not done.
    if (now.isOpen && progress?.outcome === 'never') kept.drop(sent)
    onChange()
  }
  const send = (): void => {
    if (life.current.isBusy) return
    const sent = { ...order, confirmedMs: systemClock.nowMs(), isRetry: typeof stage === 'object' }
    if (!kept.keep(sent)) return setStage('notKept')
    setStage('sending')
    void settle(sent)
  }
  const resume = async (confirmedMs: number): Promise<void> => {
    const isFresh = systemClock.nowMs() - confirmedMs < FRESH_MS
    if (isFresh) return settle(order)
    const known = await findOperation(groupId, order.key).catch(() => null)
    if (known === null) {
      setStage({ outcome: 'unknown' })
      await pause()
      return life.current.isOpen ? resume(confirmedMs) : undefined
    }
    return known === undefined ? setStage('notArrived') : settle({ ...order, isRetry: false })
  }
  useEffect(() => {
    if (order.confirmedMs !== undefined) void resume(order.confirmedMs)
    return () => void (life.current.isOpen = false)
  }, [])
  return [stage, send]
}

function OrderDialog(props: DialogProps) {
  const { order, kept } = props
  const [t, words] = [useText(), useWords()]
  const { b } = words
  const [stage, send] = useStage(props)
  const outcome = typeof stage === 'object' ? stage.outcome : stage
  const isSettled = outcome !== 'sending' && outcome !== 'unknown'
  const isSeen = useRef(false)
  isSeen.current = isSettled && outcome !== 'asking'
  // The user leaves the outcome by closing the dialog or by following its link. A reload keeps it.
  useEffect(() => () => (isSeen.current ? kept.drop(order) : undefined), [])
  const close = (): void => {
    if (isSeen.current) kept.drop(order)
    props.onClose()
  }
  const refusal = typeof stage === 'object' && outcome === 'never' ? stage.cause : undefined
  const button = buttonOf(order, stage)
  return (
    <Dialog title={operationText(words, order, words.exactParty)} onClose={close}>
      <TermsList {...order} />
      <div role="status" class="outcome">
        {stage !== 'asking' && <OutcomeNotice stage={stage} kind={order.kind} />}
      </div>
      <div class="row">
        {button !== undefined && <Button text={b(button)} class="main" onClick={send} />}
        {refusal !== undefined &&
          waysOn(order, refusal).map(({ text, draft, isMain }) => (
            <DraftButton text={b(text)} key={text} {...{ draft, isMain }} />
          ))}
        <CloseButton
          text={stage === 'asking' || stage === 'notArrived' ? b('cancel') : t('close')}
        />
      </div>
    </Dialog>
  )
}

function buttonOf({ decision }: Order, stage: Stage): BusinessText | undefined {
  if (stage === 'asking' || stage === 'notArrived') {
    if (decision === undefined) return 'confirm'
    return decision.isApproved ? 'approveIt' : 'declineIt'
  }
  const isOver = typeof stage === 'object' && stage.outcome === 'never' && stage.isFileLost !== true
  // An invoice would stop the same order again.
  return isOver && decision === undefined && stage.cause?.invoice === undefined
    ? 'tryAgain'
    : undefined
}

const AFTER_DONE: Partial<Record<Order['kind'], 'allowed' | 'ordered'>> = {
  payList: 'allowed',
  transfer: 'ordered',
}
const TONES = { done: 'good', waiting: 'warning', unknown: 'warning', never: 'bad' } as const

function OutcomeNotice({
  stage,
  kind,
}: Pick<Order, 'kind'> & { readonly stage: Exclude<Stage, 'asking'> }) {
  const { b } = useWords()
  if (stage === 'sending') return <p class="notice">{b('orderSending')}</p>
  if (typeof stage === 'string') return <p class="notice warning">{b(`order_${stage}`)}</p>
  const { outcome, operation, cause, isFileLost } = stage
  if (operation?.state === 'declined') return <p class="notice">{b('orderDeclined')}</p>
  const after = (outcome === 'done' && AFTER_DONE[kind]) || outcome
  return (
    <div class={`notice ${TONES[outcome]}`}>
      <strong>{b(after === 'ordered' ? 'order_ordered' : `order_${outcome}`)}</strong>{' '}
      {b(isFileLost === true ? 'fileLost' : `after_${after}`)}{' '}
      {operation?.transaction !== undefined && outcome !== 'unknown' && (
        <TransactionLink hash={operation.transaction}>{b('showTransaction')}</TransactionLink>
      )}
      {cause !== undefined && <Cause {...cause} />}
    </div>
  )
}
