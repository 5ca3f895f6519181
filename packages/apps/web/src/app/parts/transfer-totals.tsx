/**
 * The sums of all payments that a question of an audit finds, for each token and hidden asset.
 * @module
 */
import type { ChainIndex, IndexedTransfer, TransferFilter } from '@bcos-ts/protocol/internal/ports'
import { GapList } from '@bcos-ts/sdk/internal/audit'
import { useState } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Button } from './buttons.tsx'
import { Amount, TokenLink } from './chain-lists.tsx'
import { GapNotices } from './gap-notices.tsx'
import { Loading, Panel } from './layout.tsx'
import { ItemTable } from './table.tsx'

/** The most payments that are added up without the user asking for it, because hidden amounts take long to decrypt. */
const AT_ONCE_MAX = 1000
const PAGE = 250

interface TotalsProps {
  readonly query: ChainIndex['transfers']
  readonly filter: TransferFilter
}

interface Total extends Pick<IndexedTransfer, 'token' | 'asset'> {
  count: number
  hiddenCount: number
  sum: bigint
}

/** Adds up the matching payments for each token and asset; `undefined` if more than `countMax` match. */
async function addUp({ query, filter }: TotalsProps, countMax: number) {
  const [totals, gaps] = [new Map<string, Total>(), new GapList()]
  let [count, block] = [0, 0]
  let cursor: string | undefined
  do {
    const page = await query({ ...filter, order: 'oldest', limit: PAGE, cursor })
    for (const { token, asset, amount, isAmountHidden } of page.items) {
      const key = `${token} ${asset}`
      const total = totals.get(key) ?? {
        token,
        ...(asset && { asset }),
        count: 0,
        hiddenCount: 0,
        sum: 0n,
      }
      totals.set(key, total)
      total[isAmountHidden === true ? 'hiddenCount' : 'count'] += 1
      total.sum += BigInt(amount)
    }
    if ((count += page.items.length) > countMax) return undefined
    gaps.add(page.gaps)
    block = page.indexedBlock
    cursor = page.next ?? undefined
  } while (cursor !== undefined)
  return { totals: [...totals.values()], gaps: gaps.all, block }
}

export function TransferTotals(props: TotalsProps) {
  const t = useText()
  const [countMax, setCountMax] = useState(AT_ONCE_MAX)
  const answer = useAnswer(async () => ({ found: await addUp(props, countMax) }), [countMax])
  const { value, error, isLoading, reload } = answer
  const found = value?.found
  if (found?.totals.length === 0) return null
  const again = found && <Button text={t('addUpAgain')} disabled={isLoading} onClick={reload} />
  return (
    <Panel title={t('totals')} actions={again}>
      {found === undefined && (isLoading || error !== undefined) && <Loading error={error} />}
      {found === undefined && !isLoading && (
        <p class="row">
          {error === undefined && t('totalsTooMany', { n: countMax })}
          <Button text={t('addUpAll')} onClick={() => (setCountMax(Infinity), reload())} />
        </p>
      )}
      {found !== undefined && (
        <>
          {/* The list names the gaps of its own page, and a row here counts its hidden amounts. */}
          <GapNotices
            gaps={found.gaps.filter(({ kind }) => !/^(?:fees|hidden-amounts)$/.test(kind))}
          />
          <ItemTable
            label={t('totals')}
            items={found.totals}
            columns={[
              [t('token'), (one) => <TokenLink address={one.token} asset={one.asset} />],
              [t('payments'), (one) => one.count + one.hiddenCount, 'number'],
              [t('amount'), (one) => <Sum {...one} />, 'number'],
            ]}
          />
          <p class="note">{t('totalsUpTo', { n: found.block })}</p>
        </>
      )}
    </Panel>
  )
}

function Sum({ token, asset, sum, count, hiddenCount }: Total) {
  const t = useText()
  if (count === 0) return <>{t('amountHidden')}</>
  return (
    <>
      <Amount {...{ token, asset }} amount={String(sum)} />
      {hiddenCount > 0 && <p class="note">{t('totalHidden', { n: hiddenCount })}</p>}
    </>
  )
}
