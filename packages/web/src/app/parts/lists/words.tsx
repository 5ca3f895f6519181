import { useContext } from 'preact/hooks'
import { translatorOf, WordingContext } from '../../state/language.ts'
import { zh } from '../../texts/lists-zh.ts'
import { en } from '../../texts/lists.ts'
import { Cause } from '../business/cause.tsx'
import { listCauseText } from './causes.ts'

export type { ListText } from './causes.ts'

const TRANSLATORS = { en: translatorOf(en, 'en'), zh: translatorOf(zh, 'zh') }

export const useListText = () => TRANSLATORS[useContext(WordingContext).language]

export function ListCause({ text }: { readonly text: string }) {
  return <Cause text={text} translation={listCauseText(text, useListText())} />
}
