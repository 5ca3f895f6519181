/**
 * What the panels of users, API tokens and alerts have in common.
 * @module
 */
import type { ComponentChildren } from 'preact'
import type { WebRole } from '../../server/roles.ts'
import { type Translate, useText } from '../state/language.ts'
import { Form, type FormValues, optionsOf, TaskButton } from './form.tsx'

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

export const roleOptions = (t: Translate, roles: readonly WebRole[]) =>
  optionsOf(roles, (role) => t(`${role}User`))
