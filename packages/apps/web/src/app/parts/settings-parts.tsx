/**
 * What the panels of users, API tokens and alerts have in common.
 * @module
 */
import type { ComponentChildren } from 'preact'
import type { WebRole } from '../../server/roles.ts'
import { type Translate, useText } from '../state/language.ts'
import { Button, TaskButton } from './buttons.tsx'
import { Form, type FormValues, InputField, optionsOf, SelectField } from './form.tsx'

/** Adds or changes an entry. */
export function SettingForm(props: {
  readonly title: ComponentChildren
  readonly isBusy?: boolean
  readonly onSend: (values: FormValues) => Promise<void>
  readonly onCancel: () => void
  readonly children: ComponentChildren
}) {
  const t = useText()
  return (
    <Form class="stack" onSend={props.onSend}>
      <h3>{props.title}</h3>
      {props.children}
      <div class="row">
        <TaskButton task={props} text={t('save')} class="main" />
        <Button text={t('cancel')} onClick={props.onCancel} />
      </div>
    </Form>
  )
}

/** The name and the role of a new user or token. */
export function NewLoginFields(props: {
  readonly label: string
  readonly roles: readonly WebRole[]
}) {
  const t = useText()
  return (
    <>
      <InputField label={props.label} name="name" required maxLength={64} />
      <SelectField label={t('role')} name="role">
        {roleOptions(t, props.roles)}
      </SelectField>
    </>
  )
}

export const roleOptions = (t: Translate, roles: readonly WebRole[]) =>
  optionsOf(roles, (role) => t(`${role}User`))
