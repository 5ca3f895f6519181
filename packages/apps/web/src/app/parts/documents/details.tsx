import { withoutBidi } from '@bcos-ts/common/internal'
import { Documents, type ListedDocument } from '@bcos-ts/sdk'
import { useState } from 'preact/hooks'
import {
  type Outcome,
  outcomeOf,
  OutcomeText,
  TaskOutcome,
  useAction,
  useTask,
} from '../../state/action.tsx'
import { useChain } from '../../state/chain.ts'
import { download } from '../../state/download.ts'
import { useFormats, useText } from '../../state/language.ts'
import { useMayWrite } from '../../state/rights.tsx'
import { useHasRole } from '../../state/role.tsx'
import { useAnswer } from '../../state/use-answer.ts'
import { Button, TaskButton } from '../buttons.tsx'
import { Facts, Loading, PageTitle, Panel } from '../layout.tsx'
import { AddressLink, BlockLink, Copyable } from '../references.tsx'
import { LongText } from '../values.tsx'
import { DocumentName } from './name.tsx'
import { Recipients, useDocuments } from './shared.tsx'
import { textOf } from './text.ts'

export function Details({ position }: { readonly position: number }) {
  const t = useText()
  const { time } = useFormats()
  const mayRead = useHasRole('developer', 'clerk', 'auditor')
  const { value: listed, error, reload } = useDocuments(position + 1, 1)
  if (listed === undefined) return <Loading error={error} />
  const [found] = listed
  if (found?.position !== position) return <p class="empty">{t('noSuchPage')}</p>
  const { id, copy, sentMs, keptUntilMs, expiresMs, erasedBlock, erasure, retainedUntilMs } = found
  return (
    <>
      <PageTitle title={`${t('document')} ${position}`}>
        <DocumentName id={id} copy={copy} />
      </PageTitle>
      <Panel>
        <Facts
          facts={[
            [t('document'), <Copyable text={id} />],
            [t('documentHash'), <Copyable text={found.hash} />],
            [t('documentFrom'), <AddressLink address={found.sender} />],
            [t('documentTo'), <Recipients recipients={found.recipients} />],
            [t('time'), time(sentMs)],
            [t('block'), <BlockLink number={found.block} />],
            [t('documentKept'), keptUntilMs > sentMs && time(keptUntilMs)],
            [t('documentExpires'), expiresMs && time(expiresMs)],
            [t('documentErasedIn'), erasedBlock && <BlockLink number={erasedBlock} />],
            [
              t('documentCopies'),
              erasure && t(erasure === 'retained' ? 'documentRetained' : 'documentAwaited'),
            ],
            [t('documentRetainedUntil'), retainedUntilMs && time(retainedUntilMs)],
          ]}
        />
      </Panel>
      <Panel title={t('documentContent')}>
        {copy === 'here' && mayRead ? (
          <Content id={id} />
        ) : (
          <p>{t(copy === 'here' ? 'documentNeedsRole' : `copy_${copy}`)}</p>
        )}
      </Panel>
      {erasedBlock === undefined && <Erase {...found} onErased={reload} />}
    </>
  )
}

/** The content of a document. Another organisation has written it, so it is shown as plain text or saved, and never rendered. */
function Content({ id }: { readonly id: string }) {
  const t = useText()
  const { client } = useChain()
  const task = useTask()
  const [progress, setProgress] = useState(0)
  const [file, setFile] = useState<{ name: string; blob: Blob; text: string | undefined }>()
  const read = async (): Promise<Outcome> => {
    const opened = await new Documents({ client }).open(id)
    const parts: Blob[] = []
    let bytes = 0
    for await (const piece of opened.pieces()) {
      parts.push(new Blob([piece.slice()]))
      setProgress((bytes += piece.length) / opened.size)
    }
    const blob = new Blob(parts, { type: 'application/octet-stream' })
    setFile({ name: withoutBidi(opened.name), blob, text: await textOf(blob) })
    return { isGood: true, text: t('documentChecked', { n: bytes }) }
  }
  return (
    <>
      {file === undefined ? (
        <p>
          <TaskButton task={task} text={t('documentRead')} onClick={() => task.run(read)} />{' '}
          {task.isBusy && <progress aria-label={t('documentRead')} value={progress} />}
        </p>
      ) : (
        <p>
          <bdi class="long">{file.name}</bdi>{' '}
          <Button text={t('documentSave')} onClick={() => download(file.blob, file.name)} />
        </p>
      )}
      {file?.text !== undefined && (
        <p>
          <LongText text={file.text} />
        </p>
      )}
      <TaskOutcome task={task} />
    </>
  )
}

function Erase({
  id,
  sender,
  presentSender = sender,
  sentMs,
  keptUntilMs,
  onErased,
}: ListedDocument & { readonly onErased: () => void }) {
  const t = useText()
  const { client } = useChain()
  const action = useAction()
  const { value: own } = useAnswer(() => new Documents({ client }).member(), [])
  const isKept = keptUntilMs > Math.max(sentMs, new Date().getTime())
  if (!useMayWrite() || own !== presentSender || isKept) return null
  const erase = async (): Promise<void> => {
    if (!confirm(t('documentEraseQuestion'))) return
    await action.run(async (account) =>
      outcomeOf(await new Documents({ client, account }).erase(id), t('done')),
    )
    onErased()
  }
  return (
    <div>
      <TaskButton task={action} text={t('documentErase')} onClick={erase} />
      <OutcomeText action={action} />
    </div>
  )
}
