import type { TableRow } from '@bcos-ts/sdk'
import { type TextName, useText } from '../state/language.ts'
import { looksEqual, type ShownRow } from '../state/row-change.ts'
import { OPERATIONS, type RowFilter, type RowOrder } from '../state/table-rows.ts'
import { Button, RowButton } from './buttons.tsx'
import { Form, type FormValues, InputField, optionsOf, SelectField } from './form.tsx'

const OPERATION_TEXTS: Readonly<Record<RowFilter['operation'], TextName>> = {
  eq: 'isEqual',
  ne: 'isNotEqual',
  gt: 'isGreater',
  ge: 'isAtLeast',
  lt: 'isLess',
  le: 'isAtMost',
  has: 'contains',
}

export function FilterForm({
  columns,
  onFilter,
}: {
  readonly columns: readonly string[]
  readonly onFilter: (filter: RowFilter | undefined) => void
}) {
  const t = useText()
  const submit = ({ text }: FormValues): void => {
    const operation = OPERATIONS.find((one) => one === text('operation')) ?? 'eq'
    onFilter({ column: text('column'), operation, value: text('value') })
  }
  return (
    <Form
      class="row"
      role="search"
      aria-label={t('filterRows')}
      onSend={submit}
      onReset={() => onFilter(undefined)}
    >
      <SelectField label={t('column')} name="column">
        {optionsOf(columns)}
      </SelectField>
      <SelectField label={t('condition')} name="operation">
        {optionsOf(OPERATIONS, (one) => t(OPERATION_TEXTS[one]))}
      </SelectField>
      <InputField label={t('value')} name="value" spellcheck={false} />
      <Button text={t('filter')} />
      <button type="reset">{t('showAll')}</button>
    </Form>
  )
}

/** A page of rows. The headings choose the order of all rows. */
export function RowGrid(props: {
  readonly label: string
  readonly columns: readonly string[]
  readonly rows: readonly TableRow[]
  readonly order: RowOrder | undefined
  readonly onOrder: (order: RowOrder) => void
  /** Called when the user wants to change a row; `undefined` for users who may not change rows. */
  readonly onEdit: ((row: ShownRow) => void) | undefined
}) {
  const t = useText()
  const { label, columns, rows, order, onOrder, onEdit } = props
  if (rows.length === 0) return <p class="empty">{t('noRows')}</p>
  const toggle = (column: string): void =>
    onOrder({ column, isDescending: order?.column === column && !order.isDescending })
  return (
    <div class="scroll sheet" role="group" aria-label={label} tabIndex={0}>
      <table>
        <caption class="hidden">{label}</caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col" aria-sort={sortOf(column, order)}>
                <button type="button" onClick={() => toggle(column)}>
                  <bdi>{column}</bdi>
                </button>
              </th>
            ))}
            {onEdit !== undefined && (
              <th scope="col">
                <span class="hidden">{t('change')}</span>
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            <tr key={index}>
              {columns.map((column) => (
                <td key={column}>
                  <bdi class="lines">{row[column] ?? ''}</bdi>
                </td>
              ))}
              {onEdit !== undefined && (
                <td>
                  <RowButton
                    text={t('change')}
                    name={row[columns[0] ?? ''] ?? ''}
                    onClick={() => onEdit({ values: row, twin: twinOf(row, rows) })}
                  />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function twinOf(row: TableRow, rows: readonly TableRow[]): number {
  return rows.filter((one) => looksEqual(one, row)).indexOf(row)
}

function sortOf(column: string, order: RowOrder | undefined): 'ascending' | 'descending' | 'none' {
  if (order?.column !== column) return 'none'
  return order.isDescending ? 'descending' : 'ascending'
}
