import { type AllianceView, type HistoryEvent, historyText } from '@bcos-ts/alliance/internal'
import { alliance } from '../net/alliance.ts'
import { useFormats, useLanguage, useText } from '../state/language.ts'
import { linkTo } from '../state/route.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'
import { HISTORY_ZH } from '../texts/alliance.ts'
import { Loading, Panel } from './layout.tsx'
import { CursorPager, ItemTable, useCursors } from './table.tsx'

const REFRESH_MS = 10_000
const PAGE = 20

/** Who did what in the alliance, the newest first. */
export function HistoryPanel({ view }: { readonly view: AllianceView }) {
  const [t, language] = [useText(), useLanguage()]
  const { time, number } = useFormats()
  const paging = useCursors<number>()
  const first = paging.cursor ?? 0
  const end = first + PAGE
  const names = view.members.map(({ displayName }) => displayName).join()
  const renewals = [view.version, view.invitations.length, names]
  const { value, error } = useRepeatedAnswer(() => alliance.history(), [], REFRESH_MS, renewals)
  const events = (value ?? []).toReversed()
  const sentence = (event: HistoryEvent): string =>
    language === 'zh'
      ? historyText(
          {
            ...event,
            group: event.group === 'group 1' ? t('groupNumber', { n: '1' }) : (event.group ?? ''),
          },
          HISTORY_ZH,
        )
      : historyText(event)
  return (
    <Panel title={t('allianceHistory')}>
      <Loading error={error} isQuiet={value !== undefined} />
      {value !== undefined && (
        <ItemTable
          label={t('allianceHistory')}
          items={events.slice(first, end)}
          columns={[
            [t('time'), (event) => time(event.timeMs)],
            [t('event'), (event) => <span class="long">{sentence(event)}</span>],
            [
              t('block'),
              (event) =>
                event.block === undefined ? (
                  '—'
                ) : (
                  <a href={linkTo(1, 'block', event.block)}>{number(event.block)}</a>
                ),
              'number',
            ],
          ]}
        />
      )}
      <CursorPager
        label={t('historyPages')}
        paging={paging}
        next={end < events.length ? end : null}
      />
    </Panel>
  )
}
