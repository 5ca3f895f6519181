/**
 * Finds contracts that expect `block.timestamp` in seconds, as Solidity's time units do.
 * @module
 */
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { hasComment, wordsOf } from './scan.ts'

/** The text of the comment by which a file declares that it handles milliseconds. */
const MARKER = 'block.timestamp counts milliseconds'
const TIME_UNITS: ReadonlySet<unknown> = new Set(
  'seconds minutes hours days weeks years'.split(' '),
)

/** The members of a syntax tree that all included compilers write. */
export interface SyntaxNode {
  readonly nodeType?: string
  readonly id?: number
  /** `START:LENGTH:FILE`, in bytes. */
  readonly src?: string
  readonly name?: string
  readonly nodes?: readonly SyntaxNode[]
  readonly scope?: number
  readonly contractKind?: string
  readonly linearizedBaseContracts?: readonly number[]
  readonly referencedDeclaration?: number
  /** What inline assembly refers to. */
  readonly declaration?: number
  /** The function of a user-defined operator. */
  readonly function?: number
  readonly typeName?: SyntaxNode
  readonly typeDescriptions?: { readonly typeIdentifier?: string }
  readonly expression?: SyntaxNode
  readonly memberName?: string
  readonly arguments?: readonly SyntaxNode[]
  readonly functionName?: SyntaxNode
  /** Inline assembly before Solidity 0.6. */
  readonly operations?: string
  readonly value?: string
  readonly subdenomination?: string
  /** Of a call: `typeConversion`, `structConstructorCall` or `functionCall`. */
  readonly kind?: string
  readonly operator?: string
  readonly leftHandSide?: SyntaxNode
  readonly rightExpression?: SyntaxNode
  readonly stateVariable?: boolean
}

/** A source as the compiler has read it. */
export interface ParsedSource {
  readonly text: string
  readonly ast: SyntaxNode
}

/** Whether the syntax trees are needed, which take time to write. */
export const mayReadTime = (source: string): boolean =>
  wordsOf(source).some((word) => word === 'timestamp' || word === 'now')

/** Whether a file declares that it handles milliseconds. */
export const countsMilliseconds = (source: string): boolean => hasComment(source, MARKER)

const childrenOf = (node: SyntaxNode): readonly SyntaxNode[] =>
  Object.values(node).filter((child) => typeof child === 'object' && child !== null)

function nodesIn(root: SyntaxNode): readonly SyntaxNode[] {
  const nodes = [root]
  for (const node of nodes) for (const child of childrenOf(node)) nodes.push(child)
  return nodes
}

/**
 * Returns a function that gives the place of a time unit, such as `1 hours in Lock.sol:7`, if the code of a contract
 * has one and reads `block.timestamp`. Seconds can also arrive as an argument, so any other calculation with the time has
 * its place too. The marker exempts the contracts of its file, and what that file reads.
 */
export function timeUnitFinder(
  sources: ReadonlyMap<string, ParsedSource>,
): (unit: string, contract: string) => string | undefined {
  const marked = new Set(
    sources.keys().filter((unit) => countsMilliseconds(sources.get(unit)!.text)),
  )
  const unitOf = new Map<SyntaxNode, string>()
  const byId = new Map<number | undefined, SyntaxNode>()
  const parents = new Map<SyntaxNode, SyntaxNode>()
  for (const [unit, { ast }] of sources)
    for (const node of nodesIn(ast)) {
      unitOf.set(node, unit)
      // A list is no node of the language, so its items get its parent.
      const parent = Array.isArray(node) ? parents.get(node)! : node
      for (const child of childrenOf(node)) parents.set(child, parent)
      if (node.nodeType !== undefined && node.id !== undefined) byId.set(node.id, node)
    }
  const placeOf = (node: SyntaxNode): string => {
    const unit = unitOf.get(node)!
    const before = utf8(sources.get(unit)!.text).subarray(0, parseInt(node.src ?? '', 10))
    return `${unit}:${fromUtf8(before).split('\n').length}`
  }
  return (unit, name) => {
    const contract = sources.get(unit)?.ast.nodes?.find((node) => node.name === name)
    if (contract === undefined || marked.has(unit)) return undefined
    const code = codeOf(contract, byId)
    const reads = code.filter((node) => readsTime(node, byId) && !marked.has(unitOf.get(node)!))
    if (reads.length === 0) return undefined
    const literal = code.find(({ subdenomination }) => TIME_UNITS.has(subdenomination))
    if (literal !== undefined)
      return `${literal.value} ${literal.subdenomination} in ${placeOf(literal)}`
    const used = reads.find((node) => !isOnlyRecorded(node, { byId, parents, code }))
    return used && `an operand of block.timestamp in ${placeOf(used)} probably`
  }
}

