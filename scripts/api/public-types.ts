import { dirname, resolve } from 'node:path'
import ts from 'typescript'
import { declarationOutline } from './declaration-outline.ts'
import { type PublicModule, publicModules } from './modules.ts'
import type { Outline } from './outline.ts'
import { requiredMembers } from './required-members.ts'
import { sourceProgram } from './source-program.ts'

/** Where a name is declared. A type and a value may have the same name. */
interface Found {
  readonly name: string
  readonly file: ts.SourceFile
  readonly declarations: readonly ts.Node[]
}

/** The entry files of all packages, with the program of their sources. Reading them takes seconds, so do it once. */
export interface PublicSources {
  readonly modules: readonly PublicModule[]
  readonly program: ts.Program
}

export function publicSources(root: string): PublicSources {
  const modules = publicModules(root)
  return { modules, program: sourceProgram(modules) }
}

/**
 * What each package exports, with the types that its signatures name without exporting them. Read from the sources
 * alone: every export says its type there.
 */
export function publicTypes({
  modules,
  program,
}: PublicSources): ReadonlyMap<string, readonly Outline[]> {
  const reader = new SourceReader(program, modules)
  const packages = new Map<string, readonly Outline[]>()
  for (const packageName of new Set(modules.map((one) => one.packageName))) {
    const own = modules.filter((one) => one.packageName === packageName)
    // First, because its type checker gives the nodes their parents.
    const required = requiredMembers(program, own)
    const imports = own.map(({ name, source }) => ({
      text: `import from '${name}'`,
      below: reader.outline(source),
    }))
    packages.set(packageName, [...imports, required])
  }
  return packages
}

class SourceReader {
  readonly #modules: ReadonlyMap<string, string>
  readonly #program: ts.Program
  readonly #declared = new Map<ts.SourceFile, ReadonlyMap<string, readonly ts.Node[]>>()
  readonly #exported = new Map<ts.SourceFile, ReadonlyMap<string, Found>>()

  constructor(program: ts.Program, modules: readonly PublicModule[]) {
    this.#program = program
    this.#modules = new Map(modules.map(({ name, source }) => [name, source]))
  }

  outline(entry: string): readonly Outline[] {
    const exported = this.#exports(this.#file(entry))
    const all = new Map([...exported].map(([name, found]) => [found, name]))
    const known = new Set([...all.keys()].flatMap(({ declarations }) => declarations))
    // Grows while it is read: types lead to further types.
    for (const [found] of all) {
      for (const further of this.#named(found)) {
        if (further.declarations.some((node) => known.has(node))) continue
        for (const node of further.declarations) known.add(node)
        all.set(further, further.name)
      }
    }
    return [...all]
      .flatMap(([found, name]) => {
        const head = exported.get(name) === found ? 'export ' : ''
        return found.declarations.flatMap((node) => {
          const outline = declarationOutline(name, node)
          return outline === undefined ? [] : { ...outline, text: `${head}${outline.text}` }
        })
      })
      .toSorted((a, b) => (a.text < b.text ? -1 : 1))
  }

