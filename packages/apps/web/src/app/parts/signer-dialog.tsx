import { useState } from 'preact/hooks'
import { useChain } from '../state/chain.ts'
import { canKeepKeys, openKey, useStoredKeys } from '../state/keys.ts'
import { type TextName, useText } from '../state/language.ts'
import { useIsShown } from '../state/late-outcomes.tsx'
import { accountName } from '../state/names.ts'
import { useSigner } from '../state/signer.tsx'
import { CloseButton, Dialog } from './business/dialog.tsx'
import { Button } from './buttons.tsx'
import { Form, type FormValues, SelectField } from './form.tsx'
import { Field } from './layout.tsx'
import { NewKeyForm } from './new-key-form.tsx'
import { PageLink } from './references.tsx'

/** Opens a stored key for a signature, or creates the first one. */
export function SignerDialog() {
  return useSigner().isAsking ? <KeyDialog /> : null
}

function KeyDialog() {
  const t = useText()
  const { suite } = useChain()
  const { decline } = useSigner()
  const keys = useStoredKeys(suite.name)
  return (
    <Dialog isPlain title={t(keys.length === 0 ? 'newKey' : 'signWith')} onClose={decline}>
      {!canKeepKeys && <p class="notice warning">{t('keysNeedHttps')}</p>}
      {canKeepKeys && (keys.length === 0 ? <NewKeyForm /> : <OpenKeyForm />)}
      <div class="row">
        <CloseButton text={t('cancel')} />
      </div>
    </Dialog>
  )
}

function OpenKeyForm() {
  const t = useText()
  const chain = useChain()
  const { suite } = chain
  const signer = useSigner()
  const keys = useStoredKeys(suite.name)
  const isShown = useIsShown()
  const [problem, setProblem] = useState<TextName>()
  const open = async ({ text }: FormValues): Promise<void> => {
    const key = keys.find(({ address }) => address === text('address'))
    const secretKey = key && (await openKey(key, text('passphrase')))
    if (!isShown()) return
    if (secretKey === undefined) setProblem('wrongPassphrase')
    else signer.open(secretKey)
  }
  return (
    <Form class="stack" onSend={open}>
      <SelectField label={t('account')} name="address">
        {keys.map(({ address, name }) => (
          <option key={address} value={address}>
            {name} ({accountName(chain, `0x${address}`) ?? `0x${address.slice(0, 8)}…`})
          </option>
        ))}
      </SelectField>
      <Field label={t('passphrase')}>
        <input type="password" name="passphrase" autoComplete="off" required autoFocus />
      </Field>
      <p role="alert" class="bad">
        {problem !== undefined && t(problem)}
      </p>
      {/* On the page Accounts, the link changes no address. */}
      <p onClick={({ target }) => target instanceof HTMLAnchorElement && signer.decline()}>
        <PageLink to="accounts" text={t('manageKeys')} />
      </p>
      <Button text={t('open')} class="main" />
    </Form>
  )
}
