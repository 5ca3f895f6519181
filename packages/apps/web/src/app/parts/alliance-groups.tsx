import {
  type Expected,
  type GroupView,
  type ParticipantView,
  type Role,
  unreachableIn,
} from '@bcos-ts/alliance/internal'
import {
  extensionsOf,
  optionalExtensions,
  requestFieldsOf,
} from '@bcos-ts/protocol/internal/groups'
import { useEffect, useRef } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { OutcomeText, type Task } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { roleName } from '../state/group-state.ts'
import { useText } from '../state/language.ts'
import { OnlyFor, useHasRole } from '../state/role.tsx'
import { linkTo, useRoute } from '../state/route.ts'
import { ChainNodes, PROTECTIONS } from './alliance-chain.tsx'
import { type AlliancePartProps, OnlyForVoters, useDecisions } from './alliance-part.tsx'
import { TaskButton } from './buttons.tsx'
import { Checkbox, Form, type FormValues, InputField, optionsOf, SelectField } from './form.tsx'
import { Badge, Facts, Field, Panel } from './layout.tsx'
import { LeaveButton } from './leave-group.tsx'
import { MemberKind } from './member-kind.tsx'
import { MemberName } from './references.tsx'

/** Groups of the alliance: who takes part, and what this organisation can decide. */
export function AllianceGroupsPanel({ view }: AlliancePartProps) {
  const t = useText()
  const task = useDecisions()
  const groups = view.groups.filter(({ status }) => status !== 'ended')
  return (
    <Panel title={t('groups')}>
      {groups.length === 0 && <p class="empty">{t('noGroups')}</p>}
      {groups.map((group) => (
        <Group key={group.name} {...{ group, view, task }} />
      ))}
      <OutcomeText action={task} />
      <OnlyForVoters view={view}>
        <details>
          <summary>{t('proposeGroup')}</summary>
          <ProposalForm {...{ view, task }} />
        </details>
      </OnlyForVoters>
    </Panel>
  )
}

interface GroupProps extends AlliancePartProps {
  readonly group: GroupView

  readonly task: Task
}

function Group({ group, view, task }: GroupProps) {
  const t = useText()
  const { name, members, waiting, changes, chain, expected = [], regulators = [] } = group
  const protection = chain?.protection ?? group.protection
  const ownRole = members.find((one) => one.name === view.self)?.role
  const isSealer = group.status === 'running' && ownRole === 'sealer'
  return (
    <section class="decision" aria-label={name}>
      <GroupHeading group={group} />
      <Facts
        facts={[
          [
            t('members'),
            chain === undefined ? <Participants list={members} /> : <ChainNodes chain={chain} />,
          ],
          [t('access'), protection && t(PROTECTIONS[protection])],
          [t('notAnswered'), waiting.length > 0 && <Participants list={waiting} />],
          [t('notJoined'), expected.length > 0 && <ExpectedList list={expected} />],
          [t('regulatorName'), regulators.join(', ') || undefined],
        ]}
      />
      {group.needsAllSealers === true && <p class="note">{t('needsAllSealers')}</p>}
      <NoConnection {...{ group, view }} />
      {changes.map((change) => (
        <OpenVote
          key={`${change.name} ${roleName(change)}`}
          {...{ change, isSealer, group, view, task }}
        />
      ))}
      <OnlyFor least="administrator">
        <OwnPart {...{ group, view, task }} isMember={ownRole !== undefined} />
        {isSealer && <RoleForm {...{ group, view, task }} />}
      </OnlyFor>
    </section>
  )
}

