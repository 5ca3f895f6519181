import { messageOf } from '@bcos-ts/common/internal'
import type { TransactionTrace } from '@bcos-ts/sdk/internal'
import { isUnknownMethod } from '../../net/node-errors.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import type { FoundTransaction } from '../../state/transaction.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Loading, Panel } from '../layout.tsx'
import { CallTree } from './call-tree.tsx'
import { RowChanges } from './row-changes.tsx'

const ROWS_MAX = 200

/** The calls of a transaction and the rows that it changed, or why the node cannot show them. */
export function TracePanels({ transaction: { hash, blockNumber } }: FoundTransaction) {
  const t = useText()
  const { client } = useChain()
  const { value, error } = useAnswer(() => client.getTransactionTrace(hash), [hash])
  if (value !== undefined && 'call' in value) return <Traced {...value} />
  if (value === undefined && error === undefined) return <Loading error={undefined} />
  const failure = isUnknownMethod(error)
    ? t('noTraces')
    : t('traceFailed', { reason: messageOf(error) })
  return (
    <>
      <Panel title={t('callTree')}>
        <p class="empty">
          {value === undefined ? failure : t('traceExpired', { n: value.oldestBlock })}
        </p>
      </Panel>
      <RowsOfBlock number={blockNumber} />
    </>
  )
}

function Traced({ call, rows }: TransactionTrace) {
  const t = useText()
  return (
    <>
      <Panel title={t('changedRows')}>
        {rows.length === 0 ? <p class="empty">{t('noChangedRows')}</p> : <RowChanges rows={rows} />}
      </Panel>
      <Panel title={t('callTree')}>
        {call.calls.length === 0 ? (
          <p class="empty">{t('noInnerCalls')}</p>
        ) : (
          <CallTree call={call} />
        )}
      </Panel>
    </>
  )
}

/** Shows the rows that a whole block has changed. The index knows rows by block, not by transaction. */
function RowsOfBlock({ number }: { readonly number: number }) {
  const t = useText()
  const { client } = useChain()
  const { value, error } = useAnswer(async () => {
    const filter = { fromBlock: number, toBlock: number, order: 'oldest', limit: ROWS_MAX } as const
    const [page, { rowsFrom }] = await Promise.all([
      client.index.rowChanges(filter),
      client.index.status(),
    ])
    return {
      ...page,
      isKnown: rowsFrom !== null && rowsFrom <= number && number <= page.indexedBlock,
    }
  }, [number])
  if (isUnknownMethod(error)) return null
  return (
    <Panel title={t('rowsOfBlock', { n: number })}>
      {value === undefined && <Loading error={error} />}
      {value?.items.length === 0 && (
        <p class="empty">{t(value.isKnown ? 'noChangedRows' : 'rowsUnknown')}</p>
      )}
      {value !== undefined && value.items.length > 0 && (
        <>
          <p class="note">
            {t('rowsOfBlockText')}{' '}
            {value.next !== null && t('firstRowsOnly', { n: value.items.length })}
          </p>
          <RowChanges rows={value.items} />
        </>
      )}
    </Panel>
  )
}
