/**
 * Memory, collector and compiler settings of a node's process. They were measured with one and four nodes under load on
 * two cores. docs/explanation/performance.md contains the results.
 * @module
 */

/**
 * A V8 option that can be set at run time: starts a collection when the heap has twice the size of its live data. The
 * default is up to four times.
 */
export const HEAP_GROWTH = '--heap-growing-percent=100'

/**
 * A V8 option that can be set at run time: collects young objects on the thread that created them. Using other threads
 * costs more than it saves, a twentieth of a node's CPU time.
 */
export const YOUNG_ALONE = '--no-parallel-scavenge'

/**
 * V8 options that can be set at run time: they keep short-lived objects out of the old generation. By default V8 creates
 * the rows of a block there, where they keep their values alive after the commit, and it collects young objects before
 * their space is full.
 */
export const STAY_YOUNG = '--no-allocation-site-pretenuring --no-minor-gc-task'

/**
 * A V8 option that can be set at run time: inlines less than the default of 920 bytes into one function. The path of a
 * transaction has hundreds of functions, and the compiler then needs less time for them. A lower limit slows contracts down.
 */
export const LESS_INLINING = '--max-inlined-bytecode-size-cumulative=300'

/**
 * A Node.js start option that sets the size of each half of the young generation, in MiB. The default of 16 MiB is
 * allocated three times, which exceeds the processor's cache and uses more memory.
 */
export const YOUNG_ROOM = '--max-semi-space-size=8'

/**
 * Environment variables that reduce the memory held by glibc's allocator. Other systems ignore them. By default each
 * thread has its own heap, so freed memory is not shared. And once large blocks have been freed, glibc takes later ones
 * from the heap, where long-lived data prevent their release.
 */
export const ALLOCATOR: Readonly<Record<string, string>> = {
  MALLOC_ARENA_MAX: '1',
  MALLOC_MMAP_THRESHOLD_: '524288',
  MALLOC_TRIM_THRESHOLD_: '1048576',
}

/** Returns the environment for a node's process: `own` plus the memory settings. Variables in `own` take precedence. */
export function nodeEnvironment(own: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return { ...ALLOCATOR, ...own, NODE_OPTIONS: `${YOUNG_ROOM} ${own['NODE_OPTIONS'] ?? ''}`.trim() }
}

export { type ThreadPlan, threadPlanOf } from '@bcos-ts/node/internal'
