// Runs after an installation in this folder. In a checkout it makes `npx bcos-ts` work. In the temporary clone that npm makes
// for `npm install git+…` it builds the command, together with all that it needs.
import {
  chmodSync,
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { copyPackage, ensureBuilt, neighboursOf, PACKAGES, pnpm, SCOPE } from './workspace.mjs'

const ROOT = join(import.meta.dirname, '..')
const COMMAND = join(PACKAGES, 'cli')

function linkCommand() {
  const folder = join(ROOT, 'node_modules', '.bin')
  const link = join(folder, 'bcos-ts')
  const main = join('..', '..', 'packages', 'cli', 'bin', 'bcos-ts.js')
  mkdirSync(folder, { recursive: true })
  rmSync(link, { force: true })
  if (process.platform === 'win32') {
    writeFileSync(`${link}.cmd`, `@node "%~dp0${main}" %*\r\n`)
  } else {
    chmodSync(join(COMMAND, 'bin', 'bcos-ts.js'), 0o755)
    symlinkSync(main, link)
  }
}

/** A folder without its links and without the notes of pnpm. */
function copyFiles(from, to) {
  cpSync(from, to, {
    recursive: true,
    filter: (file) => !lstatSync(file).isSymbolicLink() && !basename(file).startsWith('.'),
  })
}

/**
 * npm packs `files` of package.json next, and leaves out links. So the dependencies of the built command become real
 * folders beside it, in the versions of the lock file.
 */
function makeInstallable() {
  const done = join(COMMAND, 'node_modules', '.complete')
  if (existsSync(done)) return
  // npm sets it for clones, and pnpm would load the binaries of every platform.
  delete process.env.npm_config_force
  ensureBuilt()
  rmSync(join(ROOT, 'node_modules'), { recursive: true })
  const code = pnpm([
    '--filter',
    '@bcos-ts/cli...',
    '--config.node-linker=hoisted',
    'install',
    '--prod',
    '--frozen-lockfile',
  ])
  if (code !== 0) process.exit(code)
  const modules = join(ROOT, '.modules')
  copyFiles(join(ROOT, 'node_modules'), modules)
  for (const name of neighboursOf('cli')) {
    const [from, to] = [join(PACKAGES, name, 'node_modules'), join(modules, SCOPE, name)]
    copyPackage(name, to)
    if (existsSync(from)) copyFiles(from, join(to, 'node_modules'))
  }
  // Versions of the command that differ from those of other packages. Its code finds them first.
  const own = join(COMMAND, 'node_modules')
  if (existsSync(own)) copyFiles(own, join(COMMAND, 'dist', 'node_modules'))
  rmSync(own, { recursive: true, force: true })
  renameSync(modules, join(COMMAND, 'node_modules'))
  writeFileSync(done, '')
}

// pnpm runs this script as well when it installs the dependencies of the clone, and npm runs it twice.
const isInClone = basename(ROOT).startsWith('git-clone')
const isWithPnpm = process.env.npm_config_user_agent?.startsWith('pnpm') === true
if (!isInClone) linkCommand()
else if (!isWithPnpm) makeInstallable()
