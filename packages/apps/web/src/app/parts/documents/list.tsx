import { csvParts, documentRows } from '@bcos-ts/sdk/internal/audit'
import { TaskOutcome, useTask } from '../../state/action.tsx'
import { useChain } from '../../state/chain.ts'
import { download } from '../../state/download.ts'
import { useFormats, useText } from '../../state/language.ts'
import { OnlyForWriters } from '../../state/rights.tsx'
import { linkTo } from '../../state/route.ts'
import { UnlockBar } from '../auditor-key.tsx'
import { TaskButton } from '../buttons.tsx'
import { Loading, PageTitle, Panel } from '../layout.tsx'
import { AddressLink } from '../references.tsx'
import { CursorPager, ItemTable, useCursors } from '../table.tsx'
import { DocumentName } from './name.tsx'
import { SendPanel } from './send.tsx'
import { Recipients, useDocuments } from './shared.tsx'

const PAGE = 20

export function List() {
  const t = useText()
  const { time } = useFormats()
  const { client, groupId, names } = useChain()
  const paging = useCursors<number>()
  const { value: listed, error, reload } = useDocuments(paging.cursor ?? Infinity, PAGE)
  const task = useTask()
  if (listed === undefined) return <Loading error={error} />
  const older = listed.at(-1)?.position ?? 0
  const exportAll = async (): Promise<void> => {
    const parts: string[] = []
    for await (const { text } of csvParts(documentRows(client, names.organisations), ['document']))
      parts.push(text)
    download(new Blob(parts, { type: 'text/csv' }), 'documents.csv')
  }
  return (
    <>
      <PageTitle title={t('documentsPage')}>
        <TaskButton task={task} text={t('exportCsv')} onClick={() => task.run(exportAll)} />
      </PageTitle>
      <UnlockBar />
      <TaskOutcome task={task} />
      <Loading error={error} isQuiet />
      <Panel>
        <ItemTable
          label={t('documentsPage')}
          items={listed}
          keyOf={({ id }) => id}
          columns={[
            [
              t('document'),
              ({ id, position, copy }) => (
                <div class="document-cell">
                  <DocumentName id={id} copy={copy} />
                  <a href={linkTo(groupId, 'documents', position)}>
                    {t('document')} {position}
                  </a>
                </div>
              ),
            ],
            [t('time'), ({ sentMs }) => time(sentMs)],
            [t('documentFrom'), ({ sender }) => <AddressLink address={sender} />],
            [t('documentTo'), ({ recipients }) => <Recipients recipients={recipients} />],
            [t('documentContent'), ({ copy }) => t(`copy_${copy}`)],
          ]}
        />
        <CursorPager label={t('documentsPage')} paging={paging} next={older > 0 ? older : null} />
      </Panel>
      <OnlyForWriters>
        <SendPanel onSent={reload} />
      </OnlyForWriters>
    </>
  )
}