type Declarations = ReadonlyMap<number | undefined, SyntaxNode>

/** The nodes of a contract and its bases, and of the contracts, constants and functions that those bring in. */
function codeOf(contract: SyntaxNode, byId: Declarations): readonly SyntaxNode[] {
  const code: SyntaxNode[] = []
  const parts = new Set([contract])
  for (const part of parts)
    for (const node of nodesIn(part)) {
      code.push(node)
      const used = byId.get(node.referencedDeclaration ?? node.declaration ?? node.function)
      if (used !== undefined && isBroughtIn(used, byId)) parts.add(used)
      const ids = [...(node.linearizedBaseContracts ?? []), createdBy(node)]
      for (const whole of ids.flatMap((id) => byId.get(id) ?? [])) parts.add(whole)
    }
  return code
}

/** False for a mere type, and for a function of another contract, which runs in that contract. */
function isBroughtIn({ nodeType, scope }: SyntaxNode, byId: Declarations): boolean {
  if (nodeType === 'VariableDeclaration' || nodeType === 'ModifierDefinition') return true
  return nodeType === 'FunctionDefinition' && byId.get(scope)?.contractKind !== 'contract'
}

/** The contract of `new Child` or of `type(Child).creationCode`. */
function createdBy({ nodeType, typeName, memberName, expression }: SyntaxNode): number | undefined {
  if (nodeType === 'NewExpression') return typeName?.referencedDeclaration
  const isCode = memberName === 'creationCode' || memberName === 'runtimeCode'
  return isCode ? expression?.arguments?.[0]?.referencedDeclaration : undefined
}

function readsTime(node: SyntaxNode, byId: Declarations): boolean {
  const { nodeType, name, memberName, expression, functionName, operations = '' } = node
  if (memberName === 'timestamp')
    return expression?.typeDescriptions?.typeIdentifier === 't_magic_block'
  if (nodeType === 'Identifier') return name === 'now' && !byId.has(node.referencedDeclaration)
  return functionName?.name === 'timestamp' || wordsOf(operations).includes('timestamp')
}

interface Tree {
  readonly byId: Declarations
  readonly parents: ReadonlyMap<SyntaxNode, SyntaxNode>
  readonly code: readonly SyntaxNode[]
}

/** The function of the relay's library `ChainRules` that accepts both units. */
const TO_MILLISECONDS = 'toMs'
/** Calls that only keep their arguments: events, `push`, and the encodings and hashes of the language. */
const RECORDING_CALL = /^t_function_(?:event|error|arraypush|abiencode|keccak256|sha3|sha256)/

const isRecordingCall = ({ kind, expression }: SyntaxNode): boolean =>
  kind === 'structConstructorCall' ||
  expression?.name === TO_MILLISECONDS ||
  RECORDING_CALL.test(expression?.typeDescriptions?.typeIdentifier ?? '')

function isStoring({ operator, leftHandSide: target }: SyntaxNode, byId: Declarations): boolean {
  const variable = byId.get(target?.referencedDeclaration)
  return operator === '=' && (target?.nodeType !== 'Identifier' || variable?.stateVariable === true)
}

/** Whether the contract itself calls the function that contains `node`. */
function isCalledInside(node: SyntaxNode, tree: Tree): boolean {
  const { byId, parents, code } = tree
  if (node.nodeType !== 'FunctionDefinition')
    return !parents.has(node) || isCalledInside(parents.get(node)!, tree)
  // An override is called through the declaration of its base, which has the same name.
  return code.some((one) => byId.get(one.referencedDeclaration)?.name === node.name)
}

/** Whether the time in `node` is stored, emitted, hashed, returned to a client or divided, so that it meets no other unit. */
function isOnlyRecorded(node: SyntaxNode, tree: Tree): boolean {
  const parent = tree.parents.get(node)!
  if (parent.kind === 'typeConversion') return isOnlyRecorded(parent, tree)
  switch (parent.nodeType) {
    case 'TupleExpression':
      return isOnlyRecorded(parent, tree)
    case 'FunctionCall':
      return isRecordingCall(parent)
    case 'BinaryOperation':
      return parent.operator === '/' && parent.rightExpression?.value === '1000'
    case 'VariableDeclaration':
      return true
    case 'Assignment':
      return isStoring(parent, tree.byId)
    case 'VariableDeclarationStatement': {
      const locals = nodesIn(parent).filter((one) => one.nodeType === 'VariableDeclaration')
      return tree.code
        .filter((use) => locals.some(({ id }) => id === use.referencedDeclaration))
        .every((use) => isOnlyRecorded(use, tree))
    }
    case 'Return':
      return !isCalledInside(parent, tree)
    default:
      return false
  }
}
