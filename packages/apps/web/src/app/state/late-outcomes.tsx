/**
 * The outcomes of actions whose dialog or page the user has left. They stay on every page until the user closes them.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../parts/buttons.tsx'
import { useText } from './language.ts'
import { SessionContext } from './session.ts'

interface LateOutcome {
  /** What the user has started. */
  readonly subject: string
  readonly content: ComponentChildren
  /** Runs when the user closes the shown outcome. */
  readonly onSeen?: () => void
}

/** The late outcomes, by id. They outlast a new login, which a restart of the console asks for, but only their user sees them. */
const outcomes = new Map<string, LateOutcome & { readonly user: string | undefined }>()
const changes = new EventTarget()
const announce = (): void => void changes.dispatchEvent(new Event('change'))

const useUser = (): string | undefined => useContext(SessionContext)?.user

/** Returns a function that shows a late outcome. That outcome replaces an earlier one with the same `id`. */
export function useShowLate(): (id: string, outcome: LateOutcome) => void {
  const user = useUser()
  return (id, outcome) => {
    outcomes.set(id, { ...outcome, user })
    announce()
  }
}

export function removeLate(id: string): void {
  if (outcomes.delete(id)) announce()
}

export function useLateOutcomes(): ReadonlyMap<string, LateOutcome> {
  const user = useUser()
  const [, setTurn] = useState(0)
  useLayoutEffect(() => {
    const follow = (): void => setTurn((before) => before + 1)
    changes.addEventListener('change', follow)
    return () => changes.removeEventListener('change', follow)
  }, [])
  return new Map([...outcomes].filter(([, one]) => one.user === user))
}

/** Returns a function that tells whether the component is still on the page. */
export function useIsShown(): () => boolean {
  const isShown = useRef(true)
  useLayoutEffect(() => () => void (isShown.current = false), [])
  return () => isShown.current
}

/** The headings of the page, and of the dialog or panel in which the user acts. */
export function placeOfUser(): string {
  const focused = document.activeElement
  const headings = [
    document.querySelector('h1'),
    focused?.closest('dialog, .panel')?.querySelector('h2'),
    focused?.closest('details.function')?.querySelector('summary'),
  ]
  return [...new Set(headings.flatMap((one) => one?.textContent ?? []))].join(' · ')
}

export function LateOutcomes() {
  const t = useText()
  return (
    <div class="late-outcomes" role="log" aria-label={t('earlierActions')}>
      {Array.from(useLateOutcomes(), ([id, { subject, content, onSeen }]) => (
        <section key={id}>
          <strong>{subject}</strong>
          <Button
            text={t('close')}
            class="small"
            onClick={() => {
              onSeen?.()
              removeLate(id)
            }}
          />
          <div>{content}</div>
        </section>
      ))}
    </div>
  )
}
