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

/** An input with its label. The browser suggests no earlier texts for it, unless `autoComplete` asks for them. */
export function InputField({
  label,
  hint,
  ...input
}: InputHTMLAttributes & { readonly label: string; readonly hint?: string | undefined }) {
  return (
    <Field label={label} hint={hint}>
      <input autoComplete={input.type === undefined ? 'off' : undefined} {...input} />
    </Field>
  )
}

/** A checkbox with its text. */
export function Checkbox({
  text,
  ...input
}: Omit<InputHTMLAttributes, 'type' | 'role'> & { readonly text: ComponentChildren }) {
  return (
    <label>
      <input type="checkbox" {...input} />
      <span>{text}</span>
    </label>
  )
}

/** The options of a menu. */
export function optionsOf<T extends string | number>(
  values: readonly T[],
  textOf: (value: T) => string = String,
) {
  return values.map((value) => (
    <option key={value} value={value}>
      {textOf(value)}
    </option>
  ))
}

/** Starts a task, and is disabled while that runs. Without `onClick`, it sends its form. */
export function TaskButton(props: {
  readonly task: { readonly isBusy?: boolean }
  readonly text: string
  readonly class?: 'main' | 'small' | 'danger'
  readonly onClick?: () => unknown
}) {
  const { task, text, onClick } = props
  return (
    <button
      type={onClick ? 'button' : 'submit'}
      class={props.class}
      disabled={task.isBusy}
      onClick={onClick}
    >
      {text}
    </button>
  )
}

/** A button in a row of a table. Screen readers get its text with the name of the row, or else its `label`. */
export function RowButton(props: {
  readonly text: string
  readonly name?: string
  readonly label?: string
  /** The user must first agree to this. */
  readonly question?: string
  readonly isDanger?: boolean
  readonly disabled?: boolean
  readonly onClick: () => unknown
}) {
  const { text, name, label = `${text} ${name}`, question, isDanger, disabled, onClick } = props
  return (
    <button
      type="button"
      class={isDanger ? 'small danger' : 'small'}
      aria-label={label}
      disabled={disabled}
      onClick={() => (question === undefined || confirm(question)) && onClick()}
    >
      {text}
    </button>
  )
}
