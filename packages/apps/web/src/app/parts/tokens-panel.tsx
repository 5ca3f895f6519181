import { useState } from 'preact/hooks'
import type { WebUser } from '../../server/roles.ts'
import { callServer } from '../net/server.ts'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Button, RowButton } from './buttons.tsx'
import { type FormValues, InputField } from './form.tsx'
import { Loading, Panel } from './layout.tsx'
import { NewLoginFields, SettingForm } from './settings-parts.tsx'
import { ItemTable } from './table.tsx'

const ROLES = ['application', 'clerk', 'auditor'] as const

type Send = (change: 'add' | 'renew' | 'remove', name: string, role?: string) => Promise<void>

/** The API tokens with which back ends call the service of the member. */
export function TokensPanel({ onChange }: { readonly onChange: () => void }) {
  const t = useText()
  const tokens = useAnswer(() => callServer<readonly WebUser[]>('tokens'), [])
  const task = useTask()
  const [isAdding, setAdding] = useState(false)
  const [made, setMade] = useState<{ readonly name: string; readonly token: string }>()
  const send: Send = async (change, name, role) => {
    await task.run(async () => {
      const { token } = await callServer<{ token?: string }>('tokens', { change, name, role })
      setMade(token === undefined ? undefined : { name, token })
      if (change === 'add') setAdding(false)
      const lateText = `${t('apiTokenOf', { name })}: ${token} ${t('apiTokenOnce')}`
      return { isGood: true, text: t('done'), ...(token !== undefined && { lateText }) }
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
      {tokens.value !== undefined && (
        <TokenTable tokens={tokens.value} isBusy={task.isBusy} send={send} />
      )}
      {made !== undefined && (
        <InputField
          label={t('apiTokenOf', { name: made.name })}
          hint={t('apiTokenOnce')}
          class="code"
          readOnly
          value={made.token}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
      {isAdding ? (
        <SettingForm
          title={t('addApiToken')}
          isBusy={task.isBusy}
          onSend={add}
          onCancel={() => setAdding(false)}
        >
          <NewLoginFields label={t('apiTokenName')} roles={ROLES} />
        </SettingForm>
      ) : (
        <Button text={t('addApiToken')} onClick={() => setAdding(true)} />
      )}
      <TaskOutcome task={task} />
    </Panel>
  )
}

function TokenTable({
  tokens,
  isBusy,
  send,
}: {
  readonly tokens: readonly WebUser[]
  readonly isBusy: boolean
  readonly send: Send
}) {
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
              <RowButton
                text={t('renewApiToken')}
                name={name}
                question={t('renewApiTokenQuestion', { name })}
                disabled={isBusy}
                onClick={() => send('renew', name)}
              />
              <RowButton
                text={t('remove')}
                name={name}
                question={t('removeApiTokenQuestion', { name })}
                isDanger
                disabled={isBusy}
                onClick={() => send('remove', name)}
              />
            </span>
          ),
          'action',
        ],
      ]}
    />
  )
}
