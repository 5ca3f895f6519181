import type { MemberView, RequestView } from '@bcos-ts/alliance'
import { alliance } from '../net/alliance.ts'
import { GroupTrouble } from '../parts/alliance-chain.tsx'
import { AllianceGroupsPanel } from '../parts/alliance-groups.tsx'
import { type AlliancePartProps, Names, useDecisions } from '../parts/alliance-part.tsx'
import { InvitationsPanel } from '../parts/invitations.tsx'
import { Badge, Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NodeLabel } from '../parts/references.tsx'
import { Table } from '../parts/table.tsx'
import { OutcomeText } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useAnswer, usePeriodic } from '../state/use-answer.ts'

const REFRESH_MS = 3000

/** The alliance as the organisation of this node sees it, and what it can decide. */
export function AlliancePage() {
  const t = useText()
  const { value: view, error, reload } = useAnswer(() => alliance.view(), [])
  usePeriodic(async () => reload(), REFRESH_MS, [])
  return (
    <>
      <PageTitle title={t('alliance')}>
        <bdi class="note">{view?.title}</bdi>
      </PageTitle>
      <Loading error={error} isQuiet={view !== undefined} />
      {view !== undefined && (
        <>
          {view.phase !== 'member' && <p class="notice warning">{t('notMember')}</p>}
          {view.problem !== undefined && <p class="notice warning">{view.problem}</p>}
          <GroupTrouble name={t('groupNumber', { n: '1' })} chain={view.ledger?.chain} />
          {view.groups.map(({ name, chain }) => (
            <GroupTrouble key={name} {...{ name, chain }} />
          ))}
          <RequestsPanel {...{ view, reload }} />
          <MembersPanel {...{ view, reload }} />
          <InvitationsPanel {...{ view, reload }} />
          <AllianceGroupsPanel {...{ view, reload }} />
        </>
      )}
    </>
  )
}

function MembersPanel({ view: { members }, reload }: AlliancePartProps) {
  const t = useText()
  const { task, decide } = useDecisions({ reload })
  const revoke = ({ name, nodeId }: MemberView): void => {
    if (!confirm(t('revokeQuestion', { name }))) return
    void decide(() => alliance.revoke({ node: nodeId }))
  }
  return (
    <Panel title={t('members')}>
      <Table
        label={t('members')}
        columns={[
          { title: t('organisation') },
          { title: t('node') },
          { title: t('address'), kind: 'minor' },
          { title: t('removalVotes') },
          { title: t('certificate') },
        ]}
        rows={members.map((member) => ({
          key: member.id,
          cells: [
            <span key="name" class="list">
              <bdi>{member.name}</bdi>
              {member.isSelf && <Badge>{t('thisOrganisation')}</Badge>}
              {member.isObserver === true && <Badge>{t('onlyObserves')}</Badge>}
              {member.isOnline !== undefined && (
                <Badge tone={member.isOnline ? 'good' : 'bad'}>
                  {t(member.isOnline ? 'online' : 'offline')}
                </Badge>
              )}
            </span>,
            <NodeLabel key="node" nodeId={member.nodeId} />,
            <span key="address" class="code">
              {member.endpoint}
            </span>,
            member.removalVotes.length === 0 ? (
              '—'
            ) : (
              <Votes key="votes" names={member.removalVotes} needed={member.removalVotesNeeded} />
            ),
            <span key="certificate" class="list">
              {member.revocationVotes.length > 0 && (
                <Votes names={member.revocationVotes} needed={member.removalVotesNeeded} />
              )}
              {member.isRevoked ? (
                <Badge tone="warning">{t('revoked')}</Badge>
              ) : (
                <button
                  type="button"
                  class="small"
                  aria-label={t('revokeOf', { name: member.name })}
                  disabled={task.isBusy || members.length === 1}
                  onClick={() => revoke(member)}
                >
                  {t('revokeCertificate')}
                </button>
              )}
            </span>,
          ],
        }))}
      />
      <OutcomeText action={task} />
    </Panel>
  )
}

function Votes({ names, needed }: { readonly names: readonly string[]; readonly needed: number }) {
  const t = useText()
  return (
    <span class="list">
      {t('votesOf', { n: names.length, needed })} <Names names={names} />
    </span>
  )
}

function RequestsPanel({ view, reload }: AlliancePartProps) {
  const t = useText()
  const { task, decide } = useDecisions({ reload })
  const vote = ({ id }: RequestView, isFor: boolean): void =>
    void decide(() => alliance.vote({ request: id, isFor }))
  return (
    <Panel title={t('requests')}>
      {view.requests.length === 0 ? (
        <p class="empty">{t('noRequests')}</p>
      ) : (
        <p>{t('compareWords')}</p>
      )}
      {view.requests.map((request) => (
        <section key={request.id} class="decision" aria-label={request.name}>
          <strong>
            <bdi>{request.name}</bdi>
          </strong>
          <Facts
            facts={[
              [
                t('words'),
                <strong key="words" lang="en">
                  {request.phrase}
                </strong>,
              ],
              [t('role'), t(request.isObserver === true ? 'onlyObserves' : 'votingMember')],
              [t('invitedBy'), <bdi key="by">{request.invitedBy}</bdi>],
              [t('address'), request.endpoint],
              [
                t('approvals'),
                <Votes key="for" names={request.votesFor} needed={request.votesNeeded} />,
              ],
              [
                t('declinedBy'),
                request.votesAgainst.length > 0 && (
                  <Names key="against" names={request.votesAgainst} />
                ),
              ],
            ]}
          />
          <div class="row">
            <button
              type="button"
              class="main"
              disabled={task.isBusy || request.isApproved}
              onClick={() => vote(request, true)}
            >
              {t('approve')}
            </button>
            <button type="button" disabled={task.isBusy} onClick={() => vote(request, false)}>
              {t('decline')}
            </button>
          </div>
        </section>
      ))}
      <OutcomeText action={task} />
    </Panel>
  )
}
