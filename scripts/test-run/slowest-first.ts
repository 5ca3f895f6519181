import { readFileSync } from 'node:fs'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

/**
 * The ends of the paths of slow files, for each tier. Files with many processes alternate with others. A missing
 * or stale line only costs time.
 */
const SLOW_FILES: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(new URL('slow-files.json', import.meta.url), 'utf8'),
)

/**
 * Starts the slowest files first, so that no core waits for one of them at the end. In a fresh clone Vitest goes by size,
 * and many of them are small.
 */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const slow = SLOW_FILES[process.env['BCOS_TS_TEST_RUN'] ?? 'quick'] ?? []
    const rank = ({ moduleId }: TestSpecification): number => {
      const index = slow.findIndex((name) => moduleId.endsWith(`/${name}.test.ts`))
      return index === -1 ? slow.length : index
    }
    // A change of project replaces a worker, so the files of a project stay together.
    const place = ({ project }: TestSpecification): number => this.ctx.projects.indexOf(project)
    // oxlint-disable-next-line unicorn/no-array-sort -- a method of the sequencer
    return (await super.sort(files)).toSorted((a, b) => place(a) - place(b) || rank(a) - rank(b))
  }
}
