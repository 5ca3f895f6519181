// `npm run pack` copies this file to the archives. Run it in a project that uses Yarn: it writes the place of each
// archive into `resolutions` of package.json. With `--pnpm` it writes into `overrides` of pnpm-workspace.yaml instead.
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { parseArgs } from 'node:util'

const { values } = parseArgs({ options: { pnpm: { type: 'boolean' } } })
const places = {}
for (const file of readdirSync(import.meta.dirname)) {
  const [, name] = /^bcos-ts-(.+?)-\d+\.\d+\.\d+.*\.tgz$/.exec(file) ?? []
  const path = relative('.', join(import.meta.dirname, file)).replaceAll('\\', '/')
  if (name !== undefined) places[`@bcos-ts/${name}`] = `file:${path}`
}

if (values.pnpm === true) {
  // When pnpm sets one override at a time, it keeps the project's own overrides and comments.
  for (const [name, place] of Object.entries(places))
    execFileSync('pnpm', ['config', 'set', '--location=project', `overrides["${name}"]`, place])
} else {
  const manifest = JSON.parse(readFileSync('package.json', 'utf8'))
  manifest.resolutions = { ...manifest.resolutions, ...places }
  writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`)
}
