import { useState } from 'preact/hooks'
import { RowButton } from '../parts/buttons.tsx'
import { ExportKeyDialog } from '../parts/export-key-dialog.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { NewKeyForm } from '../parts/new-key-form.tsx'
import { PermissionsPanel } from '../parts/permissions.tsx'
import { AddressLink, Copyable } from '../parts/references.tsx'
import { RegisteredAccountsPanel } from '../parts/registered-accounts.tsx'
import { ItemTable } from '../parts/table.tsx'
import { useChain } from '../state/chain.ts'
import { useClosedGroup } from '../state/closed-group.ts'
import { canKeepKeys, removeKey, type StoredKey, useStoredKeys } from '../state/keys.ts'
import { useText } from '../state/language.ts'
import { useMayWrite } from '../state/rights.tsx'
import { useSigner } from '../state/signer.tsx'

/** Keys of this browser, and what accounts may do on the chain. */
export function AccountsPage() {
  const t = useText()
  const { value: closed, error } = useClosedGroup()
  return (
    <>
      <PageTitle title={t('accounts')} />
      <KeysPanel />
      {closed === undefined ? (
        <Loading error={error} />
      ) : (
        <>
          <RegisteredAccountsPanel closed={closed} />
          <PermissionsPanel isClosed={closed !== null} />
        </>
      )}
    </>
  )
}

function KeysPanel() {
  const t = useText()
  const { suite } = useChain()
  const { account } = useSigner()
  const [exported, setExported] = useState<StoredKey>()
  const maySign = useMayWrite()
  const keys = useStoredKeys(suite.name)
  if (!maySign && keys.length === 0) return null
  return (
    <Panel title={t('keysHere')}>
      <p>{t('keysText')}</p>
      {!canKeepKeys && <p class="notice warning">{t('keysNeedHttps')}</p>}
      <ItemTable
        label={t('keysHere')}
        empty={t('noKeys')}
        items={keys}
        keyOf={(key) => key.address}
        columns={[
          [t('keyName'), (key) => <bdi>{key.name}</bdi>],
          [t('account'), (key) => <AddressLink address={`0x${key.address}`} />],
          [t('address'), (key) => <Copyable text={`0x${key.address}`} />, 'minor'],
          [
            t('actions'),
            (key) => (
              <span class="buttons">
                <RowButton
                  text={t('exportKey')}
                  label={t('exportKeyOf', { name: key.name })}
                  onClick={() => setExported(key)}
                />
                {/* A key without a copy is lost for ever. */}
                <RowButton
                  text={t('remove')}
                  name={key.name}
                  question={t('removeKeyQuestion', { name: key.name })}
                  isDanger
                  onClick={() => removeKey(key)}
                />
              </span>
            ),
            'action',
          ],
        ]}
      />
      {exported !== undefined && keys.some(({ sealed }) => sealed === exported.sealed) && (
        <ExportKeyDialog stored={exported} onClose={() => setExported(undefined)} />
      )}
      {canKeepKeys && maySign && (
        <details key={account?.address}>
          <summary>{t('newKey')}</summary>
          <NewKeyForm />
        </details>
      )}
    </Panel>
  )
}
