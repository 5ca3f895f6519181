import { bareHex } from '@bcos-ts/common'
import { useEffect, useState } from 'preact/hooks'
import { Form, type FormValues } from '../parts/form.tsx'
import { type Chain, useChain } from '../state/chain.ts'
import { type TextName, useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'

const NUMBER = /^\d{1,10}$/
const HASH = /^(?:0x)?[0-9a-f]{64}$/i
const ADDRESS = /^(?:0x)?[0-9a-f]{40}$/i

/** Opens the block, transaction or contract of a text. */
export function SearchField() {
  const t = useText()
  const chain = useChain()
  const [problem, setProblem] = useState<TextName>()
  useEffect(() => setProblem(undefined), [location.hash])
  const search = async ({ text, clear }: FormValues): Promise<void> => {
    try {
      const found = await placeOf(text('text').trim(), chain)
      if ('problem' in found) return setProblem(found.problem)
      clear()
      location.hash = found.place
    } catch {
      setProblem('searchNothing')
    }
    return undefined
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
        onInput={() => setProblem(undefined)}
      />
      <p role="alert">{problem !== undefined && t(problem)}</p>
    </Form>
  )
}

type Found = { readonly place: string } | { readonly problem: TextName }

async function placeOf(text: string, { client, groupId, height }: Chain): Promise<Found> {
  if (NUMBER.test(text)) {
    const number = Number(text)
    if (number > height) return { problem: 'searchNoBlock' }
    return { place: linkTo(groupId, 'block', number) }
  }
  const hex = `0x${bareHex(text)}`
  if (ADDRESS.test(text)) return { place: linkTo(groupId, 'contract', hex) }
  if (!HASH.test(text)) return { problem: 'searchForms' }
  if ((await client.getTransactionByHash(hex)) !== undefined) {
    return { place: linkTo(groupId, 'transaction', hex) }
  }
  const { number } = await client.getBlockHeaderByHash(hex)
  return { place: linkTo(groupId, 'block', number) }
}
