/**
 * JSON-RPC methods that a program adds to those of 2.x.
 * @module
 */
import type { CryptoSuite } from '@bcos-ts/protocol'
import type { JsonValue } from '@bcos-ts/protocol/json'
import type { GroupService, NodeService } from '@bcos-ts/protocol/ports'
import { memberGroupOf, method, type RoutedMethod } from './method.ts'
import { methods } from './methods/index.ts'

const LETTERS = { integer: 'i', string: 's', boolean: 'b', object: 'o' } as const

interface Declared {
  /** Types of the parameters. Other requests get error -32602. */
  readonly params: readonly (keyof typeof LETTERS)[]
}

/** A method about the node. Its result must be JSON, and an exception becomes error -32603. */
export interface NodeMethod extends Declared {
  readonly isOfGroup?: false
  run(
    context: { readonly node: NodeService; readonly suite: CryptoSuite },
    params: readonly JsonValue[],
  ): unknown
}

/**
 * A method about a group. Clients send the id of the group before the declared parameters. The limits and the allow
 * list of the group apply, and the method runs on the thread of the group.
 */
export interface GroupMethod extends Declared {
  readonly isOfGroup: true
  run(
    context: { readonly group: GroupService; readonly suite: CryptoSuite },
    params: readonly JsonValue[],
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
        jsonOf(own.run({ node, suite }, params)),
      ),
    }
  }
  return {
    target: 'group',
    method: method(['i', ...letters], (call, [groupId, ...params]) =>
      jsonOf(own.run({ group: memberGroupOf(call, groupId), suite: call.suite }, params)),
    ),
  }
}

/** Fails here for a result that is no JSON, and not when the whole answer is written. */
async function jsonOf(result: unknown): Promise<JsonValue> {
  const json: JsonValue = JSON.parse(JSON.stringify((await result) ?? null))
  return json
}
