import { useRef } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { Field } from './layout.tsx'

const LENGTH_MIN = 8

/** The password of a key file that the user chooses in the same form. */
export function FilePasswordField({ name = 'password' }: { readonly name?: string }) {
  const t = useText()
  return (
    <Field label={t('keyFilePassword')} hint={t('ifEncrypted')}>
      <input name={name} type="password" autoComplete="off" />
    </Field>
  )
}

/** A new password, typed twice. The form is not sent while they differ. */
export function PasswordFields(props: {
  readonly name?: string
  readonly label: string
  readonly again?: string
  readonly hint?: string
}) {
  const t = useText()
  const { name = 'password', label, again = t('passwordAgain'), hint = t('passwordRule') } = props
  const [first, second] = [useRef<HTMLInputElement>(null), useRef<HTMLInputElement>(null)]
  const onInput = (): void =>
    second.current?.setCustomValidity(
      first.current?.value === second.current.value ? '' : t('entriesDiffer'),
    )
  const shared = {
    type: 'password',
    required: true,
    autoComplete: 'new-password',
    onInput,
  } as const
  return (
    <>
      <Field label={label} hint={hint}>
        <input ref={first} name={name} minLength={LENGTH_MIN} {...shared} />
      </Field>
      <Field label={again}>
        <input ref={second} {...shared} />
      </Field>
    </>
  )
}
