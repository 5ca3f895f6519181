import { callServer } from '../net/server.ts'
import { Chart } from '../parts/chart.tsx'
import { Loading, PageTitle, Panel } from '../parts/layout.tsx'
import { useChain } from '../state/chain.ts'
import { useIsNodeSilent } from '../state/freshness.ts'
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
  const { value: history, error, isOld } = useRepeatedAnswer(load, [groupId], REFRESH_MS)
  const isCurrent = !useIsNodeSilent() && !isOld
  return (
    <>
      <PageTitle title={t('performance')} />
      {history === undefined ? (
        <Loading error={error} />
      ) : (
        <div class="charts">
          {MEASURES.map((measure) => (
            <MeasurePanel key={measure.title} {...{ measure, history, isCurrent }} />
          ))}
        </div>
      )}
    </>
  )
}

function MeasurePanel({
  measure,
  history,
  isCurrent,
}: {
  readonly measure: Measure
  readonly history: History
  readonly isCurrent: boolean
}) {
  const t = useText()
  const { number, time } = useFormats()
  const values = measure.of(history)
  const known = values.filter((one) => one !== null)
  const unit = t(measure.unit)
  const [last, most] = [number(known.at(-1) ?? 0, 2), number(Math.max(0, ...known), 2)]
  const times = history['time'] ?? []
  const at = values.findLastIndex((one) => one !== null)
  const summary =
    isCurrent && at === values.length - 1
      ? t('chartText', { now: last, most, unit })
      : t('lastMeasured', { last, time: time(1000 * (times[at] ?? 0)), most, unit })
  return (
    <Panel title={t(measure.title)}>
      {known.length === 0 ? (
        <p class="empty">{t(times.length < 2 ? 'notMeasured' : 'noMeasurements')}</p>
      ) : (
        <>
          <p class="legend">
            <span class="line">{summary}</span>
          </p>
          <Chart time={times} values={values} label={`${t(measure.title)}: ${summary}`} />
        </>
      )}
    </Panel>
  )
}
