import type { AllianceView } from '@bcos-ts/alliance/internal'
import type { ComponentChildren } from 'preact'
import { nodeName, useChain } from '../../state/chain.ts'
import { memberColour } from '../../state/colours.ts'
import { participantsOf, roleName, runningGroup } from '../../state/group-state.ts'
import { type TextName, useText } from '../../state/language.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { Loading, Panel } from '../layout.tsx'
import { Dot, MemberName, NodeLabel, PageLink } from '../references.tsx'
import { ConnectionBadge } from '../status.tsx'

const ORDER: readonly TextName[] = ['sealer', 'writer', 'observer']

/** The organisations of the group. Without an agent, its nodes. */
export function GroupMembersPanel() {
  const t = useText()
  const chain = useChain()
  const { hasAlliance, allianceView } = chain
  const { value: view, error } = allianceView
  if (!hasAlliance || error !== undefined) {
    return (
      <Panel title={t('members')} actions={<PageLink to="nodes" text={t('allNodes')} />}>
        <Nodes />
      </Panel>
    )
  }
  return (
    <Panel title={t('members')} actions={<PageLink to="alliance" text={t('wholeAlliance')} />}>
      {view === undefined ? <Loading error={undefined} /> : <Organisations view={view} />}
      {runningGroup(chain)?.needsAllSealers === true && <small>{t('needsAllSealers')}</small>}
    </Panel>
  )
}

function Organisations({ view }: { readonly view: AllianceView }) {
  const t = useText()
  const { groupId, allianceView } = useChain()
  return (
    <ul class="entries">
      {participantsOf(view, groupId)
        .toSorted((one, other) => ORDER.indexOf(roleName(one)) - ORDER.indexOf(roleName(other)))
        .map(({ name, ...part }) => {
          const member = view.members.find((one) => one.name === name)
          const standby = member?.furtherNodes?.find(({ isStandby }) => isStandby)
          return (
            <Entry
              key={name}
              role={roleName(part)}
              isOld={allianceView.isOld}
              isOnline={
                member?.isIndirect === true || standby?.isOnline === true || member?.isOnline
              }
            >
              <span class="node">
                <Dot colour={memberColour(name)} />
                <MemberName name={name} />
              </span>
              {name === view.self && <small>{t('thisOrganisation')}</small>}
            </Entry>
          )
        })}
    </ul>
  )
}

function Nodes() {
  const chain = useChain()
  const { client, nodes, areNodesOld } = chain
  const { value, error } = useAnswer(
    () => Promise.all([client.getSealerList(), client.getObserverList()]),
    [client],
    [nodes],
  )
  if (value === undefined) return <Loading error={error} />
  const [sealers] = value
  return (
    <ul class="entries">
      {value
        .flat()
        .toSorted((one, other) => nodeName(chain, one).localeCompare(nodeName(chain, other)))
        .map((nodeId) => (
          <Entry
            key={nodeId}
            role={sealers.includes(nodeId) ? 'sealer' : 'observer'}
            isOld={areNodesOld}
            isOnline={nodes.some((one) => one.nodeId === nodeId)}
          >
            <NodeLabel nodeId={nodeId} />
          </Entry>
        ))}
    </ul>
  )
}

function Entry(props: {
  readonly role: TextName
  readonly isOnline: boolean | undefined
  readonly isOld: boolean
  readonly children: ComponentChildren
}) {
  const t = useText()
  const { role, isOnline, isOld, children } = props
  return (
    <li>
      <span class="list">{children}</span>
      <small>{t(role)}</small>
      {isOnline !== undefined && <ConnectionBadge isConnected={isOnline} isOld={isOld} isMember />}
    </li>
  )
}
