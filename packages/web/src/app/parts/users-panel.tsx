import { useState } from 'preact/hooks'
import { WEAKEST_FIRST, type WebUser } from '../../server/roles.ts'
import { callServer } from '../net/server.ts'
import { useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useSession } from '../state/session.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Form, type FormValues } from './form.tsx'
import { Field, Loading, Panel } from './layout.tsx'
import { PasswordFields } from './password-fields.tsx'
import { ItemTable } from './table.tsx'
import { TaskOutcome } from './task-outcome.tsx'

/** Resolves with whether the server has made the change. */
type Change = (request: object) => Promise<boolean>

export function UsersPanel({ onChange }: { readonly onChange: () => void }) {
  const t = useText()
  const { hasPasswords } = useSession()
  const users = useAnswer(() => callServer<readonly WebUser[]>('users'), [])
  const task = useTask()
  /** The user whose password is set; empty for a new one. */
  const [edited, setEdited] = useState<string>()
  const change: Change = async (request) => {
    let isDone = false
    await task.run(async () => {
      await callServer('users', request)
      isDone = true
      return { isGood: true, text: t('done') }
    })
    users.reload()
    onChange()
    return isDone
  }
  const save = async ({ text }: FormValues): Promise<void> => {
    const user =
      edited === ''
        ? { change: 'add', name: text('name').trim(), role: text('role') }
        : { change: 'password', name: edited }
    if (await change({ ...user, password: text('password') })) setEdited(undefined)
  }
  return (
    <Panel title={t('consoleUsers')}>
      {!hasPasswords && <p>{t('noUserFile')}</p>}
      <RoleDescriptions />
      <Loading error={users.error} isQuiet />
      {hasPasswords && (
        <UserTable users={users.value ?? []} change={change} onPassword={setEdited} />
      )}
      {hasPasswords && edited === undefined && (
        <button type="button" onClick={() => setEdited('')}>
          {t('addUser')}
        </button>
      )}
      {edited !== undefined && (
        <Form key={edited} class="stack" onSend={save}>
          <h3>{edited === '' ? t('addUser') : t('passwordOf', { name: edited })}</h3>
          {edited === '' && <NewUserFields />}
          <PasswordFields
            name="password"
            label={t('password')}
            again={t('passwordAgain')}
            hint={t('passwordRule')}
          />
          <div class="row">
            <button type="submit" class="main" disabled={task.isBusy}>
              {t('saveSetting')}
            </button>
            <button type="button" onClick={() => setEdited(undefined)}>
              {t('cancel')}
            </button>
          </div>
        </Form>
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
        keyOf={({ name }) => name}
        columns={[
          [t('userName'), ({ name }) => <bdi>{name}</bdi>],
          [t('role'), ({ role }) => t(`${role}User`)],
        ]}
      />
    </>
  )
}

function NewUserFields() {
  const t = useText()
  return (
    <>
      <Field label={t('userName')}>
        <input name="name" required maxLength={64} autoComplete="off" />
      </Field>
      <Field label={t('role')}>
        <select name="role">
          <RoleOptions />
        </select>
      </Field>
    </>
  )
}

function RoleOptions() {
  const t = useText()
  return (
    <>
      {WEAKEST_FIRST.map((role) => (
        <option key={role} value={role}>
          {t(`${role}User`)}
        </option>
      ))}
    </>
  )
}

function UserTable(props: {
  readonly users: readonly WebUser[]
  readonly change: Change
  readonly onPassword: (name: string) => void
}) {
  const t = useText()
  const { users, change, onPassword } = props
  return (
    <ItemTable
      label={t('consoleUsers')}
      items={users}
      keyOf={({ name }) => name}
      columns={[
        [t('userName'), ({ name }) => <bdi>{name}</bdi>],
        [
          t('role'),
          ({ name, role }) => (
            <select
              aria-label={`${t('role')} ${name}`}
              value={role}
              onChange={({ currentTarget }) =>
                void change({ change: 'role', name, role: currentTarget.value })
              }
            >
              <RoleOptions />
            </select>
          ),
        ],
        [
          t('actions'),
          ({ name }) => (
            <span class="buttons">
              <button
                type="button"
                class="small"
                aria-label={t('passwordOf', { name })}
                onClick={() => onPassword(name)}
              >
                {t('newPassword')}
              </button>
              <button
                type="button"
                class="small danger"
                aria-label={`${t('remove')} ${name}`}
                onClick={() =>
                  confirm(t('removeUserQuestion', { name })) &&
                  void change({ change: 'remove', name })
                }
              >
                {t('remove')}
              </button>
            </span>
          ),
          'action',
        ],
      ]}
    />
  )
}
