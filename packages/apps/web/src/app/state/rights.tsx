/**
 * What the user may do in the selected group. The chain enforces it; pages only hide what it would refuse.
 * @module
 */
import type { ComponentChildren } from 'preact'
import { type Chain, useChain } from './chain.ts'
import { participantsOf, runningGroup } from './group-state.ts'
import { useText } from './language.ts'
import { useHasRole } from './role.tsx'

/** What the organisation may do. Without an answer of an agent, the chain decides. */
export function rightOf(chain: Chain): 'loading' | 'read' | 'write' | 'vote' {
  const { value: view, error } = chain.allianceView
  if (view === undefined) return chain.hasAlliance && error === undefined ? 'loading' : 'vote'
  const group = runningGroup(chain)
  if ((group?.chain?.protection ?? group?.protection) !== 'closed')
    return view.phase === 'former' ? 'read' : 'vote'
  const own = participantsOf(view, chain.groupId).find(({ name }) => name === view.self)
  if (own?.isWriter === true) return 'write'
  return own?.role === 'sealer' ? 'vote' : 'read'
}

export function useMayWrite(): boolean {
  const right = rightOf(useChain())
  return useHasRole('developer') && (right === 'write' || right === 'vote')
}

/** Shows its content to those who can send transactions. A developer who cannot is told why. */
export function OnlyForWriters({ children }: { readonly children: ComponentChildren }) {
  const t = useText()
  const isReading = rightOf(useChain()) === 'read'
  const isDeveloper = useHasRole('developer')
  if (useMayWrite()) return <>{children}</>
  return isDeveloper && isReading ? <p class="note">{t('onlyReads')}</p> : null
}
