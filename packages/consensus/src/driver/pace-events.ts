/**
 * The events from which the protocol judges the pace of leaders.
 * @module
 */
import type { Clock } from '@bcos-ts/common'
import { decodeBody, decodeEnvelope } from '../pbft/codec.ts'
import { PacketId } from '../pbft/messages.ts'
import type { PbftEvent, PbftState } from '../pbft/state.ts'
import { SUSTAINED_MS, TRANSACTION_MS } from '../sealer/pace.ts'
import { EMPTY_BLOCK_INTERVAL_MS } from '../sealer/policy.ts'
import type { PbftHost, PbftOptions } from './host.ts'
import type { Reading } from './incoming.ts'

interface PoolView {
  readonly pool: PbftHost['pool']
  readonly txCountLimit: number
  readonly options: PbftOptions
  readonly clock: Clock
}

/** The event that tells the protocol of a change in the pool, or `undefined` if it knows enough. */
export function poolEvent(state: PbftState, view: PoolView): PbftEvent | undefined {
  const { pool, txCountLimit, options, clock } = view
  // No leader is late for a transaction that is set aside.
  const pending = pool.suspects?.holdsAll(pool.size()) === true ? 0 : pool.size()
  const isPaced = options.isPaceAutomatic === true
  const mostMs = isPaced ? SUSTAINED_MS : EMPTY_BLOCK_INTERVAL_MS
  const partlyFilledMs = Math.min(options.minBlockGenerationMs, mostMs)
  const collectMs = pending === 0 ? undefined : pending < txCountLimit ? partlyFilledMs : 0
  if (collectMs === state.collectMs) return undefined
  const collectEachMs = isPaced ? TRANSACTION_MS : mostMs
  return { type: 'pool', collectMs, collectEachMs, nowMs: clock.nowMs() }
}

interface Delivery {
  readonly payload: Uint8Array
  /** The sealer that has delivered the packet. */
  readonly index: number
  readonly nowMs: number
}

/** The event for a dropped packet that still shows something about its author, or `undefined`. The session proves the author. */
export function lateEvent(
  state: PbftState,
  reading: Reading,
  { payload, index, nowMs }: Delivery,
): PbftEvent | undefined {
  if (!('reason' in reading) || reading.own === undefined) return undefined
  const { isNear = false } = reading
  const { packetId, data } = decodeEnvelope(payload)
  const commitHeight = packetId === PacketId.commit ? decodeBody(data).height : undefined
  if (commitHeight === undefined && !state.hanging.has(index)) return undefined
  return { type: 'late', index, commitHeight, isNear, nowMs }
}
