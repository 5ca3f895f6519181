import type { ContractRegistration } from '@bcos-ts/protocol/ports'
import { useState } from 'preact/hooks'
import { isUnknownMethod } from '../../net/node-errors.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { linkTo } from '../../state/route.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Loading, Panel } from '../layout.tsx'
import { Ago } from '../references.tsx'
import { Pager, Table } from '../table.tsx'
import { Publisher } from './origin.tsx'

const PAGE = 10

/** The contracts that members have published, newest first. */
export function PublishedList() {
  const t = useText()
  const { client, height } = useChain()
  const [name, setName] = useState('')
  const [cursors, setCursors] = useState<readonly string[]>([])
  const { value, error } = useAnswer(
    () => client.index.contracts({ name: name || undefined, cursor: cursors.at(-1), limit: PAGE }),
    [name, cursors, height],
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
      <Pager
        label={label}
        hasPrevious={cursors.length > 0}
        hasNext={typeof value?.next === 'string'}
        onMove={(step) =>
          setCursors(step < 0 ? cursors.slice(0, -1) : [...cursors, value?.next ?? ''])
        }
        text={t('pageNumber', { n: cursors.length + 1 })}
      />
    </Panel>
  )
}

function ContractTable({ items }: { readonly items: readonly ContractRegistration[] }) {
  const t = useText()
  const { groupId } = useChain()
  return (
    <Table
      label={t('publishedContracts')}
      empty={t('noPublishedContracts')}
      columns={[
        { title: t('contractName') },
        { title: t('address'), kind: 'minor' },
        { title: t('publishedBy') },
        { title: t('source'), kind: 'minor' },
        { title: t('time'), kind: 'minor' },
      ]}
      rows={items.map((one) => ({
        key: one.address,
        cells: [
          <a key="name" class="long" href={linkTo(groupId, 'contract', one.address)}>
            <bdi>{one.name}</bdi>
          </a>,
          <span key="address" class="code">
            {one.address}
          </span>,
          <Publisher key="by" registration={one} />,
          one.hasSource ? t('sourceAttached') : '—',
          <Ago key="time" ms={one.time} />,
        ],
      }))}
    />
  )
}
