/**
 * What a program has to provide when it makes an object of a public type. The members of a type share one line, so
 * that a further one makes the line disappear. The type checker finds them, wherever they are inherited from.
 * @module
 */
import ts from 'typescript'
import { isHidden } from './declaration-outline.ts'
import type { PublicModule } from './modules.ts'
import type { Outline } from './outline.ts'

/** One line for each object type that the modules of a package export, or that their signatures lead to. */
export function requiredMembers(program: ts.Program, modules: readonly PublicModule[]): Outline {
  const checker = program.getTypeChecker()
  const names = new Map<ts.Symbol, string>()
  for (const { source } of modules) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(source)!)
    for (const one of module === undefined ? [] : checker.getExportsOfModule(module)) {
      const symbol = behindAlias(checker, one)
      if (!names.has(symbol)) names.set(symbol, one.name)
    }
  }

  const lines = new Set<string>()
  const visit = (node: ts.Node, path: string): void => {
    if (isOwnAffair(node)) return
    const members = membersAt(checker, node)
    if (members !== undefined) lines.add(`${path}: ${members.toSorted().join(', ') || 'nothing'}`)
    const named = symbolNamedBy(checker, node)
    if (named !== undefined && !names.has(named)) names.set(named, named.name)
    ts.forEachChild(node, (child) => visit(child, path + stepTo(child)))
  }
  // Types of other packages stand on their pages, unless this one exports names of them.
  const packages = new Set(
    [...names.keys()].flatMap(({ declarations = [] }) => declarations.map(packageOf)),
  )
  // Grows while it is read: types lead to further types.
  for (const [{ declarations = [] }, name] of names) {
    for (const node of declarations) {
      if (packages.has(packageOf(node))) visit(node, name)
    }
  }
  return { text: 'required members', below: [...lines].toSorted().map((text) => ({ text })) }
}

const packageOf = (node: ts.Node): string => node.getSourceFile().fileName.split('/src/')[0]!

const behindAlias = (checker: ts.TypeChecker, symbol: ts.Symbol): ts.Symbol =>
  symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol

/** Code and private members, which no program sees. */
function isOwnAffair(node: ts.Node): boolean {
  if (ts.isBlock(node) || (ts.isClassElement(node) && isHidden(node))) return true
  const { parent } = node
  if (parent === undefined) return false
  if (ts.isArrowFunction(parent)) return node === parent.body
  const isValue =
    ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent) || ts.isParameter(parent)
  return isValue && parent.type !== undefined && node === parent.initializer
}

const DECLARED_BY_NAME =
  ts.SymbolFlags.Interface |
  ts.SymbolFlags.TypeAlias |
  ts.SymbolFlags.Class |
  ts.SymbolFlags.Function |
  ts.SymbolFlags.BlockScopedVariable

function symbolNamedBy(checker: ts.TypeChecker, node: ts.Node): ts.Symbol | undefined {
  let name: ts.Node | undefined
  if (ts.isTypeReferenceNode(node)) name = node.typeName
  else if (ts.isExpressionWithTypeArguments(node)) name = node.expression
  else if (ts.isTypeQueryNode(node)) name = node.exprName
  else if (ts.isImportTypeNode(node)) name = node.qualifier
  const found = name && checker.getSymbolAtLocation(name)
  const symbol = found && behindAlias(checker, found)
  return symbol !== undefined && symbol.flags & DECLARED_BY_NAME ? symbol : undefined
}

/** Parameters go by their position, because programs do not name them. */
function stepTo(node: ts.Node): string {
  if (ts.isParameter(node)) return `(${node.parent.parameters.indexOf(node) + 1})`
  const isMember =
    ts.isTypeElement(node) || ts.isClassElement(node) || ts.isPropertyAssignment(node)
  if (isMember) return node.name === undefined ? '' : `.${node.name.getText()}`
  return ts.isFunctionLike(node.parent) && node === node.parent.type ? '()' : ''
}

/** Nothing where the node describes no object, or only names a type that has its own line. */
function membersAt(checker: ts.TypeChecker, node: ts.Node): readonly string[] | undefined {
  const isAbstract = ts.isClassDeclaration(node) && hasAbstractMark(node)
  if (!isAbstract && !ts.isInterfaceDeclaration(node) && !mayMakeObjectType(node)) return undefined
  const type = checker.getTypeAtLocation(node)
  const isList = () => checker.isArrayLikeType(checker.getApparentType(type))
  if (ts.isTypeNode(node) && (!isUnnamedObject(type) || isList())) return undefined
  return checker
    .getPropertiesOfType(type)
    .filter(({ flags, declarations = [] }) =>
      isAbstract ? declarations.some(hasAbstractMark) : !(flags & ts.SymbolFlags.Optional),
    )
    .map((member) => checker.symbolToString(member))
}

const hasAbstractMark = (node: ts.Declaration): boolean =>
  (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Abstract) !== 0

function mayMakeObjectType(node: ts.Node): boolean {
  if (!ts.isTypeNode(node)) return false
  // Only the package makes its constants, and the whole of a composed type tells about its parts.
  const { parent } = node
  if (ts.isVariableDeclaration(parent) || ts.isIntersectionTypeNode(parent)) return false
  if (ts.isTypeOperatorNode(parent) && parent.operator === ts.SyntaxKind.KeyOfKeyword) return false
  if (ts.isTypeReferenceNode(parent) && parent.typeName.getText() === 'Readonly') return false
  if (ts.isTypeReferenceNode(node)) return node.typeArguments !== undefined
  return (
    ts.isTypeLiteralNode(node) ||
    ts.isIntersectionTypeNode(node) ||
    ts.isMappedTypeNode(node) ||
    ts.isTypeQueryNode(node)
  )
}

function isUnnamedObject(type: ts.Type): boolean {
  if (type.isIntersection()) return type.types.every(({ flags }) => !(flags & PRIMITIVE))
  const flags = type.getSymbol()?.flags ?? 0
  const isLiteral = (flags & (ts.SymbolFlags.TypeLiteral | ts.SymbolFlags.ObjectLiteral)) !== 0
  return isLiteral && type.getCallSignatures().length === 0
}

const PRIMITIVE = ts.TypeFlags.StringLike | ts.TypeFlags.NumberLike | ts.TypeFlags.BigIntLike
