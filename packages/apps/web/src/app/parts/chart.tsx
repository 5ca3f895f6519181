import { useEffect, useRef } from 'preact/hooks'
import type UPlot from 'uplot'
import { useAnswer } from '../state/use-answer.ts'

const HEIGHT = 180
/** Pixels between two labels of the time axis. */
const LABEL_SPACE = 90
const MINUTE_S = 60

/** A line over time. Its description contains the main values. */
export function Chart(props: {
  readonly time: readonly (number | null)[]
  readonly values: readonly (number | null)[]
  readonly label: string
}) {
  const { time, values, label } = props
  const place = useRef<HTMLDivElement>(null)
  const chart = useRef<UPlot>(undefined)
  const { value: library } = useAnswer(() => import('uplot'), [])
  useEffect(() => {
    const element = place.current
    if (element === null || library === undefined) return undefined
    const created = new library.default(optionsFor(element), [[], []], element)
    chart.current = created
    const observer = new ResizeObserver(() =>
      created.setSize({ width: element.clientWidth, height: HEIGHT }),
    )
    observer.observe(element)
    return () => {
      observer.disconnect()
      created.destroy()
    }
  }, [library])
  useEffect(() => {
    chart.current?.setData([time.map((one) => one ?? 0), [...values]])
  }, [time, values, library])
  return <div ref={place} class="chart" role="img" aria-label={label} />
}

function optionsFor(element: HTMLElement): UPlot.Options {
  // The colours are given as functions, because they change with the theme.
  const colour = (name: string) => (): string => getComputedStyle(element).getPropertyValue(name)
  const axis = {
    stroke: colour('--chart-text'),
    grid: { stroke: colour('--chart-grid'), width: 1 },
    ticks: { show: false },
  }
  return {
    width: element.clientWidth,
    height: HEIGHT,
    legend: { show: false },
    cursor: { show: false },
    padding: [8, 28, 0, 0],
    scales: {
      x: { range: (_, min, max) => [Math.min(min, max - MINUTE_S), max] },
      y: { range: (_, __, max) => [0, Math.max(1, max * 1.1)] },
    },
    axes: [
      {
        ...axis,
        space: LABEL_SPACE,
        values: (...[, times, , , step]) => times.map((one) => clockText(one, step)),
      },
      { ...axis, size: 56 },
    ],
    series: [{}, { stroke: colour('--chart-line'), width: 2, points: { show: false } }],
  }
}

/** A label of the time axis. It uses the 24-hour clock, because labels with AM and PM are too wide. */
function clockText(seconds: number, step: number): string {
  const time = new Date(1000 * seconds)
  return time.toLocaleTimeString([], {
    hour: '2-digit',
    minute: '2-digit',
    second: step < MINUTE_S ? '2-digit' : undefined,
    hourCycle: 'h23',
  })
}
