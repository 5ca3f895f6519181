/**
 * Which exports the manual promises: those that it shows, the types that their declarations name, and the base classes of errors.
 * @module
 */
import ts from 'typescript'
import type { PublicSources } from './public-types.ts'

/** One name of one entry. */
export interface Export {
  readonly entry: string
  readonly name: string
  /** The declaration behind all re-exports. */
  readonly symbol: ts.Symbol
}

/** Such an entry is for sibling packages. */
export const isInternal = (entry: string): boolean => entry.split('/')[2] === 'internal'

const declared = (checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol =>
  (symbol.flags & ts.SymbolFlags.Alias) === 0 ? symbol : checker.getAliasedSymbol(symbol)

/** The exports of all entries that are not internal. */
export const publicExports = (sources: PublicSources): readonly Export[] =>
  allExports(sources).filter(({ entry }) => !isInternal(entry))

export function allExports({ modules, program }: PublicSources): readonly Export[] {
  const checker = program.getTypeChecker()
  return modules.flatMap(({ name: entry, source }) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(source)!)
    return (module === undefined ? [] : checker.getExportsOfModule(module)).map((symbol) => ({
      entry,
      name: symbol.name,
      symbol: declared(checker, symbol),
    }))
  })
}

/** What the declaration of a symbol names, apart from the types of the language. */
function namedBy(program: ts.Program, { declarations = [] }: ts.Symbol): ts.Symbol[] {
  const checker = program.getTypeChecker()
  const named: ts.Symbol[] = []
  const visit = (node: ts.Node): void => {
    const symbol = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined
    if (symbol !== undefined) named.push(declared(checker, symbol))
    ts.forEachChild(node, visit)
  }
  for (const one of declarations)
    if (!program.isSourceFileDefaultLibrary(one.getSourceFile())) visit(one)
  return named
}

/** The public exports that no shown name leads to. */
export function unshownExports(
  sources: PublicSources,
  words: ReadonlySet<string>,
): readonly Export[] {
  const all = publicExports(sources)
  const shown = all.filter(({ name }) => words.has(name) || name.endsWith('Error'))
  const needed = new Set(shown.map(({ symbol }) => symbol))
  for (const symbol of needed) for (const next of namedBy(sources.program, symbol)) needed.add(next)
  return all.filter(({ symbol }) => !needed.has(symbol))
}
