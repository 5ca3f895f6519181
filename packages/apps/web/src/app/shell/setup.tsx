import { recordOf } from '@bcos-ts/common/internal'
import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { SetupState } from '../../server/setup.ts'
import { askServer, memberOf } from '../net/server.ts'
import { Button } from '../parts/buttons.tsx'
import { EntryTitle, type LanguageProps } from '../parts/entry-title.tsx'
import { Checkbox, Form, InputField, SelectField } from '../parts/form.tsx'
import { InvitationText } from '../parts/invitations.tsx'
import { Field, Loading } from '../parts/layout.tsx'
import { useLanguage, useText } from '../state/language.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'

const OK = 200
const REFRESH_MS = 1000

/** The first page of a console without a node: creates an alliance, or joins one with an invitation. */
export function SetupPage({ onEnd, onLanguage }: LanguageProps & { readonly onEnd: () => void }) {
  const [refusal, setRefusal] = useState('')
  const { value, error, reload } = useRepeatedAnswer(() => askServer('setup'), [], REFRESH_MS)
  const state: Partial<SetupState> = recordOf(value?.body)
  const { stage, phrase, digits, invitations = [], recovery } = state
  const problem = refusal || (state.problem ?? '')
  const hasSecrets = invitations.length > 0 || recovery !== undefined
  const isDone = stage === 'member' && !hasSecrets && problem === ''
  const isOver = value !== undefined && (value.status !== OK || isDone)
  useEffect(() => {
    if (isOver) onEnd()
  }, [isOver])
  const start = async (request: object): Promise<void> => {
    const answer = await askServer('setup', request)
    setRefusal(answer.status === OK ? '' : memberOf(answer.body, 'reason'))
    reload()
  }
  return (
    <main class="login panel">
      <EntryTitle onLanguage={onLanguage} />
      <Loading error={error} isQuiet={value !== undefined} />
      {problem !== '' && (
        <p class="notice bad" role="alert">
          {problem}
        </p>
      )}
      <Recovery recovery={recovery} />
      {/* A refusal can come after the work has begun, and the forms must still have their entries then. */}
      {stage !== 'member' && <SetupForms start={start} isHidden={stage !== 'new'} />}
      {stage === 'working' && <Progress {...{ phrase, digits }} />}
      {stage === 'member' && !isDone && <Invitations {...{ invitations, onEnd }} />}
    </main>
  )
}

function Recovery({ recovery }: Pick<SetupState, 'recovery'>) {
  const t = useText()
  if (recovery === undefined) return null
  return (
    <section class="notice warning stack" aria-label={t('recoveryPassphrase')}>
      <p class="sentence">{t('keepRecoveryFile', { file: recovery.file })}</p>
      <strong>{recovery.passphrase}</strong>
    </section>
  )
}

function Invitations(props: {
  readonly invitations: NonNullable<SetupState['invitations']>
  readonly onEnd: () => void
}) {
  const t = useText()
  return (
    <div class="stack">
      {props.invitations.map((one) => (
        <InvitationText key={one.name} invitation={one} />
      ))}
      {props.invitations.length > 0 && <p>{t('afterInvitations')}</p>}
      <Form class="stack" onSend={() => askServer('setup', { kind: 'done' }).then(props.onEnd)}>
        <Button text={t('toConsole')} class="main" />
      </Form>
    </div>
  )
}

function Progress({ phrase = '', digits = '' }: Pick<SetupState, 'phrase' | 'digits'>) {
  const [t, language] = [useText(), useLanguage()]
  const [first, second] = language === 'zh' ? [digits, phrase] : [phrase, digits]
  return (
    <div role="status" class="stack">
      {phrase === '' ? (
        <p>{t('startingNode')}</p>
      ) : (
        <>
          <p>{t('readWords')}</p>
          <strong>{first}</strong>
          <p class="note">{t('orRead', { text: second })}</p>
        </>
      )}
    </div>
  )
}

type SetupFields = Readonly<Record<string, FormDataEntryValue | boolean>>

function SetupForms({
  start,
  isHidden,
}: {
  readonly start: (request: object) => Promise<void>
  readonly isHidden: boolean
}) {
  const t = useText()
  const create = ({ suite, ...fields }: SetupFields): Promise<void> =>
    start({ kind: 'create', ...fields, isGuomi: suite === 'guomi' })
  const join = (fields: SetupFields): Promise<void> => start({ kind: 'join', ...fields })
  return (
    <div class="setup-forms" hidden={isHidden}>
      <SetupForm title={t('createAlliance')} button={t('create')} onSend={create}>
        <InputField label={t('organisation')} name="name" required autoComplete="organization" />
        <InputField label={t('allianceName')} name="title" required />
        <Field label={t('otherBanks')} hint={t('otherBanksHint')}>
          <input name="banks" autoComplete="off" autoCapitalize="none" />
        </Field>
        <Field label={t('regulatorName')} hint={t('regulatorHint')}>
          <input name="regulator" autoComplete="off" autoCapitalize="none" />
        </Field>
        <SelectField label={t('cryptography')} name="suite">
          <option value="standard">ECDSA, Keccak-256</option>
          <option value="guomi">SM2, SM3, SM4</option>
        </SelectField>
      </SetupForm>
      <SetupForm title={t('joinAlliance')} button={t('join')} onSend={join}>
        <Field label={t('invitation')}>
          <textarea name="invitation" rows={4} required />
        </Field>
      </SetupForm>
    </div>
  )
}

function SetupForm(props: {
  readonly title: string
  readonly button: string
  readonly onSend: (fields: SetupFields) => Promise<void>
  readonly children: ComponentChildren
}) {
  const t = useText()
  const { title, button, onSend, children } = props
  const [isWithoutBackups, setWithoutBackups] = useState(false)
  return (
    <section class="decision" aria-label={title}>
      <h2>{title}</h2>
      <Form class="stack" onSend={({ fields }) => onSend({ ...fields, isWithoutBackups })}>
        {children}
        <InputField label={t('displayName')} hint={t('displayNameHint')} name="displayName" />
        <Field label={t('backupTo')} hint={t('backupToHint')}>
          <input
            name="backupTo"
            autoComplete="off"
            autoCapitalize="none"
            required
            disabled={isWithoutBackups}
          />
        </Field>
        <Checkbox
          isTick
          text={t('withoutBackups')}
          checked={isWithoutBackups}
          onChange={(event) => setWithoutBackups(event.currentTarget.checked)}
        />
        <Field label={t('ownTrustee')} hint={t('ownTrusteeHint')}>
          <input name="trustee" autoComplete="off" autoCapitalize="none" />
        </Field>
        <InputField label={t('ownAddress')} hint={t('ownAddressHint')} name="host" />
        <Button text={button} class="main" />
      </Form>
    </section>
  )
}
