import { utf8 } from '@bcos-ts/common'
import type { AmountReader } from '@bcos-ts/sdk/audit'
import { useState } from 'preact/hooks'
import { HIDDEN_ADDRESS, readHidden } from '../hidden/read-hidden.ts'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { useReader } from '../state/signer.tsx'
import { useAnswer } from '../state/use-answer.ts'
import { Form, type FormValues } from './form.tsx'
import { Field, Loading, Panel } from './layout.tsx'

/** Loads the auditor's viewing key, in a group with hidden assets. The key stays in this page, and only a worker opens it. */
export function AuditorKey(props: {
  readonly isLoaded: boolean
  readonly onChange: (read: AmountReader | undefined) => void
}) {
  const t = useText()
  const { client, suite } = useChain()
  const account = useReader()
  const [error, setError] = useState<unknown>()
  const { value: assets } = useAnswer(
    () => client.index.tokens({ token: HIDDEN_ADDRESS, limit: 1 }),
    [client],
  )
  if (assets === undefined || assets.items.length === 0) return null
  const load = async (values: FormValues): Promise<void> => {
    const key = (await values.file('key')) ?? utf8('')
    const job = { key, password: values.text('password'), suite: suite.name }
    const read: AmountReader = async (listed) => {
      return (await readHidden({ client, account }, { ...job, question: { listed } })).amounts ?? []
    }
    try {
      // Shows a wrong password here, and not in the list.
      await read([])
      setError(undefined)
      props.onChange(read)
    } catch (failure) {
      setError(failure)
    }
  }
  return (
    <Panel title={t('hiddenPayments')}>
      {props.isLoaded ? (
        <p>
          {t('auditorKeyLoaded')}{' '}
          <button type="button" onClick={() => props.onChange(undefined)}>
            {t('auditorKeyForget')}
          </button>
        </p>
      ) : (
        <Form class="row" onSend={load}>
          <Field label={t('hiddenKey')}>
            <input name="key" type="file" required />
          </Field>
          <Field label={t('keyFilePassword')} hint={t('ifEncrypted')}>
            <input name="password" type="password" autoComplete="off" />
          </Field>
          <button type="submit">{t('auditorKeyLoad')}</button>
        </Form>
      )}
      <Loading error={error} isQuiet />
    </Panel>
  )
}
