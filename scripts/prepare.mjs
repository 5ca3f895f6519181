// Runs after an installation in this folder. In a checkout it makes `npx bcos-ts` work. In the temporary clone that npm makes
// for `npm install git+…` it builds the command, together with all that it needs.
import {
  chmodSync,
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { basename, join } from 'node:path'
import { folderOf } from './package-folders.mjs'
import { copyModulesOfCommand } from './release/archives.mjs'
import { ensureBuilt } from './workspace.mjs'

const ROOT = join(import.meta.dirname, '..')
const COMMAND = folderOf('cli')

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
  const modules = join(ROOT, '.modules')
  copyModulesOfCommand(modules)
  rmSync(join(COMMAND, 'node_modules'), { recursive: true })
  renameSync(modules, join(COMMAND, 'node_modules'))
  writeFileSync(done, '')
}

// pnpm runs this script as well when it installs the dependencies of the clone, and npm runs it twice.
const isInClone = basename(ROOT).startsWith('git-clone')
const isWithPnpm = process.env.npm_config_user_agent?.startsWith('pnpm') === true
if (!isInClone) linkCommand()
else if (!isWithPnpm) makeInstallable()
