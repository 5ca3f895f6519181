/** Prints the files with deferred tests by subject. The gate ends with this list. */
import { join } from 'node:path'
import { hasSubject, SUBJECTS } from './subjects.ts'
import { DEFERRED_TIERS, findFilesOfTiers } from './tiers.ts'

const files = findFilesOfTiers(join(import.meta.dirname, '..', '..'), DEFERRED_TIERS)
for (const subject of Object.keys(SUBJECTS)) {
  console.log(`Not run: the long and platform tests of these files (.ci/run ${subject} runs them)`)
  for (const file of files) if (hasSubject(file, subject)) console.log(`  ${file}`)
}