  #file(path: string): ts.SourceFile {
    const file = this.#program.getSourceFile(path)
    if (file === undefined) throw new Error(`${path} is not a source file`)
    return file
  }

  /** The file behind the text of an import; nothing for packages of others. */
  #imported(from: ts.SourceFile, specifier: ts.Expression): ts.SourceFile | undefined {
    if (!ts.isStringLiteral(specifier)) return undefined
    const { text } = specifier
    const path = text.startsWith('.')
      ? resolve(dirname(from.fileName), text)
      : this.#modules.get(text)
    return path === undefined ? undefined : this.#file(path)
  }

  #exports(file: ts.SourceFile): ReadonlyMap<string, Found> {
    const known = this.#exported.get(file)
    if (known !== undefined) return known
    const exported = new Map<string, Found>()
    this.#exported.set(file, exported)
    for (const statement of file.statements) {
      if (ts.isExportDeclaration(statement)) {
        for (const [name, found] of this.#reExports(file, statement)) exported.set(name, found)
      } else if (isExported(statement)) {
        for (const { name } of declaredIn(statement)) {
          const text = name?.getText() ?? ''
          exported.set(text, this.#find(file, text)!)
        }
      }
    }
    return exported
  }

  #reExports(file: ts.SourceFile, { exportClause, moduleSpecifier }: ts.ExportDeclaration) {
    const source = moduleSpecifier === undefined ? file : this.#imported(file, moduleSpecifier)
    if (exportClause === undefined) return source === undefined ? [] : this.#exports(source)
    if (!ts.isNamedExports(exportClause)) return []
    return exportClause.elements.map(({ name, propertyName }): [string, Found] => {
      const original = (propertyName ?? name).text
      const found = source && this.#find(source, original)
      return [name.text, found ?? { name: original, file, declarations: [] }]
    })
  }

  /** Where a name that is used in a file is declared. */
  #find(file: ts.SourceFile, name: string): Found | undefined {
    let declared = this.#declared.get(file)
    if (declared === undefined) this.#declared.set(file, (declared = declarationsOf(file)))
    const declarations = declared.get(name)
    if (declarations !== undefined) return { name, file, declarations }
    for (const statement of file.statements) {
      if (ts.isExportDeclaration(statement)) {
        const found = new Map(this.#reExports(file, statement)).get(name)
        if (found !== undefined) return found
      }
      if (!ts.isImportDeclaration(statement)) continue
      const bindings = statement.importClause?.namedBindings
      if (bindings === undefined || !ts.isNamedImports(bindings)) continue
      const element = bindings.elements.find((one) => one.name.text === name)
      if (element === undefined) continue
      const source = this.#imported(file, statement.moduleSpecifier)
      return source && this.#find(source, (element.propertyName ?? element.name).text)
    }
    return undefined
  }

  /** Types of the same package that a declaration names, also where a file of the package only exports them again. */
  *#named({ file, declarations }: Found): Generator<Found> {
    const folder = packageOf(file)
    for (const name of new Set(declarations.flatMap((node) => [...typeNames(node)]))) {
      const found = this.#find(file, name)
      if (found === undefined) continue
      if (packageOf(found.file) === folder || isImportedByPath(file, name)) yield found
    }
  }
}

const packageOf = ({ fileName }: ts.SourceFile): string => fileName.split('/src/')[0]!

function isImportedByPath(file: ts.SourceFile, name: string): boolean {
  return file.statements
    .filter(ts.isImportDeclaration)
    .some(({ importClause, moduleSpecifier }) => {
      const bindings = importClause?.namedBindings
      if (bindings === undefined || !ts.isNamedImports(bindings)) return false
      const isPath = ts.isStringLiteral(moduleSpecifier) && moduleSpecifier.text.startsWith('.')
      return isPath && bindings.elements.some((one) => one.name.text === name)
    })
}

function isExported(statement: ts.Statement): boolean {
  const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : undefined
  return modifiers?.some((one) => one.kind === ts.SyntaxKind.ExportKeyword) ?? false
}

function declaredIn(statement: ts.Statement): readonly ts.NamedDeclaration[] {
  if (ts.isVariableStatement(statement)) return statement.declarationList.declarations
  return ts.isDeclarationStatement(statement) && statement.name ? [statement] : []
}

/** What a file declares at its top, by name: a type and a value may share one. */
function declarationsOf(file: ts.SourceFile): ReadonlyMap<string, readonly ts.Node[]> {
  const declared = new Map<string, ts.Node[]>()
  for (const node of file.statements.flatMap(declaredIn)) {
    const name = node.name?.getText() ?? ''
    const same = declared.get(name)
    if (same === undefined) declared.set(name, [node])
    else same.push(node)
  }
  return declared
}

/** Every type that a declaration names, without those inside functions. */
function* typeNames(node: ts.Node): Generator<string> {
  if (ts.isBlock(node)) return
  if (ts.isClassElement(node) && node.name && ts.isPrivateIdentifier(node.name)) return
  if (ts.isTypeReferenceNode(node) && ts.isIdentifier(node.typeName)) yield node.typeName.text
  if (ts.isExpressionWithTypeArguments(node)) yield node.expression.getText()
  const inner: ts.Node[] = []
  ts.forEachChild(node, (child) => void inner.push(child))
  for (const child of inner) yield* typeNames(child)
}
