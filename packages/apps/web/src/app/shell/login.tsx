import { useEffect, useState } from 'preact/hooks'
import type { SessionAnswer } from '../../server/login.ts'
import { askServer, memberOf } from '../net/server.ts'
import { Button } from '../parts/buttons.tsx'
import { EntryTitle, type LanguageProps } from '../parts/entry-title.tsx'
import { Form, type FormValues, InputField } from '../parts/form.tsx'
import { Field } from '../parts/layout.tsx'
import { type TextName, useText } from '../state/language.ts'

const OK = 200
const REASONS: Readonly<Record<string, TextName>> = {
  wrong: 'loginWrong',
  busy: 'loginBusy',
  limit: 'loginLimit',
  provider: 'oidcFailed',
  expired: 'oidcExpired',
  refused: 'oidcRefused',
  noRole: 'oidcNoRole',
}

/** Why the server has sent the browser back from the company login. */
function failureInAddress(): TextName | undefined {
  const [, failure] = /^#loginFailed=(\w+)$/.exec(location.hash) ?? []
  return Object.entries(REASONS).find(([name]) => name === failure)?.[1]
}

/** Offers the company login, asks for a name and password, or explains the link. */
export function LoginPage(
  props: LanguageProps & {
    readonly offer: SessionAnswer
    readonly isRefused: boolean
    readonly onOpen: () => void
  },
) {
  const t = useText()
  const { offer, isRefused, onOpen } = props
  const { hasPasswords, oidcUrl } = offer
  const [reason, setReason] = useState<TextName | undefined>(
    isRefused ? 'loginOldLink' : failureInAddress(),
  )
  useEffect(() => {
    if (failureInAddress() !== undefined) history.replaceState(null, '', '#/')
  }, [])
  const submit = async ({ text }: FormValues): Promise<void> => {
    const credentials = { name: text('name'), password: text('password') }
    const answer = await askServer('login', credentials).catch(() => undefined)
    if (answer === undefined) setReason('loginUnanswered')
    else if (answer.status === OK) onOpen()
    else setReason(REASONS[memberOf(answer.body, 'reason')] ?? 'loginImpossible')
  }
  return (
    <main class="login panel">
      <EntryTitle onLanguage={props.onLanguage} />
      {reason !== undefined && (
        <p class="notice bad" role="alert">
          {t(reason)}
        </p>
      )}
      {oidcUrl !== undefined && (
        <div class="stack">
          <Button text={t('oidcLogin')} class="main" onClick={() => location.assign(oidcUrl)} />
        </div>
      )}
      {hasPasswords && (
        <Form class="stack" onSend={submit}>
          <InputField label={t('userName')} name="name" autoComplete="username" required />
          <Field label={t('password')}>
            <input name="password" type="password" autoComplete="current-password" required />
          </Field>
          <Button text={t('login')} class="main" />
        </Form>
      )}
      <p>{t('loginByLink')}</p>
      <p class="code">bcos-ts web</p>
    </main>
  )
}
