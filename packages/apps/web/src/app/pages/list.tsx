import { withoutBidi } from '@bcos-ts/common/internal'
import type { ListCheck, ListRequest } from '@bcos-ts/service/internal'
import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { checkList } from '../net/lists.ts'
import { Cause } from '../parts/business/cause.tsx'
import { useWords } from '../parts/business/words.ts'
import { Button } from '../parts/buttons.tsx'
import { Form } from '../parts/form.tsx'
import { PageTitle, Panel } from '../parts/layout.tsx'
import { sheetsIn } from '../parts/lists/causes.ts'
import { type Checked, CheckView } from '../parts/lists/check.tsx'
import { type FileParts, ListFields, requestIn } from '../parts/lists/fields.tsx'
import type { StopChoice } from '../parts/lists/stop.tsx'
import { type ListText, useListText } from '../parts/lists/words.tsx'
import { type Refusal, refusalOf } from '../state/causes.ts'
import { useChain } from '../state/chain.ts'

const FILE_BYTES_MAX = 4 * 1024 * 1024

interface Reading {
  readonly notice?: ListText
  /** Why the service cannot read the file at all. */
  readonly cause?: Refusal
  readonly header?: ListCheck['header']
  readonly checked?: Checked
}

async function read(groupId: number, file: File, request: ListRequest): Promise<Reading> {
  if (file.size > FILE_BYTES_MAX) return { notice: 'fileTooLarge' }
  // A browser refuses to read a file that was saved again after it was chosen.
  const content = await file.arrayBuffer().catch(() => undefined)
  if (content === undefined) return { notice: 'fileChanged' }
  const upload = { request, content }
  try {
    const check = await checkList(groupId, upload)
    const [first] = check.refusals
    const isUnread = first !== undefined && first.line === undefined && check.rows.length === 0
    const { header } = check
    return isUnread ? { header, cause: first } : { header, checked: { upload, check } }
  } catch (error) {
    return { cause: refusalOf(error) }
  }
}

/** A clerk checks a file of payments, and pays it. */
export function ListPage() {
  const l = useListText()
  const { b } = useWords()
  const [file, setFile] = useState<File>()
  const input = useRef<HTMLInputElement>(null)
  const choose = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }): void => {
    setFile(currentTarget.files?.[0] ?? file)
    // Clearing the input makes the browser report a corrected file of the same name too.
    currentTarget.value = ''
  }
  const chooser = (
    <div class="list">
      <Button
        text={l(file === undefined ? 'chooseFile' : 'chooseAgain')}
        class={file === undefined ? 'main' : undefined}
        onClick={() => input.current?.click()}
      />
      {file !== undefined && (
        <strong class="long">
          <bdi>{withoutBidi(file.name)}</bdi>
        </strong>
      )}
    </div>
  )
  return (
    <>
      <PageTitle title={b('payList')} />
      <input ref={input} type="file" hidden accept=".csv,.tsv,.txt,.xlsx" onChange={choose} />
      {file === undefined ? (
        <Panel>
          <p>{l('introduction')}</p>
          <pre>{l('example')}</pre>
          <p class="note">{l('aboutFiles')}</p>
          {chooser}
        </Panel>
      ) : (
        // The fields of one file, such as its lines to skip, must not apply to another one.
        <ChosenFile key={file.name} {...{ file, chooser }} />
      )}
    </>
  )
}

function ChosenFile({
  file,
  chooser,
}: {
  readonly file: File
  readonly chooser: ComponentChildren
}) {
  const l = useListText()
  const { groupId } = useChain()
  const form = useRef<HTMLFormElement>(null)
  const [{ notice, cause, checked }, setReading] = useState<Reading>({})
  const [parts, setParts] = useState<FileParts>({ sheets: [], header: [] })
  const turn = useRef(0)
  /** Drops the shown check and the one on its way, so that nobody pays what the fields no longer say. */
  const reset = (reason: ListText): number => {
    setReading({ notice: reason })
    return ++turn.current
  }
  const check = async (choice?: StopChoice): Promise<void> => {
    const own = reset('checking')
    const reading = await read(groupId, file, { ...requestIn(form.current, file.name), ...choice })
    if (own !== turn.current) return
    setParts(({ sheets, header }) => ({
      sheets: sheetsIn(reading.cause) ?? sheets,
      header: reading.header ?? header,
    }))
    setReading({
      ...(choice &&
        reading.checked && {
          notice: choice.batch === undefined ? 'chosen_continue' : 'chosen_batch',
        }),
      ...reading,
    })
  }
  useEffect(() => void check(), [file])
  const causes = checked?.check.refusals ?? (cause === undefined ? [] : [cause])
  const isBad = notice === 'fileTooLarge' || notice === 'fileChanged'
  return (
    <>
      <Panel>
        {chooser}
        <Form
          ref={form}
          class="stack"
          onInput={() => reset('fieldsChanged')}
          onSend={() => check()}
        >
          <ListFields causes={causes} isWorkbook={/\.xlsx$/i.test(file.name)} {...parts} />
          <Button text={l('checkAgain')} class={notice === 'fieldsChanged' ? 'main' : undefined} />
        </Form>
        <div role="status" class="outcome">
          {notice !== undefined && <p class={isBad ? 'notice bad' : 'notice'}>{l(notice)}</p>}
          {cause !== undefined && (
            <div class="notice bad">
              <strong>{l('notRead')}</strong>
              <Cause {...cause} />
            </div>
          )}
        </div>
      </Panel>
      {checked !== undefined && (
        <CheckView {...checked} onChoose={(choice) => void check(choice)} />
      )}
    </>
  )
}
