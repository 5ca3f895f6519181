import { assert } from '@bcos-ts/common'
import { ArgumentError } from './errors.ts'
import { formOf } from './forms.ts'
import { splitAtCommas, splitWords, type TypedValues, type Word } from './line.ts'
import { type CallForm, type Parameter, usageOf } from './parameter.ts'

/** Arguments of a command, by parameter name. */
export class Arguments implements TypedValues {
  /** The complete command as typed. */
  readonly text: string
  readonly #values: ReadonlyMap<string, string>
  readonly #rest: readonly Word[]

  private constructor(text: string, values: ReadonlyMap<string, string>, rest: readonly Word[]) {
    this.text = text
    this.#values = values
    this.#rest = rest
  }

  /**
   * Assigns the words after a command's name to its parameters. With `takesNames`, a name may stand for a group or an
   * account. Throws `CONSOLE_ARGUMENT` or `CONSOLE_LINE_SYNTAX`.
   */
  static of(command: CallForm, text: string, takesNames = false): Arguments {
    if (command.isText === true) return new Arguments(text, new Map(), [])
    const words = splitWords(text).slice(1)
    const values = new Map<string, string>()
    let at = 0
    let before = ''
    for (const parameter of command.parameters) {
      if (parameter.isRest === true) break
      const word = words[at]
      const isSkipped = parameter.isOptional === true && !isMeant(parameter, word)
      if (isSkipped || parameter.isContainedIn?.(before) === true) continue
      before = (takesNames ? nameIn(parameter, word) : undefined) ?? read(command, parameter, word)
      at += 1
      for (; parameter.isList === true && continuesList(text, words, at); at++)
        before += `,${words[at]!.text}`
      values.set(parameter.name, before)
    }
    const rest = restOf(command, text, words.slice(at))
    checkRest(command, rest)
    return new Arguments(text, values, rest)
  }

  /** The same arguments, with other values for some of them. */
  with(values: ReadonlyMap<string, string>): Arguments {
    return new Arguments(this.text, new Map([...this.#values, ...values]), this.#rest)
  }

  /** A required argument. */
  get(name: string): string {
    const value = this.#values.get(name)
    assert(value !== undefined, `the parameter ${name} is required`)
    return value
  }

  optional(name: string): string | undefined {
    return this.#values.get(name)
  }

  number(name: string): number {
    return Number(this.get(name))
  }

  optionalNumber(name: string, otherwise: number): number {
    return Number(this.#values.get(name) ?? otherwise)
  }

  flag(name: string): boolean {
    return this.#values.get(name) === 'true'
  }

  /** The words of the last parameter. */
  get rest(): readonly Word[] {
    return this.#rest
  }

  /** The words of the last parameter when a function accepts one of these `counts`. */
  fitting(counts: readonly number[]): readonly Word[] {
    const [first] = this.#rest
    if (first === undefined || counts.includes(this.#rest.length)) return this.#rest
    const byCommas = splitAtCommas(this.text, first.start)
    return counts.includes(byCommas.length) ? byCommas : this.#rest
  }
}

/** The word, if it can be the name of a group or a member. A mistyped number or address is none. */
function nameIn({ kind }: Parameter, word: Word | undefined): string | undefined {
  if (word === undefined || !['group', 'address', 'member'].includes(kind)) return undefined
  const isNumber = /^(?:0x|[0-9a-f]{33})/i.test(word.text) || !Number.isNaN(Number(word.text))
  return isNumber ? undefined : word.text
}

/** A number after a comma is the next argument. */
function continuesList(text: string, words: readonly Word[], at: number): boolean {
  const word = words[at]
  if (word === undefined || /^\d{1,15}$/.test(word.text)) return false
  return /[,，]\s*$/.test(text.slice(0, word.start)) || /^[,，]/.test(word.text)
}

/** Every comma separates nodes, also without a blank after it. */
function restOf({ parameters }: CallForm, text: string, rest: readonly Word[]): readonly Word[] {
  const [first] = rest
  const isText = parameters.at(-1)?.kind === 'text'
  return first === undefined || isText ? rest : splitAtCommas(text, first.start)
}

/** Optional nodes come before required parameters and are recognised by their form. */
function isMeant(parameter: Parameter, word: Word | undefined): word is Word {
  if (word === undefined) return false
  if (parameter.kind === 'publish') return word.text.startsWith('--')
  return parameter.kind !== 'endpoint' || formOf('endpoint').read(word.text) !== undefined
}

function read(command: CallForm, parameter: Parameter, word: Word | undefined): string {
  const { name, kind } = parameter
  if (word === undefined) {
    throw new ArgumentError(command.name, name, `${name} is missing; ${usage(command)}`)
  }
  const form = formOf(kind)
  const value = form.read(word.text)
  if (value !== undefined) return value
  throw new ArgumentError(
    command.name,
    name,
    `${name} is ${JSON.stringify(shorten(word.text))}, and ${form.expected} is expected; ${usage(command)}`,
  )
}

function checkRest(command: CallForm, rest: readonly Word[]): void {
  const last = command.parameters.at(-1)
  const [first] = rest
  if (last?.isRest !== true) {
    if (first === undefined) return
    const reason = `${JSON.stringify(shorten(first.text))} is too much; ${usage(command)}`
    throw new ArgumentError(command.name, '', reason)
  }
  if (first === undefined && last.isOptional !== true) read(command, last, undefined)
  for (const word of rest) read(command, last, word)
}

const SHOWN_MAX = 80

function shorten(text: string): string {
  return text.length <= SHOWN_MAX ? text : `${text.slice(0, SHOWN_MAX)}…`
}

function usage(command: CallForm): string {
  return `usage: ${usageOf(command)}`
}
