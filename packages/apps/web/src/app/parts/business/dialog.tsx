import type { ComponentChildren } from 'preact'
import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button, isRepeatedClick } from '../buttons.tsx'

/** A modal dialog. Its heading gets the focus, so a key that is still pressed confirms nothing. */
export function Dialog(props: {
  readonly title: string
  readonly onClose: () => void
  /** Set for a form that confirms no order: its first field gets the focus, and a double click counts. */
  readonly isPlain?: boolean
  /** Hides the dialog without losing what the user has entered. */
  readonly isHidden?: boolean
  readonly children: ComponentChildren
}) {
  const { isPlain = false, isHidden = false } = props
  const [dialog, id] = [useRef<HTMLDialogElement>(null), useId()]
  useLayoutEffect(() => {
    const shown = dialog.current
    if (isHidden) return shown?.close()
    shown?.showModal()
    if (!isPlain) shown?.querySelector('h2')?.focus()
  }, [isHidden])
  return (
    <dialog
      ref={dialog}
      class={isPlain ? undefined : 'business'}
      aria-labelledby={id}
      onClose={isHidden ? undefined : props.onClose}
      onClickCapture={(event) => {
        // The second click of a double click would hit a button that the user has not seen yet.
        if (isPlain || !isRepeatedClick(event) || !(event.target instanceof HTMLButtonElement))
          return
        event.preventDefault()
        event.stopPropagation()
      }}
    >
      <h2 id={id} tabIndex={isPlain ? undefined : -1}>
        {props.title}
      </h2>
      {props.children}
    </dialog>
  )
}

/** Closes the dialog in which it stands. The browser then gives the focus back. */
export function CloseButton({ text }: { readonly text: string }) {
  return (
    <Button text={text} onClick={({ currentTarget }) => currentTarget.closest('dialog')?.close()} />
  )
}

export interface DialogButtonProps {
  readonly text: string
  /** The title of the dialog. Default: the text of the button. */
  readonly title?: string
  readonly class?: string
}

export function DialogButton(
  props: DialogButtonProps & { readonly children: (close: () => void) => ComponentChildren },
) {
  const [isOpen, setOpen] = useState(false)
  const close = (): void => setOpen(false)
  return (
    <>
      <Button class={props.class} text={props.text} onClick={() => setOpen(true)} />
      {isOpen && (
        <Dialog title={props.title ?? props.text} onClose={close}>
          {props.children(close)}
        </Dialog>
      )}
    </>
  )
}
