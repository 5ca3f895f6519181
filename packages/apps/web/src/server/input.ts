import { Fields, RefusedError } from '@bcos-ts/alliance/internal'
import { type BcosError, isBcosError, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { type Exchange, readBody, sendJson } from './exchange.ts'

const BODY_BYTES_MAX = 65_536
const SECRET = /invitation|pass|phrase|secret|token|words/i

/** Members of a JSON object. Throws `ALLIANCE_REFUSED` for a missing one or one of another type. */
export class Input {
  readonly #members: Readonly<Record<string, unknown>>

  constructor(value: unknown) {
    this.#members = recordOf(value)
  }

  /** The members for the log of actions: all but secrets. */
  logged(): Readonly<Record<string, unknown>> {
    return Object.fromEntries(Object.entries(this.#members).filter(([name]) => !SECRET.test(name)))
  }

  /** The members of the object as `Fields`, for the checks of the agent's methods. */
  fields(): Fields {
    return new Fields(this.#members)
  }

  inner(name: string): Input {
    return new Input(this.#members[name])
  }

  has(name: string): boolean {
    return this.#members[name] !== undefined
  }

  text(name: string): string {
    return this.#get(name, isText)
  }

  /** The text members with these names, as far as the request has them. */
  givenTexts<TName extends string>(...names: readonly TName[]): Partial<Record<TName, string>> {
    const given: Partial<Record<TName, string>> = {}
    for (const name of names) if (this.has(name)) given[name] = this.text(name)
    return given
  }

  texts(name: string): readonly string[] {
    return this.#get(name, (value) => Array.isArray(value) && value.every(isText))
  }

  number(name: string): number {
    return this.#get(name, (value) => typeof value === 'number')
  }

  boolean(name: string): boolean {
    return this.#get(name, (value) => typeof value === 'boolean')
  }

  oneOf<const T extends string>(name: string, choices: readonly T[]): T {
    return this.#get(name, (value): value is T => choices.some((one) => one === value))
  }

  #get<T>(name: string, isValid: (value: unknown) => value is T): T {
    const value = this.#members[name]
    if (isValid(value)) return value
    throw new RefusedError(`${name} is missing or has another type`)
  }
}

function isText(value: unknown): value is string {
  return typeof value === 'string'
}

/** Passes the JSON of a request to `answer`. A request that is too long, or a typed error, is answered with its reason, and with the members of `furtherOf`. */
export async function answerInput(
  exchange: Exchange,
  answer: (input: Input) => Promise<void>,
  furtherOf?: (error: BcosError) => object,
): Promise<void> {
  const body = await readBody(exchange.request, BODY_BYTES_MAX)
  if (body === undefined) return sendJson(exchange, 413, { reason: 'the request is too long' })
  try {
    return await answer(new Input(parseJsonText(body)))
  } catch (error) {
    if (!isBcosError(error)) throw error
    return sendJson(exchange, 400, { reason: error.message, ...furtherOf?.(error) })
  }
}

/** The members of a body; none if it is missing or is no JSON object. */
export function membersOf(body: string | undefined): Readonly<Record<string, unknown>> {
  try {
    return recordOf(parseJsonText(body ?? ''))
  } catch (error) {
    if (!isBcosError(error)) throw error
    return {}
  }
}
