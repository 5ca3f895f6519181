/**
 * What the chain of a group says, which can differ from what the members have agreed on.
 * @module
 */
import type { ChainView, Protection } from '@bcos-ts/alliance/internal'
import { useChain } from '../state/chain.ts'
import { roleName } from '../state/group-state.ts'
import { type TextName, useText } from '../state/language.ts'
import { displayNameOf } from '../state/names.ts'
import { Badge } from './layout.tsx'
import { MemberName } from './references.tsx'

export const PROTECTIONS: Readonly<Record<Protection, TextName>> = {
  closed: 'accessClosed',
  committee: 'accessCommittee',
  open: 'accessOpen',
}

export function ChainNodes({ chain }: { readonly chain: ChainView }) {
  const t = useText()
  return (
    <span class="list participants">
      {chain.nodes.map(
        ({ name, agreedRole, isOnline, isUnreachable, isFurther, ...node }, index) => (
          <span key={`${index} ${name}`} class="list">
            <MemberName name={name} /> <small>{t(roleName(node))}</small>
            {isFurther === true && (
              <Badge>{t(node.isStandby === true ? 'standby' : 'furtherNode')}</Badge>
            )}
            {agreedRole !== node.role && (
              <Badge tone="warning">
                {t('agreedRole', { role: t(roleName({ role: agreedRole })) })}
              </Badge>
            )}
            {!isOnline && (
              <Badge tone="bad">{t(isUnreachable === true ? 'disconnected' : 'offline')}</Badge>
            )}
          </span>
        ),
      )}
    </span>
  )
}

/** A notice if the group has stopped, or refuses an agreed change. */
export function GroupTrouble(props: {
  readonly name: string
  readonly chain: ChainView | undefined
}) {
  const t = useText()
  const { names } = useChain()
  const { name, chain } = props
  if (chain === undefined) return null
  const { nodes, stop, quorum, refusal } = chain
  if (stop === 'stalled') return <p class="notice bad">{t('groupStalled', { name })}</p>
  if (stop === 'quorum') {
    const sealers = nodes.filter(({ role }) => role === 'sealer')
    const offline = sealers
      .flatMap((one) => (one.isOnline ? [] : [displayNameOf(names, one.name)]))
      .join(', ')
    const values = { name, offline, needed: quorum, n: sealers.length }
    const isCutOff = sealers.some(({ isUnreachable }) => isUnreachable)
    return <p class="notice bad">{t(isCutOff ? 'groupCutOff' : 'groupWithoutQuorum', values)}</p>
  }
  if (refusal === undefined) return null
  return <p class="notice warning">{t('groupDiffers', { name, reason: refusal })}</p>
}
