import {
  Governance,
  type GovernanceMember,
  type NativeResult,
  type SigningAccount,
  Permission,
} from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { outcomeOf, OutcomeText, useAction } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { type TextName, useFormats, useText } from '../state/language.ts'
import { rightOf } from '../state/rights.tsx'
import { useHasRole } from '../state/role.tsx'
import { useReader } from '../state/signer.tsx'
import { useAnswer } from '../state/use-answer.ts'
import { RowButton, TaskButton } from './buttons.tsx'
import { Form, InputField, optionsOf, SelectField } from './form.tsx'
import { Loading, Panel } from './layout.tsx'
import { AddressLink } from './references.tsx'
import { ItemTable } from './table.tsx'

/** The result codes which say that a vote counts, or has counted before. */
const VOTE_COUNTED: ReadonlySet<number> = new Set([-54_000, -54_001])

interface Services {
  readonly governance: Governance
  readonly permission: Permission
}

/** A list of accounts on the chain, and how it changes. */
interface Role {
  readonly title: TextName
  list(services: Services): Promise<readonly GovernanceMember[]>
  grant(services: Services, address: string): Promise<NativeResult>
  revoke(services: Services, address: string): Promise<NativeResult>
}

const ROLES: readonly Role[] = [
  {
    title: 'committee',
    list: ({ governance }) => governance.listCommitteeMembers(),
    grant: ({ governance }, address) => governance.grantCommitteeMember(address),
    revoke: ({ governance }, address) => governance.revokeCommitteeMember(address),
  },
  {
    title: 'operators',
    list: ({ governance }) => governance.listOperators(),
    grant: ({ governance }, address) => governance.grantOperator(address),
    revoke: ({ governance }, address) => governance.revokeOperator(address),
  },
  permissionRole('mayDeploy', 'deployAndCreate'),
  permissionRole('mayManageNodes', 'node'),
  permissionRole('mayManageNames', 'cns'),
  permissionRole('mayChangeSettings', 'systemConfig'),
]

function permissionRole(title: TextName, kind: Parameters<Permission['list']>[0]): Role {
  return {
    title,
    list: ({ permission }) => permission.list(kind),
    grant: ({ permission }, address) => permission.grant(kind, address),
    revoke: ({ permission }, address) => permission.revoke(kind, address),
  }
}

function useMayGrant(): boolean {
  const right = rightOf(useChain())
  return useHasRole('administrator') && right === 'vote'
}

/** Shows and changes the roles and permissions of accounts. A closed group has no committee: its sealers vote. */
export function PermissionsPanel({ isClosed }: { readonly isClosed: boolean }) {
  const t = useText()
  const { client } = useChain()
  const reader = useReader()
  const action = useAction()
  const [selected, setSelected] = useState('')
  const mayGrant = useMayGrant()
  const roles = ROLES.filter(({ title }) => !isClosed || title !== 'committee')
  const role = roles.find(({ title }) => title === selected) ?? roles[0]!
  const titles = roles.map(({ title }) => title)
  const servicesOf = (account: SigningAccount): Services => ({
    governance: new Governance({ client, account }),
    permission: new Permission({ client, account }),
  })
  const members = useAnswer(
    async () => ({ role, list: await role.list(servicesOf(reader)) }),
    [role],
  )
  const change = (work: (signed: Services) => Promise<NativeResult>): void => {
    void action.run(async (account) => {
      const result = await work(servicesOf(account))
      members.reload()
      if (VOTE_COUNTED.has(result.code)) return { isGood: true, text: t('codeVoteCounted') }
      return outcomeOf(result, t('done'))
    })
  }
  return (
    <Panel title={t('permissions')}>
      <div class="row">
        <SelectField
          label={t('role')}
          value={role.title}
          onChange={({ currentTarget }) => setSelected(currentTarget.value)}
        >
          {optionsOf(titles, t)}
        </SelectField>
      </div>
      {/* The list of the role that was chosen before must not offer to revoke this one. */}
      {members.value?.role !== role ? (
        <Loading error={members.error} />
      ) : (
        <MemberTable
          members={members.value.list}
          title={role.title}
          isBusy={action.isBusy}
          onRevoke={(address) => change((signed) => role.revoke(signed, address))}
        />
      )}
      {mayGrant && isClosed && <p class="note">{t('permissionsByVote')}</p>}
      {mayGrant && (
        <Form
          class="row"
          question={({ text }) =>
            t('grantQuestion', { address: text('address'), role: t(role.title) })
          }
          onSend={({ text }) => change((signed) => role.grant(signed, text('address').trim()))}
        >
          <InputField label={t('address')} name="address" required pattern="0x[0-9a-fA-F]{40}" />
          <TaskButton task={action} text={t('grant')} />
        </Form>
      )}
      <OutcomeText action={action} />
    </Panel>
  )
}

function MemberTable(props: {
  readonly members: readonly GovernanceMember[]
  readonly title: TextName
  readonly isBusy: boolean
  readonly onRevoke: (address: string) => void
}) {
  const t = useText()
  const { number } = useFormats()
  const mayGrant = useMayGrant()
  const { members, title, isBusy, onRevoke } = props
  return (
    <ItemTable
      label={t(title)}
      empty={t('noMembers')}
      items={members}
      keyOf={({ address }) => address}
      columns={[
        [t('address'), ({ address }) => <AddressLink address={address} />],
        [t('sinceBlock'), ({ enableNumber }) => number(enableNumber), 'number'],
        [
          t('actions'),
          ({ address }) =>
            mayGrant && (
              <RowButton
                text={t('revoke')}
                name={address}
                question={t('revokeRightQuestion', { address, role: t(title) })}
                disabled={isBusy}
                onClick={() => onRevoke(address)}
              />
            ),
          'action',
        ],
      ]}
    />
  )
}
