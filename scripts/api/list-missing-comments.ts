// `pnpm docs:comments [PACKAGE …]`: lists the exports of entry files that have no doc comment, by file.
import { join } from 'node:path'
import { pathOf } from '../package-folders.mjs'
import { missingComments } from './missing-comments.ts'
import { publicSources } from './public-types.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const chosen = process.argv.slice(2).map((name) => join(pathOf(name), 'src'))
const missing = [...missingComments(publicSources(), ROOT)].filter(
  ([file]) => chosen.length === 0 || chosen.some((folder) => file.startsWith(folder)),
)
for (const [file, names] of missing) console.log(`${file}: ${names.join(', ')}`)
console.log(`${missing.flatMap(([, names]) => names).length} exports have no comment`)
process.exitCode = missing.length === 0 ? 0 : 1
