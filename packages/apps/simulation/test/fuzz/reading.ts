import { env } from 'node:process'
import { isBcosError } from '@bcos-ts/common'
import { goodInputs, inputOf, readCorpus } from './inputs.ts'
import { type Parser, PARSERS } from './parsers.ts'

const corpus = readCorpus()
const good = new Map<Parser, readonly Uint8Array[]>()

function goodOf(parser: Parser): readonly Uint8Array[] {
  const known = good.get(parser) ?? goodInputs(parser, corpus)
  good.set(parser, known)
  return known
}

export interface Reading {
  readonly parser: string
  readonly input: Uint8Array
  /** What was thrown and is no typed error. */
  readonly problem: string | undefined
}

/** `BCOS_TS_PARSERS` limits a long run to the parsers whose names match it. */
const wanted = new RegExp(env['BCOS_TS_PARSERS'] ?? '')
const turns = PARSERS.filter(({ name }) => wanted.test(name)).flatMap((parser) =>
  Array.from({ length: parser.turns ?? 10 }, () => parser),
)

export function parserOf(seed: number): Parser {
  const parser = turns[seed % turns.length]
  if (parser === undefined) throw new RangeError(`${seed} is no seed`)
  return parser
}

/** Has a parser read the input of a seed. In a long run the seed decides which, too. */
export async function readOnce(seed: number, parser: Parser = parserOf(seed)): Promise<Reading> {
  const input = inputOf(seed, corpus[parser.kind], goodOf(parser))
  try {
    await parser.read(input)
  } catch (error) {
    const problem = isBcosError(error)
      ? undefined
      : String(error instanceof Error ? error.stack : error)
    return { parser: parser.name, input, problem }
  }
  return { parser: parser.name, input, problem: undefined }
}
