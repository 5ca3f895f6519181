import type { IndexGap } from '@bcos-ts/protocol/ports'
import { useText } from '../state/language.ts'
import { TransactionLink } from './references.tsx'

const SHOWN_MAX = 8
const TEXTS = {
  undone: 'gapUndone',
  calls: 'gapCalls',
  rows: 'gapRows',
  deposits: 'gapDeposits',
  'negative-balance': 'gapNegative',
  fees: 'gapFees',
  'hidden-amounts': 'gapHidden',
  undecoded: 'gapUndecoded',
  behind: 'gapBehind',
} as const

/** Shows what a list of the index may lack. A kind of gap from a later release is shown with the node's own text. */
export function GapNotices({ gaps }: { readonly gaps: readonly IndexGap[] }) {
  const t = useText()
  if (gaps.length === 0) return null
  return (
    <div class="notice warning gaps">
      <strong>{t('gapsTitle')}</strong>
      <ul>
        {gaps
          .slice(0, SHOWN_MAX)
          .map(({ kind, fromBlock, toBlock, transactionHash, reason }, at) => {
            const text = Object.entries(TEXTS).find(([one]) => one === kind)?.[1]
            return transactionHash === undefined ? (
              <li key={at}>
                {t('gapBlocks', { from: fromBlock, to: toBlock })}{' '}
                {text === undefined ? reason : t(text)}
              </li>
            ) : (
              <li key={at}>
                <TransactionLink hash={transactionHash} /> {t('gapTransaction')}
              </li>
            )
          })}
        {gaps.length > SHOWN_MAX && <li>{t('gapsMore', { n: gaps.length - SHOWN_MAX })}</li>}
      </ul>
    </div>
  )
}
