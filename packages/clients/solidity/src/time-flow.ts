/**
 * Follows `block.timestamp` through variables, fields and functions, to find where it is calculated with or compared. A time
 * that is only stored, returned, emitted, hashed or compared with 0 is right in any unit.
 * @module
 */
import { type Declarations, nodesIn, type SyntaxNode } from './syntax-tree.ts'

/** The code through which the time is followed. */
export interface Tree {
  readonly byId: Declarations
  readonly parents: ReadonlyMap<SyntaxNode, SyntaxNode>
  readonly code: readonly SyntaxNode[]
}

/** What an expression does with the time. */
interface Step {
  /** The expressions and variables that have the time next. */
  readonly holders?: readonly (SyntaxNode | undefined)[]
  /** The parameters that get the time as an argument. */
  readonly parameters?: readonly (SyntaxNode | undefined)[]
  /** Also set where the time goes to code that cannot be followed: assembly, and a function in a variable. */
  readonly isCalculation?: boolean
}

const COMPARISONS: ReadonlySet<unknown> = new Set('== != < > <= >='.split(' '))

const typeOf = (node: SyntaxNode | undefined): string =>
  node?.typeDescriptions?.typeIdentifier ?? ''

/** A tuple gives the time to all of its variables, but those of these types cannot have it. */
const canHoldTime = (node: SyntaxNode): boolean =>
  !/^t_(?:bool|address|string|contract|enum)/.test(typeOf(node))

const variablesIn = (node: SyntaxNode | null | undefined): readonly SyntaxNode[] =>
  nodesIn(node ?? {}).filter(({ nodeType }) => nodeType === 'VariableDeclaration')

/** The variable or the field that an assignment to `target` changes. */
const variableOf = (target: SyntaxNode | undefined, byId: Declarations): SyntaxNode | undefined =>
  target?.baseExpression === undefined
    ? byId.get(target?.referencedDeclaration)
    : variableOf(target.baseExpression, byId)

function enclosing(type: string, node: SyntaxNode | undefined, tree: Tree): SyntaxNode | undefined {
  if (node === undefined || node.nodeType === type) return node
  return enclosing(type, tree.parents.get(node), tree)
}

/** A declaration, with those of the same name that override it or that it overrides. */
function versionsOf(declaration: SyntaxNode, tree: Tree): readonly SyntaxNode[] {
  const contractOf = (node: SyntaxNode) => enclosing('ContractDefinition', node, tree)
  const home = contractOf(declaration)
  if (home !== tree.parents.get(declaration) || !declaration.name) return [declaration]
  const family = tree.code
    .map(({ linearizedBaseContracts = [] }) => linearizedBaseContracts)
    .filter((bases) => bases.includes(home?.id ?? -1))
  const members = [...new Set(family.flat())].flatMap((id) => tree.byId.get(id)?.nodes ?? [])
  return [declaration, ...members.filter(({ name }) => name === declaration.name)]
}

function usesOf(declaration: SyntaxNode | undefined, tree: Tree): readonly SyntaxNode[] {
  const ids = new Set(declaration && versionsOf(declaration, tree).map(({ id }) => id))
  return tree.code.filter((node) => ids.has(node.referencedDeclaration ?? node.declaration ?? -1))
}

/** The lists of variables that get the arguments of a struct, a function, a modifier or a contract. */
function takersOf(callee: SyntaxNode, tree: Tree): readonly (readonly SyntaxNode[])[] {
  if (callee.nodeType === 'StructDefinition') return [callee.members ?? []]
  const definitions =
    callee.nodeType === 'ContractDefinition'
      ? (callee.nodes ?? []).filter((one) => one.kind === 'constructor' || one.isConstructor)
      : versionsOf(callee, tree)
  return definitions.map(({ parameters }) => variablesIn(parameters))
}

/** `node` is an argument of the call, or the value to which its function is bound. */
function passed(
  node: SyntaxNode,
  call: SyntaxNode,
  name: SyntaxNode | undefined,
  tree: Tree,
): Step {
  const callee = tree.byId.get((name?.typeName ?? name)?.referencedDeclaration) ?? {}
  const [given, names] = [call.arguments ?? [], call.names ?? []]
  const at = given.indexOf(node)
  // A bound function has one more parameter than arguments, and the index -1 means that first one.
  const takers = takersOf(callee, tree).map(
    (all) => all.find((one) => one.name === names[at]) ?? all[at + all.length - given.length],
  )
  return call.kind === 'structConstructorCall' ? { holders: takers } : { parameters: takers }
}

function afterCall(node: SyntaxNode, call: SyntaxNode, tree: Tree): Step {
  const { kind, expression = {} } = call
  const type = typeOf(expression)
  if (node === expression || kind === 'typeConversion' || /^t_function_(?:un)?wrap/.test(type))
    return { holders: [call] }
  if (type.startsWith('t_function_arraypush'))
    return { holders: [variableOf(expression.expression, tree.byId)] }
  const name = expression.nodeType === 'FunctionCallOptions' ? expression.expression : expression
  const isPointer =
    type.startsWith('t_function_internal') &&
    tree.byId.get(name?.referencedDeclaration)?.nodeType !== 'FunctionDefinition'
  if (isPointer || /^t_function_(?:add|mul)mod/.test(type)) return { isCalculation: true }
  return passed(node, call, name, tree)
}

