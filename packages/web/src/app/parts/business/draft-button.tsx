import { type ComponentChildren, createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'

export const ConfirmContext = createContext<(draft: Draft) => void>(() => {})

/** Shows the confirmation of a draft. */
export function useConfirm(): (draft: Draft) => void {
  return useContext(ConfirmContext)
}

export function DraftButton(props: {
  readonly draft: Draft
  readonly isMain?: boolean
  readonly children: ComponentChildren
}) {
  const confirm = useConfirm()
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
