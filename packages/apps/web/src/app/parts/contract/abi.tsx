import { useState } from 'preact/hooks'
import type { KnownContract } from '../../state/contracts.ts'
import { download } from '../../state/download.ts'
import { useText } from '../../state/language.ts'
import { Button } from '../buttons.tsx'
import { Panel } from '../layout.tsx'
import { CopyButton } from '../references.tsx'

/** The ABI as a file for other tools. */
export function AbiPanel({
  contract: { abi, name, address },
}: {
  readonly contract: KnownContract
}) {
  const t = useText()
  const [isOpen, setOpen] = useState(false)
  const json = (): string => JSON.stringify(abi, undefined, 2)
  const file = `${(name ?? address).replaceAll(/[^\p{L}\p{N}_-]/gu, '_')}.abi`
  return (
    <Panel title="ABI">
      <div class="row">
        <CopyButton label={t('copyAbi')} textOf={json} />
        <Button text={t('downloadAbi')} onClick={() => download(new Blob([json()]), file)} />
      </div>
      <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
        <summary>{t('showJson')}</summary>
        {isOpen && <pre>{json()}</pre>}
      </details>
    </Panel>
  )
}
