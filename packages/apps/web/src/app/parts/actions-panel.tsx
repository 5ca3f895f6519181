import { csvHead, csvLine } from '@bcos-ts/common/internal'
import { useState } from 'preact/hooks'
import type { ActionPage } from '../../server/action-log.ts'
import { callServer } from '../net/server.ts'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { download } from '../state/download.ts'
import { type TextName, type Translate, useFormats, useText } from '../state/language.ts'
import { COMMAND_USER } from '../state/session.ts'
import { useAnswer } from '../state/use-answer.ts'
import { TaskButton } from './buttons.tsx'
import { Loading, Panel } from './layout.tsx'
import { CursorPager, ItemTable, useCursors } from './table.tsx'

const NAMES: Readonly<Record<string, TextName>> = {
  addAlert: 'addAlert',
  editAlert: 'editAlert',
  addToken: 'addApiToken',
  addUser: 'addUser',
  backUp: 'upkeep',
  damaged: 'logDamaged',
  evidence: 'exportEvidence',
  failed: 'logFailed',
  login: 'login',
  loginFailed: 'logLoginFailed',
  logout: 'logout',
  refused: 'logRefused',
  removeAlert: 'logRemoveAlert',
  removeToken: 'logRemoveToken',
  removeUser: 'logRemoveUser',
  renewToken: 'logRenewToken',
  setPassword: 'newPassword',
  setRole: 'logSetRole',
  setup: 'logSetup',
  start: 'logStart',
  testAlert: 'testAlert',
  transaction: 'transaction',
  document: 'document',
}

const pageBefore = (before: number | undefined) =>
  callServer<ActionPage>(`actions?before=${before ?? ''}`)

function userText(t: Translate, user: string | null | undefined) {
  if (user === COMMAND_USER) return t('logCommand')
  return user === '' ? t('logLink') : user
}

/** What the users of this console have done, newest first. */
export function ActionsPanel() {
  const t = useText()
  const formats = useFormats()
  const paging = useCursors<number>()
  const { value: page, error } = useAnswer(() => pageBefore(paging.cursor), [paging.cursor])
  return (
    <Panel title={t('actionLog')} actions={<ExportButton />}>
      {page?.isStored === false && <p class="notice warning">{t('settingsNotStored')}</p>}
      <Loading error={error} isQuiet={page !== undefined} />
      <div class="action-log">
        {page !== undefined && (
          <ItemTable
            label={t('actionLog')}
            items={page.actions}
            columns={[
              [t('time'), ({ time }) => time && formats.time(Date.parse(time))],
              [t('logUser'), ({ user }) => <bdi>{userText(t, user)}</bdi>],
              [t('action'), ({ action }) => actionText(t, action)],
              [
                t('details'),
                ({ details = {} }) =>
                  Object.entries(details).map(([name, value]) => (
                    <div key={name} class="code">
                      {name}: <bdi>{value}</bdi>
                    </div>
                  )),
              ],
              [t('logAddress'), ({ address }) => address, 'minor'],
            ]}
          />
        )}
      </div>
      <CursorPager label={t('logPages')} paging={paging} next={page?.next} />
    </Panel>
  )
}

function actionText(t: Translate, action: string): string {
  const name = Object.hasOwn(NAMES, action) ? NAMES[action] : undefined
  return name === undefined ? action.replace(/^alliance /, `${t('alliance')}: `) : t(name)
}

function ExportButton() {
  const t = useText()
  const task = useTask()
  const [count, setCount] = useState(0)
  const save = () =>
    task.run(async () => {
      const lines: string[] = []
      for (let before: number | null | undefined; before !== null;) {
        const page: ActionPage = await pageBefore(before)
        for (const { time = '', user, role, address = '', action, details = {} } of page.actions) {
          lines.push(
            csvLine([
              time,
              user === '' ? '(link)' : (user ?? ''),
              role ?? '',
              address,
              action,
              JSON.stringify(details),
            ]),
          )
        }
        setCount(lines.length)
        before = page.next
      }
      const head = csvHead(['time', 'user', 'role', 'address', 'action', 'details'])
      download(new Blob([head, ...lines.toReversed()], { type: 'text/csv' }), 'actions.csv')
    })
  return (
    <>
      {task.outcome?.isGood === false && <TaskOutcome task={task} />}
      <TaskButton
        task={task}
        text={task.isBusy ? t('exporting', { n: count }) : t('exportCsv')}
        onClick={save}
      />
    </>
  )
}
