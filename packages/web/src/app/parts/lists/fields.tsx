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
import { Field } from '../layout.tsx'
import { ROLES } from './causes.ts'
import { ChoiceField, LIST_CHOICE } from './invoices.tsx'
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

function TextField({ name }: { readonly name: 'batch' | 'skipLines' }) {
  const l = useListText()
  return (
    <Field label={l(`field_${name}`)}>
      <input name={name} placeholder={l(`example_${name}`)} autoComplete="off" />
    </Field>
  )
}

function SheetMenu({ sheets }: Pick<FileParts, 'sheets'>) {
  const [l, { b }] = [useListText(), useWords()]
  if (sheets.length === 0) return null
  return (
    <Field label={l('field_sheet')}>
      <select name="sheet">
        <option value="">{b('choose')}</option>
        {sheets.map((one) => (
          <option key={one} value={one}>
            {withoutBidi(one)}
          </option>
        ))}
      </select>
    </Field>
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
        <Field key={at} label={cut(cell)} hint={l('columnNumber', { n: at + 1 })}>
          <select name="columns">
            <option value="">{l('automatic')}</option>
            {ROLES.map((role) => (
              <option key={role} value={`${role}=${at + 1}`}>
                {l(`role_${role}`)}
              </option>
            ))}
            <option value={`ignore=${at + 1}`}>{l('ignore')}</option>
          </select>
        </Field>
      ))}
    </fieldset>
  )
}

/** The rare fields unfold when one of the `causes` names one of them. */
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
        <TextField name="batch" />
        <Field label={l('field_asset')}>
          <select name="asset">
            <option value="">{l('asInFile')}</option>
            {assetChoices(
              words,
              balances.map(({ asset }) => asset),
            )?.map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
          </select>
        </Field>
        {!isWorkbook && <EncodingMenu />}
        <SheetMenu sheets={sheets} />
        {accounts.length > 0 && (
          <Field label={words.b('ownAccount')}>
            <select name="account">
              <option value="">{l('mainAccount')}</option>
              {accounts.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </Field>
        )}
      </div>
      <details ref={rare}>
        <summary>{l('moreFields')}</summary>
        <ColumnMenus header={header} />
        <div class="list-fields">
          <TextField name="skipLines" />
          <Field label={l('field_decimalMark')}>
            <select name="decimalMark">
              <option value="">{l('asInFile')}</option>
              <option value=".">{l('markPoint')}</option>
              <option value=",">{l('markComma')}</option>
            </select>
          </Field>
          <ChoiceField />
        </div>
      </details>
    </>
  )
}
