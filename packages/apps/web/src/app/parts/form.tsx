import { messageOf } from '@bcos-ts/common/internal'
import type { ComponentChildren, ComponentProps, InputHTMLAttributes } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { isRepeatedClick } from './buttons.tsx'
import { Field } from './layout.tsx'

/** What the user has typed into a form. */
export interface FormValues {
  /** The text of a field; empty for a missing field. */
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

/**
 * A form that is handled by the page instead of sent. The same entries are not sent again while `onSend` runs, and a double
 * click counts once. It keeps its entries, and shows an error that `onSend` throws.
 */
export function Form({
  onSend,
  question,
  children,
  ...others
}: Omit<ComponentProps<'form'>, 'onSubmit'> & {
  readonly class: 'row' | 'stack' | 'search' | 'audit'
  readonly onSend: (values: FormValues) => void | Promise<void>
  /** Returns a question to which the user must agree before the form is sent. */
  readonly question?: (values: FormValues) => string
}) {
  const running = useRef<FormValues>(undefined)
  const [problem, setProblem] = useState<string>()
  const send = async (values: FormValues): Promise<void> => {
    if (running.current !== undefined) return
    if (question !== undefined && !confirm(question(values))) return
    running.current = values
    setProblem(undefined)
    try {
      await onSend(values)
    } catch (error) {
      setProblem(messageOf(error))
    }
    if (running.current === values) running.current = undefined
  }
  return (
    <form
      {...others}
      onInputCapture={() => (running.current = undefined)}
      onClickCapture={(event) => {
        const { target } = event
        const isSending = target instanceof HTMLButtonElement && target.type === 'submit'
        if (isSending && isRepeatedClick(event)) event.preventDefault()
      }}
      onSubmit={(event) => {
        event.preventDefault()
        void send(valuesOf(event.currentTarget))
      }}
    >
      {children}
      {problem !== undefined && (
        <p class="notice bad" role="alert">
          {problem}
        </p>
      )}
    </form>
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
