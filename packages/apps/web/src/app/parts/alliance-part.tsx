/**
 * What the panels of the alliance have in common.
 * @module
 */
import type { AllianceView } from '@bcos-ts/alliance/internal'
import type { ComponentChildren } from 'preact'
import { type Task, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { isVoter } from '../state/open-decisions.ts'
import { OnlyFor } from '../state/role.tsx'

export interface AlliancePartProps {
  readonly view: AllianceView
}

/** A task that calls the agent, and then shows its effect. */
export function useDecisions(): Task {
  const { reload } = useChain().allianceView
  const task = useTask()
  return { ...task, run: (work) => task.run(() => work().finally(reload)) }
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
