/**
 * The fields that say how a file is read. Each names the option by which the service's causes call it.
 * @module
 */
import type { ListRequest } from '@bcos-ts/service/internal'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { useService } from '../../state/service.ts'
import { assetChoices, CHOICES_MS } from '../business/fields.tsx'
import { useWords } from '../business/words.ts'
import { Field } from '../layout.tsx'
import { useListText } from './words.tsx'

const RARE_OPTIONS = /--(?:columns|sheet|skip-lines|decimal-mark|keep-invoice-open)/

export function requestIn(form: HTMLFormElement | null, name: string): ListRequest {
  const data = new FormData(form ?? undefined)
  const text = (field: keyof ListRequest): string | undefined => {
    const value = data.get(field)
    return (typeof value === 'string' && value.trim()) || undefined
  }
  return {
    name,
    batch: text('batch'),
    asset: text('asset'),
    account: text('account'),
    sheet: text('sheet'),
    columns: text('columns'),
    skipLines: text('skipLines')?.replaceAll(/[，、]/g, ','),
    decimalMark: (['.', ','] as const).find((mark) => mark === text('decimalMark')),
    keepsInvoiceOpen: data.has('keepsInvoiceOpen') || undefined,
  }
}

/** The rare fields unfold when one of the `causes` names one of them. */
export function ListFields({ causes }: { readonly causes: readonly string[] }) {
  const l = useListText()
  const words = useWords()
  const balances = useService('balances', {}, CHOICES_MS).value?.items ?? []
  const accounts = [...new Set(balances.map(({ account }) => account))].filter(
    (one) => one !== 'main',
  )
  const rare = useRef<HTMLDetailsElement>(null)
  const isNeeded = causes.some((cause) => RARE_OPTIONS.test(cause))
  useLayoutEffect(() => {
    if (isNeeded) rare.current?.setAttribute('open', '')
  }, [isNeeded])
  const textField = (name: 'batch' | 'sheet' | 'columns' | 'skipLines', option: string) => (
    <Field label={l(`field_${name}`)} hint={option}>
      <input name={name} placeholder={l(`example_${name}`)} autoComplete="off" />
    </Field>
  )
  return (
    <>
      <div class="list-fields">
        {textField('batch', '--batch')}
        <Field label={l('field_asset')} hint="--asset">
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
        {accounts.length > 0 && (
          <Field label={words.b('ownAccount')}>
            <select name="account">
              <option value="">main</option>
              {accounts.map((one) => (
                <option key={one}>{one}</option>
              ))}
            </select>
          </Field>
        )}
      </div>
      <details ref={rare}>
        <summary>{l('moreFields')}</summary>
        <div class="list-fields">
          {textField('sheet', '--sheet')}
          {textField('columns', '--columns')}
          {textField('skipLines', '--skip-lines')}
          <Field label={l('field_decimalMark')} hint="--decimal-mark">
            <select name="decimalMark">
              <option value="">{l('asInFile')}</option>
              <option value=".">{l('markPoint')}</option>
              <option value=",">{l('markComma')}</option>
            </select>
          </Field>
          <label class="tick">
            <input type="checkbox" name="keepsInvoiceOpen" />
            <span>
              {l('field_instalments')} <small>--keep-invoice-open</small>
            </span>
          </label>
        </div>
      </details>
    </>
  )
}
