// Copies built packages into CommonJS, for loaders that cannot require an ES module, such as that of Jest. An entry
// asks for that with the condition `require`. Node.js and bundlers take `module-sync` and `module` there, so that they
// load each package once, however it is imported.
import { isAbsolute, join } from 'node:path'
import { folderOf } from '../package-folders.mjs'
import { manifestOf, rolldown, ROOT } from '../workspace.mjs'
import { NOTICES, noticesOf } from './notices.mjs'
import { pathBetween } from './outputs.mjs'

/** The packages of noble exist only as ES modules, so the copy contains what it uses of them. */
const INCLUDED = /^(?:[.#]|@noble\/)/

/** Each module keeps the address of its original, beside which it finds addons and the programs of threads. */
const keepAddresses = (folder) => ({
  name: 'keep-addresses',
  transform: {
    filter: { code: 'import.meta.url' },
    handler: (code, file) =>
      "import { pathToFileURL as addressOfOriginal } from 'node:url';" +
      code.replaceAll(
        'import.meta.url',
        `addressOfOriginal(__dirname + '/${pathBetween(folder, file)}').href`,
      ),
  },
})

/** All copies of a package lie in one folder, so a manifest that names another place would name no file. */
function stemOf(path) {
  const [, stem] = /^\.\/dist\/cjs\/([^/]+)\.cjs$/.exec(path) ?? []
  if (stem === undefined) throw new Error(`${path} must have the form ./dist/cjs/NAME.cjs`)
  return stem
}

/** The files for `folder` as pairs of path and text: code, declarations, and the licences of included code. */
export async function commonJsOf(name, folder) {
  const entries = Object.values(manifestOf(name).exports ?? {})
    .filter((entry) => entry.require !== undefined)
    .map((entry) => [stemOf(entry.require.default), join(folderOf(name), entry.default)])
  if (entries.length === 0) return []
  const { output } = await rolldown().build({
    cwd: ROOT,
    input: Object.fromEntries(entries),
    platform: 'node',
    tsconfig: false,
    external: (id) => !isAbsolute(id) && !INCLUDED.test(id),
    plugins: [keepAddresses(folder)],
    checks: { bundlerTimings: false },
    write: false,
    output: {
      format: 'cjs',
      strict: true,
      dynamicImportInCjs: false,
      comments: { jsdoc: false },
      entryFileNames: '[name].cjs',
      chunkFileNames: 'shared-[name].cjs',
    },
  })
  const notices = noticesOf(output.flatMap(({ moduleIds }) => moduleIds))
  return [
    ...output.map(({ fileName, code }) => [fileName, code]),
    ...entries.map(([stem, file]) => [
      `${stem}.d.cts`,
      `export * from '${pathBetween(folder, file)}'\n`,
    ]),
    ...(notices === '' ? [] : [[NOTICES, notices]]),
  ]
}
