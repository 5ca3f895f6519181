import { useState } from 'preact/hooks'
import { callServer } from '../net/server.ts'
import { useTask } from '../state/action.tsx'
import { csvHead, csvLine } from '../state/csv.ts'
import { download } from '../state/download.ts'
import { type TextName, type Translate, useFormats, useText } from '../state/language.ts'
import { COMMAND_USER } from '../state/session.ts'
import { useAnswer } from '../state/use-answer.ts'
import { Loading, Panel } from './layout.tsx'
import { Pager, Table } from './table.tsx'
import { TaskOutcome } from './task-outcome.tsx'

interface LoggedAction {
  readonly time?: string
  readonly user?: string | null
  readonly role?: string | null
  readonly address?: string
  readonly action: string
  readonly details?: Readonly<Record<string, string>>
}

interface ActionPage {
  readonly actions: readonly LoggedAction[]
  readonly next: number | null
  readonly isStored: boolean
}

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
  const [ends, setEnds] = useState<readonly number[]>([])
  const { value: page, error } = useAnswer(() => pageBefore(ends.at(-1)), [ends])
  const next = page?.next ?? null
  return (
    <Panel title={t('actionLog')} actions={<ExportButton />}>
      {page?.isStored === false && <p class="notice warning">{t('settingsNotStored')}</p>}
      <Loading error={error} isQuiet={page !== undefined} />
      <div class="action-log">
        <Table
          label={t('actionLog')}
          columns={[
            { title: t('time') },
            { title: t('logUser') },
            { title: t('logAction') },
            { title: t('logDetails') },
            { title: t('logAddress'), kind: 'minor' },
          ]}
          rows={(page?.actions ?? []).map(({ time, user, action, details = {}, address }, key) => ({
            key,
            cells: [
              time && formats.time(Date.parse(time)),
              <bdi key="user">{userText(t, user)}</bdi>,
              actionText(t, action),
              Object.entries(details).map(([name, value]) => (
                <div key={name} class="code">
                  {name}: <bdi>{value}</bdi>
                </div>
              )),
              address,
            ],
          }))}
        />
      </div>
      <Pager
        label={t('logPages')}
        hasPrevious={ends.length > 0}
        hasNext={next !== null}
        onMove={(step) => setEnds(step === -1 ? ends.slice(0, -1) : [...ends, next ?? 0])}
        text={t('pageNumber', { n: ends.length + 1 })}
      />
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
      return { isGood: true, text: t('done') }
    })
  return (
    <>
      {task.outcome?.isGood === false && <TaskOutcome task={task} />}
      <button type="button" disabled={task.isBusy} onClick={() => void save()}>
        {task.isBusy ? t('exporting', { n: count }) : t('exportCsv')}
      </button>
    </>
  )
}
