/**
 * The menu for the encoding of uploaded text files. The browser remembers the choice.
 * @module
 */
import { useState } from 'preact/hooks'
import { useText } from '../state/language.ts'
import { isText, readStored, store } from '../state/storage.ts'
import { optionsOf, SelectField } from './form.tsx'

const ENCODINGS = ['utf-8', 'gbk', 'big5', 'euc-kr', 'shift_jis', 'windows-1252'] as const

type Encoding = (typeof ENCODINGS)[number]

const encodingOf = (label: string | undefined): Encoding =>
  ENCODINGS.find((one) => one === label) ?? 'utf-8'

export const chosenEncoding = (): Encoding => encodingOf(readStored('encoding', isText))

export function EncodingMenu() {
  const t = useText()
  const [encoding, setEncoding] = useState(chosenEncoding)
  const choose = (label: string): void => {
    setEncoding(encodingOf(label))
    store('encoding', label)
  }
  return (
    <SelectField
      label={t('encoding')}
      name="encoding"
      value={encoding}
      onInput={({ currentTarget }) => choose(currentTarget.value)}
    >
      {optionsOf(ENCODINGS, (one) => t(`encoding_${one}`))}
    </SelectField>
  )
}
