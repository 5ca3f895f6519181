import type { ClosedGroup } from '@bcos-ts/protocol/internal'
import { useChain } from '../state/chain.ts'
import { useAccountRight } from '../state/closed-group.ts'
import { useText } from '../state/language.ts'
import { ownersOf } from '../state/names.ts'
import { Badge, Panel } from './layout.tsx'
import { AddressLink, Copyable } from './references.tsx'
import { ItemTable, usePages } from './table.tsx'

const PAGE = 25
const RIGHTS = { none: 'rightNone', write: 'rightWrite', vote: 'rightVote' } as const

/** The accounts that have an owner in this group. Only a closed group gives them rights. */
export function RegisteredAccountsPanel({ closed }: { readonly closed: ClosedGroup | null }) {
  const t = useText()
  const chain = useChain()
  const all = [...ownersOf(chain)]
  const { shown, pager } = usePages(t('registeredAccounts'), all, PAGE)
  const former = chain.names.organisations.filter(({ isFormer }) => isFormer)
  if (all.length === 0) return null
  return (
    <Panel title={t('registeredAccounts')}>
      <ItemTable
        label={t('registeredAccounts')}
        items={shown}
        keyOf={([address]) => address}
        columns={[
          [
            t('account'),
            ([address, { names }]) => (
              <span>
                <AddressLink address={address} />{' '}
                {former.some(({ name }) => name === names[0]) && <Badge>{t('formerMember')}</Badge>}
              </span>
            ),
          ],
          [t('address'), ([address]) => <Copyable text={address} />, 'minor'],
          [
            t('accountRight'),
            ([address]) => closed !== null && <Right group={closed} address={address} />,
          ],
        ]}
      />
      {pager}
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
