/**
 * The fields for the arguments of a function. `argumentsOf` reads them.
 * @module
 */
import type { AbiParameter } from '@bcos-ts/protocol/abi'
import type { TargetedKeyboardEvent } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { type ArgumentProblem, isWord, listOf, problemOf } from '../state/arguments.ts'
import { type Translate, useText } from '../state/language.ts'
import { Button } from './buttons.tsx'
import { Field } from './layout.tsx'

/** The most items of a fixed-length array that get fields. A longer array would need more fields than a page can show. */
const FIXED_ITEMS_MAX = 200

interface ArgumentProps {
  readonly parameter: AbiParameter
  readonly label: string
}

export function ArgumentFields({ inputs }: { readonly inputs: readonly AbiParameter[] }) {
  return (
    <>
      {inputs.map((parameter, at) => (
        <Argument key={at} parameter={parameter} label={parameter.name || `#${at + 1}`} />
      ))}
    </>
  )
}

function Argument({ parameter, label }: ArgumentProps) {
  const t = useText()
  const { type, components = [] } = parameter
  const list = listOf(parameter)
  if (list !== undefined && !isWord(list.item)) return <ListFields {...list} label={label} />
  if (type === 'tuple') {
    return (
      <fieldset class="arguments">
        <legend>{label}</legend>
        <ArgumentFields inputs={components} />
      </fieldset>
    )
  }
  const check = (text: string) => problemText(t, problemOf(parameter, text))
  return (
    <Field label={label} hint={list === undefined ? type : `${type} ${t('listHint')}`}>
      {type === 'bool' ? (
        <select name="argument" required>
          <option value="">{t('choose')}</option>
          <option>true</option>
          <option>false</option>
        </select>
      ) : type === 'string' ? (
        <textarea name="argument" rows={1} cols={66} spellcheck={false} onKeyDown={sendOnEnter} />
      ) : (
        <CheckedInput name="argument" size={sizeOf(type)} check={check} />
      )}
    </Field>
  )
}

/** Sends the form when Enter is pressed in a text area. Shift+Enter begins a new line instead. */
function sendOnEnter(event: TargetedKeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return
  event.preventDefault()
  event.currentTarget.form?.querySelector<HTMLElement>('[type=submit]')?.click()
}

/** An input that validates its text. While `check` returns a message, the browser shows that message and does not send the form. */
export function CheckedInput({
  check,
  ...input
}: {
  readonly name: string
  readonly size: number
  readonly check: (text: string) => string
}) {
  const field = useRef<HTMLInputElement>(null)
  const update = (): void => field.current?.setCustomValidity(check(field.current.value))
  useLayoutEffect(update)
  return <input {...input} ref={field} autoComplete="off" spellcheck={false} onInput={update} />
}

function ListFields(props: {
  readonly item: AbiParameter
  readonly length: number | undefined
  readonly label: string
}) {
  const t = useText()
  const { item, length, label } = props
  // An item keeps its id, and so its entries, when one before it is removed.
  const [ids, setIds] = useState(() => [...Array(Math.min(length ?? 0, FIXED_ITEMS_MAX)).keys()])
  const isOpen = length === undefined
  return (
    <fieldset class="arguments">
      <legend>{label}</legend>
      <input type="hidden" name="argument" value={ids.length} />
      {ids.map((id, at) => (
        <div key={id} class="row">
          <Argument parameter={item} label={`${label} ${at + 1}`} />
          {isOpen && (
            <Button
              text={t('remove')}
              aria-label={`${t('remove')} ${label} ${at + 1}`}
              onClick={() => setIds(ids.toSpliced(at, 1))}
            />
          )}
        </div>
      ))}
      {isOpen && (
        <Button
          text={t('addItem')}
          aria-label={`${t('addItem')}: ${label}`}
          onClick={() => setIds([...ids, (ids.at(-1) ?? -1) + 1])}
        />
      )}
    </fieldset>
  )
}

function problemText(t: Translate, problem: ArgumentProblem | undefined): string {
  if (problem === undefined) return ''
  if (problem.kind === 'thousands') return t('listThousands')
  if (problem.kind === 'length') return t('listLength', { n: problem.length })
  const text = expectedOf(t, problem.type)
  return problem.position === undefined ? text : t('listItem', { n: problem.position, text })
}

function expectedOf(t: Translate, type: string): string {
  const [, kind, size = ''] = /^([a-z]+)(\d*)$/.exec(type) ?? []
  const bits = Number(size || 256)
  if (kind === 'uint') return t('expectedInteger', { from: '0', to: `2^${bits} − 1` })
  if (kind === 'int')
    return t('expectedInteger', { from: `−2^${bits - 1}`, to: `2^${bits - 1} − 1` })
  if (kind === 'address') return t('expectedAddress')
  if (kind === 'bool') return t('expectedBool')
  if (kind !== 'bytes') return t('unsupportedType', { type })
  return size === '' ? t('expectedBytes') : t('expectedDigits', { n: 2 * Number(size) })
}

/** The width of an input field in characters, enough for an address, a hash, or an amount with 18 decimals. */
function sizeOf(type: string): number {
  if (type === 'address') return 44
  return /^u?int/.test(type) && !type.endsWith(']') ? 30 : 66
}
