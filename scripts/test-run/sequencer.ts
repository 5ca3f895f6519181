import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** Takes minutes. Vitest cannot know that: it remembers one time for a file, and `npm test` skips this one. */
const SLOWEST = '/docs/installation.test.ts'

const rankOf = ({ moduleId }: TestSpecification): number => (moduleId.endsWith(SLOWEST) ? 0 : 1)

/** Starts the slowest file first, so that the other workers do not wait for it at the end. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // oxlint-disable-next-line unicorn/no-array-sort -- a method of the sequencer, not of an array
    const sorted = await super.sort(files)
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b))
  }
}
