/**
 * Asks for the confirmation of an order, sends it until its outcome is known, and shows that outcome.
 * @module
 */
import { systemClock } from '@bcos-ts/common'
import { sleep, systemTimers } from '@bcos-ts/common/internal'
import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import {
  awaitOperation,
  type Draft,
  findOperation,
  type Order,
  sendOrder,
  type OrderProgress,
} from '../../net/orders.ts'
import { useChain } from '../../state/chain.ts'
import { enteredAgain, KeptOrders, secondOf, useOrdersOf } from '../../state/kept-orders.ts'
import { useFormats, useText } from '../../state/language.ts'
import { removeLate, useLateOutcomes, useShowLate } from '../../state/late-outcomes.tsx'
import { ChangesContext } from '../../state/service.ts'
import { useSession } from '../../state/session.ts'
import { Button } from '../buttons.tsx'
import { CloseButton, Dialog } from './dialog.tsx'
import { ConfirmContext, DraftButton, type KeptForm } from './draft-button.tsx'
import { waysOn } from './invoice-drafts.ts'
import { OutcomeNotice, type Stage } from './order-outcome.tsx'
import { TermsList } from './terms.tsx'
import { type BusinessText, operationText, useWords } from './words.ts'

const PAUSE_MS = 2000
/**
 * How long the confirmation of an order stays valid. An older order that has never reached the service needs a new confirmation, because
 * the user may have paid in another way meanwhile.
 */
const FRESH_MS = 600_000

