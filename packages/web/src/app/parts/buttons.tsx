import type { ComponentProps, TargetedMouseEvent } from 'preact'

interface ButtonProps extends Omit<ComponentProps<'button'>, 'type' | 'onClick'> {
  readonly text: string
  readonly onClick?: (event: TargetedMouseEvent<HTMLButtonElement>) => unknown
}

/** A button with a text. Without `onClick`, it sends its form. */
export function Button({ text, ...button }: ButtonProps) {
  return (
    <button type={button.onClick ? 'button' : 'submit'} {...button}>
      {text}
    </button>
  )
}

/** Starts a task, and is disabled while that runs. Without `onClick`, it sends its form. */
export function TaskButton({
  task,
  ...button
}: ButtonProps & { readonly task: { readonly isBusy?: boolean } }) {
  return <Button {...button} disabled={task.isBusy} />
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
    <Button
      text={text}
      class={isDanger ? 'small danger' : 'small'}
      aria-label={label}
      disabled={disabled}
      onClick={() => (question === undefined || confirm(question)) && onClick()}
    />
  )
}
