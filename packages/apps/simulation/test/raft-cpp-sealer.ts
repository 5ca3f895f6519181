/**
 * Makes a simulated node behave as a C++ sealer of a Raft group does (protocol/synchronisation §12): it downloads every
 * block that it follows, and takes no part in Raft while it lacks a block that any peer has announced.
 * @module
 */
import { raftStep } from '@bcos-ts/consensus'
import { decodeSyncPacket, encodeSyncPacket } from '@bcos-ts/ledger/internal'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import type { NodeEnvironment } from '@bcos-ts/testing/simulator'
import type { ModelMessage } from '../src/model/message.ts'

export const RAFT: number = protocolIdOf(1, P2pModule.raft)
const SYNC: number = protocolIdOf(1, P2pModule.sync)

/** The status in a message, if it has one. */
export function statusIn(message: ModelMessage) {
  if (message.kind !== 'p2p' || message.protocolId !== SYNC) return undefined
  const packet = decodeSyncPacket(message.payload)
  return packet.type === 'status' ? packet.status : undefined
}

/** The environment and the protocol of a C++ sealer, whose chain has the height `heightOf`. */
export function asCppSealer(
  environment: NodeEnvironment<ModelMessage>,
  heightOf: () => number,
): { readonly environment: NodeEnvironment<ModelMessage>; readonly step: typeof raftStep } {
  let announced = 0
  const step: typeof raftStep = (state, event) => {
    const { type, nowMs, chance } = event
    // An overloaded node only postpones its election.
    if (announced > heightOf() && type !== 'head')
      return raftStep(state, { type: 'overloaded', nowMs, chance })
    if (type === 'announced' || type === 'handover') return { state, effects: [] }
    if (event.type !== 'heartbeat') return raftStep(state, event)
    // Without the leader's height, a follower commits nothing by itself.
    return raftStep(state, { ...event, message: { ...event.message, height: 0 } })
  }
  const network: typeof environment.network = {
    ...environment.network,
    send: (to, message) => environment.network.send(to, unmarked(message)),
    onMessage: (deliver) =>
      environment.network.onMessage((message, from) => {
        announced = Math.max(announced, statusIn(message)?.number ?? 0)
        deliver(message, from)
      }),
  }
  return { environment: { ...environment, network }, step }
}

/** A status with another time lacks the mark of bcos-ts. */
function unmarked(message: ModelMessage): ModelMessage {
  const marked = statusIn(message)
  if (marked === undefined || message.kind !== 'p2p') return message
  const status = { ...marked, timeMs: marked.timeMs + 1 }
  return { ...message, payload: encodeSyncPacket({ type: 'status', status }) }
}
