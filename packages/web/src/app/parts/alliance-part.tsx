/**
 * What the panels of the alliance have in common.
 * @module
 */
import type { AllianceView } from '@bcos-ts/alliance/internal'
import type { ComponentChildren } from 'preact'
import { type Task, useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { isVoter } from '../state/open-decisions.ts'
import { OnlyFor } from '../state/role.tsx'

export interface AlliancePartProps {
  readonly view: AllianceView
  readonly reload: () => void
}

export interface Decisions {
  readonly task: Task
  /** Runs a call of the agent, then shows its effect. */
  readonly decide: (work: () => Promise<void>) => Promise<void>
}

export function useDecisions({ reload }: Pick<AlliancePartProps, 'reload'>): Decisions {
  const t = useText()
  const task = useTask()
  return {
    task,
    decide: (work) =>
      task.run(async () => {
        await work()
        reload()
        return { isGood: true, text: t('done') }
      }),
  }
}

/** Names of organisations, each isolated from the direction of the text around it. */
export function Names({ names }: { readonly names: readonly string[] }) {
  return (
    <span class="list">
      {names.map((name) => (
        <bdi key={name}>{name}</bdi>
      ))}
    </span>
  )
}

/** Shows its content to the administrators of a member that votes. */
export function OnlyForVoters(props: {
  readonly view: AllianceView
  readonly children: ComponentChildren
}) {
  return isVoter(props.view) ? <OnlyFor least="administrator">{props.children}</OnlyFor> : null
}
