import { callServer } from '../net/server.ts'
import { OutcomeText, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { OnlyFor } from '../state/role.tsx'
import { TaskButton } from './buttons.tsx'
import { Form, type FormValues } from './form.tsx'
import { Field } from './layout.tsx'

/** Gives an account, a node or a group a name for all users of this console. `undefined` leaves out a field. */
export function NameForm(props: {
  readonly title: string
  readonly subject: string
  readonly label?: string
  readonly organisation?: string
}) {
  const t = useText()
  const task = useTask()
  const { reloadNames } = useChain()
  const { title, subject, label, organisation } = props
  const send = ({ fields }: FormValues): Promise<void> =>
    task.run(async () => {
      await callServer('names', { subject, label: '', organisation: '', ...fields })
      reloadNames()
    })
  return (
    <OnlyFor least="administrator">
      <details>
        <summary>{title}</summary>
        <Form class="row" onSend={send}>
          {label !== undefined && (
            <Field label={t('ownLabel')}>
              <input name="label" defaultValue={label} maxLength={64} />
            </Field>
          )}
          {organisation !== undefined && (
            <Field label={t('organisation')}>
              <input name="organisation" defaultValue={organisation} maxLength={64} />
            </Field>
          )}
          <TaskButton task={task} text={t('save')} />
        </Form>
        <p class="note">{t('ownNamesText')}</p>
        <OutcomeText action={{ outcome: task.outcome, isBusy: false }} />
      </details>
    </OnlyFor>
  )
}
