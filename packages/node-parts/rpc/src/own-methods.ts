/**
 * JSON-RPC methods that a program adds to those of 2.x.
 * @module
 */
import { InvariantViolation, messageOf, readyOf, recordOf, toHex } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { JsonTypes, ParamsOf } from '@bcos-ts/protocol/internal/methods'
import { forwarding } from '@bcos-ts/protocol/internal/parts'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { NodeService } from '@bcos-ts/protocol/ports'
import { OwnMethodError, RpcError } from './errors.ts'
import { LETTERS, memberGroupOf, method, type RoutedMethod } from './method.ts'
import { methods } from './methods/index.ts'
import { nativeReaders, type ReadingGroup } from './native-reader.ts'

/** The types of a method's parameters, such as `['string', 'integer']`. */
export type ParamNames = readonly (keyof JsonTypes)[]

interface Declared<TParams> {
  /** Types of the parameters. Other requests get error -32602. */
  readonly params: TParams
}

/**
 * A method about the node. Its result must be JSON, in which bytes become hexadecimal text with `0x`, and a `bigint`
 * becomes decimal text. An exception with an integer `code` keeps its code, message and `data`. Any other becomes error -32603, with a textual code in `data.code`.
 */
export interface NodeMethod<TParams extends ParamNames = ParamNames> extends Declared<TParams> {
  readonly isOfGroup?: false
  run(
    context: { readonly node: NodeService; readonly suite: CryptoSuite },
    params: NoInfer<ParamsOf<TParams>>,
  ): unknown
}

/**
 * A method about a group. Clients send the id of the group before the declared parameters. The limits and the allow
 * list of the group apply, and the method runs on the thread of the group.
 */
export interface GroupMethod<TParams extends ParamNames = ParamNames> extends Declared<TParams> {
  readonly isOfGroup: true
  run(
    context: { readonly group: ReadingGroup; readonly suite: CryptoSuite },
    params: NoInfer<ParamsOf<TParams>>,
  ): unknown
}

/** Own methods, by name. They cannot replace a built-in one. */
export type OwnMethods = Readonly<Record<string, NodeMethod | GroupMethod>>

/** What is wrong with the declaration of a method; `undefined` when nothing is. */
export function validateMethod(
  name: string,
  own: Partial<NodeMethod | GroupMethod> | undefined,
): string | undefined {
  if (methods.has(name)) return 'is the name of a built-in method'
  if (typeof own?.run !== 'function') return 'must be an object with a function "run"'
  const isDeclared =
    Array.isArray(own.params) && own.params.every((type) => Object.hasOwn(LETTERS, type))
  return isDeclared ? undefined : `needs "params", a list of: ${Object.keys(LETTERS).join(', ')}`
}

export function methodOf(own: NodeMethod | GroupMethod): RoutedMethod {
  const letters = own.params.map((type) => LETTERS[type])
  if (own.isOfGroup !== true) {
    return {
      target: 'node',
      method: method(letters, ({ node, suite }, params) =>
        resultOf(() => own.run({ node, suite }, params)),
      ),
    }
  }
  return {
    target: 'group',
    method: method(['i', ...letters], (call, [groupId, ...params]) =>
      resultOf(() => {
        const found = memberGroupOf(call, groupId)
        const group = forwarding(found, { native: nativeReaders(call, found) })
        return own.run({ group, suite: call.suite }, params)
      }),
    ),
  }
}

/** Runs an own method and converts its result to JSON. A result that is no JSON fails here, and not when the whole answer is written. */
async function resultOf(run: () => unknown): Promise<JsonValue> {
  try {
    return jsonOf(await run())
  } catch (error) {
    throw withOwnCode(error)
  }
}

function jsonOf(value: unknown): JsonValue {
  const json: JsonValue = JSON.parse(JSON.stringify(value ?? null, asJson))
  return json
}

/**
 * Writes a `bigint` and bytes as text for `JSON.stringify`. It reads the member again, because `toJSON` has already turned a `Buffer` into
 * an object.
 */
function asJson(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return value.toString()
  const original = this[key]
  const isBytes = original instanceof Uint8Array || original instanceof ArrayBuffer
  return isBytes ? `0x${toHex(new Uint8Array(original))}` : value
}

function withOwnCode(error: unknown): unknown {
  const isOfNode =
    error instanceof RpcError || error instanceof InvariantViolation || readyOf(error) !== undefined
  // The number of a DOMException, such as that of a timeout, is not meant for clients.
  if (isOfNode || error instanceof DOMException) return error
  const { code, data, message: text } = recordOf(error)
  const message = messageOf(text ?? error)
  if (typeof code === 'number' && Number.isSafeInteger(code))
    return new OwnMethodError({ code, data: dataOf(data), message }, error)
  if (typeof code !== 'string') return error
  const internal = new RpcError('RPC_INTERNAL', message)
  return new OwnMethodError(
    { code: internal.number, data: { code }, message: internal.message },
    error,
  )
}

/** The `data` of an error as JSON, or `null`. Data that are no JSON must not hide the code and the message of their error. */
function dataOf(data: unknown): JsonValue {
  try {
    return jsonOf(data)
  } catch {
    return null
  }
}
