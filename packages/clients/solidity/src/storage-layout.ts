/**
 * Where a contract stores what, as JSON: its state variables, and its namespaces of ERC-7201.
 * @module
 */
import { type Declarations, nodesIn, type SyntaxNode } from './syntax-tree.ts'

/** A type as far as it decides what stored bytes mean. The names of structs, enums and contracts do not. */
export interface StoredType {
  /** Such as `uint256`, `struct`, `enum`, `mapping(address)`, `array` or `array[3]`. */
  readonly kind: string
  /** Of a struct. */
  readonly members?: readonly StoredMember[]
  /** Of an enum. */
  readonly values?: readonly string[]
  /** Of an array or a mapping. */
  readonly item?: StoredType
  /** The key of a mapping if it is an enum, or the parameters and results of an external function. */
  readonly uses?: readonly StoredMember[]
}

export interface StoredMember {
  readonly name: string
  readonly type: StoredType
}

export interface StoredVariable extends StoredMember {
  /** Such as `slot 3`, `slot 3, byte 20` or `erc7201:shop.Lots`. */
  readonly place: string
}

/** `storageLayout.storage` in the output of Solidity 0.6 and later. */
export type Slots = readonly {
  readonly astId: number
  readonly slot: string
  readonly offset: number
}[]

/** The kind of a pointer into the contract's own code. */
export const INTERNAL_FUNCTION = 'internal function'
/** With a number from 1, the kind of a struct within itself. The number counts the structs around it from outside. */
export const ENCLOSING_STRUCT = 'enclosing struct '

const NAMESPACE = /@custom:storage-location\s+(\S+)/

/** Returns the function that describes a contract of these syntax trees. */
export function layoutFinder(
  trees: ReadonlyMap<string, { readonly ast: SyntaxNode }>,
): (unit: string, contract: string, slots: Slots) => readonly StoredVariable[] {
  const nodes = [...trees.values()].flatMap(({ ast }) => nodesIn(ast))
  const declared: Declarations = new Map(nodes.map((node) => [node.id, node]))
  return (unit, contract, slots) => {
    const variables = slots.map(({ astId, slot, offset }) => ({
      ...memberOf(declared.get(astId) ?? {}, declared, []),
      place: offset === 0 ? `slot ${slot}` : `slot ${slot}, byte ${offset}`,
    }))
    const own = trees.get(unit)?.ast.nodes?.find(({ name }) => name === contract)
    const parts = own?.linearizedBaseContracts?.flatMap((id) => declared.get(id)?.nodes ?? [])
    const namespaces = (parts ?? []).flatMap((node) => {
      const [, place] = NAMESPACE.exec(node.documentation?.text ?? '') ?? []
      if (place === undefined || node.nodeType !== 'StructDefinition') return []
      return { name: node.name ?? '', type: typeOf(node, declared, []), place }
    })
    return [...variables, ...namespaces]
  }
}

const textOf = (type: SyntaxNode): string => type.typeDescriptions?.typeString ?? ''

/** Such as `[3]`; empty for a dynamic array. */
const lengthOf = (array: SyntaxNode): string => /\[\d+\]$/.exec(textOf(array))?.[0] ?? ''

type Outer = readonly SyntaxNode[]

function memberOf(variable: SyntaxNode, declared: Declarations, outer: Outer): StoredMember {
  return { name: variable.name ?? '', type: typeOf(variable.typeName, declared, outer) }
}

/** `outer` are the structs around the type, which it may contain again through a mapping or an array. */
function typeOf(node: SyntaxNode = {}, declared: Declarations, outer: Outer): StoredType {
  const inner = (one: SyntaxNode | undefined): StoredType => typeOf(one, declared, outer)
  switch (node.nodeType ?? '') {
    case 'UserDefinedTypeName':
      return inner(declared.get(node.referencedDeclaration))
    case 'UserDefinedValueTypeDefinition':
      return inner(node.underlyingType)
    case 'ContractDefinition':
      return { kind: 'address' }
    case 'EnumDefinition':
      return enumOf(node)
    case 'StructDefinition': {
      if (outer.includes(node)) return { kind: `${ENCLOSING_STRUCT}${outer.indexOf(node) + 1}` }
      const members = (node.members ?? []).map((one) => memberOf(one, declared, [...outer, node]))
      return { kind: 'struct', members }
    }
    case 'Mapping': {
      const key = inner(node.keyType)
      const uses = key.values && { uses: [{ name: 'key', type: key }] }
      return { kind: `mapping(${key.kind})`, item: inner(node.valueType), ...uses }
    }
    case 'FunctionTypeName':
      return node.visibility === 'external' ? functionOf(node, inner) : { kind: INTERNAL_FUNCTION }
    case 'ArrayTypeName':
      return { kind: `array${lengthOf(node)}`, item: inner(node.baseType) }
    default:
      return { kind: textOf(node).replace(/^address payable$/, 'address') }
  }
}

function enumOf({ members = [] }: SyntaxNode): StoredType {
  const values = members.map(({ name = '' }) => name)
  // Only compilers before 0.8 allow so many values.
  return { kind: values.length > 256 ? 'enum of two bytes' : 'enum', values }
}

function functionOf(
  { parameterTypes, returnParameterTypes }: SyntaxNode,
  inner: (type: SyntaxNode | undefined) => StoredType,
): StoredType {
  const listOf = (role: string, list: SyntaxNode['parameterTypes']): readonly StoredMember[] =>
    (list?.parameters ?? []).map(({ typeName }, index) => ({
      name: `${role} ${index + 1}`,
      type: inner(typeName),
    }))
  const lists = [listOf('parameter', parameterTypes), listOf('result', returnParameterTypes)]
  const [taken, given] = lists.map((list) => list.map(({ type }) => type.kind).join(','))
  return { kind: `function(${taken})${given ? ` returns (${given})` : ''}`, uses: lists.flat() }
}
