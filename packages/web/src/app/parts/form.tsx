import type { ComponentChildren, ComponentProps, InputHTMLAttributes } from 'preact'
import { Field } from './layout.tsx'

/** What the user has typed into a form. */
export interface FormValues {
  /** Empty for a missing field. */
  readonly text: (name: string) => string
  /** All fields with this name. */
  readonly texts: (name: string) => readonly string[]
  /** All fields by their names, for a form that is passed on as it is. */
  readonly fields: Readonly<Record<string, FormDataEntryValue>>
  readonly file: (name: string) => File | undefined
  /** The content of a chosen file. */
  readonly bytes: (name: string) => Promise<Uint8Array | undefined>
  readonly clear: () => void
}

/** A form that is handled by the page instead of sent. */
export function Form({
  onSend,
  ...others
}: Omit<ComponentProps<'form'>, 'onSubmit'> & {
  readonly class: 'row' | 'stack' | 'search' | 'audit'
  readonly onSend: (values: FormValues) => void | Promise<void>
}) {
  return (
    <form
      {...others}
      onSubmit={(event) => {
        event.preventDefault()
        void onSend(valuesOf(event.currentTarget))
      }}
    />
  )
}

function valuesOf(form: HTMLFormElement): FormValues {
  const data = new FormData(form)
  const texts = (name: string): readonly string[] =>
    data.getAll(name).filter((value) => typeof value === 'string')
  const file = (name: string): File | undefined => {
    const value = data.get(name)
    return value instanceof File && value.name !== '' ? value : undefined
  }
  const bytes = async (name: string) => file(name)?.bytes()
  const fields = Object.fromEntries(data)
  return {
    text: (name) => texts(name)[0] ?? '',
    texts,
    fields,
    file,
    bytes,
    clear: () => form.reset(),
  }
}

type Labels = { readonly label: string; readonly hint?: string | undefined }

/** An input with its label. The browser suggests no earlier texts for it, unless `autoComplete` asks for them. */
export function InputField({ label, hint, ...input }: InputHTMLAttributes & Labels) {
  return (
    <Field label={label} hint={hint}>
      <input autoComplete={input.type === undefined ? 'off' : undefined} {...input} />
    </Field>
  )
}

/** A menu with its label. */
export function SelectField({ label, hint, ...select }: ComponentProps<'select'> & Labels) {
  return (
    <Field label={label} hint={hint}>
      <select {...select} />
    </Field>
  )
}

/** A checkbox with its text. `isTick` is for one that stands alone, and not in a group of choices. */
export function Checkbox({
  text,
  isTick,
  ...input
}: Omit<InputHTMLAttributes, 'type' | 'role'> & {
  readonly text: ComponentChildren
  readonly isTick?: boolean
}) {
  return (
    <label class={isTick ? 'tick' : undefined}>
      <input type="checkbox" {...input} />
      <span>{text}</span>
    </label>
  )
}

/** The options of a menu, from their values and texts. */
export const optionsFrom = (choices: Iterable<readonly [value: string | number, text: string]>) =>
  Array.from(choices, ([value, text]) => (
    <option key={value} value={value}>
      {text}
    </option>
  ))

/** The options of a menu. */
export const optionsOf = <T extends string | number>(
  values: readonly T[],
  textOf: (value: T) => string = String,
) => optionsFrom(values.map((value) => [value, textOf(value)]))
