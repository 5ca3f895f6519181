import { bareHex } from '@bcos-ts/common/internal'
import { type Outcome, outcomeOf } from '@bcos-ts/protocol/internal'
import type { ReceiptSummary } from '@bcos-ts/sdk/internal'
import { useText } from '../state/language.ts'
import { Badge } from './layout.tsx'

/** What became of a transaction. */
export function OutcomeBadge({ outcome }: { readonly outcome: Outcome }) {
  const t = useText()
  return (
    <Badge tone={outcome === 'success' ? 'good' : 'bad'}>
      {t(outcome === 'refused' ? 'callRefused' : outcome)}
    </Badge>
  )
}

/** The same from its receipt. */
export function StatusBadge({ receipt }: { readonly receipt: ReceiptSummary }) {
  return <OutcomeBadge outcome={outcomeOf(bareHex(receipt.to), receipt)} />
}
