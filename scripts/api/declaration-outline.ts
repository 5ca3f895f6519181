import ts from 'typescript'
import type { Outline } from './outline.ts'

const printer = ts.createPrinter({ removeComments: true })

/** The code of a type on one line. */
function textOf(node: ts.Node | undefined): string {
  if (node === undefined) return 'unknown'
  const text = printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
  return text
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[;,] ([}\]])/g, ' $1')
    .replaceAll('[ ', '[')
    .replaceAll(' ]', ']')
}

const isOptional = (one: ts.ParameterDeclaration): boolean =>
  one.questionToken !== undefined ||
  one.initializer !== undefined ||
  one.dotDotDotToken !== undefined

function parameterText(one: ts.ParameterDeclaration, index: number): string {
  // Names in a pattern are the function's own affair.
  const name = ts.isIdentifier(one.name) ? one.name.text : `argument${index + 1}`
  const rest = one.dotDotDotToken === undefined ? '' : '...'
  return `${rest}${name}${isOptional(one) && rest === '' ? '?' : ''}: ${textOf(one.type)}`
}

/** What must be given stands in the line, what may be given below it: one more of those does no harm. */
function signature(head: string, node: ts.SignatureDeclaration): Outline {
  const parameters = node.parameters.map((one, index) => ({
    text: parameterText(one, index),
    isOptional: isOptional(one),
  }))
  const needed = parameters.filter((one) => !one.isOptional).map((one) => one.text)
  const result = ts.isConstructorDeclaration(node) ? '' : `: ${textOf(node.type)}`
  return {
    text: `${head}${generics(node.typeParameters)}(${needed.join(', ')})${result}`,
    below: parameters.filter((one) => one.isOptional).map(({ text }) => ({ text })),
  }
}

export const isHidden = (member: ts.ClassElement | ts.TypeElement): boolean =>
  (member.name !== undefined && ts.isPrivateIdentifier(member.name)) ||
  (ts.canHaveModifiers(member) &&
    (ts.getModifiers(member) ?? []).some((one) => one.kind === ts.SyntaxKind.PrivateKeyword))

/** A name with what stands beside it: `static size`, `size?`. */
function nameOf(member: ts.ClassElement | ts.TypeElement): string {
  const modifiers = ts.canHaveModifiers(member) ? (ts.getModifiers(member) ?? []) : []
  const isStatic = modifiers.some((one) => one.kind === ts.SyntaxKind.StaticKeyword)
  const name = member.name === undefined ? '' : textOf(member.name)
  const mark = 'questionToken' in member && member.questionToken !== undefined ? '?' : ''
  return `${isStatic ? 'static ' : ''}${name}${mark}`
}

function memberOutline(member: ts.ClassElement | ts.TypeElement): Outline | undefined {
  if (isHidden(member) || ts.isSemicolonClassElement(member)) return undefined
  const name = nameOf(member)
  if (ts.isConstructorDeclaration(member)) return signature('new ', member)
  if (ts.isMethodDeclaration(member) || ts.isMethodSignature(member)) return signature(name, member)
  if (ts.isSetAccessor(member)) return { text: `${name} = ${textOf(member.parameters[0]?.type)}` }
  const isValue =
    ts.isGetAccessor(member) || ts.isPropertyDeclaration(member) || ts.isPropertySignature(member)
  if (!isValue) return { text: textOf(member) }
  const { type } = member
  if (type === undefined || !ts.isTypeLiteralNode(type)) return { text: `${name}: ${textOf(type)}` }
  return { text: `${name}:`, below: membersOutline(type.members) }
}

const membersOutline = (
  members: readonly (ts.ClassElement | ts.TypeElement)[],
): readonly Outline[] => members.flatMap((member) => memberOutline(member) ?? [])

function typeOutline(head: string, type: ts.TypeNode): Outline {
  if (ts.isTypeLiteralNode(type)) {
    return { text: head, below: membersOutline(type.members) }
  }
  if (ts.isUnionTypeNode(type)) {
    return { text: head, below: type.types.map((one) => ({ text: `| ${textOf(one)}` })) }
  }
  return { text: `${head} = ${textOf(type)}` }
}

function heritage(node: ts.ClassDeclaration | ts.InterfaceDeclaration): string {
  return (node.heritageClauses ?? []).map((one) => ` ${textOf(one)}`).join('')
}

function generics(given: ts.NodeArray<ts.TypeParameterDeclaration> | undefined): string {
  return given === undefined ? '' : `<${given.map(textOf).join(', ')}>`
}

/** The names in `keyof typeof TABLE`, where the same file declares the table. */
function keysOfTable({ type }: ts.TypeAliasDeclaration): readonly string[] | undefined {
  if (!ts.isTypeOperatorNode(type) || !ts.isTypeQueryNode(type.type)) return undefined
  const table = type.type.exprName.getText()
  for (const statement of type.getSourceFile().statements) {
    if (!ts.isVariableStatement(statement)) continue
    for (const { name, initializer } of statement.declarationList.declarations) {
      if (name.getText() !== table || initializer === undefined) continue
      const value = ts.isAsExpression(initializer) ? initializer.expression : initializer
      if (!ts.isObjectLiteralExpression(value)) return undefined
      return value.properties.map((property) => property.name?.getText() ?? '')
    }
  }
  return undefined
}

export function declarationOutline(name: string, node: ts.Node): Outline | undefined {
  if (ts.isFunctionDeclaration(node)) return signature(`function ${name}`, node)
  if (ts.isVariableDeclaration(node)) {
    const { type, initializer } = node
    if (type !== undefined) return typeOutline(`const ${name}`, type)
    const value =
      initializer && ts.isAsExpression(initializer) ? initializer.expression : initializer
    if (value === undefined || !ts.isObjectLiteralExpression(value)) {
      return { text: `const ${name} = ${textOf(value)}` }
    }
    return { text: `const ${name}`, below: value.properties.map((one) => ({ text: textOf(one) })) }
  }
  if (ts.isClassDeclaration(node)) {
    const text = `class ${name}${generics(node.typeParameters)}${heritage(node)}`
    return { text, below: membersOutline(node.members) }
  }
  if (ts.isInterfaceDeclaration(node)) {
    const text = `interface ${name}${generics(node.typeParameters)}${heritage(node)}`
    return { text, below: membersOutline(node.members) }
  }
  if (ts.isTypeAliasDeclaration(node)) {
    const keys = keysOfTable(node)
    if (keys !== undefined) {
      return { text: `type ${name}`, below: keys.map((key) => ({ text: `| '${key}'` })) }
    }
    return typeOutline(`type ${name}${generics(node.typeParameters)}`, node.type)
  }
  return undefined
}
