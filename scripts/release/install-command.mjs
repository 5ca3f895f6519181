// `node scripts/release/install-command.mjs PREFIX [--no-build]`: installs the command for the image, in the places of
// `npm install --global --prefix PREFIX`, and with the very files that the tests run with.
import { chmodSync, existsSync, mkdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { ensureBuilt, SCOPE } from '../workspace.mjs'
import { copyModulesOfCommand, packageToPack, writePackage } from './archives.mjs'

const COMMAND = join('lib', 'node_modules', SCOPE, 'cli')
const MAIN = join(COMMAND, 'bin', 'bcos-ts.js')

const { values, positionals } = parseArgs({
  options: { 'no-build': { type: 'boolean' } },
  allowPositionals: true,
})
const [prefix] = positionals
if (prefix === undefined || existsSync(join(prefix, COMMAND))) {
  console.error('Nothing was installed. Name a folder that does not have the command yet.')
  process.exit(2)
}

if (values['no-build'] !== true) ensureBuilt()
writePackage(packageToPack('cli', { hasLinks: false }), join(prefix, COMMAND))
// Keys in an HSM need koffi, which nobody can add to a running container.
copyModulesOfCommand(join(prefix, COMMAND, 'node_modules'), ['koffi'])
chmodSync(join(prefix, MAIN), 0o755)
mkdirSync(join(prefix, 'bin'), { recursive: true })
symlinkSync(join('..', MAIN), join(prefix, 'bin', 'bcos-ts'))
