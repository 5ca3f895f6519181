// @own-chunk
import { InvalidDeclarationError } from '../errors.ts'
import { assertCustomAddress, nativeAddress } from '../framework/address.ts'
import type { NativeFunction } from '../framework/declaration.ts'
import { abiOf } from '../framework/describe.ts'
import { refuse } from '../framework/refusal.ts'
import { assertConditions } from '../versions/schedule.ts'
import { withSource } from '../versions/source.ts'
import type { ContractDefinition, DefinedContract, StateTypes } from './definition.ts'
import { EventCodec } from './events.ts'
import { assertName, parseEvent, parseFunction } from './parse.ts'
import { type ContractParts, definedFunction, type UntypedFunction } from './run-function.ts'
import { StateVariable } from './state.ts'

const OF_CONTRACT = [
  'name',
  'address',
  'summary',
  'extension',
  'since',
  'sameResultsAs',
  'state',
  'events',
  'functions',
]
const OF_FUNCTION = ['run', 'criticalFields', 'allowsDelegatedCalls', 'allowsStaticWrites']

/**
 * Defines a native contract. Only its functions reach its state. It refuses delegated calls, writes in a static call, and
 * invalid call data. Throws `PRECOMPILED_INVALID_DECLARATION`.
 *
 * @example
 * ```ts
 * const notes = defineContract({
 *   name: 'Notes',
 *   address: 0x5100,
 *   state: { notes: 'mapping(address => string)' },
 *   functions: {
 *     'save(string note)': ({ state, sender }, note) => state.notes.set(sender, note),
 *     'noteOf(address writer) view returns (string)': ({ state }, writer) => state.notes.get(writer),
 *   },
 * })
 * ```
 */
export function defineContract<
  TSignature extends string,
  const TState extends StateTypes = Record<string, never>,
  const TEvent extends string = never,
  TName extends string = string,
>(
  definition: ContractDefinition<TState, TEvent, TSignature, TName>,
): DefinedContract<TSignature, TEvent, TName> {
  assertRecord(definition, 'the definition', OF_CONTRACT)
  const { name, address, extension, since, sameResultsAs, functions, events = [] } = definition
  const state: StateTypes = definition.state ?? {}
  const summary = definition.summary ?? `The native contract ${name}.`
  assertName(name, 'name')
  assertCustomAddress(name, address)
  assertRecord(state, `state of ${name}`)
  assertRecord(functions, `functions of ${name}`)
  if (!Array.isArray(events)) throw new InvalidDeclarationError(name, 'events must be a list')
  if (typeof summary !== 'string' || /[\n\r]/.test(summary))
    throw new InvalidDeclarationError(name, 'summary must be one line of text')

  const eventAbi = events.map(parseEvent)
  const parts = {
    name,
    address: nativeAddress(address),
    variables: Object.entries(state).map(([key, type]) => new StateVariable(address, key, type)),
    events: new Map(eventAbi.map((item) => [item.name, new EventCodec(item)])),
  }
  if (parts.events.size < events.length)
    throw new InvalidDeclarationError(name, 'two events have the same name')
  const signatures: TSignature[] = []
  for (const signature in functions) signatures.push(signature)
  const contract: Omit<DefinedContract<TSignature, TEvent, TName>, 'abi'> = {
    name,
    address,
    summary,
    ...(extension !== undefined && { extension }),
    ...(since !== undefined && { since }),
    ...(sameResultsAs !== undefined && { sameResultsAs }),
    stateTypes: Object.fromEntries(parts.variables.map((one) => [one.name, one.type])),
    memory: 'calldata',
    unknown: withSource('refuses', () => refuse(`${name} has no function with this selector`)),
    functions: signatures.map((signature) => functionOf(parts, signature, functions[signature])),
    signatures,
    events: [...events],
    eventAbi,
  }
  assertConditions(contract)
  // The cast is safe: the type of the ABI and its items are derived from the same signature texts.
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion
  return { ...contract, abi: abiOf(contract) as never }
}

function functionOf(parts: ContractParts, signature: string, given: unknown): NativeFunction {
  const [abi, definition] = [parseFunction(signature), untyped(signature, given)]
  const { run, allowsDelegatedCalls = false, allowsStaticWrites = false } = definition
  const defined = definedFunction(parts, abi, definition)
  // oxlint-disable-next-line typescript/unbound-method -- the function only gets a property
  withSource([signature, run, allowsDelegatedCalls, allowsStaticWrites], defined.run)
  return defined
}

function untyped(signature: string, given: unknown): UntypedFunction {
  const definition: UntypedFunction = Object(typeof given === 'function' ? { run: given } : given)
  const { run, criticalFields = run } = definition
  if (typeof run !== 'function' || typeof criticalFields !== 'function')
    throw new InvalidDeclarationError(
      signature,
      'give a function, or { run, criticalFields } with functions',
    )
  assertRecord(definition, signature, OF_FUNCTION)
  return definition
}

/** Throws unless the value is an object with only `known` keys, so that a misspelt option is not ignored. */
function assertRecord(value: unknown, what: string, known?: readonly string[]): void {
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new InvalidDeclarationError(what, 'it must be an object')
  const other = known && Object.keys(value).find((key) => !known.includes(key))
  if (other !== undefined)
    throw new InvalidDeclarationError(what, `"${other}" is none of ${known?.join(', ')}`)
}