function afterOperation(node: SyntaxNode, operation: SyntaxNode): Step {
  const { operator, leftExpression, rightExpression } = operation
  const other = node === leftExpression ? rightExpression : leftExpression
  if (COMPARISONS.has(operator)) return { isCalculation: typeOf(other) !== 't_rational_0_by_1' }
  return { isCalculation: true, holders: operator === '+' || operator === '-' ? [operation] : [] }
}

function afterAssignment(node: SyntaxNode, assignment: SyntaxNode, { byId }: Tree): Step {
  const { operator, leftHandSide } = assignment
  const targets = leftHandSide === node ? [] : (leftHandSide?.components ?? [leftHandSide])
  const variables = targets.map((target) => variableOf(target ?? undefined, byId))
  return { holders: [assignment, ...variables], isCalculation: operator !== '=' }
}

/** The variables to which a storage pointer to an array or a mapping can point: all of its type. */
function targetsOf(variable: SyntaxNode, { code }: Tree): readonly SyntaxNode[] {
  if (variable.storageLocation !== 'storage') return []
  const type = typeOf(variable).replace(/_ptr$/, '')
  return code.filter((one) => one.nodeType === 'VariableDeclaration' && typeOf(one) === type)
}

function afterVariable(variable: SyntaxNode, tree: Tree): Step {
  const owner = enclosing('FunctionDefinition', variable, tree)
  const isResult = variablesIn(owner?.returnParameters).includes(variable)
  const uses = [variable, isResult ? owner : undefined].flatMap((one) => usesOf(one, tree))
  return { holders: [...uses, ...targetsOf(variable, tree)] }
}

type Rule = (node: SyntaxNode, parent: SyntaxNode, tree: Tree) => Step

const toParent: Rule = (_, parent) => ({ holders: [parent] })

/** Where the time goes from an expression, by the type of its parent. The name of a function stands for its result. */
const RULES: Readonly<Record<string, Rule>> = {
  TupleExpression: toParent,
  Conditional: toParent,
  VariableDeclaration: toParent,
  FunctionCallOptions: toParent,
  VariableDeclarationStatement: (_, parent) => ({ holders: variablesIn(parent) }),
  TryStatement: (_, { clauses }) => ({ holders: variablesIn(clauses?.[0]?.parameters) }),
  IndexAccess: (node, parent) => ({ holders: parent.baseExpression === node ? [parent] : [] }),
  UnaryOperation: (_, { operator }) => ({ isCalculation: operator !== 'delete' }),
  BinaryOperation: afterOperation,
  Assignment: afterAssignment,
  FunctionCall: afterCall,
  MemberAccess: (node, parent, tree) => {
    const call = tree.parents.get(parent)!
    const isBound = call.expression === parent && tree.byId.has(parent.referencedDeclaration)
    return isBound && call.nodeType === 'FunctionCall' ? afterCall(node, call, tree) : {}
  },
  ModifierInvocation: (node, parent, tree) => passed(node, parent, parent.modifierName, tree),
  InheritanceSpecifier: (node, parent, tree) => passed(node, parent, parent.baseName, tree),
  Return: (_, parent, tree) => ({
    holders: usesOf(enclosing('FunctionDefinition', parent, tree), tree),
  }),
}

function after(node: SyntaxNode, tree: Tree): Step {
  if (node.nodeType === 'VariableDeclaration') return afterVariable(node, tree)
  if (enclosing('InlineAssembly', node, tree) !== undefined) return { isCalculation: true }
  const parent = tree.parents.get(node)!
  return RULES[parent.nodeType ?? '']?.(node, parent, tree) ?? {}
}

/**
 * Finds an expression whose time is calculated with or compared, there or in a function to which it is passed. An exempt
 * expression may do both, but the time that it stores or returns is followed further.
 */
export function calculatedTime(
  reads: readonly SyntaxNode[],
  tree: Tree,
  isExempt: (node: SyntaxNode) => boolean,
): SyntaxNode | undefined {
  // Each holder of the time, with the argument through which it has got it.
  const all = new Map<SyntaxNode, SyntaxNode | undefined>(reads.map((read) => [read, undefined]))
  const add = (nodes: Step['holders'] = [], argument?: SyntaxNode): void => {
    for (const one of nodes)
      if (one !== undefined && !all.has(one) && canHoldTime(one)) all.set(one, argument)
  }
  for (const [node, argument] of all) {
    const { holders, parameters, isCalculation = false } = after(node, tree)
    add(holders, argument)
    if (isExempt(node)) continue
    if (isCalculation) return argument ?? node
    add(parameters, argument ?? node)
  }
  return undefined
}
