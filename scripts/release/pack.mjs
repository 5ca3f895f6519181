// `npm run pack -- [FOLDER] [PACKAGE …] [--no-build]`: writes an archive of each package, or of some and of those that they need.
// An archive names the archives of its dependencies by path, so a project needs no registry for them and gets one copy
// of each. npm reads such a path from the folder of the archive, pnpm from the project. `../FOLDER/NAME.tgz` suits both for a
// project next to the folder. Other projects with pnpm, and all with yarn, run set-resolutions.mjs.
import { copyFileSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { ensureBuilt, neighboursOf, publicPackages, ROOT } from '../workspace.mjs'
import { archiveOf, packageToPack, writeArchives } from './archives.mjs'

const RESOLUTIONS = 'set-resolutions.mjs'

const { values, positionals } = parseArgs({
  options: { 'no-build': { type: 'boolean' } },
  allowPositionals: true,
})
const [folder = join(ROOT, 'archives'), ...chosen] = positionals
const output = resolve(folder)

if (values['no-build'] !== true) ensureBuilt()
const names = new Set(chosen.length === 0 ? publicPackages() : chosen)
for (const name of chosen) neighboursOf(name, names)
const link = (manifest) => `../${basename(output)}/${archiveOf(manifest)}`
writeArchives(
  [...names].map((name) => packageToPack(name, { link })),
  output,
)
copyFileSync(join(import.meta.dirname, RESOLUTIONS), join(output, RESOLUTIONS))
console.log(
  `${names.size} archives are in ${output}. They need each other: keep the folder together, under this name.`,
)
