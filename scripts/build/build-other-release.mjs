// Builds only the code for Node.js in another checkout, for the tests of upgrades: node scripts/build/build-other-release.mjs FOLDER
import { existsSync, readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { chunksOf } from './chunks.mjs'
import { writeOutputs } from './outputs.mjs'

const packages = resolve(process.argv[2], 'packages')
for (const name of readdirSync(packages)) {
  const folder = join(packages, name)
  if (existsSync(join(folder, 'src'))) writeOutputs(join(folder, 'dist'), await chunksOf(folder))
}
