import type { ListBatch } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useRef, useState } from 'preact/hooks'
import type { BatchAnswer } from '../../net/lists.ts'
import { newKey } from '../../state/kept-orders.ts'
import { useText } from '../../state/language.ts'
import { Cause } from '../business/cause.tsx'
import { CloseButton, Dialog } from '../business/dialog.tsx'
import { useWords } from '../business/words.ts'
import { type ListText, useListText } from './words.tsx'

type Failure = Exclude<BatchAnswer, { batch: unknown }>

interface Props {
  readonly text: string
  readonly title: string
  readonly class?: string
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
  const [isOpen, setOpen] = useState(false)
  const [isSending, setSending] = useState(false)
  const [failure, setFailure] = useState<Failure>()
  const mayHaveArrived = useRef(false)
  const send = async (): Promise<void> => {
    setSending(true)
    const answer = await props.write(key)
    setSending(false)
    if ('batch' in answer) {
      setOpen(false)
      return props.onDone(answer.batch)
    }
    // The refusal of a repetition says nothing about an earlier attempt.
    mayHaveArrived.current ||= answer.outcome === 'unknown'
    setFailure(mayHaveArrived.current ? { ...answer, outcome: 'unknown' } : answer)
  }
  return (
    <>
      <button type="button" class={props.class} onClick={() => setOpen(true)}>
        {props.text}
      </button>
      {isOpen && (
        <Dialog title={props.title} onClose={() => setOpen(false)}>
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
            <button type="button" class="main" disabled={isSending} onClick={() => void send()}>
              {b(failure === undefined ? 'confirm' : 'tryAgain')}
            </button>
            <CloseButton text={t('close')} />
          </div>
        </Dialog>
      )}
    </>
  )
}
