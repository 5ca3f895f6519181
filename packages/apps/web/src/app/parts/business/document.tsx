/**
 * A document by its name. Another organisation has written it, so it is shown as plain text or saved, and never rendered.
 * @module
 */
import { withoutBidi } from '@bcos-ts/common/internal'
import type { Document } from '@bcos-ts/service/internal'
import { useState } from 'preact/hooks'
import { fetchService, readService, serviceUrl } from '../../net/service.ts'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { useAnswer } from '../../state/use-answer.ts'
import { SHOWN_BYTES_MAX, textOf } from '../documents/text.ts'
import { Waiting } from './cause.tsx'
import { CloseButton, Dialog } from './dialog.tsx'
import { useWords } from './words.ts'

export function DocumentById({ id }: { readonly id: string }) {
  const { groupId } = useChain()
  const { value, error } = useAnswer(() => readService(groupId, `documents/${id}`), [id])
  if (value === undefined) return <Waiting error={error} isQuiet />
  return <DocumentButton {...value} />
}

/** A button that opens a document in a dialog. Without a name, this organisation does not have the content, and a note says so. */
export function DocumentButton({ id, name }: Pick<Document, 'id' | 'name'>) {
  const { b } = useWords()
  const [isOpen, setOpen] = useState(false)
  if (name === undefined) return <span class="note">{b('documentNotHere')}</span>
  return (
    <>
      <button type="button" class="link" onClick={() => setOpen(true)}>
        <bdi>{withoutBidi(name)}</bdi>
      </button>
      {isOpen && (
        <Dialog title={withoutBidi(name)} onClose={() => setOpen(false)}>
          <Content id={id} />
        </Dialog>
      )}
    </>
  )
}

function Content({ id }: { readonly id: string }) {
  const [t, { b, exactParty }] = [useText(), useWords()]
  const { groupId } = useChain()
  const url = serviceUrl(groupId, `documents/${id}/content`)
  const { value, error } = useAnswer(async () => {
    const { size = 0, sender, signer } = await readService(groupId, `documents/${id}`)
    const isShown = size <= SHOWN_BYTES_MAX
    const text = isShown ? await textOf(await (await fetchService(url)).blob()) : undefined
    return { size, sender, signer, text }
  }, [id])
  return (
    <>
      {value === undefined ? (
        <Waiting error={error} />
      ) : (
        <>
          <p class="note">
            {b('documentOf', {
              from: exactParty((value.signer ?? value.sender).name),
              n: value.size,
            })}
          </p>
          {value.text === undefined ? <p>{b('documentNoText')}</p> : <pre>{value.text}</pre>}
        </>
      )}
      <div class="row">
        <a class="button" href={url} download>
          {t('documentSave')}
        </a>
        <CloseButton text={t('close')} />
      </div>
    </>
  )
}
