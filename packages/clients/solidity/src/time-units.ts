/**
 * The rule of time units: a source that has a time unit, or that calculates with the time or compares it, must state that it
 * counts milliseconds.
 * @module
 */
import { fromUtf8, utf8 } from '@bcos-ts/common/internal'
import type { CompiledContract } from '@bcos-ts/sdk'
import { hasComment, wordsOf } from './scan.ts'
import { childrenOf, type Declarations, nodesIn, type SyntaxNode } from './syntax-tree.ts'
import { calculatedTime } from './time-flow.ts'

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

/** What the source of a contract says about its time. At most one of the two members is set. */
export type TimeOfContract = Pick<CompiledContract, 'timeUnit' | 'countsMilliseconds'>

/** Whether the syntax trees are needed, which take time to write. */
export const mayCountTime = (source: string): boolean =>
  wordsOf(source).some((word) => word === 'timestamp' || word === 'now' || TIME_UNITS.has(word))

/** Whether a file declares that it handles milliseconds. */
const isMarked = (source: string): boolean =>
  hasComment(source, MARKER) || hasComment(source, MARKER_OF_IMPORTS)

const hasTimeUnit = ({ subdenomination }: SyntaxNode): boolean => TIME_UNITS.has(subdenomination)

/**
 * Returns a function that applies the rule to a contract. The marker exempts only the code of its file, because an imported
 * contract still counts seconds.
 */
export function timeFinder(
  sources: ReadonlyMap<string, ParsedSource>,
): (unit: string, contract: string) => TimeOfContract {
  const marked = new Set(sources.keys().filter((unit) => isMarked(sources.get(unit)!.text)))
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
  const isStated = (node: SyntaxNode): boolean => marked.has(unitOf.get(node)!)
  const isRead = (node: SyntaxNode): boolean => readsTime(node, byId)
  const calculationIn = (contract: SyntaxNode, code: readonly SyntaxNode[]) => {
    const tree = { byId, parents, code: codeOf(contract, byId, true) }
    const own = new Set(code)
    const foreignReads = tree.code.filter((node) => isRead(node) && !own.has(node))
    return (
      calculatedTime(code.filter(isRead), tree, isStated) ??
      // What another contract does with its own time is checked when that contract is deployed.
      calculatedTime(foreignReads, tree, (node) => isStated(node) || !own.has(node))
    )
  }
  return (unit, name) => {
    const contract = sources.get(unit)?.ast.nodes?.find((node) => node.name === name)
    if (contract === undefined) return {}
    if (hasComment(sources.get(unit)!.text, MARKER_OF_IMPORTS)) return { countsMilliseconds: true }
    const code = codeOf(contract, byId, false)
    const literal = code.find((node) => hasTimeUnit(node) && !isStated(node))
    if (literal !== undefined)
      return { timeUnit: `${literal.value} ${literal.subdenomination} in ${placeOf(literal)}` }
    const time = calculationIn(contract, code)
    if (time !== undefined)
      return { timeUnit: `an operand of block.timestamp in ${placeOf(time)} probably` }
    const states = [contract, ...code.filter((node) => isRead(node) || hasTimeUnit(node))]
    return states.some(isStated) ? { countsMilliseconds: true } : {}
  }
}

/**
 * The nodes of a contract and its bases, and of the contracts, constants and functions that those bring in. `withCalled` adds
 * the contracts that they call.
 */
function codeOf(
  contract: SyntaxNode,
  byId: Declarations,
  withCalled: boolean,
): readonly SyntaxNode[] {
  const code = new Set<SyntaxNode>()
  const parts = new Set([contract])
  for (const part of parts)
    for (const node of nodesIn(part)) {
      code.add(node)
      const used = byId.get(node.referencedDeclaration ?? node.declaration ?? node.function) ?? {}
      if (isBroughtIn(used, byId)) parts.add(used)
      const ids = [...(node.linearizedBaseContracts ?? []), createdBy(node)]
      if (withCalled) ids.push(calledBy(node, used))
      for (const whole of ids.flatMap((id) => byId.get(id) ?? [])) parts.add(whole)
    }
  return [...code]
}

/** The contract whose function or getter `used` is, if `node` is an external call of it. */
const calledBy = (node: SyntaxNode, used: SyntaxNode): number | undefined =>
  node.typeDescriptions?.typeIdentifier?.startsWith('t_function_external') ? used.scope : undefined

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
