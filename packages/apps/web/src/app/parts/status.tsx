import { bareHex } from '@bcos-ts/common/internal'
import { type Outcome, outcomeOf } from '@bcos-ts/protocol/internal'
import type { ReceiptSummary } from '@bcos-ts/sdk/internal'
import { useIsNodeSilent } from '../state/freshness.ts'
import { useText } from '../state/language.ts'
import { Badge } from './layout.tsx'

/** Whether a node or a member can be reached. An old report on that says nothing, so it is not shown. */
export function ConnectionBadge(props: {
  readonly isConnected: boolean
  readonly isOld: boolean
  readonly isMember?: boolean
}) {
  const t = useText()
  const { isConnected, isOld, isMember = false } = props
  if (useIsNodeSilent() || isOld) return <Badge>{t('notKnown')}</Badge>
  if (isConnected) return <Badge tone="good">{t(isMember ? 'online' : 'connected')}</Badge>
  return <Badge tone="bad">{t(isMember ? 'offline' : 'disconnected')}</Badge>
}

/** What became of a transaction. */
export function OutcomeBadge({ outcome }: { readonly outcome: Outcome }) {
  const t = useText()
  return (
    <Badge tone={outcome === 'success' ? 'good' : 'bad'}>
      {t(outcome === 'refused' ? 'callRefused' : outcome)}
    </Badge>
  )
}

/** What became of a transaction, according to its receipt. */
export function StatusBadge({ receipt }: { readonly receipt: ReceiptSummary }) {
  return <OutcomeBadge outcome={outcomeOf(bareHex(receipt.to), receipt)} />
}
