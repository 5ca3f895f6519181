import type { PbftHost } from '@bcos-ts/consensus'
import type { CompanionKind } from '../model/companion.ts'
import type { ModelMessage } from '../model/message.ts'
import type { Toolbox } from './toolbox.ts'

/** Behaviour of an adversary, placed between an honest node and the network. */
export interface Behaviour {
  /** Messages to send instead of a message of the honest node; `undefined`: the unchanged message. */
  readonly send?: (to: number, message: ModelMessage) => readonly ModelMessage[] | undefined
  /** `false`: the honest node does not receive the message. */
  readonly hear?: (message: ModelMessage, from: number) => boolean
  /** Whether the network loses this message, also one between other nodes. It obeys only during a period with faults. */
  readonly intercepts?: (from: number, to: number, message: ModelMessage) => boolean
  /** Called a few times per second. */
  readonly act?: () => void
  /** Replaces the host of the honest engine, for example with other executions or another clock. */
  readonly alterHost?: (host: PbftHost) => PbftHost
}

/** A strategy to stop or split a group. */
export interface AdversaryKind {
  readonly name: string
  /** Description in one sentence. */
  readonly idea: string
  /** Number of its actions, to verify what was tested. */
  readonly does: string
  /** Controls one node. A group may contain several. */
  readonly behave: (tools: Toolbox) => Behaviour
  /** Offset of its clock, milliseconds. */
  readonly offsetMs?: number
  /** A second machine uses the same key. */
  readonly isTwin?: boolean
  /** Only useful with the real pool and synchronisation. */
  readonly companion?: CompanionKind
}
