import type { AllianceView, MemberView, RequestView } from '@bcos-ts/alliance/internal'
import { hasReason } from '@bcos-ts/common/internal'
import { alliance } from '../net/alliance.ts'
import { GroupTrouble } from '../parts/alliance-chain.tsx'
import { AllianceGroupsPanel } from '../parts/alliance-groups.tsx'
import { HistoryPanel } from '../parts/alliance-history.tsx'
import {
  type AlliancePartProps,
  Names,
  OnlyForVoters,
  useDecisions,
} from '../parts/alliance-part.tsx'
import { RowButton, TaskButton } from '../parts/buttons.tsx'
import { Form, type FormValues, InputField } from '../parts/form.tsx'
import { InvitationsPanel } from '../parts/invitations.tsx'
import { Badge, Facts, Field, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { MemberKind } from '../parts/member-kind.tsx'
import { ConnectionBadge } from '../parts/status.tsx'
import { ItemTable } from '../parts/table.tsx'
import { OutcomeText, type Task } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { isAboutOwnKey, isVoter } from '../state/open-decisions.ts'
import { OnlyFor } from '../state/role.tsx'

/** The alliance as the organisation of this node sees it, and what it can decide. */
export function AlliancePage() {
  const t = useText()
  const { value: view, error } = useChain().allianceView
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
          <GroupTrouble name={t('internalGroup')} chain={view.ledger?.chain} />
          {view.groups.map(({ name, chain }) => (
            <GroupTrouble key={name} {...{ name, chain }} />
          ))}
          <RequestsPanel view={view} />
          <MembersPanel view={view} />
          <InvitationsPanel view={view} />
          <AllianceGroupsPanel view={view} />
          <HistoryPanel view={view} />
        </>
      )}
    </>
  )
}

function MembersPanel({ view }: AlliancePartProps) {
  const t = useText()
  const task = useDecisions()
  return (
    <Panel title={t('members')}>
      <ItemTable
        label={t('members')}
        items={view.members}
        keyOf={(member) => member.id}
        columns={[
          [t('organisation'), (member) => <MemberName member={member} />],
          [t('nodes'), (member) => <MemberNodes member={member} />],
          [
            t('removalVotes'),
            (member) =>
              member.removalVotes.length === 0 ? (
                '—'
              ) : (
                <Votes names={member.removalVotes} needed={member.removalVotesNeeded} />
              ),
            'minor',
          ],
          [t('certificate'), (member) => <Certificate {...{ member, view, task }} />],
        ]}
      />
      <OnlyFor least="administrator">
        <details>
          <summary>{t('changeDisplayName')}</summary>
          <Form
            class="row"
            onSend={({ text }) =>
              task.run(() => alliance.rename({ displayName: text('displayName') }))
            }
          >
            <Field label={t('displayName')} hint={t('displayNameHint')}>
              <input name="displayName" autoComplete="organization" />
            </Field>
            <TaskButton task={task} text={t('change')} />
          </Form>
        </details>
      </OnlyFor>
      <OutcomeText action={task} />
    </Panel>
  )
}

/** Shows a member's display name. The fixed name, on which the members have voted, always stands beside it. */
function MemberName({ member }: { readonly member: MemberView }) {
  const t = useText()
  const { name, displayName = name, isSelf } = member
  return (
    <span class="list">
      <bdi>{displayName}</bdi>
      {displayName !== name && <bdi class="note">{name}</bdi>}
      {isSelf && <Badge>{t('thisOrganisation')}</Badge>}
      <MemberKind of={member} />
    </span>
  )
}

function MemberNodes({ member }: { readonly member: MemberView }) {
  const t = useText()
  const { isOld } = useChain().allianceView
  const nodes = [{ ...member, isStandby: false }, ...(member.furtherNodes ?? [])]
  return (
    <>
      {nodes.map(({ nodeId, endpoint, isOnline, isStandby }, index) => (
        <div key={nodeId}>
          <span class="list">
            <span class="code" title={nodeId}>
              {endpoint}
            </span>
            {index === 0 && member.isIndirect === true ? (
              <Badge tone="warning">{t('onlineThroughOthers')}</Badge>
            ) : (
              isOnline !== undefined && (
                <ConnectionBadge isConnected={isOnline} isOld={isOld} isMember />
              )
            )}
            {index > 0 && <Badge>{t(isStandby === true ? 'standby' : 'furtherNode')}</Badge>}
          </span>
        </div>
      ))}
    </>
  )
}

