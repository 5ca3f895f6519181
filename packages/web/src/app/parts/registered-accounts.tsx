import type { ClosedGroup } from '@bcos-ts/protocol/internal'
import { useState } from 'preact/hooks'
import { useChain } from '../state/chain.ts'
import { useAccountRight } from '../state/closed-group.ts'
import { useText } from '../state/language.ts'
import { ownersOf } from '../state/names.ts'
import { Badge, Panel } from './layout.tsx'
import { AddressLink, Copyable } from './references.tsx'
import { Pager, Table } from './table.tsx'

const PAGE = 25
const RIGHTS = { none: 'rightNone', write: 'rightWrite', vote: 'rightVote' } as const

/** The accounts that have an owner in this group. Only a closed group gives them rights. */
export function RegisteredAccountsPanel({ closed }: { readonly closed: ClosedGroup | null }) {
  const t = useText()
  const chain = useChain()
  const [from, setFrom] = useState(0)
  const all = [...ownersOf(chain)]
  const former = chain.names.organisations.filter(({ isFormer }) => isFormer)
  if (all.length === 0) return null
  return (
    <Panel title={t('registeredAccounts')}>
      <Table
        label={t('registeredAccounts')}
        columns={[
          { title: t('account') },
          { title: t('address'), kind: 'minor' },
          { title: t('accountRight') },
        ]}
        rows={all.slice(from, from + PAGE).map(([address, { names }]) => ({
          key: address,
          cells: [
            <span key="account">
              <AddressLink address={address} />{' '}
              {former.some(({ name }) => name === names[0]) && <Badge>{t('formerMember')}</Badge>}
            </span>,
            <Copyable key="address" text={address} />,
            closed !== null && <Right key="right" group={closed} address={address} />,
          ],
        }))}
      />
      <Pager
        label={t('registeredAccounts')}
        hasPrevious={from > 0}
        hasNext={from + PAGE < all.length}
        onMove={(step) => setFrom(from + step * PAGE)}
        text={t('range', {
          from: from + 1,
          to: Math.min(all.length, from + PAGE),
          all: all.length,
        })}
      />
    </Panel>
  )
}

function Right({ group, address }: { readonly group: ClosedGroup; readonly address: string }) {
  const t = useText()
  const right = useAccountRight(group, address)
  return right === undefined ? (
    <>…</>
  ) : (
    <Badge tone={right === 'none' ? 'plain' : 'good'}>{t(RIGHTS[right])}</Badge>
  )
}
