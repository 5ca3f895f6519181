/**
 * Decoded values and bytes. All of it is text that others have written.
 * @module
 */
import { to0x } from '@bcos-ts/common/internal'
import type { AbiParameter, DecodedAbiValue } from '@bcos-ts/protocol/abi'
import { useState } from 'preact/hooks'
import { objectNumber } from '../state/contracts.ts'
import type { Decoded } from '../state/decoding.ts'
import { useText } from '../state/language.ts'
import { Button } from './buttons.tsx'
import { AddressLink } from './references.tsx'

const TEXT_MAX = 600
const ITEMS_MAX = 50

/** Long text is cut until the user asks for all of it. */
export function LongText({ text }: { readonly text: string }) {
  const t = useText()
  const [isWhole, setWhole] = useState(false)
  const isCut = !isWhole && text.length > TEXT_MAX
  return (
    <>
      <bdi class="code long as-written">{isCut ? `${text.slice(0, TEXT_MAX)}… ` : text}</bdi>
      {isCut && <Button text={t('showAll')} class="small" onClick={() => setWhole(true)} />}
    </>
  )
}

export function Bytes({ bytes }: { readonly bytes: Uint8Array }) {
  return <LongText text={to0x(bytes)} />
}

/** An account, a contract, or an object of a native contract, which has no page. */
export function Party({ address }: { readonly address: string }) {
  const t = useText()
  const n = objectNumber(address)
  return n > 0 ? <i>{t('nativeObject', { n })}</i> : <AddressLink address={address} />
}

interface ValueProps {
  readonly parameter: AbiParameter | undefined
  readonly value: DecodedAbiValue
}

/** A value in quotes. An invisible character, which can also reverse the text behind it, is written as its number. */
const quoted = (value: unknown): string =>
  JSON.stringify(value).replaceAll(
    /[\p{C}\p{Zl}\p{Zp}]/gu,
    (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`,
  )

/** Shows a decoded value. Texts have quotes, so that one text cannot look like several values. */
export function Value({ parameter = { name: '', type: '' }, value }: ValueProps) {
  const t = useText()
  const [isWhole, setWhole] = useState(false)
  const { type, components = [] } = parameter
  if (typeof value !== 'object') {
    if (type === 'address') return <Party address={String(value)} />
    // The index does not name the types in a struct, so a value without a type counts as text unless it is a number or hex.
    const isUnknown =
      type === '' && typeof value === 'string' && !/^(?:-?\d+|0x[\da-f]*)$/.test(value)
    const isText = isUnknown || (type === 'string' && parameter.indexed !== true)
    return <LongText text={isText ? quoted(value) : String(value)} />
  }
  if (!type.endsWith(']')) {
    return (
      <>
        (<InlineValues parameters={components} values={value} />)
      </>
    )
  }
  const element = { ...parameter, name: '', type: type.slice(0, type.lastIndexOf('[')) }
  const shown = isWhole ? value : value.slice(0, ITEMS_MAX)
  return (
    <>
      [<InlineValues parameters={shown.map(() => element)} values={shown} />
      {shown.length < value.length && (
        <Button text={t('showAll')} class="small" onClick={() => setWhole(true)} />
      )}
      ]
    </>
  )
}

const nameOf = (parameter: AbiParameter | undefined): string =>
  typeof parameter?.name === 'string' ? parameter.name : ''

/** Shows decoded values in one line as `name: value`, separated by commas. */
export function InlineValues({ parameters, values }: Decoded) {
  return (
    <>
      {values.map((value, index) => (
        <span key={index}>
          {index > 0 && ', '}
          {nameOf(parameters[index]) !== '' && (
            <bdi class="note">{nameOf(parameters[index])}: </bdi>
          )}
          <Value parameter={parameters[index]} value={value} />
        </span>
      ))}
    </>
  )
}

/** One line for each value, with its name and type. */
export function ValueList({ parameters, values }: Decoded) {
  if (values.length === 0) return null
  return (
    <dl class="facts">
      {values.map((value, index) => (
        <div key={index}>
          <dt>
            <bdi>{nameOf(parameters[index])}</bdi>{' '}
            <small class="code">{parameters[index]?.type}</small>
          </dt>
          <dd>
            <Value parameter={parameters[index]} value={value} />
          </dd>
        </div>
      ))}
    </dl>
  )
}
