import { isUnknownMethod } from '../net/node-errors.ts'
import { GroupTrouble } from '../parts/alliance-chain.tsx'
import { BlockTable } from '../parts/block-table.tsx'
import { Amount, TokenLink } from '../parts/chain-lists.tsx'
import { IndexNotice, PreviewPanel } from '../parts/index-list.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NameForm } from '../parts/name-form.tsx'
import { DecisionsPanel } from '../parts/overview/decisions.tsx'
import { GroupMembersPanel } from '../parts/overview/members.tsx'
import { RecentSentences } from '../parts/overview/recent.tsx'
import { PageLink } from '../parts/references.tsx'
import { ItemTable } from '../parts/table.tsx'
import { loadBlocks } from '../state/blocks.ts'
import { useChain } from '../state/chain.ts'
import { runningGroup } from '../state/group-state.ts'
import { useIndexPages } from '../state/index-pages.ts'
import { useFormats, useText } from '../state/language.ts'
import { groupName } from '../state/names.ts'
import { isAboutOwnKey } from '../state/open-decisions.ts'
import { useAnswer } from '../state/use-answer.ts'

const LISTED = 6

/** The business of a group at a glance. */
export function OverviewPage() {
  const t = useText()
  const chain = useChain()
  const { groupId, names, hasAlliance } = chain
  const { name = '', isInternal } = names.groups.find(({ number }) => number === groupId) ?? {}
  return (
    <>
      <PageTitle title={t('overview')} />
      {isInternal && <p class="notice">{t('internalGroupText')}</p>}
      <AllianceNews />
      <div class="side-by-side">
        <GroupMembersPanel />
        <Assets />
      </div>
      <IndexNotice />
      <Recent />
      {!hasAlliance && <NameForm title={t('nameGroup')} subject={String(groupId)} label={name} />}
    </>
  )
}

function AllianceNews() {
  const t = useText()
  const chain = useChain()
  const { value: view, error } = chain.allianceView
  if (view === undefined || error !== undefined) return <Loading error={error} isQuiet />
  if (view.phase !== 'member') return <p class="notice warning">{t('notMember')}</p>
  return (
    <>
      <GroupTrouble
        name={groupName(chain.names, chain.groupId, t)}
        chain={runningGroup(chain)?.chain}
      />
      {view.requests.some((one) => isAboutOwnKey(one, view)) && (
        <p class="notice bad">{t('ownKeyReplaced')}</p>
      )}
      <DecisionsPanel />
    </>
  )
}

function Assets() {
  const t = useText()
  const { number } = useFormats()
  const { client } = useChain()
  const pages = useIndexPages(client.index.tokens, { order: 'oldest' }, LISTED)
  if (isUnknownMethod(pages.error)) return null
  const link = <PageLink to="tokens" text={t('allAssets')} />
  return (
    <PreviewPanel title={t('assets')} {...{ link, pages }}>
      <div class="index-list">
        <ItemTable
          label={t('assets')}
          empty={t('noAssets')}
          items={pages.items?.slice(0, LISTED) ?? []}
          columns={[
            [t('token'), ({ address, asset }) => <TokenLink {...{ address, asset }} />],
            [
              t('supply'),
              (one) => <Amount token={one.address} amount={one.supply} asset={one.asset} />,
              'number',
            ],
            [t('payments'), ({ transfers }) => number(transfers), 'minor number'],
          ]}
        />
      </div>
    </PreviewPanel>
  )
}

/** The latest payments of the group. A group without assets shows its transactions, and a node without an index its blocks. */
function Recent() {
  const { client, nodes } = useChain()
  // `nodes` triggers the renewal, because that list is renewed every few seconds, however fast the blocks come.
  const { value: assets, error } = useAnswer(() => client.index.tokens({ limit: 1 }), [], [nodes])
  if (isUnknownMethod(error)) return <LatestBlocks />
  if (assets === undefined) return <Loading error={error} />
  const list = assets.items.length > 0 ? 'transfers' : 'transactions'
  return <RecentSentences key={list} list={list} size={LISTED} />
}

function LatestBlocks() {
  const t = useText()
  const chain = useChain()
  const { value, error } = useAnswer(
    () => loadBlocks(chain, chain.height, LISTED),
    [],
    [chain.height],
  )
  return (
    <Panel title={t('latestBlocks')} actions={<PageLink to="blocks" text={t('all')} />}>
      {value === undefined ? <Loading error={error} /> : <BlockTable blocks={value} />}
    </Panel>
  )
}
