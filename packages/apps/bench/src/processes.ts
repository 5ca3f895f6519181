/**
 * Resource use of processes, from the operating system.
 * @module
 */
import { readFileSync } from 'node:fs'
import { type ThreadUse, threadsOf } from './threads.ts'

export interface ProcessUse {
  /** User and system time of all threads, ms. */
  readonly cpuMs: number
  /** The part of the main thread, which runs JavaScript. */
  readonly mainCpuMs: number
  /** Resident memory, MiB. */
  readonly memoryMiB: number
  /** Bytes that it has caused to be written to disks. */
  readonly writtenBytes?: number | undefined
  /** By thread id. */
  readonly threads?: ReadonlyMap<string, ThreadUse>
}

const MS_A_TICK = 10
const USER_FIELD = 11
const SYSTEM_FIELD = 12
const KIB_A_MIB = 1024
const US_A_MS = 1000

/** `undefined` for an unknown process, and on systems without /proc. */
export function useOf(pid: number): ProcessUse | undefined {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8')
    const memoryKiB = Number(/^VmRSS:\s+(\d+)/m.exec(status)?.[1] ?? 0)
    return {
      cpuMs: cpuMsIn(`/proc/${pid}/stat`),
      // The first thread has the number of its process.
      mainCpuMs: cpuMsIn(`/proc/${pid}/task/${pid}/stat`),
      memoryMiB: memoryKiB / KIB_A_MIB,
      writtenBytes: writtenBytesOf(pid),
      threads: threadsOf(pid),
    }
  } catch {
    return undefined
  }
}

/** Some kernels and containers do not count them. */
function writtenBytesOf(pid: number): number | undefined {
  try {
    return Number(/^write_bytes: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))?.[1] ?? 0)
  } catch {
    return undefined
  }
}

/** Bytes per transaction, as the mean of the processes; `null` when they are not known. */
export function writtenBytes(
  before: readonly ProcessUse[],
  after: readonly ProcessUse[],
  transactions: number,
): number | null {
  const meanOf = (uses: readonly ProcessUse[]): number =>
    uses.reduce((sum, use) => sum + (use.writtenBytes ?? Number.NaN), 0) / uses.length
  const bytes = (meanOf(after) - meanOf(before)) / Math.max(1, transactions)
  return Number.isNaN(bytes) ? null : Math.round(bytes)
}

function cpuMsIn(file: string): number {
  const stat = readFileSync(file, 'utf8')
  // The program name in parentheses may contain spaces.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  return MS_A_TICK * (Number(fields[USER_FIELD]) + Number(fields[SYSTEM_FIELD]))
}

/** Memory of the node with the most, MiB. */
export function mostMemory(uses: readonly ProcessUse[]): number {
  return Math.round(Math.max(...uses.map(({ memoryMiB }) => memoryMiB)))
}

/** CPU time per transaction, µs, as the mean of the processes; `null` without processes. */
export function cpuUs(
  before: readonly ProcessUse[],
  after: readonly ProcessUse[],
  { transactions, of }: { readonly transactions: number; readonly of: 'cpuMs' | 'mainCpuMs' },
): number | null {
  if (after.length === 0 || after.length !== before.length) return null
  let spentMs = 0
  for (const [index, use] of after.entries()) spentMs += use[of] - (before[index]?.[of] ?? 0)
  return Math.round((10 * US_A_MS * spentMs) / after.length / Math.max(1, transactions)) / 10
}
