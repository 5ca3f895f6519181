/**
 * Writes the syntax of a function as a text that neither a formatter nor the compiler of TypeScript changes.
 * @module
 */
import { type AnyNode, parseExpressionAt } from 'acorn'

/** A variable and the members that follow it, such as `['LIMITS', 'first']`. */
export type Path = readonly [string, ...string[]]

/** The options of the parser. They are lenient, because the text of a function is read outside its file and its class. */
const OPTIONS = {
  ecmaVersion: 'latest',
  allowImportExportEverywhere: true,
  allowSuperOutsideMethod: true,
  checkPrivateFields: false,
} as const

/** The tree of a function, a class or a method; `undefined` for a function of the engine. */
export function treeOf(text: string): AnyNode | undefined {
  // The text of a method is an expression only inside an object.
  for (const expression of [`(${text})`, `{ ${text} }`]) {
    try {
      const tree = parseExpressionAt(expression, 0, OPTIONS)
      const [method] = tree.type === 'ObjectExpression' ? tree.properties : []
      return method?.type === 'Property' ? method.value : tree
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error
    }
  }
  return undefined
}

const isNode = (value: unknown): value is AnyNode =>
  typeof value === 'object' && value !== null && 'type' in value

export function* nodesOf(tree: AnyNode): Generator<AnyNode> {
  yield tree
  for (const child of Object.values(tree).flat()) if (isNode(child)) yield* nodesOf(child)
}

/** The variable that this node changes. */
export function assignedBy(node: AnyNode): string | undefined {
  const target = node.type === 'UpdateExpression' && node.argument
  const changed = node.type === 'AssignmentExpression' ? node.left : target
  return changed && changed.type === 'Identifier' ? changed.name : undefined
}

function pathOf(node: AnyNode): Path | undefined {
  if (node.type === 'Identifier') return [node.name]
  if (node.type !== 'MemberExpression' || node.computed || node.optional) return undefined
  const path = pathOf(node.object)
  return path && node.property.type === 'Identifier' ? [...path, node.property.name] : undefined
}

/** The members of a syntax node that do not count: positions, and choices of spelling. */
const IGNORED: ReadonlySet<string> = new Set(['start', 'end', 'shorthand', 'directive'])

/** The text of a tree. `describe` gives that of each variable. */
export function textOf(tree: unknown, describe: (path: Path) => string): string {
  const text = (one: unknown): string => textOf(one, describe)
  if (Array.isArray(tree))
    return `[${tree
      .filter((one) => one?.type !== 'EmptyStatement')
      .map(text)
      .join()}]`
  if (!isNode(tree)) return JSON.stringify(tree)
  const path = pathOf(tree)
  if (path !== undefined) return describe(path)
  if (tree.type === 'Literal') return literalOf(tree)
  if (tree.type === 'TemplateElement') return JSON.stringify(tree.value.raw)
  // A module of CommonJS calls an import as `(0, name)(…)`.
  if (tree.type === 'SequenceExpression' && tree.expressions[0]?.type === 'Literal')
    if (tree.expressions.length === 2) return text(tree.expressions[1])
  // Members that a later parser adds for new syntax are empty for old syntax.
  const members = Object.entries(tree)
    .filter(([name, value]) => !IGNORED.has(name) && value && value.length !== 0)
    .map(([name, value]) => `${name}:${isName(tree, name) ? nameOf(value) : text(value)}`)
  return `{${members.toSorted().join()}}`
}

function literalOf({ regex, value }: AnyNode & { type: 'Literal' }): string {
  if (regex !== undefined) return `/${regex.pattern}/${Array.from(regex.flags).toSorted().join('')}`
  return typeof value === 'bigint' ? `${value}n` : JSON.stringify(value)
}

/** Whether this member of a node names a property, and so no variable. */
const isName = (node: AnyNode, member: string): boolean =>
  (member === 'key' || member === 'property') && !('computed' in node && node.computed)

const nameOf = (key: AnyNode): string =>
  JSON.stringify(key.type === 'Literal' ? String(key.value) : Reflect.get(key, 'name'))
