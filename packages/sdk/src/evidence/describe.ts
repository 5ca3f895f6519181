/**
 * Evidence as text for people.
 * @module
 */
import { fromHex, isBcosError, recordOf } from '@bcos-ts/common'
import { type AbiItem, decodeEvent, parseAbi, TOKEN_ABIS } from '@bcos-ts/protocol/abi'
import { nativeAbi } from '@bcos-ts/protocol/abi'
import { decodeInput } from '../contract/decode-input.ts'
import type { EvidenceSummary } from './format.ts'
import type { EvidenceContents, ProvenEvidence } from './verify.ts'

const SHOWN_MAX = 1000
/** Characters that end a line, move the cursor, or turn the direction of the text. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

type Line = readonly [name: string, text: string]

/**
 * The facts of evidence, as names and lines of text. What depends on its names and ABIs has a name that ends with `*`. The
 * text is safe for a terminal.
 */
export function describeEvidence(evidence: EvidenceContents | ProvenEvidence): readonly Line[] {
  const { summary, suite, signers, sealers, unproven } = evidence
  const { contract, input } = summary
  const nameOf = (key: string): readonly Line[] => {
    const name = recordOf(unproven.names)[key]
    return typeof name === 'string' ? [['  name *', JSON.stringify(name)]] : []
  }
  const abiOf = (address: string): readonly AbiItem[] => {
    const given = recordOf(unproven.abis)[address]
    return parseAbi(JSON.stringify(nativeAbi(address) ?? given ?? TOKEN_ABIS.erc20))
  }
  const call = decoded(() => {
    const found = summary.isCreation
      ? undefined
      : decodeInput(abiOf(contract), fromHex(input), suite)
    return found && callText(found.name, Object.entries(found.args))
  })
  const eventOf = (
    { contract: address, topics, data }: EvidenceSummary['events'][number],
    at: number,
  ): readonly Line[] => [
    [`event ${at + 1}`, `of ${address}`],
    ...topics.map((topic): Line => ['  topic', topic]),
    ['  data', shortened(data)],
    ...decoded(() => {
      const log = { topics: topics.map((one) => fromHex(one)), data: fromHex(data) }
      const found = decodeEvent(abiOf(address), log, suite)
      return (
        found &&
        callText(
          found.name,
          found.values.map(({ name, value }) => [name, value]),
        )
      )
    }),
  ]
  const lines: readonly Line[] = [
    ['transaction', summary.transactionHash],
    [
      'chain',
      summary.group === null
        ? `Ethereum chain id ${summary.chainId}`
        : `chain id ${summary.chainId}, group ${summary.group}`,
    ],
    ['block', `${summary.blockNumber}, ${summary.blockHash}`],
    ['time', summary.time],
    ['sender', summary.sender],
    ...nameOf(summary.sender),
    [summary.isCreation ? 'created' : 'to', contract],
    ...nameOf(contract),
    ['value', summary.value],
    ['input', shortened(input)],
    ...call,
    ['result', `${summary.outcome} (status ${summary.status})`],
    ['output', shortened(summary.output)],
    ...summary.events.flatMap(eventOf),
    ['signed by', `${signers.length} of the ${sealers.length} sealers that the block lists`],
    ...signers.flatMap((id) => nameOf(id).toSpliced(0, 0, ['  node', id])),
  ]
  return lines.map(([name, text]) => [
    name,
    text.replaceAll(INVISIBLE, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`),
  ])
}

/** Nothing when the ABI does not fit. */
function decoded(decode: () => string | undefined): readonly Line[] {
  try {
    const text = decode()
    return text === undefined ? [] : [['  decoded *', text]]
  } catch (error) {
    if (!isBcosError(error)) throw error
    return []
  }
}

function callText(name: string, values: readonly (readonly [string, unknown])[]): string {
  return `${name}(${values.map(([key, value]) => `${key}: ${valueText(value)}`).join(', ')})`
}

/** Text has quotes, so that it cannot look like further arguments. */
function valueText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(', ')}]`
  return typeof value === 'string' && !/^0x[0-9a-f]*$/i.test(value)
    ? JSON.stringify(value)
    : String(value)
}

function shortened(bytes: string): string {
  return bytes.length > SHOWN_MAX
    ? `${bytes.slice(0, SHOWN_MAX)}… (${bytes.length / 2 - 1} bytes in the file)`
    : bytes
}
