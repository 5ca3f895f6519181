/// <reference types="node" />
/**
 * Reads the variables that a function uses from outside. JavaScript hides them, and the inspector of Node.js shows them.
 * The session stays within this thread, and opens no port.
 * @module
 */
import type { Debugger, Runtime, Session } from 'node:inspector'

export type Code = (...args: never[]) => unknown

/** Where a function was written, and what it can see there. */
export interface Closure {
  /** The script that has the function. It is equal for the functions of one file, and empty for a function of the JavaScript engine. */
  readonly script: string
  /** The outer variables that any function of its scopes uses, without the global ones. */
  readonly variables: ReadonlyMap<string, unknown>
  /** For a result of `bind`: the function, its `this` and its arguments. */
  readonly bound?: readonly unknown[]
}

/** The inspector finds a value only by an expression, so values pass through this global variable. */
const HATCH = 'bcos-ts: inspected value'

/** Runs `work` with a reader of closures. */
export function withClosures<T>(work: (closureOf: (code: Code) => Closure) => T): T {
  return withSession((session) => work((code) => inspect(session, code)))
}

const files = new Map<string, string>([['', '']])

/** The URL of the file of a script. Listing the scripts of a process is slow, so each list is kept. */
export function fileOf(script: string): string {
  if (!files.has(script)) {
    withSession((session) => {
      session.on('Debugger.scriptParsed', ({ params }) => files.set(params.scriptId, params.url))
      post(session, 'Debugger.enable')
    })
  }
  return files.get(script) ?? ''
}

function withSession<T>(work: (session: Session) => T): T {
  const session = new (process.getBuiltinModule('node:inspector').Session)()
  session.connect()
  try {
    return work(session)
  } finally {
    Reflect.deleteProperty(globalThis, HATCH)
    session.disconnect()
  }
}

function inspect(session: Session, code: Code): Closure {
  const hatch = `globalThis[${JSON.stringify(HATCH)}]`
  Reflect.set(globalThis, HATCH, code)
  const { result }: Runtime.EvaluateReturnType = post(session, 'Runtime.evaluate', {
    expression: hatch,
  })
  const { internalProperties = [] }: Runtime.GetPropertiesReturnType = post(
    session,
    'Runtime.getProperties',
    { objectId: result.objectId, ownProperties: true },
  )
  const internal = (name: string) => internalProperties.find((one) => one.name === name)?.value
  const location: Debugger.Location | undefined = internal('[[FunctionLocation]]')?.value
  const valueOf = (name: string) => {
    const { objectId, value } = internal(name) ?? {}
    if (objectId === undefined) return value
    const functionDeclaration = `function () { ${hatch} = this }`
    post(session, 'Runtime.callFunctionOn', { objectId, functionDeclaration })
    return Reflect.get(globalThis, HATCH)
  }
  const bound = ['[[TargetFunction]]', '[[BoundThis]]', '[[BoundArgs]]'].map(valueOf)
  if (bound[0] !== undefined) return { script: '', variables: new Map(), bound }
  const scopes: ArrayLike<{ description: string; object: object }> = valueOf('[[Scopes]]')
  if (location === undefined || scopes === undefined) return { script: '', variables: new Map() }
  const outermostFirst = Array.from(scopes)
    .filter(({ description }) => description !== 'Global')
    .toReversed()
  return {
    script: location.scriptId,
    variables: new Map(outermostFirst.flatMap(({ object }) => variablesOf(object))),
  }
}

/** The names and values of the variables of a scope. One whose declaration has not run yet cannot be read, and is left out. */
function variablesOf(scope: object): [string, unknown][] {
  return Object.getOwnPropertyNames(scope).flatMap((name): [string, unknown][] => {
    try {
      return [[name, Reflect.get(scope, name)]]
    } catch {
      return []
    }
  })
}

/** Sends a request to the inspector, and returns its answer. A session within a thread answers before `post` returns. */
// oxlint-disable-next-line typescript/no-explicit-any
function post(session: Session, method: string, parameters: object = {}): any {
  const outcome: { error?: Error | null; answer?: object | undefined } = {}
  session.post(method, parameters, (error, answer) => Object.assign(outcome, { error, answer }))
  if (outcome.error) throw outcome.error
  return outcome.answer
}

/**
 * Those of `names` that the text of a function does not declare itself. The engine decides it: the text is compiled inside
 * a scope with these variables, and never runs. The scope then keeps only those that the text uses.
 */
export function freeNamesOf(
  text: string,
  names: readonly string[],
  closureOf: (code: Code) => Closure,
): readonly string[] {
  if (names.length === 0) return names
  const { compileFunction } = process.getBuiltinModule('node:vm')
  // The text of a method is an expression only inside an object.
  for (const expression of [text, `{ ${text} }`]) {
    try {
      const probe: Code = compileFunction(`return () => (${expression})`, [...names])()
      const { variables } = closureOf(probe)
      return names.filter((name) => variables.has(name))
    } catch (error) {
      if (!(error instanceof Error) || error.name !== 'SyntaxError') throw error
    }
  }
  // The text has not compiled, so all names count as free. That happens with `import.meta` and private members, which compile only in their
  // original place.
  return names
}