function Certificate(props: {
  readonly member: MemberView
  readonly view: AllianceView
  readonly task: Task
}) {
  const t = useText()
  const { member, view, task } = props
  const { name, nodeId, revocationVotes, isRevoked } = member
  if (isRevoked) return <Badge tone="warning">{t('revoked')}</Badge>
  return (
    <span class="list">
      {revocationVotes.length === 0 ? (
        t('certificateValid')
      ) : (
        <Votes names={revocationVotes} needed={member.removalVotesNeeded} />
      )}
      {(member.isSelf || isVoter(view)) && (
        <OnlyFor least="administrator">
          <RowButton
            text={t('revokeCertificate')}
            label={t('revokeOf', { name })}
            question={t('revokeQuestion', { name })}
            disabled={task.isBusy || view.members.length === 1}
            onClick={() => task.run(() => alliance.revoke({ node: nodeId }))}
          />
        </OnlyFor>
      )}
    </span>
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

/** Lists the requests to join the alliance. It never shows a request's verification phrase: the administrator types what the candidate reads out. */
function RequestsPanel({ view }: AlliancePartProps) {
  const t = useText()
  const task = useDecisions()
  return (
    <Panel title={t('requests')}>
      {view.requests.length === 0 && <p class="empty">{t('noRequests')}</p>}
      {view.requests.map((request) => (
        <section key={request.id} class="decision" aria-label={request.name}>
          <strong>
            <bdi>{request.name}</bdi>{' '}
            {request.isNewKey === true && <Badge tone="bad">{t('newRootKey')}</Badge>}
          </strong>
          <Facts
            facts={[
              [
                t('role'),
                <span class="list">
                  <MemberKind of={request} />
                </span>,
              ],
              [t('invitedBy'), <bdi>{request.invitedBy}</bdi>],
              [t('address'), request.endpoint],
              [t('approvals'), <Votes names={request.votesFor} needed={request.votesNeeded} />],
              [
                t('declinedBy'),
                request.votesAgainst.length > 0 && <Names names={request.votesAgainst} />,
              ],
            ]}
          />
          {request.isWithdrawn === true && <p class="notice warning">{t('invitationWithdrawn')}</p>}
          {request.isNewKey === true && (
            <p class="notice bad">{t('newRootKeyText', { name: request.name })}</p>
          )}
          {isAboutOwnKey(request, view) ? (
            <p>{t('ownKeyReplaced')}</p>
          ) : (
            <OnlyForVoters view={view}>
              <VoteForm {...{ request, task }} />
            </OnlyForVoters>
          )}
        </section>
      ))}
      <OutcomeText action={task} />
    </Panel>
  )
}

function VoteForm({ request, task }: { readonly request: RequestView; readonly task: Task }) {
  const t = useText()
  const { id, name, isApproved, isWithdrawn = false } = request
  const canApprove = !isApproved && !isWithdrawn
  const approve = ({ text }: FormValues): Promise<void> =>
    task.run(() =>
      alliance.vote({ request: id, isFor: true, words: text('words') }).catch((error: unknown) => {
        throw hasReason(error, 'wrongWords') ? new Error(t('wordsDiffer', { name })) : error
      }),
    )
  return (
    <>
      {canApprove && <p>{t('compareWords')}</p>}
      <Form class="row" onSend={approve}>
        {canApprove && (
          <>
            <InputField label={t('words')} name="words" size={28} required autoCapitalize="none" />
            <TaskButton task={task} text={t('approve')} class="main" />
          </>
        )}
        <TaskButton
          task={task}
          text={t('decline')}
          onClick={() => task.run(() => alliance.vote({ request: id, isFor: false }))}
        />
      </Form>
    </>
  )
}
