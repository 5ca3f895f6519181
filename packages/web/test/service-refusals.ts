/**
 * Reads the refusals of the service from its source, so that no list of them can be out of date.
 * @module
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import ts from 'typescript'

const SOURCE = join(import.meta.dirname, '../../service/src')
/** It stands for each value in a message. */
const VALUE = '7'

export interface Refusal {
  readonly file: string
  /** Absent if the message does not stand beside its code. */
  readonly code: string | undefined
  readonly message: string
}

/** The texts that an expression can have. It follows the constants of its file. */
function textsOf(node: ts.Node, constants: ReadonlyMap<string, ts.Node>): readonly string[] {
  const of = (part: ts.Node) => textsOf(part, constants)
  if (ts.isStringLiteralLike(node)) return [node.text]
  if (ts.isConditionalExpression(node)) return [...of(node.whenTrue), ...of(node.whenFalse)]
  if (ts.isTemplateExpression(node))
    return node.templateSpans.reduce<readonly string[]>(
      (starts, { expression, literal }) =>
        starts.flatMap((start) => of(expression).map((value) => start + value + literal.text)),
      [node.head.text],
    )
  const constant = ts.isIdentifier(node) ? constants.get(node.text) : undefined
  return constant === undefined ? [VALUE] : of(constant)
}

function* nodesOf(node: ts.Node): Generator<ts.Node> {
  yield node
  for (const child of node.getChildren()) yield* nodesOf(child)
}

function nodesIn(file: string): readonly ts.Node[] {
  const text = readFileSync(join(SOURCE, file), 'utf8')
  return [...nodesOf(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true))]
}

const isText = (node: ts.Node): boolean =>
  ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)

/** The place of the message among the arguments of each function that refuses. */
const MESSAGE_AT: Readonly<Record<string, number>> = {
  refuse: 0,
  fail: 1,
  ServiceError: 1,
  UsageError: 1,
  actingFor: 3,
}

/** The reader of lists also returns the faults of rows, without a call. Each has its advice after a semicolon. */
const isFaultOfRow = (node: ts.Node): boolean =>
  isText(node) && /\S; (?:[a-z]|\$\{[A-Zh])|, but the /.test(node.getText().slice(2))

function refusalsIn(file: string): readonly Refusal[] {
  const nodes = nodesIn(file)
  const constants = new Map(
    nodes
      .filter(ts.isVariableDeclaration)
      .flatMap(({ name, initializer }) =>
        initializer && isText(initializer) ? [[name.getText(), initializer] as const] : [],
      ),
  )
  const start = file.endsWith('typed-amount.ts') ? 'the amount "7" ' : ''
  const refusalsOf = (message: ts.Node, code?: string) =>
    textsOf(message, constants)
      .filter((one) => /[a-z]/.test(one))
      .map((one) => ({ file, code, message: start + one }))
  return nodes.flatMap((node) => {
    if (file.startsWith('lists/reading/') && isFaultOfRow(node)) return refusalsOf(node)
    if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return []
    const name = node.expression.getText()
    // In other files, a function of that name passes its own message to `fail`.
    if (name === 'refuse' && !/^lists\/reading\/|typed-amount/.test(file)) return []
    const message = node.arguments?.[MESSAGE_AT[name] ?? -1]
    const [code] = node.arguments?.[0]?.getText().match(/SERVICE_\w+/) ?? []
    return message === undefined ? [] : refusalsOf(message, code)
  })
}

/** The values of `InvoiceStop.reason`. */
export const stopReasons = (): readonly string[] =>
  nodesIn('api/invoice-types.ts')
    .filter(ts.isTypeAliasDeclaration)
    .filter(({ name }) => name.text === 'InvoiceStopReason')
    .flatMap((alias) => [...nodesOf(alias)].filter(ts.isStringLiteral).map(({ text }) => text))

/** Messages that only pass on another one are left out. */
export function serviceRefusals(): readonly Refusal[] {
  return readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .map((file) => file.replaceAll('\\', '/'))
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .flatMap(refusalsIn)
}
