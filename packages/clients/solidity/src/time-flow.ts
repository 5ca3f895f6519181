/**
 * Follows `block.timestamp` through variables, fields and internal functions, to find where it meets a value whose unit is
 * unknown. A time that is only stored, emitted, hashed, written as text or given to another contract meets none.
 * @module
 */
import { type Declarations, nodesIn, type SyntaxNode } from './syntax-tree.ts'

/** The code of one contract. */
export interface Tree {
  readonly byId: Declarations
  readonly parents: ReadonlyMap<SyntaxNode, SyntaxNode>
  readonly code: readonly SyntaxNode[]
}

/** The nodes that get the time next, or `meets` if it is calculated with. */
type Next = readonly (SyntaxNode | undefined)[] | 'meets'

const SAME_UNIT: ReadonlySet<unknown> = new Set('+ - < > <= >= += -='.split(' '))
/** The function of the relay's library `ChainRules` that accepts both units. */
const TO_MILLISECONDS = 'toMs'
const MINUTE_MS = 60_000

const typeOf = (node: SyntaxNode | undefined): string =>
  node?.typeDescriptions?.typeIdentifier ?? ''

const constantOf = (node: SyntaxNode | undefined): number =>
  Number(/^t_rational_(\d+)_by_1$/.exec(typeOf(node))?.[1])

/** Zero and whole minutes in milliseconds fit the time, and so does the limit of a type. */
const fitsMilliseconds = (node: SyntaxNode | undefined): boolean =>
  constantOf(node) % MINUTE_MS === 0 ||
  constantOf(node) >= 2 ** 32 - 1 ||
  node?.memberName === 'max'

const variablesIn = (node: SyntaxNode | undefined): readonly SyntaxNode[] =>
  nodesIn(node ?? {}).filter(({ nodeType }) => nodeType === 'VariableDeclaration')

/** The variable or the field that an assignment to `target` changes. */
const variableOf = (target: SyntaxNode | undefined, byId: Declarations): SyntaxNode | undefined =>
  target?.baseExpression === undefined
    ? byId.get(target?.referencedDeclaration)
    : variableOf(target.baseExpression, byId)

function functionOf(node: SyntaxNode | undefined, tree: Tree): SyntaxNode | undefined {
  if (node === undefined || node.nodeType === 'FunctionDefinition') return node
  return functionOf(tree.parents.get(node), tree)
}

/** An override is called through the declaration of its base, which has the same name. */
const callsOf = (definition: SyntaxNode | undefined, { byId, code }: Tree): readonly SyntaxNode[] =>
  code.filter(
    ({ kind, expression }) =>
      kind === 'functionCall' &&
      definition !== undefined &&
      byId.get(expression?.referencedDeclaration)?.name === definition.name,
  )

function afterOperation(node: SyntaxNode, operation: SyntaxNode): Next {
  const { operator, leftExpression, rightExpression } = operation
  const other = node === leftExpression ? rightExpression : leftExpression
  if (operator === '/') return constantOf(other) % 1000 === 0 ? [] : 'meets'
  if (!SAME_UNIT.has(operator)) return []
  return fitsMilliseconds(other) ? [operation] : 'meets'
}

/** Whether a call fills a struct, or runs code of this contract whose result is no text. */
const isFollowed = (call: SyntaxNode): boolean =>
  call.kind === 'structConstructorCall' ||
  (/^t_function_(?:internal|delegatecall)/.test(typeOf(call.expression)) &&
    !/^t_(?:string|bytes)/.test(typeOf(call)))

/** `node` is an argument of the call, or the value to which its function is bound. */
function afterCall(node: SyntaxNode, call: SyntaxNode, { byId }: Tree): Next {
  const { kind, expression = {}, arguments: given = [], names = [] } = call
  if (kind === 'typeConversion' || /^t_function_(?:un)?wrap/.test(typeOf(expression))) return [call]
  const callee = byId.get(expression.referencedDeclaration) ?? {}
  const at = given.indexOf(node)
  if (expression.memberName === 'push' && at >= 0) return [variableOf(expression.expression, byId)]
  if (!isFollowed(call) || callee.name === TO_MILLISECONDS) return []
  const takers = callee.members ?? variablesIn(callee.parameters)
  // A bound function has one more parameter than arguments, and the index -1 means that first one.
  return [
    takers.find(({ name }) => name === names[at]) ?? takers[at + takers.length - given.length],
  ]
}

function afterAssignment(
  node: SyntaxNode,
  { operator, leftHandSide }: SyntaxNode,
  tree: Tree,
): Next {
  if (SAME_UNIT.has(operator)) return 'meets'
  const targets = leftHandSide === node ? [] : (leftHandSide?.components ?? [leftHandSide])
  return targets.map((target) => variableOf(target ?? undefined, tree.byId))
}

function afterVariable(variable: SyntaxNode, tree: Tree): Next {
  const owner = functionOf(variable, tree)
  const isResult = variablesIn(owner?.returnParameters).includes(variable)
  const uses = tree.code.filter(
    ({ referencedDeclaration }) => referencedDeclaration === variable.id,
  )
  return isResult ? [...uses, ...callsOf(owner, tree)] : uses
}

type Rule = (node: SyntaxNode, parent: SyntaxNode, tree: Tree) => Next

/** Where the time goes from an expression, by the type of its parent. */
const RULES: Readonly<Record<string, Rule>> = {
  TupleExpression: (_, parent) => [parent],
  Conditional: (_, parent) => [parent],
  VariableDeclaration: (_, parent) => [parent],
  VariableDeclarationStatement: (_, parent) => variablesIn(parent),
  IndexAccess: (node, parent) => (parent.baseExpression === node ? [parent] : []),
  BinaryOperation: afterOperation,
  Assignment: afterAssignment,
  FunctionCall: afterCall,
  MemberAccess: (node, parent, tree) => {
    const call = tree.parents.get(parent)!
    return call.expression === parent ? afterCall(node, call, tree) : []
  },
  ModifierInvocation: (_, { modifierName }, { byId }) =>
    variablesIn(byId.get(modifierName?.referencedDeclaration)?.parameters),
  Return: (_, parent, tree) => callsOf(functionOf(parent, tree), tree),
}

function after(node: SyntaxNode, tree: Tree): Next {
  if (node.nodeType === 'VariableDeclaration') return afterVariable(node, tree)
  const parent = tree.parents.get(node)!
  return RULES[parent.nodeType ?? '']?.(node, parent, tree) ?? []
}

/** Whether the time that `read` gives is added to, compared with or divided by a value that may count seconds. */
export function isCalculatedWith(read: SyntaxNode, tree: Tree): boolean {
  // Assembly has no types to follow.
  if (read.nodeType !== 'Identifier' && read.nodeType !== 'MemberAccess') return true
  const holders = new Set([read])
  for (const node of holders) {
    const next = after(node, tree)
    if (next === 'meets') return true
    for (const one of next) if (one !== undefined) holders.add(one)
  }
  return false
}
