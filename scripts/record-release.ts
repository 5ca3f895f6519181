// Records the public interface of the checkout under its version: pnpm release:record
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { declarationsIn, releaseNames, writeRelease } from './api/releases.ts'
import { surfacePages } from './api/surface.ts'

const ROOT = join(import.meta.dirname, '..')
const { version } = JSON.parse(readFileSync(join(ROOT, 'packages/cli/package.json'), 'utf8'))
if (releaseNames().includes(version)) {
  console.error(`${version} has a record, which never changes. Raise the version first.`)
  process.exit(1)
}
writeRelease(version, { ...declarationsIn(ROOT), pages: await surfacePages() })
console.log(`Recorded ${version} in scripts/releases.`)
