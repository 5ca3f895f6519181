import { fromUtf8, isBcosError, messageOf, utf8 } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { accountOf } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import { useChain } from '../state/chain.ts'
import { backUpKey } from '../state/key-backup.ts'
import { sealKey, storeKey } from '../state/keys.ts'
import { useText } from '../state/language.ts'
import { useSigner } from '../state/signer.tsx'
import { Button } from './buttons.tsx'
import { Form, type FormValues, InputField } from './form.tsx'
import { Field } from './layout.tsx'
import { FilePasswordField, PasswordFields } from './password-fields.tsx'

const SECRET_BYTES = 32

/** Creates a key in this browser, or takes over an existing one, and opens it. */
export function NewKeyForm() {
  const t = useText()
  const { suite } = useChain()
  const signer = useSigner()
  const [problem, setProblem] = useState('')
  const save = async (values: FormValues): Promise<void> => {
    const { text } = values
    try {
      const secretKey = await secretOf(values, suite.name)
      const { address } = accountOf(secretKey, suite)
      const owner = { name: text('name').trim(), address, suite: suite.name }
      // The server gets the key only under the passphrase of its user.
      const failure = await backUpKey(`0x${address}`, async () => {
        const { writeKeyFile } = await import('../state/key-files.ts')
        return fromUtf8(writeKeyFile(secretKey, text('passphrase'), suite.name, 'pem'))
      }).catch(messageOf)
      if (failure !== undefined) return setProblem(failure)
      const isKept = storeKey(await sealKey(secretKey, text('passphrase'), owner))
      return isKept ? signer.open(secretKey) : setProblem(t('notStored'))
    } catch (error) {
      if (!isBcosError(error)) throw error
      return setProblem(messageOf(error))
    }
  }
  return (
    <Form class="stack" onSend={save}>
      <InputField label={t('keyName')} name="name" required maxLength={40} />
      <PasswordFields
        name="passphrase"
        label={t('newPassphrase')}
        again={t('passphraseAgain')}
        hint={t('passphraseHint')}
      />
      <details>
        <summary>{t('importKey')}</summary>
        <Field label={t('secretKey')} hint={t('secretKeyHint')}>
          <textarea name="secret" rows={3} spellcheck={false} autoComplete="off" />
        </Field>
        <InputField label={t('keyFile')} hint={t('keyFileHint')} name="file" type="file" />
        <FilePasswordField name="filePassword" />
      </details>
      <p role="alert" class="bad">
        {problem}
      </p>
      <Button text={t('create')} class="main" />
    </Form>
  )
}

/** The key of the chosen file or of the typed text, or else a new one. */
async function secretOf(values: FormValues, suite: SuiteName): Promise<Uint8Array> {
  const typed = values.text('secret').trim()
  const bytes = (await values.bytes('file')) ?? (typed === '' ? undefined : utf8(typed))
  if (bytes === undefined) return crypto.getRandomValues(new Uint8Array(SECRET_BYTES))
  const { readKeyFile } = await import('../state/key-files.ts')
  return readKeyFile(bytes, values.text('filePassword'), suite)
}
