// Compiles native/ to prebuilds/linux-x64.node. It needs gcc on Linux x64 and the headers that come with Node.js.
// `--check` needs neither: it fails when the binary was built from other sources.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const SOURCES = join(import.meta.dirname, '..', 'native')
const BINARY = join(SOURCES, '..', 'prebuilds', 'linux-x64.node')
const FLAGS = [
  '-O3',
  // Vector loads of words that were just stored one by one stall the processor.
  '-fno-tree-vectorize',
  '-fstack-clash-protection',
  '-Wall',
  '-Wextra',
  '-shared',
  '-fPIC',
  // The binary names no C library, so it does not depend on the version of one.
  '-nostdlib',
  '-s',
  '-DNAPI_VERSION=8',
]

const hash = createHash('sha256').update(FLAGS.join(' '))
for (const file of readdirSync(SOURCES).toSorted()) hash.update(readFileSync(join(SOURCES, file)))
const digest = hash.digest('hex')

if (!process.argv.includes('--check')) {
  const headers = join(process.execPath, '..', '..', 'include', 'node')
  const own = [`-I${headers}`, `-DSOURCES_DIGEST="${digest}"`, '-o', BINARY, 'addon.c']
  execFileSync('gcc', [...FLAGS, ...own], { cwd: SOURCES, stdio: 'inherit' })
}
if (!readFileSync(BINARY).includes(digest)) {
  console.error(`${BINARY} was built from other sources: run pnpm build:native`)
  process.exit(1)
}
