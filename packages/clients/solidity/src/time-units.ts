/**
 * Finds contracts that expect `block.timestamp` in seconds, as Solidity's time units do.
 * @module
 */
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import { timeInCode } from '@bcos-ts/protocol/internal/abi'
import { hasComment, wordsOf } from './scan.ts'
import { childrenOf, type Declarations, nodesIn, type SyntaxNode } from './syntax-tree.ts'
import { isCalculatedWith } from './time-flow.ts'

/** The text of the comment by which a file declares that it handles milliseconds. */
const MARKER = 'block.timestamp counts milliseconds'
/** The comment by which a file declares the same for all that it imports. */
const MARKER_OF_IMPORTS = `${MARKER}, also in imports`
const TIME_UNITS: ReadonlySet<unknown> = new Set(
  'seconds minutes hours days weeks years'.split(' '),
)

/** A source as the compiler has read it. */
export interface ParsedSource {
  readonly text: string
  readonly ast: SyntaxNode
}

/** Whether the syntax trees are needed, which take time to write. */
export const mayReadTime = (source: string): boolean =>
  wordsOf(source).some((word) => word === 'timestamp' || word === 'now')

/** Whether a check of the bytecode alone would refuse it. The syntax tree is more exact, so its result overrules that. */
export function mayLookLikeSeconds(code: Uint8Array): boolean {
  const { isCalculated = false, seconds } = timeInCode(code) ?? {}
  return isCalculated || seconds !== undefined
}

/** Whether a file declares that it handles milliseconds. */
const countsMilliseconds = (source: string): boolean =>
  hasComment(source, MARKER) || hasComment(source, MARKER_OF_IMPORTS)

/**
 * Returns a function that gives the place of a time unit, such as `1 hours in Lock.sol:7`, if the code of a contract
 * has one and reads `block.timestamp`. Seconds can also arrive as an argument, so any other calculation with the time has
 * its place too. The marker exempts only the code of its file, because an imported contract still counts seconds.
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
    if (contract === undefined || hasComment(sources.get(unit)!.text, MARKER_OF_IMPORTS))
      return undefined
    const code = codeOf(contract, byId)
    const unmarked = code.filter((node) => !marked.has(unitOf.get(node)!))
    const reads = unmarked.filter((node) => readsTime(node, byId))
    if (reads.length === 0) return undefined
    const literal = unmarked.find(({ subdenomination }) => TIME_UNITS.has(subdenomination))
    if (literal !== undefined)
      return `${literal.value} ${literal.subdenomination} in ${placeOf(literal)}`
    const used = reads.find((node) => isCalculatedWith(node, { byId, parents, code }))
    return used && `an operand of block.timestamp in ${placeOf(used)} probably`
  }
}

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
