import { messageOf } from '@bcos-ts/common/internal'
import { useEffect, useState } from 'preact/hooks'
import { Form, type FormValues } from '../parts/form.tsx'
import { shortText } from '../parts/references.tsx'
import { useChain } from '../state/chain.ts'
import { useText } from '../state/language.ts'
import { groupName } from '../state/names.ts'
import { type Found, searchAll } from '../state/search.ts'

/** Opens what a text stands for in any group, or offers the results if there are several. */
export function SearchField() {
  const t = useText()
  const chain = useChain()
  const [answer, setAnswer] = useState<string | readonly Found[]>([])
  useEffect(() => setAnswer([]), [location.hash])
  const search = async ({ text, clear }: FormValues): Promise<void> => {
    if (text('text').trim() === '') return
    try {
      const results = await searchAll(text('text'), chain)
      if (results.length !== 1) setAnswer(results.length === 0 ? t('searchNothing') : results)
      else {
        clear()
        location.hash = results[0]!.link
      }
    } catch (error) {
      setAnswer(messageOf(error))
    }
  }
  return (
    <Form class="search" role="search" onSend={search}>
      <input
        type="search"
        name="text"
        aria-label={t('search')}
        placeholder={t('searchHint')}
        autoComplete="off"
        spellcheck={false}
        maxLength={200}
        onInput={() => setAnswer([])}
      />
      <p role="alert">{typeof answer === 'string' && answer}</p>
      {typeof answer !== 'string' && answer.length > 0 && (
        <ul aria-label={t('searchResults')}>
          {answer.map(({ groupId, kind, text, link, address }) => (
            <li key={link}>
              <a href={link} onClick={() => setAnswer([])}>
                <bdi>{text.startsWith('0x') ? shortText(text) : text}</bdi>
                <small>
                  {t(kind)}
                  {address && ` …${address.slice(-4)}`} ·{' '}
                  <bdi>{groupName(chain.names, groupId, t)}</bdi>
                </small>
              </a>
            </li>
          ))}
        </ul>
      )}
    </Form>
  )
}
