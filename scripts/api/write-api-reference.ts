// `pnpm docs:api [FOLDER]`: writes the API reference of all entry files, by default into site/dist/api. Fails for a broken link.
import { join } from 'node:path'
import { Application } from 'typedoc'
import { publicModules } from './modules.ts'
import { isInternal } from './shown-names.ts'

const ROOT = join(import.meta.dirname, '..', '..')
const [folder = join(ROOT, 'site', 'dist', 'api')] = process.argv.slice(2)
const modules = publicModules().filter(({ name }) => !isInternal(name))

const app = await Application.bootstrap({
  name: 'bcos-ts',
  entryPoints: modules.map(({ source }) => source.replaceAll('\\', '/')),
  tsconfig: join(import.meta.dirname, 'tsconfig.typedoc.json'),
  readme: 'none',
  titleLink: process.env['BCOS_TS_SITE_BASE'] ?? '/',
  // The linter checks the types.
  skipErrorChecking: true,
  disableSources: true,
  excludeExternals: true,
  // A link to a member of an inline type is rewritten to the property that has the type, and works.
  validation: { invalidLink: true, notExported: false, rewrittenLink: false },
})
const entries = app.getEntryPoints() ?? []
for (const entry of entries) {
  // A page has the name that programs import.
  entry.displayName = modules.find(({ source }) => source === join(entry.sourceFile.fileName))!.name
}
const project = app.converter.convert(entries)
app.validate(project)
await app.generateDocs(project, folder)
process.exitCode = app.logger.hasErrors() || app.logger.hasWarnings() ? 1 : 0
