import { type Language, useLanguage } from '../state/language.ts'
import { Button } from './buttons.tsx'

export interface LanguageProps {
  readonly onLanguage: (language: Language) => void
}

/** The heading of the pages before the console, with the switch of language. */
export function EntryTitle({ onLanguage }: LanguageProps) {
  const isChinese = useLanguage() === 'zh'
  return (
    <div class="title">
      <h1>bcos-ts</h1>
      <Button
        text={isChinese ? 'English' : '中文'}
        lang={isChinese ? 'en' : 'zh-CN'}
        onClick={() => onLanguage(isChinese ? 'en' : 'zh')}
      />
    </div>
  )
}
