import type { BackupsAnswer } from '../../server/backups.ts'
import { callServer } from '../net/server.ts'
import { useWords } from '../parts/business/words.ts'
import { Button } from '../parts/buttons.tsx'
import { Time } from '../parts/chain-lists.tsx'
import { Facts, Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { GroupMembersPanel } from '../parts/overview/members.tsx'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useText } from '../state/language.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'
import { InboxPanel } from './inbox.tsx'

const REFRESH_MS = 2000

/** The first page of an operator. */
export function UpkeepPage() {
  const t = useText()
  return (
    <>
      <PageTitle title={t('upkeep')} />
      <BackupsPanel />
      <InboxPanel />
      <GroupMembersPanel />
    </>
  )
}

function BackupsPanel() {
  const [{ b }, task] = [useWords(), useTask()]
  const { value, error, reload } = useRepeatedAnswer(
    () => callServer<BackupsAnswer>('backups'),
    [],
    REFRESH_MS,
  )
  const start = (): Promise<void> =>
    task.run(async () => {
      await callServer('backups', {})
      reload()
    })
  const button = value?.destination !== undefined && (
    <Button
      text={b('backUpNow')}
      class="main"
      disabled={task.isBusy || value.isRunning}
      onClick={start}
    />
  )
  return (
    <Panel title={b('backups')} actions={button}>
      <Loading error={error} isQuiet={value !== undefined} />
      {task.outcome?.isGood === false && <TaskOutcome task={task} />}
      {value !== undefined && <BackupFacts {...value} />}
    </Panel>
  )
}

function Verdict({ destination, problem, isRunning, lastMs, isOverdue }: BackupsAnswer) {
  const { b } = useWords()
  if (isRunning) return <p class="notice">{b('backupRunning')}</p>
  if (problem !== undefined) {
    return (
      <p class="notice bad">
        {b('backupFailed')} <span lang="en">{problem}</span>
      </p>
    )
  }
  if (destination === undefined) {
    return (
      <p class="notice bad">
        {b('noBackups')} <span class="code">bcos-ts alliance backup --backup-to DIR</span>
      </p>
    )
  }
  if (lastMs === undefined) return <p class="notice warning">{b('backupNotYet')}</p>
  return (
    <p class={isOverdue ? 'notice bad' : 'notice good'}>
      {b(isOverdue ? 'backupOld' : 'backupGood')}
    </p>
  )
}

function BackupFacts(state: BackupsAnswer) {
  const { b } = useWords()
  const { destination, lastMs, everyMinutes, lost = [], leftOut = [] } = state
  return (
    <>
      <div role="status">
        <Verdict {...state} />
      </div>
      {lost.length > 0 && <p class="notice bad">{b('backupLost', { files: lost.join(', ') })}</p>}
      {leftOut.length > 0 && (
        <p class="notice warning">{b('backupLeftOut', { files: leftOut.join(', ') })}</p>
      )}
      {destination !== undefined && (
        <Facts
          facts={[
            [b('lastBackup'), lastMs === undefined ? '—' : <Time ms={lastMs} />],
            [b('backupPlace'), <span class="code">{destination}</span>],
            [b('backupPeriod'), b('minutes', { n: everyMinutes ?? 0 })],
          ]}
        />
      )}
    </>
  )
}
