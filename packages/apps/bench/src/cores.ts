/**
 * Keeps the nodes of a benchmark on some processors of a Linux machine, and the load generator on the others.
 * @module
 */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { BenchFailedError } from '@bcos-ts/shell/internal'

/** The numbers in a list of the kernel, such as `0-3,8`. */
function parseProcessors(list: string): number[] {
  return list.split(',').flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number)
    return Array.from({ length: last - first + 1 }, (_, i) => first + i)
  })
}

/** Those that this process may use. Throws `CLI_BENCH_FAILED` when there are fewer than `needed`. */
export function ownProcessors(needed: number): readonly number[] {
  if (process.platform !== 'linux')
    throw new BenchFailedError('only Linux can limit the cores of a node')
  const status = readFileSync('/proc/self/status', 'utf8')
  const all = parseProcessors(/^Cpus_allowed_list:\s*(\S+)/m.exec(status)?.[1] ?? '0')
  if (needed <= all.length) return all
  throw new BenchFailedError(
    `the nodes need ${needed} cores together, and there are ${all.length}: use fewer cores or nodes`,
  )
}

/** Later threads and child processes inherit the limit. */
export function pinProcess(pid: number, processors: readonly number[]): void {
  const { status, error, stderr } = spawnSync('taskset', ['-apc', processors.join(), `${pid}`])
  if (status === 0) return
  throw new BenchFailedError(
    `taskset of util-linux cannot limit the cores: ${error?.message ?? String(stderr).trim()}`,
  )
}
