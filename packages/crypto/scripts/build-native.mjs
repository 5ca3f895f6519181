// Compiles native/ to prebuilds/linux-x64.node. It needs gcc on Linux x64 and the headers that come with Node.js.
// `--check` compiles into a temporary folder, and fails unless the result equals the binary. That needs the same gcc.
// `--check-digest` needs no compiler: it only finds a binary that was not built again after a change of the sources.
import { execFileSync, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

const SOURCES = join(import.meta.dirname, '..', 'native')
const BINARY = join(SOURCES, '..', 'prebuilds', 'linux-x64.node')
/** The compiler of the committed binary: that of conda-forge. */
const GCC = '16.2.0'
const FLAGS = [
  '-std=gnu23',
  '-O3',
  // Vector loads of words that were just stored one by one stall the processor.
  '-fno-tree-vectorize',
  '-fstack-clash-protection',
  '-Wall',
  '-Wextra',
  // Both curves share headers, and neither needs all of them.
  '-Wno-unused-function',
  '-shared',
  '-fPIC',
  // The binary names no C library, so it does not depend on the version of one.
  '-nostdlib',
  '-s',
  // The binary does not name the build of its compiler.
  '-fno-ident',
  '-DNAPI_VERSION=8',
]

const hash = createHash('sha256').update(FLAGS.join(' '))
for (const file of readdirSync(SOURCES).toSorted()) hash.update(readFileSync(join(SOURCES, file)))
const digest = hash.digest('hex')

const temporaryFolder = () => mkdtempDisposableSync(join(tmpdir(), 'bcos-ts-native-'))

function compile(target) {
  using folder = temporaryFolder()
  // An installation of conda adds its own folder to the built-in rules, and so to the binary.
  const specs = join(folder.path, 'specs')
  writeFileSync(specs, execFileSync('gcc', ['-dumpspecs']))
  const headers = join(process.execPath, '..', '..', 'include', 'node')
  const own = [`-I${headers}`, `-DSOURCES_DIGEST="${digest}"`, '-o', target, 'addon.c', 'sm2.c']
  execFileSync('gcc', [`-specs=${specs}`, ...FLAGS, ...own], { cwd: SOURCES, stdio: 'inherit' })
}

function isReproduced() {
  using folder = temporaryFolder()
  const target = join(folder.path, 'linux-x64.node')
  compile(target)
  return readFileSync(target).equals(readFileSync(BINARY))
}

function fail(message) {
  console.error(message)
  process.exit(1)
}

const isCheck = process.argv.includes('--check')
if (!isCheck && !process.argv.includes('--check-digest')) compile(BINARY)
if (!readFileSync(BINARY).includes(digest)) {
  fail(`${BINARY} was built from other sources: run pnpm build:native`)
}
if (isCheck) {
  const version = spawnSync('gcc', ['-dumpfullversion'], { encoding: 'utf8' }).stdout?.trim()
  if (version !== GCC)
    fail(`the comparison needs gcc ${GCC} of conda-forge; --check-digest does not`)
  if (!isReproduced()) fail(`${BINARY} differs from what gcc ${GCC} compiles from its sources`)
}