/** Wraps a page that sends orders to the service. It first shows the confirmed orders whose outcome the user has not seen yet. */
export function Orders(props: {
  readonly title: ComponentChildren
  readonly children: ComponentChildren
}) {
  const words = useWords()
  const [{ groupId, nodes }, { user }] = [useChain(), useSession()]
  const nodeId = nodes[0]?.nodeId ?? ''
  const kept = useMemo(() => new KeptOrders([nodeId, groupId, user]), [nodeId, groupId, user])
  const late = useLateOutcomes()
  // An outcome that has arrived after its dialog was closed is shown with the other late ones.
  const unsettled = useOrdersOf(kept).filter(({ key }) => late.get(key)?.onSeen === undefined)
  const [order, setOrder] = useState<Order | undefined>(unsettled[0])
  const [changes, setChanges] = useState(0)
  const [form, setForm] = useState<KeptForm>()
  const confirm = (draft: Draft, from?: KeptForm): void => {
    if (from !== undefined) setForm(from)
    setOrder(kept.orderFor(draft))
  }
  const leave = (way: keyof KeptForm): void => {
    form?.[way]()
    setForm(undefined)
    setOrder(undefined)
  }
  return (
    <ConfirmContext.Provider value={confirm}>
      <ChangesContext.Provider value={changes}>
        {props.title}
        {order === undefined &&
          unsettled.map((one) => (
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
            onOrder={(next) => (next === undefined ? leave('discard') : setOrder(next))}
            onBack={form && (() => leave('reopen'))}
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
  /** Shows another order instead, or none. */
  readonly onOrder: (order: Order | undefined) => void
  /** Returns to the form of the order, if it has one. */
  readonly onBack: (() => void) | undefined
}

/** The orders whose dialog is open in this tab. */
const shownKeys = new Set<string>()

const pause = (): Promise<void> => sleep(systemTimers, PAUSE_MS)

/** Repeats the order while its dialog is open. `last` is the order as it was last confirmed. */
function useStage({ order, kept, onChange, onOrder }: DialogProps) {
  const { groupId } = useChain()
  const [words, showLate] = [useWords(), useShowLate()]
  const [stage, setStage] = useState<Stage>(order.confirmedMs === undefined ? 'asking' : 'sending')
  const life = useRef({ isOpen: true, isBusy: false, wasSent: order.confirmedMs !== undefined })
  const last = useRef(order)
  const showAfterClosing = (sent: Order, progress: OrderProgress, isFirst: boolean): void => {
    if (shownKeys.has(sent.key) || (!isFirst && progress.outcome === 'unknown')) return
    showLate(sent.key, {
      subject: operationText(words, sent),
      content: <OutcomeNotice stage={progress} order={sent} />,
      ...(progress.outcome !== 'unknown' && { onSeen: () => kept.drop(sent) }),
    })
  }
  const settle = async (sent: Order): Promise<void> => {
    const now = life.current
    now.isBusy = true
    let progress: OrderProgress | undefined
    while (now.isOpen && (progress?.outcome ?? 'unknown') === 'unknown') {
      const isFirst = progress === undefined
      if (!isFirst) await pause()
      if (!now.isOpen) return
      progress = await (progress?.operation === undefined
        ? sendOrder(groupId, sent, now.wasSent)
        : awaitOperation(groupId, progress.operation))
      now.wasSent = true
      setStage(progress)
      showAfterClosing(sent, progress, isFirst)
    }
    now.isBusy = false
    // An order that the user has seen fail is dropped, so that a reload does not send it again.
    if (now.isOpen && progress?.outcome === 'never') kept.drop(sent)
    onChange()
  }
  const send = (): void => {
    if (life.current.isBusy) return
    // Another tab may have sent the same order while this dialog was waiting.
    const twin = kept.twinOf(order)
    if (twin !== undefined) return onOrder(enteredAgain(twin, order))
    const isRetry = typeof stage === 'object'
    const sent = { ...order, confirmedMs: systemClock.nowMs(), isRetry, isEnteredAgain: false }
    if (!kept.keep(sent)) return setStage('notKept')
    last.current = sent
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
  useLayoutEffect(() => {
    shownKeys.add(order.key)
    removeLate(order.key)
    if (order.confirmedMs !== undefined) void resume(order.confirmedMs)
    return () => {
      shownKeys.delete(order.key)
      life.current.isOpen = false
    }
  }, [])
  return { stage, send, last }
}

/** Says which earlier request the dialog is about, so that its outcome is not taken for that of a new one. */
function EarlierNotice({ order: { confirmedMs, firstMs } }: Pick<DialogProps, 'order'>) {
  const [t, { time }] = [useText(), useFormats()]
  if (confirmedMs !== undefined)
    return <p class="notice warning">{t('orderEarlier', { time: time(confirmedMs) })}</p>
  if (firstMs === undefined) return null
  return <p class="notice warning">{t('orderSecond', { time: time(firstMs) })}</p>
}

function OrderDialog(props: DialogProps) {
  const { order, kept, onOrder, onBack } = props
  const [t, words] = [useText(), useWords()]
  const { b } = words
  const { stage, send, last } = useStage(props)
  const outcome = typeof stage === 'object' ? stage.outcome : stage
  const isSettled = outcome !== 'sending' && outcome !== 'unknown'
  const isSeen = useRef(false)
  isSeen.current = isSettled && outcome !== 'asking'
  // The user leaves the outcome by closing the dialog or by following its link. A reload keeps it.
  useEffect(
    () => () => (isSeen.current && !document.hidden ? kept.drop(last.current) : undefined),
    [],
  )
  const close = (): void => {
    if (isSeen.current) kept.drop(last.current)
    onOrder(undefined)
  }
  const refusal = typeof stage === 'object' && outcome === 'never' ? stage.cause : undefined
  const mayRepeat =
    last.current.isEnteredAgain === true && (outcome === 'done' || outcome === 'waiting')
  const button = buttonOf(order, stage)
  return (
    <Dialog title={operationText(words, order, words.exactParty)} onClose={close}>
      <TermsList {...order} />
      {last.current === order && <EarlierNotice order={order} />}
      <div role="status" class="outcome">
        {stage !== 'asking' && <OutcomeNotice stage={stage} order={last.current} />}
      </div>
      <div class="row">
        {button !== undefined && <Button text={b(button)} class="main" onClick={send} />}
        {mayRepeat && <Button text={t('orderOnceMore')} onClick={() => onOrder(secondOf(order))} />}
        {refusal !== undefined &&
          waysOn(order, refusal).map(({ text, draft, isMain }) => (
            <DraftButton text={b(text)} key={text} {...{ draft, isMain }} />
          ))}
        <BackButton {...{ outcome, onBack }} />
        <CloseButton
          text={stage === 'asking' || stage === 'notArrived' ? b('cancel') : t('close')}
        />
      </div>
    </Dialog>
  )
}

/** The button that returns to the form of an order. It is shown only while the order has had no effect, and so can be changed. */
function BackButton({
  outcome,
  onBack,
}: Pick<DialogProps, 'onBack'> & { readonly outcome: string }) {
  const t = useText()
  if (onBack === undefined || (outcome !== 'asking' && outcome !== 'never')) return null
  return <Button text={t('changeEntries')} onClick={onBack} />
}

function buttonOf({ decision }: Order, stage: Stage): BusinessText | undefined {
  if (stage === 'asking' || stage === 'notArrived') {
    if (decision === undefined) return 'confirm'
    return decision.isApproved ? 'approveIt' : 'declineIt'
  }
  const isOver = typeof stage === 'object' && stage.outcome === 'never' && stage.isFileLost !== true
  // "Try again" is not offered after a stop by an invoice, which would stop the same order again.
  return isOver && decision === undefined && stage.cause?.invoice === undefined
    ? 'tryAgain'
    : undefined
}
