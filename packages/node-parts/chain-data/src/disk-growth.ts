/**
 * How fast the disk of a group fills. A running group notes the used bytes a few times a day. Other files on the disk
 * count too, because they take the same room.
 * @module
 */
import { readFileSync, rmSync, statfsSync } from 'node:fs'
import { join } from 'node:path'
import {
  type Clock,
  type Logger,
  messageOf,
  recordOf,
  type Startable,
} from '@bcos-ts/common/internal'
import { diskSpaceOf, replaceFile } from '@bcos-ts/common/internal/files'
import type { BlockStore } from '@bcos-ts/protocol/ports'

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
const SAMPLE_MS = 6 * HOUR_MS
/** Four weeks cover the cycles of business days, backups and archiving. */
const WINDOW_MS = 28 * DAY_MS

type Sample = readonly [timeMs: number, usedBytes: number]

const fileOf = (dataFolder: string): string => join(dataFolder, '.disk-use')

function samplesOf(dataFolder: string, nowMs: number): readonly Sample[] {
  let text = ''
  try {
    text = readFileSync(fileOf(dataFolder), 'utf8')
  } catch {
    // A new group has no samples yet.
  }
  return Array.from(text.matchAll(/^(\d+) (\d+)$/gm), ([, time, used]): Sample => [
    Number(time),
    Number(used),
  ]).filter(([timeMs]) => timeMs <= nowMs && nowMs - timeMs <= WINDOW_MS)
}

/** Whether the file has anything but samples. */
function isDamaged(dataFolder: string): boolean {
  try {
    return !/^(?:\d+ \d+\n)+$/.test(readFileSync(fileOf(dataFolder), 'utf8'))
  } catch (error) {
    return recordOf(error)['code'] === 'EISDIR'
  }
}

const useOf = (dataFolder: string) => diskSpaceOf(statfsSync(dataFolder))

/** Notes the used bytes after a block, every six hours. A failure is only logged. */
export function recordDiskUse(
  dataFolder: string,
  parts: {
    readonly chain: Pick<BlockStore, 'onCommit'>
    readonly clock: Clock
    readonly logger: Logger
  },
): Startable {
  const { chain, clock, logger } = parts
  let lastMs = -Infinity
  let unsubscribe: (() => void) | undefined
  const record = (): void => {
    const nowMs = Math.floor(clock.nowMs())
    if (Math.abs(nowMs - lastMs) < SAMPLE_MS) return
    const samples = samplesOf(dataFolder, nowMs)
    lastMs = samples.at(-1)?.[0] ?? -Infinity
    if (nowMs - lastMs < SAMPLE_MS) return
    lastMs = nowMs
    try {
      if (isDamaged(dataFolder)) {
        logger.warn('The notes on the use of the disk are damaged, and are written again', {
          file: fileOf(dataFolder),
        })
        rmSync(fileOf(dataFolder), { recursive: true })
      }
      const lines = [...samples, [nowMs, useOf(dataFolder).used]].map((one) => `${one.join(' ')}\n`)
      replaceFile(fileOf(dataFolder), lines.join(''))
    } catch (error) {
      logger.info('The use of the disk cannot be noted', { reason: messageOf(error) })
    }
  }
  return {
    start: () => void (unsubscribe = chain.onCommit(record)),
    stop: () => unsubscribe?.(),
  }
}

/**
 * Days until the disk is full, at the pace of the last four weeks. `Infinity` when its use does not grow, and `undefined`
 * when the group has not run for a day yet.
 */
export function daysUntilFull(dataFolder: string, nowMs: number): number | undefined {
  const [oldest] = samplesOf(dataFolder, nowMs)
  if (oldest === undefined || nowMs - oldest[0] < DAY_MS) return undefined
  const { used, free } = useOf(dataFolder)
  const bytesPerDay = ((used - oldest[1]) * DAY_MS) / (nowMs - oldest[0])
  return bytesPerDay > 0 ? free / bytesPerDay : Infinity
}
