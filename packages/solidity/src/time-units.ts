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
}

/** A source as the compiler has read it. */
export interface ParsedSource {
  readonly text: string
  readonly ast: SyntaxNode
}

/** Whether the syntax trees are needed, which take time to write. */
export const mayHaveTimeUnits = (source: string): boolean =>
  wordsOf(source).some((word) => TIME_UNITS.has(word))

/** Whether a file declares that it handles milliseconds. */
export const countsMilliseconds = (source: string): boolean => hasComment(source, MARKER)

function nodesIn(root: SyntaxNode): readonly SyntaxNode[] {
  const nodes = [root]
  for (const node of nodes)
    for (const child of Object.values(node))
      if (typeof child === 'object' && child !== null) nodes.push(child)
  return nodes
}

/**
 * Returns a function that gives the place of a time unit, such as `1 hours in Lock.sol:7`, if the code of a contract
 * has one and reads `block.timestamp`. The marker exempts the contracts of its file, and what that file reads.
 */
export function timeUnitFinder(
  sources: ReadonlyMap<string, ParsedSource>,
): (unit: string, contract: string) => string | undefined {
  const marked = new Set(
    sources.keys().filter((unit) => countsMilliseconds(sources.get(unit)!.text)),
  )
  const unitOf = new Map<SyntaxNode, string>()
  const byId = new Map<number | undefined, SyntaxNode>()
  for (const [unit, { ast }] of sources)
    for (const node of nodesIn(ast)) {
      unitOf.set(node, unit)
      if (node.nodeType !== undefined && node.id !== undefined) byId.set(node.id, node)
    }
  return (unit, name) => {
    const contract = sources.get(unit)?.ast.nodes?.find((node) => node.name === name)
    if (contract === undefined || marked.has(unit)) return undefined
    const code = codeOf(contract, byId)
    const literal = code.find(({ subdenomination }) => TIME_UNITS.has(subdenomination))
    const isRead = code.some((node) => readsTime(node, byId) && !marked.has(unitOf.get(node)!))
    if (literal === undefined || !isRead) return undefined
    const place = unitOf.get(literal)!
    const before = utf8(sources.get(place)!.text).subarray(0, parseInt(literal.src ?? '', 10))
    return `${literal.value} ${literal.subdenomination} in ${place}:${fromUtf8(before).split('\n').length}`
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
