import type { ListBatch } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { BatchAnswer } from '../../net/lists.ts'
import { newKey } from '../../state/kept-orders.ts'
import { useText } from '../../state/language.ts'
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

/** A button that stores or cancels a batch after a confirmation. All its attempts have one idempotency key. */
export function BatchButton(props: Props) {
  const t = useText()
  const l = useListText()
  const { b } = useWords()
  const [key] = useState(newKey)
  const [isSending, setSending] = useState(false)
  const [failure, setFailure] = useState<Failure>()
  const mayHaveArrived = useRef(false)
  const send = async (close: () => void): Promise<void> => {
    setSending(true)
    const answer = await props.write(key)
    setSending(false)
    if ('batch' in answer) {
      close()
      return props.onDone(answer.batch)
    }
    // The refusal of a repetition says nothing about an earlier attempt.
    mayHaveArrived.current ||= answer.outcome === 'unknown'
    setFailure(mayHaveArrived.current ? { ...answer, outcome: 'unknown' } : answer)
  }
  return (
    <DialogButton {...props}>
      {(close) => (
        <>
          {props.children}
          <div role="status" class="outcome">
            {isSending && <p class="notice">{b('orderSending')}</p>}
            {!isSending && failure !== undefined && (
              <div class={`notice ${failure.outcome === 'never' ? 'bad' : 'warning'}`}>
                <strong>{b(`order_${failure.outcome}`)}</strong>{' '}
                {failure.outcome === 'never' ? b('after_never') : l(props.advice)}
                <Cause {...failure.cause} />
              </div>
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
