/**
 * Benchmarks that `pnpm bench` shows side by side.
 * @module
 */
import { type BenchRegistration, type BenchRunOptions, it } from 'vitest'

type AddBenchmark = (name: string, work: () => unknown) => void

/** Times each piece of work that `list` adds, in one table. */
export function compare(
  title: string,
  list: (bench: AddBenchmark) => void | Promise<void>,
  options: BenchRunOptions = {},
): void {
  // oxlint-disable-next-line vitest/expect-expect, vitest/valid-title -- a benchmark only reports, under the title of its caller
  it(title, async ({ bench }) => {
    const all: BenchRegistration<string>[] = []
    await list((name, work) => void all.push(bench(name, work)))
    if (all.length > 1) await bench.compare(...all, options)
    else await all[0]?.run(options)
  })
}
