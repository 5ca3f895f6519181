import * as declared from '@bcos-ts/protocol/internal/methods'
import { ask } from '@bcos-ts/sdk/internal'
import { useState } from 'preact/hooks'
import { unlessRefused } from '../net/node-errors.ts'
import { useChain } from '../state/chain.ts'
import { type LaneBar, type LanePicture, pictureOf } from '../state/lanes.ts'
import { useFormats, useText } from '../state/language.ts'
import { useAnswer } from '../state/use-answer.ts'
import { optionsOf } from './form.tsx'
import { Panel } from './layout.tsx'

const LANES: readonly number[] = [2, 4, 8]
const ROW = 10
const GAP = 2

/** Which transactions of a block can run at the same time. */
export function LanesPanel({ number }: { readonly number: number }) {
  const t = useText()
  const formats = useFormats()
  const { client } = useChain()
  const [lanes, setLanes] = useState(4)
  const answer = useAnswer(async () => {
    // Nodes of other implementations do not have `getBlockLanes`, so a refusal is no error.
    const asked = ask(client, declared.getBlockLanes, `0x${number.toString(16)}`)
    return (await unlessRefused(asked)) ?? undefined
  }, [number])
  if (answer.value === undefined) return null
  const picture = pictureOf(answer.value, lanes)
  const total = answer.value.reduce((sum, { start, end }) => sum + end - start, 0)
  const factor = formats.number(total / Math.max(1, picture.length), 1)
  return (
    <Panel
      title={t('lanes')}
      actions={
        <select
          aria-label={t('laneCount')}
          value={lanes}
          onChange={({ currentTarget }) => setLanes(Number(currentTarget.value))}
        >
          {optionsOf(LANES, (one) => t('lanesOf', { n: one }))}
        </select>
      }
    >
      <p>{t('lanesText', { n: total, units: picture.unitCount, factor })}</p>
      <Picture picture={picture} lanes={lanes} />
      <p class="legend">
        <span class="parallel">{t('legendParallel')}</span>
        <span class="serial">{t('legendSerial')}</span>
      </p>
      <p class="note">{t('lanesAxes')}</p>
    </Panel>
  )
}

function Picture({ picture, lanes }: { readonly picture: LanePicture; readonly lanes: number }) {
  const t = useText()
  const height = lanes * (ROW + GAP) - GAP
  const width = Math.max(1, picture.length)
  const rectOf = (bar: LaneBar) => {
    const isSerial = bar.lane < 0
    const space = Math.min(width / 300, bar.length / 5)
    return (
      <rect
        key={`${bar.lane}/${bar.at}`}
        x={bar.at}
        y={isSerial ? 0 : bar.lane * (ROW + GAP)}
        width={bar.length - space}
        height={isSerial ? height : ROW}
        class={isSerial ? 'serial' : 'parallel'}
      >
        <title>{t(isSerial ? 'serialBar' : 'laneBar', { from: bar.first, n: bar.length })}</title>
      </rect>
    )
  }
  return (
    <svg
      class="lanes"
      role="img"
      aria-label={t('lanes')}
      viewBox={`0 0 ${width} ${height}`}
      preserveAspectRatio="none"
      style={{ blockSize: `${lanes * 1.75}rem` }}
    >
      {picture.bars.map(rectOf)}
    </svg>
  )
}
