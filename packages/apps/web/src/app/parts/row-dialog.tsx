import { utf8ToText } from '@bcos-ts/common'
import { Tables } from '@bcos-ts/sdk'
import { withRefusalAsCode } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { type Action, type Outcome, outcomeOf, OutcomeText, useAction } from '../state/action.tsx'
import { type TextName, type Translate, useText } from '../state/language.ts'
import {
  changeRow,
  type EditedValue,
  editedValue,
  findRow,
  type FoundRow,
  type ShownRow,
  storedValue,
} from '../state/row-change.ts'
import type { TableSource } from '../state/table-rows.ts'
import { useAnswer } from '../state/use-answer.ts'
import { CloseButton, Dialog } from './business/dialog.tsx'
import { TaskButton } from './buttons.tsx'
import { Form, type FormValues } from './form.tsx'
import { Field, Loading } from './layout.tsx'

const LINES_MAX = 8

interface RowProps {
  readonly source: TableSource
  /** The columns of the table. The first is the key field. */
  readonly columns: readonly string[]
  /** The row to change; `undefined` for a new row. */
  readonly row: ShownRow | undefined
}

/** Adds, changes or removes one row. */
export function RowDialog({
  onClose,
  onChange,
  ...props
}: RowProps & {
  readonly onClose: () => void
  /** Runs after each attempt, also when the dialog was closed before its end. */
  readonly onChange: () => void
}) {
  const t = useText()
  const { source, row } = props
  const signed = useAction()
  const action: Action = {
    ...signed,
    run: (work) => signed.run((account) => work(account).finally(onChange)),
  }
  const stored = useAnswer(async () => ({ found: row && (await findRow(source, row)) }), [])
  const found = stored.value?.found
  const isGone = row !== undefined && stored.value !== undefined && found === undefined
  const isKeyUnreadable = row?.values[source.keyField]?.includes('\uFFFD') === true
  return (
    <Dialog isPlain title={t(row === undefined ? 'addRow' : 'changeRow')} onClose={onClose}>
      {stored.value === undefined && <Loading error={stored.error} />}
      {isGone && <p class="notice bad">{t(isKeyUnreadable ? 'rowKeyUnreadable' : 'rowGone')}</p>}
      {stored.value !== undefined && !isGone && action.outcome?.isGood !== true && (
        <RowForm {...props} {...{ found, action }} />
      )}
      <OutcomeText action={action} />
      <div class="row">
        <CloseButton text={t('close')} />
      </div>
    </Dialog>
  )
}

function RowForm(
  props: RowProps & { readonly found: FoundRow | undefined; readonly action: Action },
) {
  const t = useText()
  const { source, columns, row, found, action } = props
  const [isRemoving, setRemoving] = useState(false)
  const [isUnchanged, setUnchanged] = useState(false)
  const fields = fieldsOf(columns, found)
  const save = ({ texts }: FormValues): void => {
    const [key, ...others] = fieldsOf(columns, found, texts('value'))
    const changed = others.filter((one) => storedValue(one) !== one.before)
    setUnchanged(row !== undefined && changed.length === 0)
    if (row !== undefined && changed.length === 0) return
    void action.run(async (account) => {
      if (row !== undefined) {
        const changes = Object.fromEntries(
          changed.map((one) => [utf8ToText(one.column), storedValue(one)]),
        )
        return counted(t, 'rowsChanged', await changeRow(source, account, row, changes))
      }
      const values = Object.fromEntries(others.map(({ column, text }) => [column, text]))
      const tables = new Tables(source.client, account)
      const result = await withRefusalAsCode(tables.insert(source.name, key?.text ?? '', values))
      return counted(t, 'rowsAdded', result)
    })
  }
  const remove = (shown: ShownRow): void =>
    void action.run(async (account) =>
      counted(t, 'rowsRemoved', await changeRow(source, account, shown, 'remove')),
    )
  return (
    <Form class="stack" onSend={save}>
      {found !== undefined && found.equalRows > 1 && (
        <p class="notice warning">{t('equalRows', { n: found.equalRows })}</p>
      )}
      {fields.map((field, at) => (
        <ValueField
          key={field.column}
          {...field}
          readOnly={isRemoving || (at === 0 && row !== undefined)}
          required={at === 0}
        />
      ))}
      <p role="alert">{isRemoving ? t('removeRowQuestion') : isUnchanged && t('rowUnchanged')}</p>
      <div class="row">
        {isRemoving && row !== undefined ? (
          <TaskButton
            key="remove"
            task={action}
            text={t('removeRow')}
            class="danger"
            onClick={() => remove(row)}
          />
        ) : (
          <TaskButton key="save" task={action} text={t('signAndSend')} class="main" />
        )}
        {row !== undefined && (
          <TaskButton
            task={action}
            text={isRemoving ? t('cancel') : t('remove')}
            onClick={() => setRemoving(!isRemoving)}
          />
        )}
      </div>
    </Form>
  )
}

/** The stored value of each column, with the text of its field. */
function fieldsOf(
  columns: readonly string[],
  found: FoundRow | undefined,
  typed: readonly string[] = [],
) {
  return columns.map((column, at) => {
    const before = found?.values[utf8ToText(column)] ?? ''
    const { text, isEscaped } = editedValue(before)
    return { column, before, isEscaped, text: typed[at] ?? text }
  })
}

function ValueField(
  props: EditedValue & {
    readonly column: string
    readonly readOnly: boolean
    readonly required: boolean
  },
) {
  const t = useText()
  const { column, text, isEscaped, readOnly, required } = props
  const rows = Math.min(text.split('\n').length, LINES_MAX)
  return (
    <Field label={column} hint={isEscaped ? t('escapedValue') : undefined}>
      <textarea
        name="value"
        defaultValue={text}
        spellcheck={false}
        {...{ rows, readOnly, required }}
      />
    </Field>
  )
}

function counted(t: Translate, text: TextName, result: Parameters<typeof outcomeOf>[0]): Outcome {
  if (result.code === 0) return { isGood: false, text: t('rowGone') }
  return outcomeOf(result, t(text, { n: result.code }))
}
