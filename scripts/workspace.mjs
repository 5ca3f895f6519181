// Brings a checkout into a state in which it runs, and says what it does on the way.
import { spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { createRequire } from 'node:module'
import { dirname, isAbsolute, join } from 'node:path'
import { folderOf, PACKAGE_NAMES } from './package-folders.mjs'

export const ROOT = join(import.meta.dirname, '..')
/** Of the packages of this repository. */
export const SCOPE = '@bcos-ts/'
/** How an exclusion in `files` of a package.json starts. */
const ANY = '!**/*'
const STAMP = join(ROOT, 'node_modules', '.bcos-ts-installed')

/** The tools send no usage data and print no notices about it or about newer versions of themselves. */
const QUIET = {
  DO_NOT_TRACK: '1',
  TURBO_TELEMETRY_DISABLED: '1',
  TURBO_NO_UPDATE_NOTIFIER: '1',
  NO_UPDATE_NOTIFIER: '1',
  npm_config_update_notifier: 'false',
}

/** On Windows, npm and the commands of packages are `.cmd` files, which only a shell can start. */
function spawnCommand(command, args, options) {
  if (process.platform !== 'win32' || isAbsolute(command)) return spawnSync(command, args, options)
  // A backslash before a quote would escape it.
  const quoted = args.map(
    (arg) => `"${arg.replaceAll(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`,
  )
  return spawnSync([command, ...quoted].join(' '), [], { ...options, shell: true })
}

/** Runs a command with our terminal; its exit code. The variables in `env` are added to ours. */
export function run(command, args, options = {}) {
  const env = { ...process.env, ...QUIET, ...options.env }
  const { status, error } = spawnCommand(command, args, {
    cwd: ROOT,
    stdio: 'inherit',
    ...options,
    env,
  })
  if (error !== undefined) {
    console.error(`cannot run ${command}: ${error.message}`)
    return 1
  }
  return status ?? 1
}

/** pnpm in the version that package.json names, whether or not the machine has it. */
export function pnpm(args, options) {
  const { packageManager } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))
  const found = spawnCommand('pnpm', ['--version'], { cwd: ROOT, encoding: 'utf8' })
  if (found.status === 0 && `pnpm@${found.stdout.trim()}` === packageManager)
    return run('pnpm', args, options)
  return run('npm', ['exec', '--yes', '--package', packageManager, '--', 'pnpm', ...args], options)
}

function must(code, what) {
  if (code === 0) return
  console.error(`${what} failed with exit code ${code}; the lines above say why`)
  process.exit(code)
}

/** Installs the dependencies, unless the lock file is the same as at the last installation. */
export function installIfChanged() {
  const lock = createHash('sha256')
    .update(readFileSync(join(ROOT, 'pnpm-lock.yaml')))
    .digest('hex')
  if (existsSync(STAMP) && readFileSync(STAMP, 'utf8') === lock) return
  console.log('Installing packages (about half a minute, the first time) …')
  must(pnpm(['install', '--frozen-lockfile']), 'the installation')
  writeFileSync(STAMP, lock)
}

/** Installs and builds. That takes a moment when nothing has changed. */
export function ensureBuilt() {
  installIfChanged()
  console.log('Building the packages and the web console (about ten seconds, the first time) …')
  must(run(process.execPath, ['scripts/build/build-code.mjs']), 'the build')
}

/** The bundler. It exists only after the installation. */
export const rolldown = () => createRequire(join(ROOT, 'tools', 'package.json'))('rolldown')

/** The package.json of a package, by the name of its folder. */
export function manifestOf(name) {
  return JSON.parse(readFileSync(join(folderOf(name), 'package.json'), 'utf8'))
}

/** The names of the packages that users can install. */
export function publicPackages() {
  return PACKAGE_NAMES.filter((name) => manifestOf(name).private !== true)
}

/**
 * What a package ships, as paths in its folder. An entry of `files` is a file or folder, or excludes names with a suffix.
 * Throws when a file or folder is missing.
 */
function filesOf(name) {
  const { files } = manifestOf(name)
  const excluded = files.filter((one) => one.startsWith(ANY)).map((one) => one.slice(ANY.length))
  const below = (path) =>
    statSync(join(folderOf(name), path)).isDirectory()
      ? readdirSync(join(folderOf(name), path)).flatMap((child) => below(`${path}/${child}`))
      : [path]
  return ['package.json', 'README.md', ...files.filter((one) => !one.startsWith(ANY))]
    .flatMap(below)
    .filter((path) => !excluded.some((suffix) => path.endsWith(suffix)))
}

/** Copies what a package ships into a folder, with the licence. */
export function copyPackage(name, folder) {
  for (const path of filesOf(name)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true })
    copyFileSync(join(folderOf(name), path), join(folder, path))
  }
  copyFileSync(join(ROOT, 'LICENSE'), join(folder, 'LICENSE'))
}

/** The packages of this repository that one needs at run time, its own needs and those of its needs. */
export function neighboursOf(name, found = new Set()) {
  for (const dependency of Object.keys(manifestOf(name).dependencies ?? {})) {
    const neighbour = dependency.slice(SCOPE.length)
    if (!dependency.startsWith(SCOPE) || found.has(neighbour)) continue
    found.add(neighbour)
    neighboursOf(neighbour, found)
  }
  return found
}
