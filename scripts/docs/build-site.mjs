// `npm run docs`: builds the documentation site into site/dist.
import { join } from 'node:path'
import { ensureBuilt, pnpm, ROOT, run } from '../workspace.mjs'

const SITE = join(ROOT, 'site')
const node = (...args) => run(process.execPath, args)

function step(what, perform) {
  console.log(`${what} …`)
  const code = perform()
  if (code === 0) return
  console.error(`${what} failed with exit code ${code}; the lines above say why`)
  process.exit(code)
}

ensureBuilt()
step('Installing the generator', () => pnpm(['install', '--frozen-lockfile'], { cwd: SITE }))
step('Collecting the pages', () => node('scripts/docs/site/write-pages.ts'))
step('Building the site', () => node('site/node_modules/vitepress/bin/vitepress.js', 'build', SITE))
step('Writing the API reference', () => node('scripts/api/write-api-reference.ts'))
console.log('The site is in site/dist. `npm run docs:serve` shows it.')
