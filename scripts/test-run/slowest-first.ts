import { readFileSync, writeFileSync } from 'node:fs'
import { relative } from 'node:path'
import { BaseSequencer, type Reporter, type TestModule, type TestSpecification } from 'vitest/node'
import { secondsOfFiles } from './summary-reporter.ts'

const RECORD = new URL('slow-files.json', import.meta.url)
const ALLIANCE = /\b(?:TestAlliance|createMachines|GuideMembers|SUPPLY_CHAIN)\b|demo --alliance/
const SLOW_SECONDS = 5
const tier = process.env['BCOS_TS_TEST_RUN'] ?? 'quick'

/** The seconds of the slow files of each tier. A missing or stale line only costs time. */
const readRecord = (): Record<string, Record<string, number>> =>
  JSON.parse(readFileSync(RECORD, 'utf8'))

/**
 * Starts the slowest files first, so that no core waits for one of them at the end. In a fresh clone Vitest goes by size,
 * and many of them are small.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const slow = readRecord()[tier] ?? {}
    const seconds = ({ moduleId }: TestSpecification): number =>
      slow[relative(this.ctx.config.root, moduleId).replaceAll('\\', '/')] ?? 1
    // A change of project replaces a worker, so the files of a project stay together.
    const place = ({ project }: TestSpecification): number => this.ctx.projects.indexOf(project)
    // oxlint-disable-next-line unicorn/no-array-sort -- a method of the sequencer
    const bySize = await super.sort(files)
    const slowestFirst = bySize.toSorted((a, b) => seconds(b) - seconds(a))
    // Idle members need processor time too, so several alliances at once leave little of it for their tests. The files of
    // each kind are therefore spread over the whole run.
    const starts = [true, false].flatMap((kind) => {
      const ofKind = slowestFirst.filter((file) => runsAlliance(file) === kind)
      const total = ofKind.reduce((sum, file) => sum + seconds(file), 0)
      let elapsed = 0
      return ofKind.map((file) => {
        const start = elapsed / total
        elapsed += seconds(file)
        return { file, start }
      })
    })
    return starts
      .toSorted((a, b) => place(a.file) - place(b.file) || a.start - b.start)
      .map(({ file }) => file)
  }
}

const runsAlliance = ({ moduleId }: TestSpecification): boolean =>
  ALLIANCE.test(readFileSync(moduleId, 'utf8'))

/** With `--record-times`, a run replaces the record of its tier. */
export const timeRecorder = {
  onTestRunEnd(modules: readonly TestModule[]): void {
    if (process.env['BCOS_TS_RECORD_TIMES'] !== '1') return
    const slow = secondsOfFiles(modules).filter(([, seconds]) => seconds >= SLOW_SECONDS)
    const record = { ...readRecord(), [tier]: Object.fromEntries(slow) }
    writeFileSync(RECORD, `${JSON.stringify(record, null, 2)}\n`)
  },
} satisfies Reporter
