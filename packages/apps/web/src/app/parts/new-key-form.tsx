import { fromUtf8, isBcosError, utf8 } from '@bcos-ts/common/internal'
import type { SuiteName } from '@bcos-ts/crypto'
import { accountOf } from '@bcos-ts/sdk'
import { type Outcome, useTask } from '../state/action.tsx'
import { useChain } from '../state/chain.ts'
import { backUpKey } from '../state/key-backup.ts'
import { sealKey, storedKeys, storeKey } from '../state/keys.ts'
import { type Translate, useText } from '../state/language.ts'
import { useIsShown } from '../state/late-outcomes.tsx'
import { useSigner } from '../state/signer.tsx'
import { TaskButton } from './buttons.tsx'
import { Form, type FormValues, InputField } from './form.tsx'
import { Field } from './layout.tsx'
import { FilePasswordField, PasswordFields } from './password-fields.tsx'

const SECRET_BYTES = 32

/** Creates a key in this browser, or takes over an existing one, and opens it. */
export function NewKeyForm() {
  const t = useText()
  const { suite } = useChain()
  const signer = useSigner()
  const [task, isShown] = [useTask(), useIsShown()]
  const create = async (values: FormValues): Promise<Outcome> => {
    const [name, passphrase] = [values.text('name').trim(), values.text('passphrase')]
    const secretKey = await secretOf(t, values, suite.name)
    const { address } = accountOf(secretKey, suite)
    const assertFreeName = (): void => {
      if (storedKeys(suite.name).some((key) => key.name === name && key.address !== address))
        throw new Error(t('keyNameTaken', { name }))
    }
    assertFreeName()
    const known = storedKeys(suite.name).find((key) => key.address === address)
    const exists = known && t('keyExists', { name: known.name })
    if (exists !== undefined && !confirm(`${exists} ${t('replaceKeyQuestion')}`))
      throw new Error(exists)
    // The server gets the key only under the passphrase of its user.
    await backUpKey(`0x${address}`, async () => {
      const { writeKeyFile } = await import('../state/key-files.ts')
      return fromUtf8(writeKeyFile(secretKey, passphrase, suite.name, 'pem'))
    })
    const sealed = await sealKey(secretKey, passphrase, { name, address, suite: suite.name })
    // The name is checked again, because another tab may have taken it meanwhile.
    assertFreeName()
    if (!storeKey(sealed)) throw new Error(t('notStored'))
    const isEvident = isShown()
    if (isEvident) {
      values.clear()
      signer.open(secretKey)
    }
    return { isGood: true, text: t('keyCreated', { name }), isEvident }
  }
  return (
    <Form class="stack" onSend={(values) => task.run(() => create(values))}>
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
        {task.outcome?.isGood === false && task.outcome.text}
      </p>
      <TaskButton task={task} text={t('create')} class="main" />
    </Form>
  )
}

/** The key of the chosen file or of the typed text, or else a new one. */
async function secretOf(t: Translate, values: FormValues, suite: SuiteName): Promise<Uint8Array> {
  const typed = values.text('secret').trim()
  const bytes = (await values.bytes('file')) ?? (typed === '' ? undefined : utf8(typed))
  if (bytes === undefined) return crypto.getRandomValues(new Uint8Array(SECRET_BYTES))
  const { readKeyFile } = await import('../state/key-files.ts')
  const password = values.text('filePassword')
  try {
    return readKeyFile(bytes, password, suite)
  } catch (error) {
    if (!isBcosError(error) || error.code !== 'CRYPTO_WRONG_PASSWORD') throw error
    throw new Error(t(password === '' ? 'filePasswordMissing' : 'filePasswordWrong'), {
      cause: error,
    })
  }
}
