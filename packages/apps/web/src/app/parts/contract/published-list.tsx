import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { useState } from 'preact/hooks'
import { isUnknownMethod } from '../../net/node-errors.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Loading, Panel } from '../layout.tsx'
import { Ago, PageLink } from '../references.tsx'
import { CursorPager, ItemTable, useCursors } from '../table.tsx'
import { Publisher } from './origin.tsx'

const PAGE = 10

/** The contracts that members have published, newest first. */
export function PublishedList() {
  const t = useText()
  const { client, height } = useChain()
  const [name, setName] = useState('')
  const paging = useCursors()
  const { cursor, setCursors } = paging
  const { value, error } = useAnswer(
    () => client.index.contracts({ name: name || undefined, cursor, limit: PAGE }),
    [name, cursor],
    [height],
  )
  const search = (text: string): void => {
    setName(text.trim())
    setCursors([])
  }
  const label = t('publishedContracts')
  if (isUnknownMethod(error)) {
    return (
      <Panel title={label}>
        <p class="empty">{t('contractsNeedIndex')}</p>
      </Panel>
    )
  }
  return (
    <Panel
      title={label}
      actions={
        <input
          aria-label={t('filterByName')}
          placeholder={t('filterByName')}
          onInput={({ currentTarget }) => search(currentTarget.value)}
        />
      }
    >
      <Loading error={error} isQuiet={value !== undefined} />
      {value !== undefined && <ContractTable items={value.items} />}
      <CursorPager label={label} paging={paging} next={value?.next} />
    </Panel>
  )
}

function ContractTable({ items }: { readonly items: readonly ContractRegistration[] }) {
  const t = useText()
  return (
    <ItemTable
      label={t('publishedContracts')}
      empty={t('noPublishedContracts')}
      items={items}
      keyOf={(one) => one.address}
      columns={[
        [
          t('contractName'),
          (one) => <PageLink to={['contract', one.address]} text={one.name} class="long" />,
        ],
        [t('address'), (one) => <span class="code">{one.address}</span>, 'minor'],
        [t('publishedBy'), (one) => <Publisher registration={one} />],
        [t('source'), (one) => (one.hasSource ? t('sourceAttached') : '—'), 'minor'],
        [t('time'), (one) => <Ago ms={one.time} />, 'minor'],
      ]}
    />
  )
}
