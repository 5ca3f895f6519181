// `npm run pack` copies this file to the archives. Run it in a project that uses pnpm or yarn: it writes the place of each
// archive into `resolutions` of package.json.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'

const manifest = JSON.parse(readFileSync('package.json', 'utf8'))
manifest.resolutions ??= {}
for (const file of readdirSync(import.meta.dirname)) {
  const [, name] = /^bcos-ts-(.+?)-\d+\.\d+\.\d+.*\.tgz$/.exec(file) ?? []
  const path = relative('.', join(import.meta.dirname, file)).replaceAll('\\', '/')
  if (name !== undefined) manifest.resolutions[`@bcos-ts/${name}`] = `file:${path}`
}
writeFileSync('package.json', `${JSON.stringify(manifest, null, 2)}\n`)
