/**
 * Evidence as text for people.
 * @module
 */
import { fromHex, isBcosError, recordOf } from '@bcos-ts/common/internal'
import {
  type AbiItem,
  decodeEvent,
  nativeAbi,
  parseAbi,
  TOKEN_ABIS,
} from '@bcos-ts/protocol/internal/abi'
import { decodeInput } from '../contract/decode-input.ts'
import type { EvidenceSummary } from './format.ts'
import { successorCallOf } from './successor-call.ts'
import type { EvidenceContents, ProvenEvidence } from './verify.ts'

const SHOWN_MAX = 1000
/** Characters that end a line, move the cursor, or turn the direction of the text. */
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

const NO_EFFECT: Readonly<Record<EvidenceSummary['outcome'], string>> = {
  success: '',
  failed: ': the transaction has failed, and has paid nothing but any fee',
  refused: ': the native contract has answered with an error code, and has not done it',
}

type Line = readonly [name: string, text: string]

const NOT_DONE: Line = ['  NOT DONE', 'the sender has only asked for this']

/**
 * The facts of evidence, as names and lines of text. What depends on its names and ABIs has a name that ends with `*`. The
 * text is safe for a terminal.
 */
export function describeEvidence(evidence: EvidenceContents | ProvenEvidence): readonly Line[] {
  const { summary, suite, signers, sealers, unproven } = evidence
  const { contract, input } = summary
  const proven = 'provenBy' in evidence ? evidence : undefined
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
    ['result', `${summary.outcome} (status ${summary.status})${NO_EFFECT[summary.outcome]}`],
    ['transaction', summary.transactionHash],
    [
      'chain',
      summary.group === null
        ? `Ethereum chain id ${summary.chainId}${proven?.group === undefined ? '' : `, group ${proven.group}`}`
        : `chain id ${summary.chainId}, group ${summary.group}`,
    ],
    ['block', `${summary.blockNumber}, ${summary.blockHash}`],
    ['time', summary.time],
    ['sender', summary.sender],
    ...nameOf(summary.sender),
    ...callLines(summary, nameOf, proven?.movedValue),
    ['input', shortened(input)],
    ...call,
    ...(summary.outcome === 'success' ? [] : [NOT_DONE]),
    ['output', shortened(summary.output)],
    ...summary.events.flatMap(eventOf),
    ...(proven?.isAtomic === false ? limitLines(proven) : []),
    ['signed by', `${signers.length} of the ${sealers.length} sealers that the block lists`],
    ...signers.flatMap((id) => nameOf(id).toSpliced(0, 0, ['  node', id])),
  ]
  return lines.map(([name, text]) => [
    name,
    text.replaceAll(INVISIBLE, (one) => `\\u{${one.codePointAt(0)?.toString(16)}}`),
  ])
}

/** The lines about the receiver and the value of a transaction. The call of a successor is shown as what it has done for the retired account. */
function callLines(
  summary: EvidenceSummary,
  nameOf: (key: string) => readonly Line[],
  moved: string | undefined,
): readonly Line[] {
  const inner = successorCallOf(summary)
  const { to = summary.contract, value = summary.value } = inner ?? {}
  const retired: readonly Line[] =
    inner === undefined ? [] : [['as successor of', inner.account], ...nameOf(inner.account)]
  return [
    ...retired,
    [summary.isCreation ? 'created' : 'to', to],
    ...nameOf(to),
    ['value', valueLine({ ...summary, value }, moved)],
  ]
}

function valueLine({ value, status, group }: EvidenceSummary, moved: string | undefined): string {
  if (value === '0' || moved === value) return value
  if (status !== 0) return `0; the transaction has asked for ${value}`
  const rule = group === null ? '' : ', which moves coins only with the extension ethereum'
  return `no payment is shown; the field says ${value}${rule}`
}

/** What the proven bytes cannot show in a group of 2.x. */
function limitLines({ summary, unproven }: ProvenEvidence): readonly Line[] {
  if (summary.events.length === 0 && summary.output === '0x') return []
  const isDirect = summary.events.every(({ contract }) => contract === summary.contract)
  const rule =
    'On 2.x, a CREATE without permission takes back earlier writes and keeps their events'
  const limit = isDirect
    ? 'That needs a called contract that runs CREATE, or calls code that does'
    : 'The called contract can have undone the events of other contracts in this way; ask a member for their state'
  const traced =
    unproven.isTraced === true
      ? 'the exporting node has checked the execution of the transaction, and has found none'
      : 'the exporting node has not checked this'
  return [
    ['limit', `${rule}. ${limit}.`],
    ['  checked *', traced],
  ]
}

/** The line with a decoded text; none when the ABI does not fit. */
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

/** A decoded value as text. A string has quotes, so that it cannot look like further arguments. */
function valueText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(valueText).join(', ')}]`
  if (typeof value === 'object' && value !== null) return valueText(Object.values(value))
  return typeof value === 'string' && !/^0x[0-9a-f]*$/i.test(value)
    ? JSON.stringify(value)
    : String(value)
}

function shortened(bytes: string): string {
  return bytes.length > SHOWN_MAX
    ? `${bytes.slice(0, SHOWN_MAX)}… (${bytes.length / 2 - 1} bytes in the file)`
    : bytes
}
