import { useState } from 'preact/hooks'
import { callServer } from '../net/server.ts'
import { TaskButton } from '../parts/buttons.tsx'
import { Form, type FormValues } from '../parts/form.tsx'
import { Field, PageTitle, Panel } from '../parts/layout.tsx'
import { PasswordFields } from '../parts/password-fields.tsx'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'

/** The page on which users change their own password. They stay the same person for approval rules. */
export function PasswordPage() {
  const [t, task, { user }] = [useText(), useTask(), useSession()]
  // Counts the changes of the password. The count is a Preact `key`, so each change empties the fields.
  const [changes, setChanges] = useState(0)
  const save = ({ text }: FormValues) =>
    task.run(async () => {
      await callServer('password', { password: text('present'), newPassword: text('password') })
      setChanges(changes + 1)
    })
  return (
    <>
      <PageTitle title={t('changePassword')} />
      <Panel title={t('passwordOf', { name: user })}>
        <Form key={changes} class="stack" onSend={save}>
          <Field label={t('presentPassword')}>
            <input name="present" type="password" required autoComplete="current-password" />
          </Field>
          <PasswordFields label={t('nextPassword')} />
          <div class="row">
            <TaskButton task={task} text={t('save')} class="main" />
          </div>
        </Form>
        <TaskOutcome task={task} />
      </Panel>
    </>
  )
}
