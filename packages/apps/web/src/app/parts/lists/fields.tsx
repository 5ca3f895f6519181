/**
 * The fields that say how a file is read.
 * @module
 */
import { withoutBidi } from '@bcos-ts/common/internal'
import type { ListRequest } from '@bcos-ts/service/internal'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { Refusal } from '../../state/causes.ts'
import { useService } from '../../state/service.ts'
import { needsRareField } from '../../texts/list-causes.ts'
import { assetChoices, CHOICES_MS } from '../business/fields.tsx'
import { useWords } from '../business/words.ts'
import { cut } from '../chain-lists.tsx'
import { EncodingMenu } from '../encoding-menu.tsx'
import { Checkbox, InputField, optionsFrom, optionsOf, SelectField } from '../form.tsx'
import { ROLES } from './causes.ts'
import { LIST_CHOICE } from './invoices.tsx'
import { useListText } from './words.tsx'

/** What the checks of a file have told about it. */
export interface FileParts {
  readonly sheets: readonly string[]
  readonly header: readonly string[]
}

export function requestIn(form: HTMLFormElement | null, name: string): ListRequest {
  const data = new FormData(form ?? undefined)
  const texts = (field: keyof ListRequest): readonly string[] =>
    data.getAll(field).flatMap((value) => (typeof value === 'string' && value) || [])
  const text = (field: keyof ListRequest): string | undefined =>
    texts(field)[0]?.trim() || undefined
  return {
    name,
    batch: text('batch'),
    asset: text('asset'),
    account: text('account'),
    sheet: texts('sheet')[0],
    encoding: text('encoding'),
    columns: texts('columns').join(',') || undefined,
    skipLines: text('skipLines')?.replaceAll(/[，、]/g, ','),
    decimalMark: (['.', ','] as const).find((mark) => mark === text('decimalMark')),
    [LIST_CHOICE]: data.has(LIST_CHOICE) || undefined,
  }
}

function SheetMenu({ sheets }: Pick<FileParts, 'sheets'>) {
  const [l, { b }] = [useListText(), useWords()]
  if (sheets.length === 0) return null
  return (
    <SelectField label={l('field_sheet')} name="sheet">
      <option value="">{b('choose')}</option>
      {optionsOf(sheets, withoutBidi)}
    </SelectField>
  )
}

/** A menu for each column. Its values name the column by its number, because two columns can have one header. */
function ColumnMenus({ header }: Pick<FileParts, 'header'>) {
  const l = useListText()
  if (header.length === 0) return null
  return (
    <fieldset class="boxes column-menus">
      <legend>{l('field_columns')}</legend>
      {header.map((cell, at) => (
        <SelectField
          key={at}
          label={cut(cell)}
          hint={l('columnNumber', { n: at + 1 })}
          name="columns"
        >
          <option value="">{l('automatic')}</option>
          {optionsFrom(ROLES.map((role) => [`${role}=${at + 1}`, l(`role_${role}`)]))}
          <option value={`ignore=${at + 1}`}>{l('ignore')}</option>
        </SelectField>
      ))}
    </fieldset>
  )
}

/** The fields that say how the file of a list is read. The rare fields unfold when one of the `causes` names one of them. */
export function ListFields({
  causes,
  sheets,
  header,
  isWorkbook,
}: FileParts & { readonly causes: readonly Refusal[]; readonly isWorkbook: boolean }) {
  const l = useListText()
  const words = useWords()
  const balances = useService('balances', {}, CHOICES_MS).value?.items ?? []
  const accounts = [...new Set(balances.map(({ account }) => account))].filter(
    (one) => one !== 'main',
  )
  const rare = useRef<HTMLDetailsElement>(null)
  const isNeeded = causes.some(
    ({ reason, invoice }) => needsRareField(reason) || invoice?.choice === LIST_CHOICE,
  )
  useLayoutEffect(() => {
    if (isNeeded) rare.current?.setAttribute('open', '')
  }, [isNeeded])
  return (
    <>
      <div class="list-fields">
        <InputField label={l('field_batch')} name="batch" placeholder={l('example_batch')} />
        <SelectField label={words.b('asset')} name="asset">
          <option value="">{l('asInFile')}</option>
          {optionsFrom(
            assetChoices(
              words,
              balances.map(({ asset }) => asset),
            ) ?? [],
          )}
        </SelectField>
        {!isWorkbook && <EncodingMenu />}
        <SheetMenu sheets={sheets} />
        {accounts.length > 0 && (
          <SelectField label={words.b('ownAccount')} name="account">
            <option value="">{l('mainAccount')}</option>
            {optionsOf(accounts)}
          </SelectField>
        )}
      </div>
      <details ref={rare}>
        <summary>{l('moreFields')}</summary>
        <ColumnMenus header={header} />
        <div class="list-fields">
          <InputField
            label={l('field_skipLines')}
            name="skipLines"
            placeholder={l('example_skipLines')}
          />
          <SelectField label={l('field_decimalMark')} name="decimalMark">
            <option value="">{l('asInFile')}</option>
            <option value=".">{l('markPoint')}</option>
            <option value=",">{l('markComma')}</option>
          </SelectField>
          <Checkbox isTick name={LIST_CHOICE} text={l('field_resembling')} />
        </div>
      </details>
    </>
  )
}
