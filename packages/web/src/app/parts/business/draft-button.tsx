import { type ComponentChildren, createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'

/** Shows the confirmation of a draft. */
export const ConfirmContext = createContext<(draft: Draft) => void>(() => {})

export function DraftButton(props: {
  readonly draft: Draft
  readonly isMain?: boolean
  readonly children: ComponentChildren
}) {
  const confirm = useContext(ConfirmContext)
  return (
    <button
      type="button"
      class={props.isMain === true ? 'main' : undefined}
      onClick={() => confirm(props.draft)}
    >
      {props.children}
    </button>
  )
}
