import { useRef } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { Field } from './layout.tsx'

const LENGTH_MIN = 8

/** A new password, typed twice. The form is not sent while they differ. */
export function PasswordFields(props: {
  readonly name: string
  readonly label: string
  readonly again: string
  readonly hint?: string
}) {
  const t = useText()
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
      <Field label={props.label} hint={props.hint}>
        <input ref={first} name={props.name} minLength={LENGTH_MIN} {...shared} />
      </Field>
      <Field label={props.again}>
        <input ref={second} {...shared} />
      </Field>
    </>
  )
}
