import type { Task } from '../state/action.tsx'

/** The outcome of a task that needs no block. */
export function TaskOutcome({ task: { outcome } }: { readonly task: Pick<Task, 'outcome'> }) {
  return (
    <div role="status">
      {outcome !== undefined && (
        <p class={`notice ${outcome.isGood ? 'good' : 'bad'}`}>{outcome.text}</p>
      )}
    </div>
  )
}
