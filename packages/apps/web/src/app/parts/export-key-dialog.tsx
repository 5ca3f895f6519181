import { TaskOutcome, useTask } from '../state/action.tsx'
import { download } from '../state/download.ts'
import { openKey, type StoredKey } from '../state/keys.ts'
import { useText } from '../state/language.ts'
import { CloseButton, Dialog } from './business/dialog.tsx'
import { TaskButton } from './buttons.tsx'
import { Form, type FormValues, SelectField } from './form.tsx'
import { Field } from './layout.tsx'

/** Saves a key as a file that is encrypted with its passphrase. */
export function ExportKeyDialog({
  stored,
  onClose,
}: {
  readonly stored: StoredKey
  readonly onClose: () => void
}) {
  const t = useText()
  const task = useTask()
  const save = ({ text }: FormValues) =>
    task.run(async () => {
      const secretKey = await openKey(stored, text('passphrase'))
      if (secretKey === undefined) return { isGood: false, text: t('wrongPassphrase') }
      const { writeKeyFile } = await import('../state/key-files.ts')
      const bytes = writeKeyFile(secretKey, text('passphrase'), stored.suite, text('format'))
      // The consoles find an account's key file by this file name.
      const name = `0x${stored.address}.${text('format')}`
      download(new Blob([new Uint8Array(bytes)], { type: 'application/octet-stream' }), name)
      return { isGood: true, text: t('keyExported') }
    })
  return (
    <Dialog isPlain title={t('exportKeyOf', { name: stored.name })} onClose={onClose}>
      <Form class="stack" onSend={save}>
        <SelectField label={t('keyFormat')} name="format">
          <option value="pem">{t('keyAsPem')}</option>
          <option value="p12">{t('keyAsP12')}</option>
        </SelectField>
        <Field label={t('passphrase')}>
          <input type="password" name="passphrase" autoComplete="off" required autoFocus />
        </Field>
        <TaskOutcome task={task} />
        <div class="row">
          <TaskButton task={task} text={t('exportKey')} class="main" />
          <CloseButton text={t('close')} />
        </div>
      </Form>
    </Dialog>
  )
}
