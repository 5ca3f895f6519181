import { callServer } from '../net/server.ts'
import { Chart } from '../parts/chart.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { useChain } from '../state/chain.ts'
import { type TextName, useFormats, useText } from '../state/language.ts'
import { useRepeatedAnswer } from '../state/use-answer.ts'

const REFRESH_MS = 5000
const MEGABYTE = 1_048_576

type Values = readonly (number | null)[]
type History = Readonly<Record<string, Values>>

interface Measure {
  readonly title: TextName
  readonly unit: TextName
  of(history: History): Values
}

const MEASURES: readonly Measure[] = [
  {
    title: 'throughput',
    unit: 'perSecond',
    of: ({ time = [], transactions = [] }) => ratesOf(time, transactions),
  },
  {
    title: 'latency',
    unit: 'milliseconds',
    of: ({ commitSeconds = [] }) => commitSeconds.map((one) => (one === null ? null : 1000 * one)),
  },
  { title: 'pendingTransactions', unit: 'transactions', of: ({ pending = [] }) => pending },
  {
    title: 'memory',
    unit: 'megabytes',
    of: ({ memory = [] }) => memory.map((one) => (one === null ? null : one / MEGABYTE)),
  },
]

/** Growth of a counter per second. A restarted counter has no rate. */
function ratesOf(time: Values, counter: Values): Values {
  return counter.map((value, index) => {
    const [before, from, to] = [counter[index - 1], time[index - 1], time[index]]
    if (value === null || before === null || before === undefined) return null
    const seconds = (to ?? 0) - (from ?? 0)
    return value < before || seconds <= 0 ? null : (value - before) / seconds
  })
}

export function PerformancePage() {
  const t = useText()
  const { groupId } = useChain()
  const load = () => callServer<History>(`history?group=${groupId}`)
  const { value: history, error } = useRepeatedAnswer(load, [groupId], REFRESH_MS)
  return (
    <>
      <PageTitle title={t('performance')} />
      {history === undefined ? (
        <Loading error={error} />
      ) : (
        <div class="charts">
          {MEASURES.map((measure) => (
            <MeasurePanel key={measure.title} measure={measure} history={history} />
          ))}
        </div>
      )}
    </>
  )
}

function MeasurePanel({
  measure,
  history,
}: {
  readonly measure: Measure
  readonly history: History
}) {
  const t = useText()
  const { number } = useFormats()
  const values = measure.of(history)
  const known = values.filter((one) => one !== null)
  const unit = t(measure.unit)
  const summary = t('chartText', {
    now: number(known.at(-1) ?? 0, 2),
    most: number(Math.max(0, ...known), 2),
    unit,
  })
  return (
    <Panel title={t(measure.title)}>
      {known.length === 0 ? (
        <p class="empty">{t('noMeasurements')}</p>
      ) : (
        <>
          <p class="legend">
            <span class="line">{summary}</span>
          </p>
          <Chart
            time={history['time'] ?? []}
            values={values}
            label={`${t(measure.title)}: ${summary}`}
          />
        </>
      )}
    </Panel>
  )
}
