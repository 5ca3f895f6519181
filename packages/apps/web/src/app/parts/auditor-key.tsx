import { utf8 } from '@bcos-ts/common'
import { useState } from 'preact/hooks'
import { HIDDEN_ADDRESS, readHidden } from '../hidden/read-hidden.ts'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { useHasRight } from '../state/service.ts'
import { useSession } from '../state/session.ts'
import { useReader } from '../state/signer.tsx'
import { useUnlock } from '../state/unlock.tsx'
import { useAnswer } from '../state/use-answer.ts'
import { Button } from './buttons.tsx'
import { TransferList } from './chain-lists.tsx'
import { Form, type FormValues, InputField } from './form.tsx'
import { Loading, Panel } from './layout.tsx'
import { FilePasswordField } from './password-fields.tsx'

/** A bar that unlocks hidden amounts with the keys of the organisation, or locks them again. It is absent if the user can do neither. */
export function UnlockBar() {
  const t = useText()
  const { key, setKey } = useUnlock()
  const [hasService, { role }] = [useHasRight('read'), useSession()]
  if (key === undefined ? !hasService : key === 'service' && role === 'clerk') return null
  const [text, button] =
    key === undefined
      ? (['unlockText', 'unlockAmounts'] as const)
      : key === 'service'
        ? (['unlockedText', 'lockAmounts'] as const)
        : (['auditorKeyLoaded', 'auditorKeyForget'] as const)
  return (
    <p class={`notice with-button ${key === undefined ? '' : 'good'}`}>
      <span>{t(text)}</span>
      <Button
        text={t(button)}
        class={key === undefined ? 'main' : undefined}
        onClick={() => setKey(key === undefined ? 'service' : undefined)}
      />
    </p>
  )
}

/** The payments in hidden assets, once their amounts are unlocked. */
export function UnlockedPayments() {
  const { key } = useUnlock()
  return (
    <>
      <UnlockBar />
      {key !== undefined && <TransferList filter={{ token: HIDDEN_ADDRESS }} isOptional />}
    </>
  )
}

/** Offers both ways to unlock hidden amounts, the organisation's keys and a key file, in a group with hidden assets. */
export function AuditorKey() {
  const t = useText()
  const { client, suite } = useChain()
  const [account, { key, setKey }, hasService] = [useReader(), useUnlock(), useHasRight('read')]
  const [error, setError] = useState<unknown>()
  const { value: assets } = useAnswer(
    () => client.index.tokens({ token: HIDDEN_ADDRESS, limit: 1 }),
    [client],
  )
  if (assets === undefined || assets.items.length === 0) return null
  if (key !== undefined) return <UnlockBar />
  const load = async (values: FormValues): Promise<void> => {
    const file = { key: (await values.bytes('key')) ?? utf8(''), password: values.text('password') }
    try {
      // The key file is tried at once, so that a wrong password is reported in this form and not in the list of payments.
      await readHidden(
        { client, account },
        { ...file, suite: suite.name, question: { listed: [] } },
      )
      setError(undefined)
      setKey(file)
    } catch (failure) {
      setError(failure)
    }
  }
  const form = (
    <>
      <Form class="row" onSend={load}>
        <InputField label={t('hiddenKey')} name="key" type="file" required />
        <FilePasswordField />
        <Button text={t('auditorKeyLoad')} />
      </Form>
      <Loading error={error} isQuiet />
    </>
  )
  if (!hasService) return <Panel title={t('hiddenPayments')}>{form}</Panel>
  return (
    <div>
      <UnlockBar />
      <details>
        <summary>{t('unlockWithFile')}</summary>
        {form}
      </details>
    </div>
  )
}
