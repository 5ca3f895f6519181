import { type Client, Consensus } from '@bcos-ts/sdk'
import { TaskButton } from '../parts/buttons.tsx'
import { Form, type FormValues, optionsFrom, optionsOf, SelectField } from '../parts/form.tsx'
import { Badge, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NodeLabel, PageLink } from '../parts/references.tsx'
import { ConnectionBadge } from '../parts/status.tsx'
import { ItemTable } from '../parts/table.tsx'
import { outcomeOf, OutcomeText, useAction } from '../state/action.tsx'
import { nodeName, useChain } from '../state/chain.ts'
import { useClosedGroup } from '../state/closed-group.ts'
import { loadProgress } from '../state/group-state.ts'
import { useFormats, useText } from '../state/language.ts'
import { OnlyFor } from '../state/role.tsx'
import { useRepeatedAnswer } from '../state/use-answer.ts'

const REFRESH_MS = 3000

/** What the asked node knows about another one. */
interface Member {
  readonly nodeId: string
  readonly role: 'sealer' | 'observer' | 'free'
  readonly height: number | undefined
  /** How far the node has voted for the next block. */
  readonly vote: 'committed' | 'signed' | undefined
  readonly view: number | undefined
}

export function NodesPage() {
  const t = useText()
  const { client, nodes, height } = useChain()
  const ids = nodes.map(({ nodeId }) => nodeId)
  const state = useRepeatedAnswer(() => loadMembers(client, ids), [], REFRESH_MS, [
    height,
    ids.join(),
  ])
  return (
    <>
      <PageTitle title={t('nodes')} />
      {state.value === undefined ? <Loading error={state.error} /> : <Members {...state.value} />}
    </>
  )
}

function Members({ members, leader }: Awaited<ReturnType<typeof loadMembers>>) {
  const t = useText()
  const chain = useChain()
  return (
    <>
      <Panel>
        <MemberTable members={members} leader={leader} />
        <p class="note">{t('nodeColours')}</p>
      </Panel>
      {chain.hasAlliance ? (
        <p>
          <PageLink to="alliance" text={t('rolesByVote')} />
        </p>
      ) : (
        <OnlyFor least="administrator">
          <RolePanel members={members} />
        </OnlyFor>
      )}
    </>
  )
}

async function loadMembers(
  client: Client,
  connected: readonly string[],
): Promise<{ readonly members: readonly Member[]; readonly leader: string | undefined }> {
  const [sealers, observers, sync, progress] = await Promise.all([
    client.getSealerList(),
    client.getObserverList(),
    client.getSyncStatus(),
    loadProgress(client),
  ])
  const heights = new Map([sync, ...sync.peers].map((peer) => [peer.nodeId, peer.blockNumber]))
  const ids = [...new Set([...sealers, ...observers, ...connected])]
  const members = ids.map((nodeId): Member => {
    const sealer = progress.sealers?.find((one) => one.nodeId === nodeId)
    const role = sealers.includes(nodeId) ? 'sealer' : 'observer'
    return {
      nodeId,
      role: sealers.includes(nodeId) || observers.includes(nodeId) ? role : 'free',
      height: heights.get(nodeId),
      vote: sealer?.hasCommitted ? 'committed' : sealer?.hasSigned ? 'signed' : undefined,
      view: sealer?.view ?? undefined,
    }
  })
  return { members, leader: progress.leader ?? undefined }
}

function MemberTable({ members, leader }: Awaited<ReturnType<typeof loadMembers>>) {
  const t = useText()
  const chain = useChain()
  const { number } = useFormats()
  return (
    <ItemTable
      label={t('nodes')}
      items={members}
      columns={[
        [
          t('node'),
          ({ nodeId }) => (
            <span class="list">
              <NodeLabel nodeId={nodeId} />
              {!nodeName(chain, nodeId).includes(nodeId.slice(0, 8)) && (
                <span class="code note">{nodeId.slice(0, 8)}</span>
              )}
            </span>
          ),
        ],
        [
          t('role'),
          ({ nodeId, role }) => (
            <span class="list">
              <Badge>{t(role)}</Badge>
              {nodeId === leader && <Badge tone="good">{t('leader')}</Badge>}
            </span>
          ),
        ],
        [t('height'), ({ height }) => (height === undefined ? '—' : number(height)), 'number'],
        [
          t('connection'),
          ({ nodeId }) => (
            <ConnectionBadge
              isConnected={chain.nodes.some((one) => one.nodeId === nodeId)}
              isOld={chain.areNodesOld}
            />
          ),
        ],
        [t('vote'), ({ vote }) => (vote === undefined ? '—' : t(vote))],
        [t('view'), ({ view }) => (view === undefined ? '—' : number(view)), 'minor number'],
      ]}
    />
  )
}

/** Changes who seals blocks. */
function RolePanel({ members }: { readonly members: readonly Member[] }) {
  const t = useText()
  const chain = useChain()
  const action = useAction()
  // The panel is hidden in a closed group, which refuses the calls that change a node's role.
  if (useClosedGroup().value !== null) return null
  const question = ({ text }: FormValues): string => {
    const role = (['sealer', 'observer'] as const).find((one) => one === text('role')) ?? 'free'
    return t('roleQuestion', { name: nodeName(chain, text('node')), role: t(role) })
  }
  const submit = ({ text }: FormValues): Promise<void> =>
    action.run(async (account) => {
      const consensus = new Consensus({ client: chain.client, account })
      const [nodeId, role] = [text('node'), text('role')]
      if (role === 'sealer') return outcomeOf(await consensus.addSealer(nodeId), t('done'))
      if (role === 'observer') return outcomeOf(await consensus.addObserver(nodeId), t('done'))
      return outcomeOf(await consensus.removeNode(nodeId), t('done'))
    })
  return (
    <Panel title={t('changeRole')}>
      <Form class="row" question={question} onSend={submit}>
        <SelectField label={t('node')} name="node">
          {optionsFrom(members.map(({ nodeId }) => [nodeId, nodeName(chain, nodeId)]))}
        </SelectField>
        <SelectField label={t('role')} name="role">
          {optionsOf(['sealer', 'observer', 'free'], t)}
        </SelectField>
        <TaskButton task={action} text={t('sign')} />
      </Form>
      <OutcomeText action={action} />
    </Panel>
  )
}
