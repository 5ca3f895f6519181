import type { NodeEnvironment, SimulatedNode } from '@bcos-ts/testing/simulator'
import type { ModelMessage } from '../model/message.ts'
import type { ModelNode } from '../model/node.ts'

/** A message between machines, with its group. */
export interface GroupMessage {
  readonly group: number
  readonly message: ModelMessage
}

/** The headers of a frame, of TLS and of TCP. */
const OVERHEAD_BYTES = 100

/** The size of a message on a link. */
export function bytesOf({ message }: GroupMessage): number {
  if (message.kind === 'p2p') return OVERHEAD_BYTES + message.payload.length
  const blocks = message.kind === 'blocks' ? message.blocks : []
  return blocks.reduce((bytes, { length }) => bytes + length, OVERHEAD_BYTES)
}

type Deliver = (message: ModelMessage, from: number) => void

/** One run of a machine: a node of each group, with a shared disk, clock and network interface. */
export class Machine implements SimulatedNode {
  readonly groups: readonly ModelNode[]
  readonly #deliver: (Deliver | undefined)[] = []

  constructor(
    environment: NodeEnvironment<GroupMessage>,
    groups: number,
    createNode: (environment: NodeEnvironment<ModelMessage>, group: number) => ModelNode,
  ) {
    environment.network.onMessage(({ group, message }, from) => {
      this.#deliver[group]?.(message, from)
    })
    this.groups = Array.from({ length: groups }, (_, group) =>
      createNode(this.#environmentOf(environment, group), group),
    )
  }

  async start(): Promise<void> {
    await Promise.all(this.groups.map((node) => node.start()))
  }

  #environmentOf(
    machine: NodeEnvironment<GroupMessage>,
    group: number,
  ): NodeEnvironment<ModelMessage> {
    const { disk, network } = machine
    return {
      index: machine.index,
      clock: machine.clock,
      timers: machine.timers,
      prng: machine.prng.fork(),
      isAlive: () => machine.isAlive(),
      disk: {
        read: (name) => disk.read(`${group}/${name}`),
        write: (name, bytes) => disk.write(`${group}/${name}`, bytes),
      },
      network: {
        send: (to, message) => network.send(to, { group, message }),
        isConnected: (to) => network.isConnected(to),
        isReceiving: (from) => network.isReceiving?.(from) === true,
        onMessage: (deliver) => {
          this.#deliver[group] = deliver
        },
      },
    }
  }
}
