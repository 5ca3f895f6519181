/**
 * The permanent conditions under which a group runs, and what they allow it to take.
 * @module
 */
import type { DiskOptions } from './disk.ts'
import type { Prng } from './prng.ts'

/** The links and disks of a group. Lists have an item for each machine. */
export interface Site {
  /** The rate of a machine to all its peers together. */
  readonly bytesPerMs: readonly number[]
  /** The delay between a machine and the centre of the network. A message has the delays of both ends. */
  readonly delayMs: readonly number[]
  readonly disks: readonly DiskOptions[]
}

const BYTES_PER_MS_AT_1_MBIT = 125
const FAST_DISK: DiskOptions = { latencyMs: { min: 0.5, max: 8 } }
const SLOW_DISK: DiskOptions = { latencyMs: { min: 20, max: 250 } }
const OVERLOADED_DISK: DiskOptions = { latencyMs: { min: 800, max: 2500 } }

/** Draws a few conditions: narrow uplinks, long distances, slow disks. Each applies to all machines or to some. */
export function drawSite(size: number, prng: Prng): Site {
  const draw = <T>(usual: T, special: T | undefined): T[] => {
    const share = prng.pick([1, 1, 0.4])
    return Array.from({ length: size }, () => (prng.chance(share) ? (special ?? usual) : usual))
  }
  const mbit = prng.pick([undefined, 100, 20, 10, 10, 4])
  const roundTripMs = prng.pick([undefined, undefined, 50, 100, 300, 1200])
  const disk = prng.pick([undefined, undefined, undefined, SLOW_DISK, SLOW_DISK, OVERLOADED_DISK])
  return {
    bytesPerMs: draw(1000, mbit).map((rate) => rate * BYTES_PER_MS_AT_1_MBIT),
    delayMs: draw(0, roundTripMs).map((ms) => ms / 4),
    disks: draw(FAST_DISK, disk),
  }
}

/** A time without work before a fault: mostly seconds or minutes, and now and then an hour or two. */
export function drawIdleMs(prng: Prng): number {
  return prng.chance(0.01) ? prng.between(3_600_000, 7_200_000) : 3000 * 60 ** prng.next()
}

/** The time in which the slowest machine sends these bytes to all others. */
export function transferMs({ bytesPerMs }: Site, bytes: number): number {
  return (bytes * (bytesPerMs.length - 1)) / Math.min(...bytesPerMs)
}

const RECOVERY_MS = 10_000
const TRANSFERS = 3
/** A change of the leader and a block have at most so many steps. Each has a write and a round trip. */
const STEPS = 8

/**
 * The time after the last fault within which a connected quorum of honest members commits a value of this size. Writes
 * and round trips add a fraction of a second, unless the site has very slow ones.
 */
export function progressBoundMs(site: Site, bytes: number): number {
  const writeMs = Math.max(...site.disks.map(({ latencyMs }) => latencyMs.max))
  const roundTripMs = 4 * Math.max(...site.delayMs)
  const stepsMs = STEPS * (writeMs + roundTripMs)
  return RECOVERY_MS + TRANSFERS * transferMs(site, bytes) + stepsMs
}
