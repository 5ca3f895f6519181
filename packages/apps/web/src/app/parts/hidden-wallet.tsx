import { systemClock, utf8 } from '@bcos-ts/common'
import { type Evidence, NativeContract, type SigningAccount } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import {
  type Act,
  type ActField,
  type ActOrder,
  type ActResult,
  ACTS,
  isLocal,
  needsKey,
} from '../hidden/acts.ts'
import { HIDDEN_ADDRESS, readHidden } from '../hidden/read-hidden.ts'
import { callServer } from '../net/server.ts'
import { type Outcome, OutcomeText, useAction, useTask } from '../state/action.tsx'
import { type Chain, useChain } from '../state/chain.ts'
import { download } from '../state/download.ts'
import { backUpKey } from '../state/key-backup.ts'
import { useFormats, useText } from '../state/language.ts'
import { useMayWrite } from '../state/rights.tsx'
import { useReader } from '../state/signer.tsx'
import { useAnswer } from '../state/use-answer.ts'
import { AuditorNotice } from './business/cause.tsx'
import { Button, TaskButton } from './buttons.tsx'
import { Form, type FormValues, optionsOf, SelectField } from './form.tsx'
import { Backing, HiddenAmount, Records } from './hidden-payments.tsx'
import { Badge, Facts, Field, Panel } from './layout.tsx'
import { FilePasswordField } from './password-fields.tsx'
import { AddressLink } from './references.tsx'
import { ItemTable } from './table.tsx'

const WITHOUT_SETTLEMENT: readonly Act[] = ['show', 'open', 'collect', 'pay', 'withdraw']
const FILES: ReadonlySet<ActField> = new Set(['priceKey', 'newKey', 'answer', 'change'])
const [NUMBER, ADDRESS] = [String.raw`\d{1,37}|[1-9]\d{0,2}(,\d{3}){1,12}`, '0x[0-9a-fA-F]{40}']
const PATTERNS: Readonly<Partial<Record<ActField, string>>> = {
  amount: NUMBER,
  price: NUMBER,
  minutes: NUMBER,
  record: NUMBER,
  unit: NUMBER,
  account: ADDRESS,
  sale: ADDRESS,
}

const isAct = (name: string): name is Act => name in ACTS

/** The acts that the group and the user's role allow. */
function useActs(): readonly Act[] {
  const { client } = useChain()
  const contract = new NativeContract({ client, account: useReader() }, HIDDEN_ADDRESS.slice(2))
  const mayWrite = useMayWrite()
  const { value } = useAnswer(
    () => contract.readOutput({ signature: 'backingOf(string)', values: [''] }),
    [client],
  )
  if (value === undefined) return []
  const all = value.length > 0 ? Object.keys(ACTS).filter(isAct) : WITHOUT_SETTLEMENT
  return all.filter((act) => mayWrite || isLocal(act))
}

/** The hidden account of the user's key. */
export function HiddenWalletPanel() {
  const t = useText()
  const [chain, reader, acts] = [useChain(), useReader(), useActs()]
  const [action, task, keyTask] = [useAction(), useTask(), useTask()]
  const [chosen, choose] = useState('')
  const [result, setResult] = useState<ActResult & { readonly asset?: string }>({})
  const act = acts.find((one) => one === chosen) ?? acts[0]
  if (act === undefined) return null
  const send = (values: FormValues): Promise<void> => {
    const work = async (account: SigningAccount): Promise<Outcome> => {
      setResult({})
      const done = await run(chain, account, { act, seenNotice: result.notice }, values)
      setResult({ ...done, asset: values.text('asset').trim() })
      if (done?.isStopped === true) return { isGood: false, text: t('walletStopped') }
      const text = t(done ? 'done' : 'walletInterrupted')
      const lateText = done?.text === undefined ? text : `${t('walletPassOn')} ${done.text}`
      return { isGood: done !== undefined, text, lateText }
    }
    return isLocal(act) ? task.run(() => work(reader)) : action.run(work)
  }
  const onChoose = (name: string): void => {
    choose(name)
    for (const one of [action, task]) one.clear()
  }
  const keyLabel = act === 'requestRecovery' || act === 'recover' ? 'newKeyField' : 'walletKey'
  return (
    <Panel
      title={t('wallet')}
      actions={
        <TaskButton
          task={keyTask}
          text={t('walletNewKey')}
          onClick={() => keyTask.run(saveNewKey)}
        />
      }
    >
      <Form class="stack" aria-label={t('wallet')} onSend={send}>
        <div class="row">
          <SelectField
            label={t('action')}
            value={act}
            disabled={action.isBusy || task.isBusy}
            onChange={(event) => onChoose(event.currentTarget.value)}
          >
            {optionsOf(acts, (one) => t(`${one}Act`))}
          </SelectField>
          <Field label={t('walletAsset')}>
            <input name="asset" required={act !== 'showKey'} spellcheck={false} />
          </Field>
          <Field label={t(keyLabel)}>
            <input name="key" type="file" required disabled={!needsKey(act)} />
          </Field>
          <FilePasswordField />
        </div>
        <ActFields act={act} isBusy={action.isBusy || task.isBusy} />
      </Form>
      <OutcomeText action={isLocal(act) ? task : action} />
      {keyTask.outcome?.isGood === false && <OutcomeText action={keyTask} />}
      <AuditorNotice text={result.notice} cause={result.noticeCause} />
      {result.text !== undefined && (
        <p>
          {t('walletPassOn')} <output class="code long">{result.text}</output>
        </p>
      )}
      {result.account !== undefined && <Account {...result.account} asset={result.asset ?? ''} />}
    </Panel>
  )
}

