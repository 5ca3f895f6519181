/**
 * The list of damaged data in a folder: one small file for each in its folder `.damage`. Every thread and every command can
 * add to it, and it outlasts a restart. The notes about an embedded database are inside it, so they end when it is replaced.
 * @module
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate, setTimeout } from 'node:timers/promises'
import { type Clock, monotonicClock, recordOf } from '@bcos-ts/common/internal'

/** The name of the folder with the notes about damage. */
export const DAMAGE_FOLDER = '.damage'
/** The subject of damaged rows, whose file is not known. */
export const ROWS = 'rows'

const REST_MS = 10_000
/** The pause after a check of the notes, as a multiple of the time that the check took. */
const REST_FACTOR = 10
/** Keys that are read before the thread gets back to its other work. */
const KEYS_AT_ONCE = 64

/** Damage that a check or a read has found. */
export interface Damage {
  /** The name of the damaged file, or {@link ROWS}. */
  readonly subject: string
  readonly reason: string
  /** Of an archive: the block that could not be read. */
  readonly block?: number | undefined
}

/** The result of an operation on the notes; `undefined` when it fails, as on a read-only disk. */
function attempt<T>(operate: () => T): T | undefined {
  try {
    return operate()
  } catch {
    return undefined
  }
}

/** Adds a note, unless the subject has one. It never throws, because the reader gets the error of the damage itself. */
export function noteDamage(folder: string, { subject, ...content }: Damage): void {
  const notes = join(folder, DAMAGE_FOLDER)
  attempt(() => mkdirSync(notes))
  attempt(() => writeFileSync(join(notes, subject), JSON.stringify(content), { flag: 'wx' }))
}

/** The notes in a folder. One that cannot be read still names its subject. */
export function damageIn(folder: string): readonly Damage[] {
  const notes = join(folder, DAMAGE_FOLDER)
  return (attempt(() => readdirSync(notes)) ?? []).toSorted().map((subject) => {
    const content = attempt((): unknown => JSON.parse(readFileSync(join(notes, subject), 'utf8')))
    const { reason, block } = recordOf(content)
    return {
      subject,
      reason: typeof reason === 'string' ? reason : 'the log has the reason',
      block: typeof block === 'number' ? block : undefined,
    }
  })
}

/** Checks the noted damage at once and then regularly, and removes the note of what has been repaired. Never rejects. */
export async function clearRepaired(
  folder: string,
  isRepaired: (damage: Damage) => Promise<boolean>,
  signal: AbortSignal,
  clock: Clock = monotonicClock,
): Promise<void> {
  while (!signal.aborted) {
    const startMs = clock.nowMs()
    for (const damage of damageIn(folder)) {
      const isWhole = await isRepaired(damage).catch(() => false)
      if (signal.aborted) return
      const note = join(folder, DAMAGE_FOLDER, damage.subject)
      if (isWhole) attempt(() => rmSync(note, { recursive: true }))
    }
    const restMs = Math.max(REST_MS, REST_FACTOR * (clock.nowMs() - startMs))
    await setTimeout(restMs, undefined, { ref: false, signal }).catch(() => {})
  }
}

/** Whether a scan gets to its end before the signal. Rejects with the error of damaged rows. */
export async function readsToEnd(
  rows: AsyncIterable<unknown>,
  signal: AbortSignal,
): Promise<boolean> {
  let keys = 0
  for await (const _ of rows) {
    if (++keys % KEYS_AT_ONCE === 0) await setImmediate()
    if (signal.aborted) return false
  }
  return true
}
