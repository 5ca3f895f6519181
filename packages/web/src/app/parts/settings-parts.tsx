/**
 * What the panels of users, API tokens and alerts have in common.
 * @module
 */
import type { ComponentChildren } from 'preact'
import type { WebRole } from '../../server/roles.ts'
import { type Translate, useText } from '../state/language.ts'
import { Form, type FormValues, InputField, optionsOf, TaskButton } from './form.tsx'
import { Field } from './layout.tsx'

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
        <button type="button" onClick={props.onCancel}>
          {t('cancel')}
        </button>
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
      <Field label={t('role')}>
        <select name="role">{roleOptions(t, props.roles)}</select>
      </Field>
    </>
  )
}

export const roleOptions = (t: Translate, roles: readonly WebRole[]) =>
  optionsOf(roles, (role) => t(`${role}User`))
