/**
 * Sends waiting transactions directly to a leader whose proposal is due. So no relay and no author can make a leader late by keeping
 * its work from it (protocol/pbft §7).
 * @module
 */
import { decodeAnyTransaction } from '@bcos-ts/protocol/ethereum'
import { decodeTransactionsAnswer, encodeTransactionsAnswer } from '../pbft/codec.ts'
import { consensusHeight, type PbftState } from '../pbft/state.ts'
import type { PbftHost } from './host.ts'
import type { Incoming } from './inbox.ts'
import { countWellSigned } from './transactions.ts'

const COUNT_MAX = 16
const BYTES_MAX = 16_384
/** The limit for a single transaction in a turn that decides on a leader. The transfer of a larger one explains every wait anyway. */
const DECIDING_BYTES_MAX = 524_288

/** The packet with the first transactions that this node would propose, or `undefined` if it has none that fits. */
export function handOverPacket(
  pool: PbftHost['pool'],
  state: PbftState,
  isDeciding: boolean,
): Uint8Array | undefined {
  const transactions: Uint8Array[] = []
  let bytes = 0
  for (const { raw } of pool.fetch(COUNT_MAX, new Set(), BYTES_MAX)) {
    bytes += raw.length
    if (bytes > (isDeciding && transactions.length === 0 ? DECIDING_BYTES_MAX : BYTES_MAX)) break
    transactions.push(raw)
  }
  if (transactions.length === 0) return undefined
  const height = consensusHeight(state)
  return encodeTransactionsAnswer({ height, hash: state.head.hash, transactions })
}

/**
 * Imports the transactions of such a packet, up to the first invalid signature. A packet for a later height waits in `earlyMessages`,
 * because the pool might refuse them now. Throws a typed error for malformed bytes.
 */
export function receiveHandOver(
  { pool, suite }: Pick<PbftHost, 'pool' | 'suite'>,
  running: { readonly state: PbftState; readonly earlyMessages: Map<string, Incoming> },
  incoming: Incoming,
): void {
  const { message, from } = incoming
  if (message.payload.length > DECIDING_BYTES_MAX + BYTES_MAX) return
  const { height, transactions } = decodeTransactionsAnswer(message.payload)
  if (height > consensusHeight(running.state))
    return void running.earlyMessages.set(`${from} hand-over`, incoming)
  if (height < consensusHeight(running.state) || transactions.length > COUNT_MAX) return
  const missing = transactions
    .map((raw) => decodeAnyTransaction(raw, suite))
    .filter(({ hashText }) => pool.get(hashText) === undefined)
  for (const one of missing.slice(0, countWellSigned(missing, suite))) pool.import(one, from)
}
