import { useState } from 'preact/hooks'
import { ActionsPanel } from '../parts/actions-panel.tsx'
import { AlertsPanel } from '../parts/alerts-panel.tsx'
import { PageTitle } from '../parts/layout.tsx'
import { TokensPanel } from '../parts/tokens-panel.tsx'
import { UsersPanel } from '../parts/users-panel.tsx'
import { useText } from '../state/language.ts'

/** Users, API tokens, alerts and the log of this console, for administrators. */
export function SettingsPage() {
  const t = useText()
  const [changes, setChanges] = useState(0)
  const onChange = (): void => setChanges((before) => before + 1)
  return (
    <>
      <PageTitle title={t('consoleSettings')} />
      <UsersPanel onChange={onChange} />
      <TokensPanel onChange={onChange} />
      <AlertsPanel onChange={onChange} />
      <ActionsPanel key={changes} />
    </>
  )
}
