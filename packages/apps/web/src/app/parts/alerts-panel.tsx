import { useState } from 'preact/hooks'
import type { AlertsView, AlertView } from '../../server/alerts/alerts.ts'
import type { BusinessKind } from '../../server/alerts/business.ts'
import { STATE_KINDS, type StateKind } from '../../server/alerts/watcher.ts'
import { callServer } from '../net/server.ts'
import { TaskOutcome, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { useLanguage, useText } from '../state/language.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'
import { Button, RowButton } from './buttons.tsx'
import { Checkbox, type FormValues, InputField, optionsOf, SelectField } from './form.tsx'
import { Badge, Field, Loading, Panel } from './layout.tsx'
import { SettingForm } from './settings-parts.tsx'
import { ItemTable } from './table.tsx'

const FORMATS = ['json', 'dingtalk', 'wecom', 'feishu'] as const
const PLAIN = { autoComplete: 'off', spellcheck: false } as const
const SECRET = { type: 'password', autoComplete: 'new-password' } as const
const REFRESH_MS = 5000

const loadAlerts = () => callServer<AlertsView>('alerts')

export function AlertsPanel({ onChange }: { readonly onChange: () => void }) {
  const t = useText()
  const { value: view, error, reload } = useRepeatedAnswer(loadAlerts, [], REFRESH_MS)
  const task = useTask()
  const [isAdding, setAdding] = useState(false)
  const [edited, setEdited] = useState('')
  const send = async (
    change: 'add' | 'edit' | 'remove' | 'test',
    request: object,
  ): Promise<void> => {
    await task.run(async () => {
      const { problem } = await callServer<{ problem?: string }>('alerts', { ...request, change })
      if (problem !== undefined) return { isGood: false, text: t('alertNotDelivered', { problem }) }
      if (change === 'add') setAdding(false)
      if (change !== 'test') setEdited('')
      return { isGood: true, text: t(change === 'test' ? 'alertDelivered' : 'done') }
    })
    reload()
    onChange()
  }
  return (
    <Panel title={t('alerts')}>
      <p>{t('alertsText')}</p>
      <Loading error={error} isQuiet />
      {view !== undefined && (
        <AlertTable alerts={view.alerts} isBusy={task.isBusy} send={send} onEdit={setEdited} />
      )}
      {edited !== '' && (
        <SettingForm
          key={edited}
          title={
            <>
              {t('editAlert')}: <bdi>{edited}</bdi>
            </>
          }
          isBusy={task.isBusy}
          onSend={({ fields }) => send('edit', { ...fields, name: edited })}
          onCancel={() => setEdited('')}
        >
          <ReceiverFields hint={t('alertSecretStays')} />
        </SettingForm>
      )}
      {isAdding ? (
        <AlertForm
          kinds={view?.kinds ?? []}
          businessKinds={view?.businessKinds ?? []}
          isBusy={task.isBusy}
          onAdd={(request) => send('add', request)}
          onCancel={() => setAdding(false)}
        />
      ) : (
        <Button text={t('addAlert')} onClick={() => setAdding(true)} />
      )}
      <TaskOutcome task={task} />
    </Panel>
  )
}

function AlertTable(props: {
  readonly alerts: readonly AlertView[]
  readonly isBusy: boolean
  readonly onEdit: (name: string) => void
  readonly send: (change: 'remove' | 'test', request: object) => Promise<void>
}) {
  const t = useText()
  const { alerts } = props
  return (
    <ItemTable
      label={t('alerts')}
      empty={t('noAlerts')}
      items={alerts}
      keyOf={(alert) => alert.name}
      columns={[
        [t('alertName'), (alert) => <bdi>{alert.name}</bdi>],
        [t('alertReceiver'), (alert) => alert.host, 'minor'],
        [t('alertKinds'), (alert) => <Kinds {...alert} />, 'minor'],
        [t('state'), (alert) => <State {...alert} />],
        [t('actions'), (alert) => <Actions name={alert.name} {...props} />, 'action'],
      ]}
    />
  )
}

function Actions(props: Parameters<typeof AlertTable>[0] & { readonly name: string }) {
  const t = useText()
  const { name, isBusy, send, onEdit } = props
  const shared = { name, disabled: isBusy }
  return (
    <span class="buttons">
      <RowButton {...shared} text={t('testAlert')} onClick={() => send('test', { name })} />
      <RowButton {...shared} text={t('editAlert')} onClick={() => onEdit(name)} />
      <RowButton
        {...shared}
        text={t('remove')}
        question={t('removeAlertQuestion', { name })}
        isDanger
        onClick={() => send('remove', { name })}
      />
    </span>
  )
}

function Kinds({ kinds, event, business }: AlertView) {
  const t = useText()
  return (
    <>
      {kinds.map((kind) => (
        <div key={kind}>{t(`${kind}Alert`)}</div>
      ))}
      {business?.kinds.map((kind) => (
        <div key={kind}>
          {t(`${kind}Alert`)} ({t('groupNumber', { n: String(business.group) })})
        </div>
      ))}
      {event !== undefined && (
        <div>
          {t('event')}{' '}
          <bdi class="code">
            {event.name} {event.contract}
          </bdi>{' '}
          ({t('groupNumber', { n: String(event.group) })})
        </div>
      )}
    </>
  )
}

function State({ open, waiting, problem }: AlertView) {
  const t = useText()
  return (
    <>
      {problem === undefined ? (
        <Badge tone="good">{t('alertActive')}</Badge>
      ) : (
        <div class="bad">{t('alertNotDelivered', { problem })}</div>
      )}
      {waiting > 0 && <div>{t('alertsWaiting', { n: waiting })}</div>}
      {open.map((text) => (
        <div key={text}>
          <bdi>{text}</bdi>
        </div>
      ))}
    </>
  )
}

function AlertForm(props: {
  readonly kinds: readonly StateKind[]
  readonly businessKinds: readonly BusinessKind[]
  readonly isBusy: boolean
  readonly onAdd: (request: object) => Promise<void>
  readonly onCancel: () => void
}) {
  const t = useText()
  const language = useLanguage()
  const { groupId: group } = useChain()
  const [isRobot, setRobot] = useState(false)
  const [business, setBusiness] = useState<readonly BusinessKind[]>([])
  const needsSecret = business.length > 0 && !isRobot
  const add = ({ fields, texts }: FormValues): Promise<void> => {
    const choices = { kinds: texts('kinds'), showsAmounts: texts('showsAmounts').length > 0 }
    return props.onAdd({ ...fields, ...choices, language, group })
  }
  return (
    <SettingForm title={t('addAlert')} isBusy={props.isBusy} onSend={add} onCancel={props.onCancel}>
      <InputField label={t('alertName')} name="name" required maxLength={64} {...PLAIN} />
      <SelectField
        label={t('alertFormat')}
        name="format"
        onChange={({ currentTarget }) => setRobot(currentTarget.value !== 'json')}
      >
        {optionsOf(FORMATS, (one) => t(`${one}Webhook`))}
      </SelectField>
      <ReceiverFields
        hint={t(needsSecret ? 'alertSecretNeeded' : 'alertSecretHint')}
        needsSecret={needsSecret}
      />
      <KindFields kinds={props.kinds} />
      <BusinessFields
        kinds={props.businessKinds}
        chosen={business}
        onChoose={setBusiness}
        isRobot={isRobot}
      />
    </SettingForm>
  )
}

function ReceiverFields(props: { readonly hint: string; readonly needsSecret?: boolean }) {
  const t = useText()
  return (
    <>
      <Field label={t('alertUrl')} hint={t('alertUrlHint')}>
        <input name="url" type="url" required {...PLAIN} />
      </Field>
      <Field label={t('alertSecret')} hint={props.hint}>
        <input name="secret" required={props.needsSecret} {...SECRET} />
      </Field>
      <InputField label={t('alertHeader')} name="authorization" {...SECRET} />
    </>
  )
}

function BusinessFields(props: {
  readonly kinds: readonly BusinessKind[]
  readonly chosen: readonly BusinessKind[]
  readonly onChoose: (chosen: readonly BusinessKind[]) => void
  readonly isRobot: boolean
}) {
  const t = useText()
  const { kinds, chosen, onChoose, isRobot } = props
  if (kinds.length === 0) return null
  return (
    <fieldset class="choices">
      <legend>{t('alertBusiness')}</legend>
      {kinds.map((kind) => (
        <Checkbox
          key={kind}
          text={t(`${kind}Alert`)}
          name="kinds"
          value={kind}
          onChange={() =>
            onChoose(
              chosen.includes(kind) ? chosen.filter((one) => one !== kind) : [...chosen, kind],
            )
          }
        />
      ))}
      {isRobot && chosen.length > 0 && (
        <Checkbox text={t('alertShowsAmounts')} name="showsAmounts" value="yes" />
      )}
    </fieldset>
  )
}

function KindFields(props: { readonly kinds: readonly StateKind[] }) {
  const t = useText()
  const [hasEvent, setHasEvent] = useState(false)
  return (
    <>
      <fieldset class="choices">
        <legend>{t('alertKinds')}</legend>
        {STATE_KINDS.map((kind) => {
          const isPossible = props.kinds.includes(kind)
          const text = (
            <>
              {t(`${kind}Alert`)} {!isPossible && <small>{t('alertNeedsFolder')}</small>}
            </>
          )
          const state = { defaultChecked: isPossible, disabled: !isPossible }
          return <Checkbox key={kind} text={text} name="kinds" value={kind} {...state} />
        })}
        <Checkbox
          text={t('eventAlert')}
          name="kinds"
          value="event"
          onChange={({ currentTarget }) => setHasEvent(currentTarget.checked)}
        />
      </fieldset>
      {hasEvent && (
        <>
          <Field label={t('alertContract')} hint={t('alertAny')}>
            <input name="contract" pattern="\s*0x[0-9a-fA-F]{40}\s*" {...PLAIN} />
          </Field>
          <InputField label={t('alertEvent')} hint={t('alertAny')} name="event" {...PLAIN} />
        </>
      )}
    </>
  )
}
