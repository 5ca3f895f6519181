/**
 * Which types the results of public functions have. A program with `declaration` can export a result only if the name of
 * its type is exported by an entry that the program loads (TS2883, TS4023).
 * @module
 */
import ts from 'typescript'
import type { PublicSources } from './public-types.ts'
import { allExports, isInternal } from './shown-names.ts'

/** A type that a program can get from an entry. */
export interface ResultType {
  readonly entry: string
  readonly name: string
  /** The shortest way to it, such as `Client().getBlockByNumber()`. */
  readonly way: string
}

const HIDDEN = ts.ModifierFlags.Private | ts.ModifierFlags.Protected
const NAMED = ts.SymbolFlags.Interface | ts.SymbolFlags.Class | ts.SymbolFlags.Enum

const hasModifier = ({ declarations = [] }: ts.Symbol, flags: number): boolean =>
  declarations.some((one) => (ts.getCombinedModifierFlags(one) & flags) !== 0)

/** The compiler writes out an alias that its own file does not export. */
const needsName = (symbol: ts.Symbol): boolean =>
  (symbol.flags & NAMED) !== 0 ||
  ((symbol.flags & ts.SymbolFlags.TypeAlias) !== 0 && hasModifier(symbol, ts.ModifierFlags.Export))

const isReference = (type: ts.Type): type is ts.TypeReference =>
  'objectFlags' in type && (Number(type.objectFlags) & ts.ObjectFlags.Reference) !== 0

const isOurs = (program: ts.Program, { declarations = [] }: ts.Symbol): boolean =>
  declarations.some((one) => !program.isSourceFileDefaultLibrary(one.getSourceFile()))

/** The parts of a type, and what its calls and properties give. */
function* stepsFrom(program: ts.Program, type: ts.Type): Generator<readonly [ts.Type, string]> {
  const checker = program.getTypeChecker()
  for (const next of type.aliasTypeArguments ?? []) yield [next, '']
  if (type.isUnionOrIntersection()) for (const next of type.types) yield [next, '']
  if ((type.flags & ts.TypeFlags.Object) === 0) return
  // Follow the declaration of a generic type, because its instances can be endless.
  if (isReference(type) && type.target !== type) {
    for (const next of [type.target, ...checker.getTypeArguments(type)]) yield [next, '']
    return
  }
  for (const index of checker.getIndexInfosOfType(type)) yield [index.type, '[]']
  for (const signature of [...type.getCallSignatures(), ...type.getConstructSignatures()])
    yield [signature.getReturnType(), '()']
  for (const member of type.getProperties())
    if (isOurs(program, member) && !hasModifier(member, HIDDEN))
      yield [checker.getTypeOfSymbol(member), `.${member.name}`]
}

/** A file, and all that its declarations import. */
function loadedWith(program: ts.Program, path: string): ReadonlySet<string> {
  const checker = program.getTypeChecker()
  const files = new Set([program.getSourceFile(path)!])
  for (const { statements } of files)
    for (const one of statements) {
      const from =
        (ts.isImportDeclaration(one) || ts.isExportDeclaration(one)) && one.moduleSpecifier
      const file = from ? checker.getSymbolAtLocation(from)?.valueDeclaration : undefined
      if (file !== undefined) files.add(file.getSourceFile())
    }
  return new Set(Array.from(files, ({ fileName }) => fileName))
}

/** The types to which the values of a public entry lead, and which a program that imports only that entry cannot name. */
export function unnamedResultTypes(
  sources: PublicSources,
  packages: ReadonlySet<string>,
): readonly ResultType[] {
  const { modules, program } = sources
  const checker = program.getTypeChecker()
  const exported = Map.groupBy(allExports(sources), ({ entry }) => entry)
  return modules
    .filter(({ name, packageName }) => packages.has(packageName) && !isInternal(name))
    .flatMap(({ name: entry, source }) => {
      const loaded = loadedWith(program, source)
      const known = new Set(
        modules
          .flatMap((one) => (loaded.has(one.source) && exported.get(one.name)) || [])
          .map(({ symbol }) => symbol),
      )
      const ways = new Map<ts.Type, string>()
      for (const { name, symbol } of exported.get(entry) ?? [])
        if ((symbol.flags & ts.SymbolFlags.Value) !== 0)
          ways.getOrInsert(checker.getTypeOfSymbol(symbol), name)
      const unnamed = new Map<ts.Symbol, ResultType>()
      for (const [type, way] of ways) {
        const symbol = type.aliasSymbol ?? type.getSymbol()
        if (symbol && isOurs(program, symbol) && needsName(symbol) && !known.has(symbol))
          unnamed.getOrInsert(symbol, { entry, name: symbol.name, way })
        for (const [next, step] of stepsFrom(program, type)) ways.getOrInsert(next, way + step)
      }
      return unnamed.values().toArray()
    })
}
