import type { AllianceView, NewInvitation, MemberStanding } from '@bcos-ts/alliance/internal'
import { useState } from 'preact/hooks'
import { alliance } from '../net/alliance.ts'
import { OutcomeText, type Task } from '../state/action.tsx'
import { type TextName, useFormats, useText } from '../state/language.ts'
import { OnlyFor } from '../state/role.tsx'
import { type AlliancePartProps, OnlyForVoters, useDecisions } from './alliance-part.tsx'
import { Button, RowButton, TaskButton } from './buttons.tsx'
import { Form, type FormValues, InputField, optionsOf, SelectField } from './form.tsx'
import { Panel } from './layout.tsx'
import { QrCode } from './qr-code.tsx'
import { Copyable } from './references.tsx'
import { ItemTable } from './table.tsx'

const HOURS_DEFAULT = 24
const HOURS_MAX = 8760
/** The kinds of member that can be invited besides a bank, by the name of their text. */
const STANDINGS: ReadonlyMap<TextName, MemberStanding> = new Map<TextName, MemberStanding>([
  ['inviteParticipant', { memberKind: 'participant' }],
  ['inviteRegulator', { memberKind: 'regulator' }],
  ['inviteSealingRegulator', { memberKind: 'regulator', isWitness: true }],
  ['inviteWitness', { memberKind: 'witness', isWitness: true }],
])

const commandOf = ({ text }: Pick<NewInvitation, 'text'>): string => `bcos-ts alliance join ${text}`

/** Open invitations, and a form for new ones. */
export function InvitationsPanel({ view }: AlliancePartProps) {
  const t = useText()
  const { time } = useFormats()
  const task = useDecisions()
  const [created, setCreated] = useState<NewInvitation>()
  const invite = ({ text, clear }: FormValues): void => {
    setCreated(undefined)
    void task.run(async () => {
      const invitation = await createInvitation(view, text)
      setCreated(invitation)
      clear()
      const lateText = `${t('sendInvitation', { name: invitation.name })} ${commandOf(invitation)}`
      return { isGood: true, text: t('done'), lateText }
    })
  }
  const withdraw = (name: string): void => {
    if (created?.name === name) setCreated(undefined)
    void task.run(() => alliance.withdraw({ name }))
  }
  return (
    <Panel title={t('invitations')}>
      <ItemTable
        label={t('invitations')}
        empty={t('noInvitations')}
        items={view.invitations}
        keyOf={({ name, by, untilMs }) => `${name} ${by} ${untilMs}`}
        columns={[
          [t('organisation'), ({ name }) => <bdi>{name}</bdi>],
          [t('invitedBy'), ({ by }) => <bdi>{by}</bdi>],
          [t('validUntil'), ({ untilMs }) => time(untilMs)],
          [
            t('actions'),
            ({ name, by }) =>
              by === view.self && (
                <OnlyFor least="administrator">
                  <RowButton
                    text={t('withdrawInvitation')}
                    label={t('withdrawOf', { name })}
                    disabled={task.isBusy}
                    onClick={() => withdraw(name)}
                  />
                </OnlyFor>
              ),
            'action',
          ],
        ]}
      />
      <OnlyForVoters view={view}>
        <InvitationForm {...{ view, task }} onSend={invite} />
      </OnlyForVoters>
      <OutcomeText action={task} />
      {created !== undefined && (
        <InvitationText invitation={created} onClose={() => setCreated(undefined)} />
      )}
    </Panel>
  )
}

/**
 * Creates the invitation that the form describes. An organisation that the first group waits for is invited as the kind that the group
 * expects, or it would never take part.
 */
function createInvitation(view: AllianceView, text: FormValues['text']): Promise<NewInvitation> {
  const [name, role, hours] = [text('name'), text('role'), Number(text('hours'))]
  const expected = view.groups
    .flatMap((group) => (group.status === 'proposed' ? (group.expected ?? []) : []))
    .find((one) => one.name.toLowerCase() === name.toLowerCase())
  const { memberKind, isWitness } =
    expected ?? [...STANDINGS].find(([key]) => key === role)?.[1] ?? {}
  if (memberKind !== undefined) return alliance.inviteAs({ name, hours, memberKind, isWitness })
  const isObserver = role === 'observer' && expected === undefined
  return isObserver ? alliance.inviteObserver({ name, hours }) : alliance.invite({ name, hours })
}

function InvitationForm(
  props: AlliancePartProps & { readonly task: Task; readonly onSend: (values: FormValues) => void },
) {
  const t = useText()
  const { view, task, onSend } = props
  // Only closed alliances have other kinds of member than banks.
  const hasKinds = view.ledger?.protection === 'closed'
  return (
    <Form class="row" onSend={onSend}>
      <InputField label={t('organisation')} name="name" required />
      <SelectField label={t('role')} name="role">
        <option value="member">{t('inviteBank')}</option>
        {hasKinds ? (
          optionsOf([...STANDINGS.keys()], t)
        ) : (
          <option value="observer">{t('onlyObserves')}</option>
        )}
      </SelectField>
      <InputField
        label={t('validHours')}
        name="hours"
        type="number"
        min="1"
        max={HOURS_MAX}
        defaultValue={String(HOURS_DEFAULT)}
        required
      />
      <TaskButton task={task} text={t('createInvitation')} class="main" />
    </Form>
  )
}

/** The line for an invited organisation. */
export function InvitationText(props: {
  readonly invitation: Pick<NewInvitation, 'name' | 'text'>
  readonly onClose?: () => void
}) {
  const t = useText()
  const { invitation, onClose } = props
  const { name, text } = invitation
  return (
    <section class="notice stack" aria-label={t('invitationOf', { name })}>
      <p>{t('sendInvitation', { name })}</p>
      <Copyable text={commandOf(invitation)} />
      <QrCode text={text} label={t('qrCode')} />
      {onClose && <Button text={t('close')} onClick={onClose} />}
    </section>
  )
}
