/**
 * The syntax trees that the compilers write.
 * @module
 */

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
  readonly typeDescriptions?: { readonly typeIdentifier?: string; readonly typeString?: string }
  readonly keyType?: SyntaxNode
  readonly valueType?: SyntaxNode
  /** Of an array. */
  readonly baseType?: SyntaxNode
  /** Of a user-defined value type. */
  readonly underlyingType?: SyntaxNode
  readonly documentation?: { readonly text?: string } | null
  readonly expression?: SyntaxNode
  readonly memberName?: string
  readonly arguments?: readonly SyntaxNode[]
  /** The names of a call's arguments, if it gives them. */
  readonly names?: readonly string[]
  readonly functionName?: SyntaxNode
  /** Inline assembly before Solidity 0.6. */
  readonly operations?: string
  readonly value?: string
  readonly subdenomination?: string
  /** Of a call: `typeConversion`, `structConstructorCall` or `functionCall`. */
  readonly kind?: string
  readonly operator?: string
  readonly leftHandSide?: SyntaxNode
  readonly leftExpression?: SyntaxNode
  readonly rightExpression?: SyntaxNode
  readonly baseExpression?: SyntaxNode
  /** The parts of a tuple, which can leave one out. */
  readonly components?: readonly (SyntaxNode | null)[]
  readonly modifierName?: SyntaxNode
  /** The base in a contract's list of bases. */
  readonly baseName?: SyntaxNode
  /** Of a function in Solidity 0.4. Later compilers write the kind `constructor`. */
  readonly isConstructor?: boolean
  readonly storageLocation?: string
  /** The blocks of a `try` statement, beginning with that of its success. */
  readonly clauses?: readonly SyntaxNode[]
  /** The fields of a struct. */
  readonly members?: readonly SyntaxNode[]
  readonly parameters?: SyntaxNode
  readonly returnParameters?: SyntaxNode
  /** These three are of a function type. */
  readonly parameterTypes?: { readonly parameters: readonly SyntaxNode[] }
  readonly returnParameterTypes?: { readonly parameters: readonly SyntaxNode[] }
  readonly visibility?: string
}

export type Declarations = ReadonlyMap<number | undefined, SyntaxNode>

export const childrenOf = (node: SyntaxNode): readonly SyntaxNode[] =>
  Object.values(node).filter((child) => typeof child === 'object' && child !== null)

export function nodesIn(root: SyntaxNode): readonly SyntaxNode[] {
  const nodes = [root]
  for (const node of nodes) for (const child of childrenOf(node)) nodes.push(child)
  return nodes
}