/** The heading of a group. It scrolls into view when the URL of the page names the group. */
function GroupHeading({ group }: Pick<GroupProps, 'group'>) {
  const t = useText()
  const { groups } = useChain()
  const { name, number, chain } = group
  const isAsked = useRoute().args[0] === name
  const heading = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    // The scrolling waits until the title of the page has taken the focus.
    if (isAsked) queueMicrotask(() => heading.current?.scrollIntoView({ block: 'center' }))
  }, [isAsked])
  return (
    <p class="list" ref={heading}>
      <strong>
        <bdi>{name}</bdi>
      </strong>
      {group.ethereumChainId !== undefined && <code>ethereum {group.ethereumChainId}</code>}
      {optionalExtensions()
        .filter((one) => extensionsOf(group).has(one))
        .map((one) => (
          <Badge key={one}>{t(one)}</Badge>
        ))}
      {number === undefined && <Badge tone="warning">{t('proposed')}</Badge>}
      {number !== undefined &&
        (groups.includes(number) ? (
          <a href={linkTo(number, '')}>{t('groupNumber', { n: String(number) })}</a>
        ) : (
          <Badge>{t('groupNumber', { n: String(number) })}</Badge>
        ))}
      {chain?.stop !== undefined && <Badge tone="bad">{t('stopped')}</Badge>}
    </p>
  )
}

/** Warns of members that cannot be reached, before a group starts. Afterwards the group's chain shows that it has stopped. */
function NoConnection({ group, view }: Omit<GroupProps, 'task'>) {
  const t = useText()
  const names = group.chain?.stop === undefined ? unreachableIn(view, group).join(', ') : ''
  return names === '' ? null : <p class="notice warning">{t('noConnectionTo', { names })}</p>
}

function Participants({ list }: { readonly list: readonly ParticipantView[] }) {
  const t = useText()
  return (
    <span class="list">
      {list.map(({ name, ...part }) => (
        <span key={name}>
          <MemberName name={name} /> <small>{t(roleName(part))}</small>
        </span>
      ))}
    </span>
  )
}

function ExpectedList({ list }: { readonly list: readonly Expected[] }) {
  return (
    <span class="list">
      {list.map((one) => (
        <span key={one.name} class="list">
          <bdi>{one.name}</bdi> <MemberKind of={one} />
        </span>
      ))}
    </span>
  )
}

/** A change of a role that needs more votes. */
function OpenVote(
  props: GroupProps & {
    readonly change: GroupView['changes'][number]
    readonly isSealer: boolean
  },
) {
  const t = useText()
  const { change, isSealer, group, view, task } = props
  const { name, role, isWriter, isWitness, votes, votesNeeded } = change
  const canVote =
    useHasRole('administrator') && isSealer && name !== view.self && !votes.includes(view.self)
  const vote = (): Promise<void> =>
    alliance.changeRole({ groups: [group.name], member: name, role, isWriter, isWitness })
  return (
    <p class="list">
      <span>
        {t('openVote')}: <bdi>{name}</bdi>, {t(roleName(change))} (
        {t('votesOf', { n: votes.length, needed: votesNeeded })})
      </span>
      {canVote && (
        <TaskButton
          task={task}
          text={t('voteFor')}
          class="small"
          question={t('roleVoteQuestion', { name, role: t(roleName(change)), group: group.name })}
          onClick={() => task.run(vote)}
        />
      )}
    </p>
  )
}

/** Accept or decline an invitation to the group, or leave it. */
function OwnPart(props: GroupProps & { readonly isMember: boolean }) {
  const t = useText()
  const { group, view, isMember, task } = props
  const { name, status, isWaitingForSelf } = group
  const answer = (isYes: boolean): void =>
    void task.run(() => alliance.answer({ groups: [name], isYes }))
  if (isWaitingForSelf) {
    return (
      <div class="row">
        <TaskButton task={task} text={t('accept')} class="main" onClick={() => answer(true)} />
        <TaskButton task={task} text={t('decline')} onClick={() => answer(false)} />
      </div>
    )
  }
  if (!isMember || status !== 'running' || group.number === undefined) return null
  return <LeaveButton name={name} groupId={group.number} self={view.self} task={task} />
}

