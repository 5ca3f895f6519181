import { csvParts, documentRows } from '@bcos-ts/sdk/internal/audit'
import { useState } from 'preact/hooks'
import { type Outcome, useTask } from '../../state/action.tsx'
import { useChain } from '../../state/chain.ts'
import { download } from '../../state/download.ts'
import { useFormats, useText } from '../../state/language.ts'
import { OnlyForWriters } from '../../state/rights.tsx'
import { linkTo } from '../../state/route.ts'
import { UnlockBar } from '../auditor-key.tsx'
import { Loading, PageTitle, Panel } from '../layout.tsx'
import { AddressLink } from '../references.tsx'
import { Pager, Table } from '../table.tsx'
import { TaskOutcome } from '../task-outcome.tsx'
import { DocumentName } from './name.tsx'
import { SendPanel } from './send.tsx'
import { Recipients, useDocuments } from './shared.tsx'

const PAGE = 20

export function List() {
  const t = useText()
  const { time } = useFormats()
  const { client, groupId, names } = useChain()
  const [starts, setStarts] = useState<readonly number[]>([])
  const { value: listed, error, reload } = useDocuments(starts.at(-1) ?? Infinity, PAGE)
  const task = useTask()
  if (listed === undefined) return <Loading error={error} />
  const older = listed.at(-1)?.position ?? 0
  const exportAll = async (): Promise<Outcome> => {
    const parts: string[] = []
    for await (const { text } of csvParts(documentRows(client, names.organisations), ['document']))
      parts.push(text)
    download(new Blob(parts, { type: 'text/csv' }), 'documents.csv')
    return { isGood: true, text: t('done') }
  }
  return (
    <>
      <PageTitle title={t('documentsPage')}>
        <button type="button" disabled={task.isBusy} onClick={() => void task.run(exportAll)}>
          {t('documentsExport')}
        </button>
      </PageTitle>
      <UnlockBar />
      <TaskOutcome task={task} />
      <Loading error={error} isQuiet />
      <Panel>
        <Table
          label={t('documentsPage')}
          columns={(
            ['document', 'time', 'documentFrom', 'documentTo', 'documentContent'] as const
          ).map((name) => ({ title: t(name) }))}
          rows={listed.map(({ id, position, sentMs, sender, recipients, copy }) => ({
            key: id,
            cells: [
              <div key="id" class="document-cell">
                <DocumentName id={id} copy={copy} />
                <a href={linkTo(groupId, 'documents', position)}>
                  {t('document')} {position}
                </a>
              </div>,
              time(sentMs),
              <AddressLink key="from" address={sender} />,
              <Recipients key="to" recipients={recipients} />,
              t(`copy_${copy}`),
            ],
          }))}
        />
        <Pager
          label={t('documentsPage')}
          hasPrevious={starts.length > 0}
          hasNext={older > 0}
          onMove={(step) => setStarts(step === -1 ? starts.slice(0, -1) : [...starts, older])}
          text={t('pageNumber', { n: starts.length + 1 })}
        />
      </Panel>
      <OnlyForWriters>
        <SendPanel onSent={reload} />
      </OnlyForWriters>
    </>
  )
}
