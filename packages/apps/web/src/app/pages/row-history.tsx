import type { IndexedRowChange } from '@bcos-ts/protocol/internal/ports'
import { Button } from '../parts/buttons.tsx'
import { cut, NamedValue, Time } from '../parts/chain-lists.tsx'
import { Form, InputField } from '../parts/form.tsx'
import { IndexList, IndexNotice } from '../parts/index-list.tsx'
import { Badge, PageTitle } from '../parts/layout.tsx'
import { BlockLink, PageLink } from '../parts/references.tsx'
import { changeOf } from '../parts/transaction/row-changes.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { linkTo, type PageProps } from '../state/route.ts'

const TONES = { rowWasAdded: 'good', rowWasRemoved: 'bad', rowWasChanged: 'plain' } as const

/** What each block did to a table, or to the rows of one key. */
export function RowHistoryPage({ args: [table = '', key] }: PageProps) {
  const t = useText()
  const { client, groupId } = useChain()
  const open = (text: string): void => {
    location.hash = linkTo(groupId, 'rows', table, ...(text === '' ? [] : [text]))
  }
  return (
    <>
      <PageTitle title={t('historyOfTable', { name: table })}>
        <PageLink to={['table', table]} text={t('currentRows')} />
      </PageTitle>
      <IndexNotice isAboutRows />
      <Form class="row" onSend={({ text }) => open(text('key'))}>
        <InputField label={t('rowKey')} name="key" defaultValue={key} autoComplete="on" />
        <Button text={t('filter')} />
      </Form>
      <IndexList
        title={t('newestFirst')}
        query={client.index.rowChanges}
        filter={{ table, key }}
        report={['rows', (audit) => audit.rowChange]}
        columns={[
          [t('time'), (one) => <Time ms={one.time} />],
          [t('block'), (one) => <BlockLink number={one.blockNumber} />, 'number'],
          [
            t('rowKey'),
            (one) => <PageLink to={['rows', table, one.key]} text={cut(one.key) || '""'} />,
          ],
          [t('change'), (one) => <Badge tone={TONES[changeOf(one)]}>{t(changeOf(one))}</Badge>],
          [t('valueList'), (one) => <Difference change={one} />],
        ]}
      />
    </>
  )
}

function Difference({ change: { before, after } }: { readonly change: IndexedRowChange }) {
  const [old, now] = [before, after].map((fields) => new Map(Object.entries(fields ?? {})))
  const names = [...new Set([...old!.keys(), ...now!.keys()])].filter(
    (name) => old?.get(name) !== now?.get(name),
  )
  return (
    <dl class="event-values">
      {names.map((name) => (
        <NamedValue key={name} name={name}>
          {old?.has(name) && (
            <del>
              <bdi>{cut(old.get(name)!)}</bdi>
            </del>
          )}{' '}
          {now?.has(name) && (
            <ins>
              <bdi>{cut(now.get(name)!)}</bdi>
            </ins>
          )}
        </NamedValue>
      ))}
    </dl>
  )
}