/** Votes to invite, promote, demote or remove a member. */
function RoleForm({ group, view, task }: GroupProps) {
  const t = useText()
  const question = ({ text }: FormValues): string =>
    t('roleVoteQuestion', {
      name: text('member'),
      role: t(roleName(partOf(text('role')))),
      group: group.name,
    })
  const vote = ({ text }: FormValues): void => {
    const part = partOf(text('role'))
    void task.run(() =>
      alliance.changeRole({ groups: [group.name], member: text('member'), ...part }),
    )
  }
  return (
    <details>
      <summary>{t('changeParts')}</summary>
      <Form class="row" question={question} onSend={vote}>
        <SelectField label={t('organisation')} name="member">
          {optionsOf(view.members.flatMap(({ isSelf, name }) => (isSelf ? [] : name)))}
        </SelectField>
        <RoleField
          name="role"
          label={t('role')}
          order={['sealer', ...writerIn(group), 'observer', 'none']}
        />
        <TaskButton task={task} text={t('voteFor')} />
      </Form>
    </details>
  )
}

function ProposalForm({ view, task }: Omit<GroupProps, 'group'>) {
  const t = useText()
  const others = view.members.filter(({ isSelf }) => !isSelf)
  const propose = ({ text, clear }: FormValues): void => {
    const having = (role: Choice): readonly string[] =>
      others.filter(({ id }) => text(id) === role).map(({ name }) => name)
    void task.run(async () => {
      const [sealers, observers] = [having('sealer'), having('observer')]
      const chosen = optionalExtensions().filter((one) => text(one) !== '')
      await alliance.proposeGroup({
        name: text('name'),
        sealers,
        observers,
        ...(having('writer').length > 0 && { writers: having('writer') }),
        ...(having('witness').length > 0 && { witnesses: having('witness') }),
        ...(text('business') !== '' && { isBusiness: true }),
        ...(text('chainId') !== '' && { ethereumChainId: Number(text('chainId')) }),
        ...requestFieldsOf(chosen),
      })
      clear()
    })
  }
  return (
    <Form class="stack" onSend={propose}>
      <InputField label={t('groupName')} name="name" required />
      {others.map(({ id, name, isObserver, memberKind }) => (
        <RoleField
          key={id}
          name={id}
          label={name}
          first={memberKind === 'regulator' ? 'observer' : 'none'}
          order={
            isObserver === true
              ? ['none', ...writerIn(view.ledger), 'observer']
              : ['none', 'sealer', ...writerIn(view.ledger), 'observer']
          }
        />
      ))}
      {view.ledger?.protection !== 'committee' && (
        <ExtensionFields isClosed={view.ledger?.protection === 'closed'} />
      )}
      <TaskButton task={task} text={t('propose')} class="main" />
    </Form>
  )
}

function ExtensionFields({ isClosed }: { readonly isClosed: boolean }) {
  const t = useText()
  const { suite } = useChain()
  return (
    <>
      {suite.name === 'standard' && (
        <Field label={t('ethereumChainId')} hint={t('ethereumChainIdHint')}>
          <input name="chainId" type="number" min={1} />
        </Field>
      )}
      {isClosed && (
        <div class="choices">
          <Checkbox text={t('businessGroup')} name="business" defaultChecked />
        </div>
      )}
      <div class="choices">
        {optionalExtensions().map((one) => (
          <Checkbox key={one} text={t(one)} name={one} />
        ))}
      </div>
    </>
  )
}

type Choice = Role | 'writer' | 'witness'

/** The roles `writer` and `witness` as choices, for a closed group. Other groups do not have them. */
const writerIn = (group: Pick<GroupView, 'protection'> | undefined): readonly Choice[] =>
  group?.protection === 'closed' ? ['writer', 'witness'] : []

function RoleField(props: {
  readonly name: string
  readonly label: string
  readonly order: readonly Choice[]
  /** The role that is selected at first, if it is not the first one in `order`. */
  readonly first?: Choice
}) {
  const t = useText()
  const { name, label, order, first } = props
  return (
    <SelectField label={label} name={name}>
      {optionsOf([...new Set([first ?? [], order].flat())], (role) => t(roleName(partOf(role))))}
    </SelectField>
  )
}

function partOf(choice: string): Omit<ParticipantView, 'name'> {
  if (choice === 'writer') return { role: 'observer', isWriter: true }
  if (choice === 'witness') return { role: 'observer', isWitness: true }
  return { role: choice === 'sealer' || choice === 'observer' ? choice : 'none' }
}
