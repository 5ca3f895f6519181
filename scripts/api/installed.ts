/**
 * Installs each package alone, in a project of its own. pnpm does this in one run, and lets a package see only what its
 * manifest names.
 * @module
 */
import { execFile } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import ts from 'typescript'
import { folderOf } from '../package-folders.mjs'
import { publicModules } from './modules.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const modules = publicModules()
const names = [...new Set(modules.map(({ packageName }) => packageName))]
const { packageManager } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'))

/** What a user installs to check types, to run the compliance suites and to draw random chain data. */
const TOOLS = Object.fromEntries(
  ['@types/node', 'vitest', 'fast-check'].map((name) => [
    name,
    JSON.parse(
      readFileSync(join(folderOf('testing'), 'node_modules', name, 'package.json'), 'utf8'),
    ).version,
  ]),
)

const STRICT: ts.CompilerOptions = {
  module: ts.ModuleKind.NodeNext,
  target: ts.ScriptTarget.ES2025,
  lib: ['lib.es2025.d.ts'],
  types: ['node'],
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: false,
  noEmit: true,
}

async function run(folder: string, command: string, args: readonly string[]): Promise<string> {
  // The variables of the package manager that runs the tests would change this one.
  const env = Object.entries(process.env).filter(([name]) => !/^(?:npm_|NODE_PATH)/.test(name))
  const options = { cwd: folder, env: Object.fromEntries(env) }
  const { stdout } = await promisify(execFile)(command, args, options).catch((error) => {
    throw new Error(`${error.message}${error.stdout}`)
  })
  return stdout
}

const programOf = (folder: string, name: string): string => join(folder, name, 'program.mjs')

/** `specifierOf` says where a package comes from. `settings` are those of pnpm. */
export async function installEachAlone(
  folder: string,
  specifierOf: (name: string) => string,
  settings: object,
): Promise<void> {
  const write = (path: string, value: object): void =>
    writeFileSync(join(folder, path), JSON.stringify(value))
  for (const name of names) {
    mkdirSync(join(folder, name), { recursive: true })
    write(`${name}/package.json`, { dependencies: { [`@bcos-ts/${name}`]: specifierOf(name) } })
    const imports = modules
      .filter(({ packageName }) => packageName === name)
      .map((entry, index) => `export * as entry${index} from '${entry.name}'\n`)
    writeFileSync(programOf(folder, name), imports.join(''))
  }
  write('package.json', { dependencies: TOOLS })
  write('pnpm-workspace.yaml', { packages: names, hoist: false, ignoreScripts: true, ...settings })
  await run(folder, 'npm', ['exec', '--yes', '--package', packageManager, '--', 'pnpm', 'install'])
}

/** Why entries do not load, one line for each package. */
export function loadFailures(folder: string): Promise<string> {
  const program = `for (const name of ${JSON.stringify(names)})
    await import(\`./\${name}/program.mjs\`).catch((error) => console.log(name, error.message))`
  return run(folder, process.execPath, ['--input-type=module', '-e', program])
}

/** The installed declarations, as a strict program sees them. */
function installedProgram(folder: string): ts.Program {
  const options = { ...STRICT, typeRoots: [join(folder, 'node_modules', '@types')] }
  const files = modules.map(({ name, packageName }) => {
    const from = programOf(folder, packageName)
    const { resolvedModule } = ts.resolveModuleName(
      name,
      from,
      options,
      ts.sys,
      undefined,
      undefined,
      ts.ModuleKind.ESNext,
    )
    if (resolvedModule?.extension !== ts.Extension.Dts) throw new Error(`${name} has no types`)
    return resolvedModule.resolvedFileName
  })
  return ts.createProgram(files, options)
}

/** The errors of the compiler, also in the declarations of dependencies. */
export function typeErrors(folder: string): readonly string[] {
  return ts.getPreEmitDiagnostics(installedProgram(folder)).map(({ file, messageText }) => {
    const path = file?.fileName.split('/node_modules/').at(-1)
    return `${path}: ${ts.flattenDiagnosticMessageText(messageText, ' ')}`
  })
}
