import type { ComponentChildren } from 'preact'

/** What the user has typed into a form. */
export interface FormValues {
  /** Empty for a missing field. */
  readonly text: (name: string) => string
  /** All fields with this name. */
  readonly texts: (name: string) => readonly string[]
  /** All fields by their names, for a form that is passed on as it is. */
  readonly fields: Readonly<Record<string, FormDataEntryValue>>
  /** The content of a chosen file. */
  readonly file: (name: string) => Promise<Uint8Array | undefined>
  readonly clear: () => void
}

/** A form that is handled by the page instead of sent. */
export function Form(props: {
  readonly class: 'row' | 'stack' | 'search'
  readonly role?: 'search'
  readonly 'aria-label'?: string
  readonly onSend: (values: FormValues) => void | Promise<void>
  readonly onReset?: () => void
  readonly children: ComponentChildren
}) {
  const { onSend, onReset, children, ...others } = props
  return (
    <form
      {...others}
      onReset={onReset}
      onSubmit={(event) => {
        event.preventDefault()
        void onSend(valuesOf(event.currentTarget))
      }}
    >
      {children}
    </form>
  )
}

function valuesOf(form: HTMLFormElement): FormValues {
  const data = new FormData(form)
  const texts = (name: string): readonly string[] =>
    data.getAll(name).filter((value) => typeof value === 'string')
  const file = async (name: string): Promise<Uint8Array | undefined> => {
    const value = data.get(name)
    return value instanceof File && value.name !== ''
      ? new Uint8Array(await value.arrayBuffer())
      : undefined
  }
  const fields = Object.fromEntries(data)
  return { text: (name) => texts(name)[0] ?? '', texts, fields, file, clear: () => form.reset() }
}
