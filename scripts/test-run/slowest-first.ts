import { relative } from 'node:path'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { runsAlliance } from './alliance-lock.ts'
import { recordedSecondsOf } from './recorded-times.ts'

const tiers = (process.env['BCOS_TS_TEST_RUN'] ?? 'quick').split(',')

/**
 * Starts the slowest files first, so that no core waits for one of them at the end. In a fresh clone Vitest goes by size,
 * and many of them are small.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const slow: Record<string, number> = Object.assign({}, ...tiers.map(recordedSecondsOf))
    const seconds = ({ moduleId }: TestSpecification): number =>
      slow[relative(this.ctx.config.root, moduleId).replaceAll('\\', '/')] ?? 1
    // A change of project replaces a worker, so the files of a project stay together.
    const place = ({ project }: TestSpecification): number => this.ctx.projects.indexOf(project)
    // oxlint-disable-next-line unicorn/no-array-sort -- a method of the sequencer
    const bySize = await super.sort(files)
    const slowestFirst = bySize.toSorted((a, b) => seconds(b) - seconds(a))
    // Alliances run one at a time. The files of each kind are spread over the whole run, so that few workers wait for the lock.
    const starts = [true, false].flatMap((kind) => {
      const ofKind = slowestFirst.filter((file) => runsAlliance(file.moduleId) === kind)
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
