import { createContext } from 'preact'
import { useContext } from 'preact/hooks'
import type { Draft } from '../../net/orders.ts'
import { Button } from '../buttons.tsx'

/** A form that keeps its entries out of sight, while the user confirms its draft. */
export interface KeptForm {
  readonly reopen: () => void
  readonly discard: () => void
}

/** Shows the confirmation of a draft. */
export const ConfirmContext = createContext<(draft: Draft, form?: KeptForm) => void>(() => {})

export function DraftButton(props: {
  readonly draft: Draft
  readonly isMain?: boolean
  readonly text: string
}) {
  const confirm = useContext(ConfirmContext)
  const { draft, isMain, text } = props
  return <Button text={text} class={isMain ? 'main' : undefined} onClick={() => confirm(draft)} />
}
