/**
 * The subjects of the deferred tests. `subjects.json` has the beginnings of the paths of each subject's files. A file can
 * have several subjects.
 * @module
 */
import { readFileSync } from 'node:fs'

export const SUBJECTS: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(new URL('subjects.json', import.meta.url), 'utf8'),
)

export const hasSubject = (file: string, subject: string): boolean =>
  SUBJECTS[subject]?.some((start) => file.startsWith(start)) === true
