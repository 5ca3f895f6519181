import { hasReason } from '@bcos-ts/common/internal'
import { useState } from 'preact/hooks'
import { roleOf, WEAKEST_FIRST, type WebUser } from '../../server/roles.ts'
import { callServer } from '../net/server.ts'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Button, RowButton } from './buttons.tsx'
import { type FormValues } from './form.tsx'
import { Loading, Panel } from './layout.tsx'
import { PasswordFields } from './password-fields.tsx'
import { NewLoginFields, roleOptions, SettingForm } from './settings-parts.tsx'
import { ItemTable } from './table.tsx'

/** Sends a change of a user to the server. `onDone` runs if the server has made the change. */
type Change = (
  request: Readonly<Record<string, string | undefined>>,
  onDone?: () => void,
) => Promise<void>

export function UsersPanel({ onChange }: { readonly onChange: () => void }) {
  const t = useText()
  const { hasPasswords } = useSession()
  const users = useAnswer(() => callServer<readonly WebUser[]>('users'), [])
  const task = useTask()
  /** The user whose password is set; empty for a new one. */
  const [edited, setEdited] = useState<string>()
  const change: Change = async (request, onDone) => {
    await task.run(async () => {
      await callServer('users', request).catch((error: unknown) => {
        if (!hasReason(error, 'lastAdministrator')) throw error
        throw new Error(t('lastAdministrator', { name: request['name'] ?? '' }))
      })
      onDone?.()
    })
    users.reload()
    onChange()
  }
  const close = (): void => setEdited(undefined)
  const save = ({ text }: FormValues): Promise<void> => {
    const user =
      edited === ''
        ? { change: 'add', name: text('name').trim(), role: text('role') }
        : { change: 'password', name: edited }
    return change({ ...user, password: text('password') }, close)
  }
  return (
    <Panel title={t('consoleUsers')}>
      {!hasPasswords && <p>{t('noUserFile')}</p>}
      <RoleDescriptions />
      <Loading error={users.error} isQuiet />
      {hasPasswords && users.value !== undefined && (
        <UserTable
          users={users.value}
          isBusy={task.isBusy}
          change={change}
          onPassword={setEdited}
        />
      )}
      {hasPasswords && edited === undefined && (
        <Button text={t('addUser')} onClick={() => setEdited('')} />
      )}
      {edited !== undefined && (
        <SettingForm
          key={edited}
          title={edited === '' ? t('addUser') : t('passwordOf', { name: edited })}
          isBusy={task.isBusy}
          onSend={save}
          onCancel={close}
        >
          {edited === '' && <NewLoginFields label={t('userName')} roles={WEAKEST_FIRST} />}
          <PasswordFields label={t('password')} />
        </SettingForm>
      )}
      <TaskOutcome task={task} />
      <CompanyUsers />
    </Panel>
  )
}

function RoleDescriptions() {
  const t = useText()
  return (
    <>
      <p>{t('consoleRolesText')}</p>
      <ul>
        {WEAKEST_FIRST.map((role) => (
          <li key={role}>
            <strong>{t(`${role}User`)}</strong> {t(`${role}UserText`)}
          </li>
        ))}
      </ul>
    </>
  )
}

/** The people who have logged in through the company's provider, which also gives them their roles. */
function CompanyUsers() {
  const t = useText()
  const { oidcUrl } = useSession()
  const load = async () =>
    oidcUrl === undefined ? undefined : callServer<readonly WebUser[]>('oidc/users')
  const { value: users } = useAnswer(load, [])
  if (users === undefined) return null
  return (
    <>
      <h3>{t('oidcUsers')}</h3>
      <p>{t('oidcUsersText')}</p>
      <ItemTable
        label={t('oidcUsers')}
        items={users}
        columns={[
          [t('userName'), ({ name }) => <bdi>{name}</bdi>],
          [t('role'), ({ role }) => t(`${role}User`)],
        ]}
      />
    </>
  )
}

/** The menu for a user's role. A choice takes effect only through the button beside it, because an arrow key already changes the value of a menu. */
function RoleMenu(props: WebUser & { readonly isBusy: boolean; readonly change: Change }) {
  const t = useText()
  const { name, role, isBusy, change } = props
  const [chosen, choose] = useState(role)
  return (
    <span class="buttons">
      <select
        aria-label={`${t('role')} ${name}`}
        value={chosen}
        onChange={({ currentTarget }) => choose(roleOf(currentTarget.value) ?? role)}
      >
        {roleOptions(t, WEAKEST_FIRST)}
      </select>
      {chosen !== role && (
        <RowButton
          text={t('change')}
          label={t('changeRoleOf', { name })}
          question={t('roleQuestion', { name, role: t(`${chosen}User`) })}
          disabled={isBusy}
          onClick={async () => {
            let isChanged = false
            await change({ change: 'role', name, role: chosen }, () => (isChanged = true))
            if (!isChanged) choose(role)
          }}
        />
      )}
    </span>
  )
}

function UserTable(props: {
  readonly isBusy: boolean
  readonly users: readonly WebUser[]
  readonly change: Change
  readonly onPassword: (name: string) => void
}) {
  const t = useText()
  const { users, isBusy, change, onPassword } = props
  return (
    <ItemTable
      label={t('consoleUsers')}
      items={users}
      keyOf={({ name }) => name}
      columns={[
        [t('userName'), ({ name }) => <bdi>{name}</bdi>],
        [t('role'), (user) => <RoleMenu key={user.role} {...user} {...{ isBusy, change }} />],
        [
          t('actions'),
          ({ name }) => (
            <span class="buttons">
              <RowButton
                text={t('newPassword')}
                label={t('passwordOf', { name })}
                onClick={() => onPassword(name)}
              />
              <RowButton
                text={t('remove')}
                name={name}
                question={t('removeUserQuestion', { name })}
                isDanger
                disabled={isBusy}
                onClick={() => change({ change: 'remove', name })}
              />
            </span>
          ),
          'action',
        ],
      ]}
    />
  )
}
