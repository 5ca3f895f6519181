// Writes `dist` of the named packages, or of all: node scripts/build/build-code.mjs [NAME …]
// One process builds all packages several times faster than turbo, which starts one for each.
import { createHash } from 'node:crypto'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { folderOf } from '../package-folders.mjs'
import { manifestOf, neighboursOf, publicPackages, ROOT, run } from '../workspace.mjs'
import { chunksOf } from './chunks.mjs'
import { commonJsOf } from './commonjs.mjs'
import { declarationsOf, modulesOf } from './modules.mjs'
import { filesIn, hasOwnStep, TEST, writeOutputs } from './outputs.mjs'

/** The digest of these files, and of those in these folders, without tests. */
function digestOf(base, files, folders) {
  const inner = folders.flatMap((one) => filesIn(join(base, one)).map((path) => `${one}/${path}`))
  const hash = createHash('sha256')
  for (const path of [...files, ...inner].filter((one) => !TEST.test(one)))
    hash.update(`${path}\0`).update(readFileSync(join(base, path)))
  return hash.digest('hex')
}

const TOOLS = digestOf(ROOT, ['pnpm-lock.yaml', 'scripts/build/build-code.mjs'], ['scripts/build'])
const stampOf = (name) => join(folderOf(name), 'dist', '.inputs')
const readStamp = (name) => (existsSync(stampOf(name)) ? readFileSync(stampOf(name), 'utf8') : '')

/** Only the pages of the web console contain code of other packages. */
function inputsOf(name) {
  const own = digestOf(folderOf(name), ['package.json'], ['src', 'scripts', 'wasm'])
  const included = name === 'web' ? Array.from(neighboursOf(name), readStamp) : []
  return createHash('sha256')
    .update([TOOLS, own, ...included].join())
    .digest('hex')
}

function runScript(name, script) {
  if (run(process.execPath, [join(folderOf(name), 'scripts', script)]) !== 0)
    throw new Error(`${script} has failed; the lines above say why`)
}

async function buildPackage(name) {
  const folder = folderOf(name)
  const [dist, commonJs] = [join(folder, 'dist'), join(folder, 'dist', 'cjs')]
  rmSync(stampOf(name), { force: true })
  if (name === 'crypto') runScript(name, 'build-wasm.mjs')
  const inputs = inputsOf(name)
  const entries = Object.values(manifestOf(name).exports)
  const outputs = [
    ...declarationsOf(folder),
    // A bundler leaves out an unused module whole, but often cannot prove that a part of a chunk is unused.
    ...(entries.some((one) => one.browser) ? modulesOf(folder, 'for-browsers/') : []),
    ...(await chunksOf(folder)),
  ]
  writeOutputs(dist, outputs, hasOwnStep)
  writeOutputs(commonJs, await commonJsOf(name, commonJs))
  if (name === 'web') runScript(name, 'build-app.mjs')
  writeFileSync(stampOf(name), inputs)
}

/** Returns the number of packages that had changed. */
async function buildChanged(names) {
  const changed = names.filter((name) => readStamp(name) !== inputsOf(name))
  await Promise.all(changed.map(buildPackage))
  return changed.length
}

const names = process.argv.length > 2 ? process.argv.slice(2) : publicPackages()
try {
  let count = await buildChanged(names.filter((name) => name !== 'web'))
  count += await buildChanged(names.filter((name) => name === 'web'))
  // The threads of this example load its parts from built files, and tests of `node` use them too.
  const example = join(ROOT, 'examples', '04-own-node')
  if (names.includes('node')) writeOutputs(join(example, 'dist'), modulesOf(example))
  console.log(`Packages built: ${count}. Unchanged: ${names.length - count}.`)
} catch (error) {
  console.error(error.message)
  process.exitCode = 1
}
