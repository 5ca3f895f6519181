import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createLogger } from '@bcos-ts/common'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { FileSink, type FileSinkInit } from './file-sink.ts'

const START_MS = new Date(2026, 10, 22, 9, 5, 7, 42).getTime()
const HOUR_MS = 3_600_000

let folder: string
let nowMs: number
let sink: FileSink

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-log-'))
  nowMs = START_MS
  sink = sinkOf({ path: join(folder, 'log') })
})

function sinkOf(init: Pick<FileSinkInit, 'path'> & Partial<FileSinkInit>): FileSink {
  const clock = { nowMs: () => nowMs }
  return new FileSink({ level: 'info', fileBytesMax: 1000, isFlushed: true, clock, ...init })
}

afterEach(() => {
  sink.close()
  rmSync(folder, { recursive: true })
})

/** Names of the files of a device that never has room, on systems that have one. */
const FULL_DEVICE = '/dev/full'

const files = (): string[] => readdirSync(join(folder, 'log')).toSorted()
const read = (name: string): string => readFileSync(join(folder, 'log', name), 'utf8')

describe('log file', () => {
  it('has records in the form that monitoring of 2.x reads', () => {
    const logger = createLogger(sink).child('g:1', 'CONSENSUS').child('PBFT')
    logger.info('^^^^^^^^Report', { num: 5, tx: 2n, hash: 'abc...' })
    expect(read('log_2026112209.00.log')).toBe(
      'info|2026-11-22 09:05:07.042000|[g:1][CONSENSUS][PBFT]^^^^^^^^Report,num=5,tx=2,hash=abc...\n',
    )
  })

  it('has a blank after the badge Service', () => {
    createLogger(sink).child('P2P', 'Service').info('heartBeat')
    expect(read('log_2026112209.00.log')).toContain('|[P2P][Service] heartBeat\n')
  })

  it('leaves out what is below its level, and fields without a value', () => {
    const logger = createLogger(sink)
    logger.debug('quiet')
    logger.warn('loud', { reason: undefined })
    expect(read('log_2026112209.00.log')).toMatch(/^warning\|.*\|loud\n$/)
  })

  it('keeps a record on one line, whatever a peer has put into it', () => {
    createLogger(sink).info('from a peer', { reason: 'x\ninfo|2026|[g:1]forged' })
    expect(read('log_2026112209.00.log').trimEnd().split('\n')).toHaveLength(1)
  })

  it('begins a new file with the hour, and another when one is full', () => {
    const logger = createLogger(sink)
    for (let i = 0; i < 12; i++) logger.info('x'.repeat(100))
    nowMs += HOUR_MS
    logger.info('next hour')
    expect(files()).toEqual([
      'log_2026112209.00.log',
      'log_2026112209.01.log',
      'log_2026112210.00.log',
    ])
    expect(read('log_2026112210.00.log')).toContain('next hour')
  })

  it('makes its folder again when somebody has taken it away', () => {
    rmSync(join(folder, 'log'), { recursive: true })
    nowMs += HOUR_MS
    createLogger(sink).info('still here')
    expect(read('log_2026112210.00.log')).toContain('still here')
  })

  it('waits for a folder that cannot be made, and says so', () => {
    const path = join(folder, 'place')
    writeFileSync(path, 'a file stands here')
    const told: string[] = []
    const other = sinkOf({ path, report: (sentence) => told.push(sentence) })
    const logger = createLogger(other)
    logger.info('first')
    rmSync(path)
    nowMs += 1000
    logger.info('second')
    other.close()
    expect(told[0]).toMatch(/continues without them: .*(?:EEXIST|ENOTDIR)/)
    expect(told.slice(1)).toEqual(['Log files can be written again'])
    const text = readFileSync(join(path, 'log_2026112209.00.log'), 'utf8')
    expect(text).toMatch(/first\n.*second\n.*for some time,lostRecords=0\n$/s)
  })

  const note = existsSync(FULL_DEVICE) ? '' : ` (skipped: only Linux has ${FULL_DEVICE})`
  it.skipIf(note !== '')(`goes on while the disk is full${note}`, { tags: 'system' }, () => {
    const path = join(folder, 'full')
    mkdirSync(path)
    symlinkSync(FULL_DEVICE, join(path, 'log_2026112209.00.log'))
    const told: string[] = []
    const report = (sentence: string) => void told.push(sentence)
    const other = sinkOf({ path, fileBytesMax: 2 ** 30, report })
    const logger = createLogger(other)
    for (let i = 0; i < 1200; i++) logger.info('x'.repeat(1000))
    expect(told).toEqual([expect.stringContaining('ENOSPC')])
    nowMs += HOUR_MS
    logger.info('room again')
    other.close()
    const last = readFileSync(join(path, 'log_2026112210.00.log'), 'utf8').split('\n').slice(-3)
    expect(last).toEqual([
      expect.stringMatching(/room again$/),
      expect.stringMatching(/for some time,lostRecords=[1-9]\d*$/),
      '',
    ])
  })

  it('deletes the oldest files when there are too many, and nothing of others', () => {
    const path = join(folder, 'old')
    mkdirSync(path)
    writeFileSync(join(path, 'notes.txt'), 'x')
    for (const [index, day] of ['01', '02', '03'].entries()) {
      const name = join(path, `log_202611${day}00.00.log`)
      writeFileSync(name, 'x'.repeat(1000))
      utimesSync(name, index, index)
    }
    const kept = { bytesMax: 1500, filesMax: 0, freeBytesMin: 0 }
    sinkOf({ path, kept }).close()
    expect(readdirSync(path).toSorted()).toEqual([
      'log_2026110300.00.log',
      'log_2026112209.00.log',
      'notes.txt',
    ])
    sinkOf({ path, kept: { bytesMax: 0, filesMax: 1, freeBytesMin: 0 } }).close()
    expect(readdirSync(path).toSorted()).toEqual(['log_2026112209.00.log', 'notes.txt'])
  })
})
