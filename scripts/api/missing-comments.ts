import { relative } from 'node:path'
import ts from 'typescript'
import type { PublicSources } from './public-types.ts'

/** The exports of entry files without a doc comment, by the file that declares them. Paths start at `root`. */
export function missingComments(
  { modules, program }: PublicSources,
  root: string,
): ReadonlyMap<string, readonly string[]> {
  const checker = program.getTypeChecker()
  const missing = new Map<string, Set<string>>()
  for (const { source } of modules) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(source)!)
    for (const exported of module === undefined ? [] : checker.getExportsOfModule(module)) {
      const chain = aliasChain(checker, exported).filter(
        ({ declarations = [] }) => declarations.length > 0,
      )
      if (chain.some(({ declarations = [] }) => declarations.some(hasComment))) continue
      const { name, declarations = [] } = chain.at(-1)!
      const file = relative(root, declarations[0]!.getSourceFile().fileName)
      missing.set(file, (missing.get(file) ?? new Set<string>()).add(name))
    }
  }
  return new Map([...missing.keys()].toSorted().map((file) => [file, [...missing.get(file)!]]))
}

/** An export, the re-exports behind it, and the declaration. Any of them can have the comment. */
function aliasChain(checker: ts.TypeChecker, symbol: ts.Symbol): readonly ts.Symbol[] {
  const isAlias = (symbol.flags & ts.SymbolFlags.Alias) !== 0
  const next = isAlias ? checker.getImmediateAliasedSymbol(symbol) : undefined
  return next === undefined ? [symbol] : [symbol, ...aliasChain(checker, next)]
}

/** The comment of a file does not count for its first statement. */
function hasComment(node: ts.Node): boolean {
  const { text } = node.getSourceFile()
  const holders =
    ts.isVariableDeclaration(node) || ts.isExportSpecifier(node)
      ? [node, node.parent.parent]
      : [node]
  return holders
    .flatMap(({ pos }) => ts.getLeadingCommentRanges(text, pos) ?? [])
    .map(({ pos, end }) => text.slice(pos, end))
    .some((comment) => /^\/\*\*[^]*\w/.test(comment) && !comment.includes('@module'))
}
