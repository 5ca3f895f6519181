/**
 * The keys and values of a journal as its LevelDB has them.
 * @module
 */
import { mkdirSync, readFileSync } from 'node:fs'
import { ClassicLevel } from 'classic-level'

export type Raw = Record<string, string>

export const journalFixture = (name: string): Raw =>
  JSON.parse(readFileSync(new URL(`fixtures/${name}.json`, import.meta.url), 'utf8'))

/** A value of `undefined` removes its key. */
export async function writeRaw(
  path: string,
  records: Record<string, string | undefined>,
): Promise<void> {
  mkdirSync(path, { recursive: true })
  const db = new ClassicLevel(path)
  for (const [key, value] of Object.entries(records))
    await (value === undefined ? db.del(key) : db.put(key, value))
  await db.close()
}

/** Leaves out the two keys that identify the files. */
export async function readRaw(path: string): Promise<Raw> {
  const db = new ClassicLevel(path)
  const { original: _, stamp: __, ...rest } = Object.fromEntries(await db.iterator().all())
  await db.close()
  return rest
}
