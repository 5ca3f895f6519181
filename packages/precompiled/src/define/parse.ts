/**
 * Reads the texts of a definition at run time: functions, events and state variables. `types.ts` reads the same texts
 * at compile time.
 * @module
 */
import { messageOf } from '@bcos-ts/common/internal'
import { type AbiItem, type AbiParameter, parseAbiType } from '@bcos-ts/protocol/internal/abi'
import { InvalidDeclarationError } from '../errors.ts'
import type { Mutability } from '../framework/signature.ts'

export interface EventItem extends AbiItem {
  readonly name: string
  readonly inputs: readonly AbiParameter[]
}

export interface FunctionItem extends EventItem {
  readonly outputs: readonly AbiParameter[]
  readonly stateMutability: Mutability
}

/** A state variable. One that is no mapping has no keys. */
export interface VariableItem {
  readonly keys: readonly AbiParameter[]
  readonly value: AbiParameter
}

const TOKEN = /[\w$]+|(?:\[\d*\])+|=>|[^ ]/g
const NAME = /^[A-Za-z_$][\w$]{0,63}$/
const NOT_A_NAME = /^(?:indexed|memory|calldata|storage|payable)$/
const INDEXED_MAX = 3

export function assertName(name: unknown, what: string): void {
  if (typeof name === 'string' && NAME.test(name) && !NOT_A_NAME.test(name)) return
  throw new InvalidDeclarationError(
    what,
    `"${String(name)}" cannot be a name: write at most 64 letters, digits and _, and no keyword`,
  )
}

class Reader {
  readonly #text: string
  readonly #form: string
  readonly #tokens: string[]

  constructor(text: unknown, form: string) {
    this.#text = String(text)
    this.#form = form
    this.#tokens = this.#text.match(TOKEN) ?? []
    // Refuses blanks in unusual places, because the types that TypeScript derives from the same text depend on where the blanks are.
    if (/ \[|[\])][\w$]|(?<!returns|[,>( ]) +\(|returns\(|returns {2}/.test(this.#text)) this.fail()
  }

  fail(reason = `write "${this.#form}"`): never {
    throw new InvalidDeclarationError(this.#text, reason)
  }

  /** Takes the next token if it is this one. */
  accept(token: string): boolean {
    return this.#tokens[0] === token && this.#tokens.shift() !== undefined
  }

  expect(token: string): void {
    if (!this.accept(token)) this.fail()
  }

  end(): void {
    if (this.#tokens.length > 0) this.fail()
  }

  /** The next token if it is a word, and otherwise an empty text. */
  name(): string {
    if (!/^[\w$]/.test(this.#tokens[0] ?? '')) return ''
    const name = this.#tokens.shift()!
    assertName(name, this.#text)
    return name
  }

  list(isOfEvent = false): AbiParameter[] {
    this.expect('(')
    if (this.accept(')')) return []
    const parameters: AbiParameter[] = []
    do {
      const type = this.type()
      const indexed = isOfEvent && { indexed: this.accept('indexed') }
      const name = this.name()
      if (name !== '' && parameters.some((one) => one.name === name))
        this.fail(`two parameters have the name ${name}`)
      parameters.push({ ...type, name, ...indexed })
    } while (this.accept(','))
    this.expect(')')
    return parameters
  }

  type(): AbiParameter {
    const components = this.#tokens[0] === '(' ? this.list() : undefined
    const base = components === undefined ? this.name() || this.fail() : 'tuple'
    const arrays = this.#tokens[0]?.startsWith('[') === true ? this.#tokens.shift()! : ''
    if (components?.length === 0 || /\[0|^[a-z]+0/.test(base + arrays))
      this.fail('a tuple cannot be empty, and a size cannot begin with 0')
    const type = base.replace(/^u?int$/, '$&256') + arrays
    const parameter = { name: '', type, ...(components && { components }) }
    try {
      parseAbiType(parameter)
    } catch (error) {
      this.fail(`${messageOf(error)}; use a type of the ABI, and (type name, …) for a struct`)
    }
    return parameter
  }
}

export function parseFunction(text: string): FunctionItem {
  const reader = new Reader(text, 'name(type name, …) view returns (type name, …)')
  const name = reader.name() || reader.fail()
  const inputs = reader.list()
  const stateMutability =
    (['view', 'pure'] as const).find((word) => reader.accept(word)) ?? 'nonpayable'
  const outputs = reader.accept('returns') ? reader.list() : []
  reader.end()
  const constant = stateMutability !== 'nonpayable'
  return { type: 'function', name, inputs, outputs, stateMutability, constant }
}

export function parseEvent(text: string): EventItem {
  const reader = new Reader(text, 'Name(type indexed name, type name, …)')
  const name = reader.name() || reader.fail()
  const inputs = reader.list(true)
  reader.end()
  if (inputs.filter(({ indexed }) => indexed).length > INDEXED_MAX)
    reader.fail(`an event has at most ${INDEXED_MAX} indexed fields`)
  return { type: 'event', name, inputs, anonymous: false }
}

export function parseVariable(text: string): VariableItem {
  const reader = new Reader(text, 'type" or "mapping(type => type)')
  const keys: AbiParameter[] = []
  while (reader.accept('mapping')) {
    reader.expect('(')
    keys.push(reader.type())
    reader.name()
    reader.expect('=>')
  }
  const value = reader.type()
  for (let open = keys.length; open > 0; open--) reader.expect(')')
  reader.end()
  return { keys, value }
}
