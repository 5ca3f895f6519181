// Replaces the outline of the latest release with that of this checkout: pnpm release:outline
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { readManual, shownWords } from '../api/manual.ts'
import { publicSources } from '../api/public-types.ts'
import { RELEASED_OUTLINE, surfaceOutline } from '../api/surface.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const words = shownWords(readManual(ROOT))
writeFileSync(RELEASED_OUTLINE, await surfaceOutline(publicSources(), (name) => words.has(name)))
