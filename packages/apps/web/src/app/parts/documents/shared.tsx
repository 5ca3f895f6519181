import { type DocumentRecord, Documents, type ListedDocument } from '@bcos-ts/sdk'
import { useChain } from '../../state/chain.ts'
import { useText } from '../../state/language.ts'
import { type Answer, useRepeatedAnswer } from '../../state/use-answer.ts'
import { Badge } from '../layout.tsx'
import { AddressLink } from '../references.tsx'

const TONES = { waiting: 'warning', received: 'good', missing: 'bad', wrong: 'bad' } as const
const REFRESH_MS = 2000

/** A page of the group's documents. It is read again periodically, because content can arrive without a new block. */
export function useDocuments(before: number, limit: number): Answer<readonly ListedDocument[]> {
  const { client } = useChain()
  const list = () => new Documents({ client }).list({ before, limit })
  return useRepeatedAnswer(list, [before], REFRESH_MS)
}

export function Recipients({ recipients }: Pick<DocumentRecord, 'recipients'>) {
  const t = useText()
  return (
    <div>
      {recipients
        .filter(({ note }) => note !== 'replaced')
        .map(({ member, status, isRegulator, wrongFrom, note }) => (
          <div key={member}>
            <AddressLink address={member} /> {isRegulator && `(${t('kindRegulator')}) `}
            {note === 'lost' ? (
              <Badge tone="bad">{t('delivery_lost')}</Badge>
            ) : (
              <Badge tone={TONES[status]}>{t(`delivery_${status}`)}</Badge>
            )}
            {wrongFrom !== undefined && (
              <>
                {' '}
                {t('documentWrongFrom')} <AddressLink address={wrongFrom} />
              </>
            )}
          </div>
        ))}
    </div>
  )
}
