import type { ListBatch } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { BatchAnswer } from '../../net/lists.ts'
import { useChain } from '../../state/chain.ts'
import { newKey } from '../../state/kept-orders.ts'
import { useText } from '../../state/language.ts'
import { removeLate, useIsShown, useShowLate } from '../../state/late-outcomes.tsx'
import { linkTo } from '../../state/route.ts'
import { Cause } from '../business/cause.tsx'
import { CloseButton, DialogButton, type DialogButtonProps } from '../business/dialog.tsx'
import { useWords } from '../business/words.ts'
import { Button } from '../buttons.tsx'
import { type ListText, useListText } from './words.tsx'

type Failure = Exclude<BatchAnswer, { batch: unknown }>

interface Props extends DialogButtonProps {
  /** What the user can do while the outcome is not known. */
  readonly advice: ListText
  readonly write: (key: string) => Promise<BatchAnswer>
  readonly onDone: (batch: ListBatch) => void
  readonly children: ComponentChildren
}

function FailureNotice({ outcome, cause, advice }: Failure & Pick<Props, 'advice'>) {
  const [l, { b }] = [useListText(), useWords()]
  return (
    <div class={`notice ${outcome === 'never' ? 'bad' : 'warning'}`}>
      <strong>{b(`order_${outcome}`)}</strong> {outcome === 'never' ? b('after_never') : l(advice)}
      <Cause {...cause} />
    </div>
  )
}

/** A button that stores or cancels a batch after a confirmation. All its attempts have one idempotency key. */
export function BatchButton(props: Props) {
  const t = useText()
  const { groupId } = useChain()
  const { b } = useWords()
  const [key] = useState(newKey)
  const [isSending, setSending] = useState(false)
  const [failure, setFailure] = useState<Failure>()
  const mayHaveArrived = useRef(false)
  const [isShown, showLate] = [useIsShown(), useShowLate()]
  /** The element in the dialog that shows the outcome. It is absent once the dialog is closed. */
  const status = useRef<HTMLDivElement>(null)
  const isRunning = useRef(false)
  const subject = props.title ?? props.text
  const send = async (close: () => void): Promise<void> => {
    if (isRunning.current) return
    isRunning.current = true
    removeLate(key)
    setSending(true)
    const answer = await props.write(key)
    isRunning.current = false
    setSending(false)
    if ('batch' in answer) {
      close()
      if (isShown()) return props.onDone(answer.batch)
      const content = (
        <p class="notice good">
          {t('requestArrived')}{' '}
          <a href={linkTo(groupId, 'batch', answer.batch.id)}>{t('showList')}</a>
        </p>
      )
      return showLate(key, { subject, content })
    }
    // Once an attempt may have arrived, the outcome stays unknown: the refusal of a repetition says nothing about an earlier attempt.
    mayHaveArrived.current ||= answer.outcome === 'unknown'
    const next: Failure = mayHaveArrived.current ? { ...answer, outcome: 'unknown' } : answer
    setFailure(next)
    if (status.current?.isConnected !== true)
      showLate(key, { subject, content: <FailureNotice {...next} advice={props.advice} /> })
  }
  return (
    <DialogButton {...props}>
      {(close) => (
        <>
          {props.children}
          <div ref={status} role="status" class="outcome">
            {isSending && <p class="notice">{b('orderSending')}</p>}
            {!isSending && failure !== undefined && (
              <FailureNotice {...failure} advice={props.advice} />
            )}
          </div>
          <div class="row">
            <Button
              text={b(failure === undefined ? 'confirm' : 'tryAgain')}
              class="main"
              disabled={isSending}
              onClick={() => send(close)}
            />
            <CloseButton text={t('close')} />
          </div>
        </>
      )}
    </DialogButton>
  )
}
