/**
 * The size and the free space of a disk.
 * @module
 */
import type { StatsFs } from 'node:fs'

/** In bytes. */
export interface DiskSpace {
  /** Some network file systems report 0. */
  readonly size: number
  readonly used: number
  /** Without the reserve that only root may use. */
  readonly free: number
}

/**
 * Converts the result of `statfs`. Its unit is `frsize`. `bsize` is the best size of a write, which on virtiofs is 256
 * times as large. Only Node.js 26.0 lacks `frsize`.
 */
export function diskSpaceOf(
  stats: Pick<StatsFs, 'blocks' | 'bfree' | 'bavail' | 'bsize'> & { readonly frsize?: number },
): DiskSpace {
  const { blocks, bfree, bavail } = stats
  const unit = stats.frsize || stats.bsize
  return { size: blocks * unit, used: (blocks - bfree) * unit, free: bavail * unit }
}
