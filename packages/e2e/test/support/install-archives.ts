import { execFile } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { folderOf, ROOT } from '@bcos-ts/fixtures/packages'

const run = promisify(execFile)
const SCOPE = '@bcos-ts/'

/**
 * Packs built packages, such as `['cli']`, and those that they need, and unpacks them into `node_modules` of a folder.
 * Packages of others are links to those of this checkout, so no registry is needed. Returns the path of `node_modules`;
 * the command is `@bcos-ts/cli/bin/bcos-ts.js` there.
 */
export async function installArchives(
  folder: string,
  packages: readonly string[],
): Promise<string> {
  const [archives, modules] = [join(folder, 'archives'), join(folder, 'node_modules')]
  await run(process.execPath, [
    join(ROOT, 'scripts', 'release', 'pack.mjs'),
    archives,
    ...packages,
    '--no-build',
  ])
  for (const archive of readdirSync(archives)) {
    const [, name] = /^bcos-ts-(.+?)-\d+\.\d+\.\d+.*\.tgz$/.exec(archive) ?? []
    if (name === undefined) continue
    const target = join(modules, SCOPE, name)
    mkdirSync(target, { recursive: true })
    await run('tar', ['-xzf', join(archives, archive), '-C', target, '--strip-components=1'])
    const { dependencies = {} } = JSON.parse(readFileSync(join(target, 'package.json'), 'utf8'))
    for (const other of Object.keys(dependencies)) {
      const link = join(modules, other)
      const own = join(folderOf(name), 'node_modules', other)
      // The command also names the dependencies of others, which find them in the checkout.
      if (other.startsWith(SCOPE) || existsSync(link) || !existsSync(own)) continue
      mkdirSync(dirname(link), { recursive: true })
      symlinkSync(realpathSync(own), link, 'junction')
    }
  }
  return modules
}