function ActFields({ act, isBusy }: { readonly act: Act; readonly isBusy: boolean }) {
  const t = useText()
  const hasNote =
    act === 'offer' ||
    act === 'take' ||
    act === 'replaceKey' ||
    act === 'requestRecovery' ||
    act === 'answer'
  return (
    <>
      {hasNote && <p class="note">{t(`${act}Note`)}</p>}
      <div class="row">
        {ACTS[act].map((field) => (
          <Field
            key={field}
            label={t(`${field}Field`)}
            hint={field === 'amount' || field === 'price' ? t('inSmallestUnits') : undefined}
          >
            {FILES.has(field) ? (
              <input name="file" type="file" required />
            ) : (
              <input
                name={field}
                pattern={PATTERNS[field]}
                required={field !== 'auditorKey'}
                autoComplete="off"
                spellcheck={false}
              />
            )}
          </Field>
        ))}
        <Button text={t(`${act}Act`)} class="main" disabled={isBusy} />
      </div>
    </>
  )
}

function Account(props: NonNullable<ActResult['account']> & { readonly asset: string }) {
  const { balance, backing, offers, history, asset } = props
  const t = useText()
  const { time } = useFormats()
  const money = (units: bigint | undefined) => <HiddenAmount {...{ asset, units }} />
  const withKind = (one: (typeof history)[number]) => {
    const kind = backing !== undefined && one.kind === 'issue' ? 'deposit' : one.kind
    return { ...one, kind: one.offer === undefined ? kind : 'settlement' } as const
  }
  const waiting = offers.filter(({ endBlock }) => endBlock === 0)
  return (
    <>
      <Facts
        facts={[
          [t('walletAvailable'), money(balance.available)],
          [t('walletPending'), money(balance.pending)],
          [t('walletLocked'), money(balance.locked ?? 0n)],
        ]}
      />
      {balance.isPaused === true && <p class="notice warning">{t('walletPaused')}</p>}
      <Backing backing={backing} />
      {waiting.length > 0 && (
        <ItemTable
          label={t('offerRecord')}
          items={waiting}
          keyOf={({ id }) => id}
          columns={[
            [t('offerField'), ({ id }) => <span class="code long">{id}</span>],
            [t('amount'), ({ amount }) => money(amount), 'number'],
            [t('from'), ({ from }) => <AddressLink address={from} />],
            [t('to'), ({ to }) => <AddressLink address={to} />],
            [
              t('walletExpires'),
              ({ state, expiresAt }) =>
                state === 'open' && expiresAt > systemClock.nowMs() ? (
                  time(expiresAt)
                ) : (
                  <Badge>{t('walletLapsed')}</Badge>
                ),
            ],
            [
              t('details'),
              ({ contract, call }) => <bdi class="code long">{`${contract}.${call}`}</bdi>,
              'minor',
            ],
          ]}
        />
      )}
      <Records records={history.map(withKind)} hasNumbers />
    </>
  )
}

async function run(
  { client, suite, groupId: group }: Chain,
  account: SigningAccount,
  { act, seenNotice }: Pick<ActOrder, 'act' | 'seenNotice'>,
  values: FormValues,
): Promise<ActResult | undefined> {
  const { timestamp } = await client.getBlockHeaderByNumber(await client.getBlockNumber())
  const question = {
    act,
    asset: values.text('asset').trim(),
    owner: account.address,
    seenNotice,
    time: { nowMs: systemClock.nowMs(), blockMs: Number(timestamp) },
    texts: Object.fromEntries(ACTS[act].map((field) => [field, values.text(field).trim()])),
    file: await values.bytes('file'),
  }
  const key = (await values.bytes('key')) ?? utf8('')
  const job = { key, password: values.text('password'), suite: suite.name, question }
  const { done } = await readHidden({ client, account }, job)
  if (done?.answer !== undefined) download(new Blob([done.answer]), `${act}.txt`)
  if (done?.disclosed !== undefined) {
    const { disclosure, result: hash } = done.disclosed
    const evidence = await callServer<Evidence>('evidence', { group, hash, abi: '' })
    download(new Blob([JSON.stringify({ disclosure, evidence }, undefined, 2)]), 'payment.json')
  }
  return done
}

async function saveNewKey(): Promise<void> {
  const { newViewingKeyFile } = await import('../state/key-files.ts')
  const file = newViewingKeyFile()
  await backUpKey('viewing', () => Promise.resolve(file))
  download(new Blob([file]), 'viewing.pem')
}
