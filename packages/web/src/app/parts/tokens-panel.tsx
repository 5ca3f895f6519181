import { useState } from 'preact/hooks'
import { callServer } from '../net/server.ts'
import { useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Form, type FormValues } from './form.tsx'
import { Field, Loading, Panel } from './layout.tsx'
import { ItemTable } from './table.tsx'
import { TaskOutcome } from './task-outcome.tsx'

const ROLES = ['application', 'clerk', 'auditor'] as const

interface Token {
  readonly name: string
  readonly role: (typeof ROLES)[number]
}

type Send = (change: 'add' | 'renew' | 'remove', name: string, role?: string) => Promise<void>

/** The API tokens with which back ends call the service of the member. */
export function TokensPanel({ onChange }: { readonly onChange: () => void }) {
  const t = useText()
  const tokens = useAnswer(() => callServer<readonly Token[]>('tokens'), [])
  const task = useTask()
  const [isAdding, setAdding] = useState(false)
  const [made, setMade] = useState<{ readonly name: string; readonly token: string }>()
  const send: Send = async (change, name, role) => {
    await task.run(async () => {
      const { token } = await callServer<{ token?: string }>('tokens', { change, name, role })
      setMade(token === undefined ? undefined : { name, token })
      setAdding(false)
      return { isGood: true, text: t('done') }
    })
    tokens.reload()
    onChange()
  }
  const add = ({ text }: FormValues): Promise<void> =>
    send('add', text('name').trim(), text('role'))
  return (
    <Panel title={t('apiTokens')}>
      <p>{t('apiTokensText')}</p>
      <Loading error={tokens.error} isQuiet />
      <TokenTable tokens={tokens.value ?? []} send={send} />
      {made !== undefined && (
        <Field label={t('apiTokenOf', { name: made.name })} hint={t('apiTokenOnce')}>
          <input
            class="code"
            readOnly
            value={made.token}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        </Field>
      )}
      {isAdding ? (
        <Form class="stack" onSend={add}>
          <h3>{t('addApiToken')}</h3>
          <Field label={t('apiTokenName')}>
            <input name="name" required maxLength={64} autoComplete="off" />
          </Field>
          <Field label={t('role')}>
            <select name="role">
              {ROLES.map((role) => (
                <option key={role} value={role}>
                  {t(`${role}User`)}
                </option>
              ))}
            </select>
          </Field>
          <div class="row">
            <button type="submit" class="main" disabled={task.isBusy}>
              {t('saveSetting')}
            </button>
            <button type="button" onClick={() => setAdding(false)}>
              {t('cancel')}
            </button>
          </div>
        </Form>
      ) : (
        <button type="button" onClick={() => setAdding(true)}>
          {t('addApiToken')}
        </button>
      )}
      <TaskOutcome task={task} />
    </Panel>
  )
}

function TokenTable({ tokens, send }: { readonly tokens: readonly Token[]; readonly send: Send }) {
  const t = useText()
  return (
    <ItemTable
      label={t('apiTokens')}
      empty={t('noApiTokens')}
      items={tokens}
      keyOf={({ name }) => name}
      columns={[
        [t('apiTokenName'), ({ name }) => <bdi>{name}</bdi>],
        [t('role'), ({ role }) => t(`${role}User`)],
        [
          t('actions'),
          ({ name }) => (
            <span class="buttons">
              <button
                type="button"
                class="small"
                aria-label={`${t('renewApiToken')} ${name}`}
                onClick={() =>
                  confirm(t('renewApiTokenQuestion', { name })) && void send('renew', name)
                }
              >
                {t('renewApiToken')}
              </button>
              <button
                type="button"
                class="small danger"
                aria-label={`${t('remove')} ${name}`}
                onClick={() =>
                  confirm(t('removeApiTokenQuestion', { name })) && void send('remove', name)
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
