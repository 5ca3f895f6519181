/**
 * What a block shows of its notes, when its execution has left none, and what is then unknown.
 * @module
 */
import { equalBytes, rangeToHex, utf8 } from '@bcos-ts/common/internal'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import {
  type CryptoSuite,
  type LogEntry,
  type Receipt,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import {
  type ExecutionNote,
  hiddenNoteOf,
  settlementNoteOf,
  SUCCESSORS_ADDRESS,
} from '@bcos-ts/protocol/internal/contracts'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS, HiddenSignature } from '@bcos-ts/protocol/internal/hidden'
import type { SourceBlock } from '../block-source.ts'

/** Addresses up to 2^32 are those of native contracts. */
const NATIVE = /^0{32}/

/** What the group had in a block. */
export interface GroupTraits {
  readonly hasCoin: boolean
  readonly isDeploymentRestricted: boolean
  readonly hiddenAssets: { readonly suite: CryptoSuite } | undefined
}

type Block = Pick<SourceBlock, 'transactions' | 'values' | 'senders'> & {
  readonly receipts: readonly (SourceBlock['receipts'][number] &
    Partial<Pick<Receipt, 'gasUsed'>>)[]
}

/** Only a successful transaction that runs code can hide something, apart from its fee. */
export function findGaps(
  { transactions, receipts }: Pick<SourceBlock, 'transactions' | 'receipts'>,
  { hasCoin, isDeploymentRestricted, hiddenAssets }: GroupTraits,
): NonNullable<SourceBlock['lacks']> {
  if (hasCoin) return transactions.some(({ to }) => to !== HEARTBEAT_ADDRESS) ? ['calls'] : []
  const hasRunCode = transactions.some(
    ({ to = '' }, at) =>
      receipts[at]!.status === 0 && (!NATIVE.test(to) || to === SUCCESSORS_ADDRESS),
  )
  if (!hasRunCode) return []
  return [
    ...(isDeploymentRestricted ? (['undone'] as const) : []),
    ...(hiddenAssets === undefined ? [] : (['calls'] as const)),
  ]
}

/** The values of transactions, direct calls of hidden assets, and the events of their other payments. */
export function visibleNotes(
  { transactions, values, senders, receipts }: Block,
  { hasCoin, hiddenAssets }: GroupTraits,
): NonNullable<SourceBlock['notes']> {
  if (!hasCoin && hiddenAssets === undefined) return []
  return transactions.flatMap(({ to, data }, at) => {
    const value = values?.[at] ?? 0n
    const { status, gasUsed = 0n, contractAddress, logs } = receipts[at]!
    if (status !== 0) return []
    const notes: (ExecutionNote | undefined)[] = []
    // Heartbeats and votes for extensions succeed without execution.
    if (hasCoin && value > 0n && gasUsed > 0n)
      notes.push(['coin', senders[at]!, to ?? contractAddress, String(value)])
    if (hiddenAssets !== undefined) {
      const { suite } = hiddenAssets
      const direct = to === HIDDEN_ASSET_ADDRESS ? hiddenNoteOf(data, suite) : undefined
      notes.push(...(direct === undefined ? notesOfEvents(logs, suite) : [direct]))
    }
    const found = notes.filter((note) => note !== undefined)
    return found.length === 0 ? [] : [[at, found] as const]
  })
}

/** The log of a settlement follows that of its payment, and has the encrypted amount. */
function notesOfEvents(logs: readonly LogEntry[], suite: CryptoSuite) {
  return logs.map((log, at) => {
    const next = logs[at + 1]
    return (next && settlementNoteOf(next, suite)) ?? noteOfEvent(log, suite)
  })
}

function noteOfEvent(log: LogEntry, suite: CryptoSuite): ExecutionNote | undefined {
  const [name, ...parties] = log.topics
  if (log.address !== HIDDEN_ASSET_ADDRESS || name === undefined) return undefined
  if (!equalBytes(name, suite.hash(utf8(HiddenSignature.transferEvent)))) return undefined
  const [from = ZERO_ADDRESS, to = ZERO_ADDRESS] = parties.map((word) => rangeToHex(word, 12, 32))
  const [asset, , amount] = decodeAbi(['bytes', 'bytes32', 'uint256'], log.data).map(String)
  return ['hidden', from, to, amount!, asset!.slice(2), '']
}
