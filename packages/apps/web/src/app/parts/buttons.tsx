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

/** The second click of a double click. Quick work is over by then, and another button may lie under the pointer. */
export const isRepeatedClick = ({ detail }: MouseEvent): boolean => detail > 1

/** Counts a double click once, and first asks the question if there is one. */
const once =
  (onClick: NonNullable<ButtonProps['onClick']>, question?: string): typeof onClick =>
  (event) =>
    !isRepeatedClick(event) && (question === undefined || confirm(question)) && onClick(event)

/** Starts a task, and is disabled while that runs. Without `onClick`, it sends its form. */
export function TaskButton({
  task,
  question,
  onClick,
  ...button
}: ButtonProps & {
  readonly task: { readonly isBusy?: boolean }
  /** A question to which the user must agree before `onClick` runs. */
  readonly question?: string
}) {
  const click = onClick && { onClick: once(onClick, question) }
  return <Button {...button} {...click} disabled={task.isBusy} />
}

/** A button in a row of a table. Screen readers get its text with the name of the row, or else its `label`. */
export function RowButton(props: {
  readonly text: string
  readonly name?: string
  readonly label?: string
  /** A question to which the user must agree before the button acts. */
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
      onClick={once(() => onClick(), question)}
    />
  )
}
