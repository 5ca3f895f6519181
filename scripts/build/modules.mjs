// Compiles each source file alone, which `isolatedDeclarations` allows. No type is checked here: `npm test` does that.
import { readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { isolatedDeclarationSync, transformSync } from 'oxc-transform'
import { pathBetween, sourcesIn, stemOf } from './outputs.mjs'

const OPTIONS = {
  target: 'es2025',
  sourcemap: true,
  typescript: { onlyRemoveTypeImports: true, rewriteImportExtensions: 'rewrite' },
}

/** An output and its map for each source. The map names the source, which the package ships too. */
function compileEach(folder, outputOf, compile) {
  return sourcesIn(folder).flatMap((path) => {
    const source = join(folder, 'src', path)
    const { code, map, errors } = compile(source, readFileSync(source, 'utf8'))
    if (errors.length > 0)
      throw new Error(errors.map((one) => one.codeframe ?? `${source}: ${one.message}`).join('\n'))
    const output = outputOf(stemOf(path))
    const file = basename(output)
    const origin = pathBetween(dirname(join(folder, 'dist', output)), source)
    const { names, mappings } = map
    return [
      [output, `${code}//# sourceMappingURL=${file}.map\n`],
      [`${output}.map`, JSON.stringify({ version: 3, file, sources: [origin], names, mappings })],
    ]
  })
}

export const declarationsOf = (folder) =>
  compileEach(
    folder,
    (stem) => `${stem}.d.ts`,
    (file, text) => isolatedDeclarationSync(file, text, { sourcemap: true }),
  )

/** One module for each source, with a prefix before its path. */
export const modulesOf = (folder, prefix = '') =>
  compileEach(
    folder,
    (stem) => `${prefix}${stem}.js`,
    (file, text) => transformSync(file, text, OPTIONS),
  )
