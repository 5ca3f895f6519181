/**
 * All that compiles a contract again, as JSON.
 * @module
 */
import { messageOf, parseJsonText, recordOf } from '@bcos-ts/common/internal'
import { SourceNotFoundError } from './errors.ts'
import { declares } from './scan.ts'

/** The `source` of a published contract. */
export interface PublishedSource {
  readonly format: 1
  /** Version of Solidity, such as `0.8.39`. */
  readonly compiler: string
  /** The file that declares the contract. */
  readonly unit: string
  readonly contract: string
  /** Texts by unit name. */
  readonly sources: Readonly<Record<string, string>>
  /** `settings` of the compiler's standard JSON. */
  readonly settings: Readonly<Record<string, unknown>>
}

/** The settings that change code. Others, such as the model checker, only cost time. */
const SETTINGS: ReadonlySet<string> = new Set([
  'debug',
  'evmVersion',
  'libraries',
  'metadata',
  'optimizer',
  'remappings',
  'viaIR',
])

/** `undefined` for anything else. Anybody can have written it. */
export function readPublishedSource(json: unknown): PublishedSource | undefined {
  const { format, compiler, unit, contract, sources, settings } = recordOf(json)
  if (format !== 1 || typeof compiler !== 'string' || !/^[\d.]{5,12}$/.test(compiler))
    return undefined
  if (typeof unit !== 'string' || typeof contract !== 'string') return undefined
  const texts = Object.entries(recordOf(sources))
  if (!texts.every((one): one is [string, string] => typeof one[1] === 'string')) return undefined
  if (!texts.some(([name]) => name === unit)) return undefined
  const known = Object.entries(recordOf(settings)).filter(([name]) => SETTINGS.has(name))
  const all = { sources: Object.fromEntries(texts), settings: Object.fromEntries(known) }
  return { format, compiler, unit, contract, ...all }
}

/**
 * The source of a contract from the text of a file in `build-info` of Hardhat or Foundry. `name` is that of the contract, or
 * `UNIT:NAME`. Throws `CLI_SOLIDITY_NOT_FOUND`.
 */
export function sourceOfBuildInfo(text: string, name: string): PublishedSource {
  const { solcVersion: compiler, input } = recordOf(jsonOf(text, name))
  const { sources: units, settings } = recordOf(input)
  const texts = Object.entries(recordOf(units)).map(
    ([unit, one]) => [unit, String(recordOf(one)['content'])] as const,
  )
  const at = name.lastIndexOf(':')
  const contract = name.slice(at + 1)
  const declaring = texts
    .filter(([unit]) => at < 0 || unit === name.slice(0, at))
    .filter(([, content]) => declares(content, contract))
    .map(([unit]) => unit)
  if (declaring.length > 1) {
    throw new SourceNotFoundError(
      name,
      `write ${declaring.map((one) => `${one}:${contract}`).join(' or ')}`,
    )
  }
  const sources = Object.fromEntries(texts)
  const [unit] = declaring
  const found = readPublishedSource({ format: 1, compiler, unit, contract, sources, settings })
  if (found !== undefined) return found
  const reason =
    texts.length === 0 || compiler === undefined
      ? 'the file has no "solcVersion" and "input", as those in build-info have'
      : 'no source of this build declares it'
  throw new SourceNotFoundError(name, reason)
}

function jsonOf(text: string, name: string): unknown {
  try {
    return parseJsonText(text.trim())
  } catch (error) {
    throw new SourceNotFoundError(name, `the build information is not JSON (${messageOf(error)})`)
  }
}
