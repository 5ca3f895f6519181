/**
 * Lets a node answer for a group that another node of its organisation executes (protocol/p2p §20).
 *
 * Invariants:
 * - The node that the client asks checks its rights and its rate. The other node answers only the node that it trusts.
 * - A request goes to a second node only after the first has said that it lacks the group, so no transaction is sent twice.
 * - Every request ends: by an answer, a deadline, a change of the connection, or the stop of the node.
 * @module
 */
import { fromUtf8, recordOf, type Startable, type Timers, utf8 } from '@bcos-ts/common/internal'
import { FRAME_BYTES_MAX, type NodeId } from '@bcos-ts/protocol/internal'
import type { JsonValue } from '@bcos-ts/protocol/json'
import { P2pModule, type P2pNetwork, protocolIdOf } from '@bcos-ts/protocol/ports'
import { RpcError } from '../errors.ts'
import type { RpcCaller } from '../method.ts'
import { parseJson } from '../parse-json.ts'

const PROTOCOL_ID = protocolIdOf(0, P2pModule.forwarding)
const Packet = { request: 0, answers: 1, noGroup: 2, tooLarge: 3 } as const
/** Time limit for the answer to a forwarded request. It is longer than the longest call, and than the wait of `sendRawTransactionAndHold`. */
const DEADLINE_MS = 60_000
/** Maximum size of a forwarded payload. The rest of a frame is for its header. */
const PAYLOAD_BYTES_MAX = FRAME_BYTES_MAX - 1024

/** The section `[forwarding]` of `config.ini`. */
export interface ForwardingRoutes {
  /** The nodes that answer for each group, in the order in which they are asked. */
  readonly groups: ReadonlyMap<number, readonly NodeId[]>
  /** The node whose forwarded requests this one answers. */
  readonly from: NodeId | undefined
}

/** Requests for one group, and what the first node has found out about their client. */
export interface Forwarded extends Pick<RpcCaller, 'client' | 'mayUseDocuments'> {
  readonly groupId: number
  readonly requests: readonly JsonValue[]
}

/** Resolves with one answer for each request, or with `undefined` on a node that does not run the group. */
type AnswerForwarded = (forwarded: Forwarded) => Promise<readonly string[] | undefined>

const NO_ROUTES: ForwardingRoutes = { groups: new Map(), from: undefined }

interface Open {
  readonly node: NodeId
  readonly end: (packetType?: number, answers?: readonly string[]) => void
}

/** Sends requests to other nodes of the organisation, and serves those of its first node. */
export class Forwarder implements Startable {
  #routes = NO_ROUTES
  readonly #network: P2pNetwork
  readonly #timers: Timers
  readonly #answer: AnswerForwarded
  readonly #open = new Map<string, Open>()
  #count = 0
  #stops: (() => void)[] = []

  constructor(network: P2pNetwork, timers: Timers, answer: AnswerForwarded) {
    this.#network = network
    this.#timers = timers
    this.#answer = answer
  }

  get routes(): ForwardingRoutes {
    return this.#routes
  }

  setRoutes(routes: ForwardingRoutes | undefined): void {
    this.#routes = routes ?? NO_ROUTES
  }

  start(): void {
    this.#stops = [
      this.#network.register(PROTOCOL_ID, ({ packetType, payload }, from) =>
        this.#receive(packetType, payload, from),
      ),
      this.#network.onConnection(({ nodeId }) => {
        for (const { node, end } of this.#open.values()) if (node === nodeId) end()
      }),
    ]
  }

  stop(): void {
    for (const stop of this.#stops.splice(0)) stop()
    for (const { end } of this.#open.values()) end()
  }

  /** Resolves with `undefined` when no connected node runs the group. Throws `RPC_NOT_FORWARDED`. */
  async ask(forwarded: Forwarded): Promise<readonly string[] | undefined> {
    const { groupId, requests } = forwarded
    const text = JSON.stringify(forwarded)
    for (const node of this.routes.groups.get(groupId) ?? []) {
      if (!this.#network.isConnected(node)) continue
      const [packetType, answers] = await this.#askNode(node, text)
      if (packetType === Packet.noGroup) continue
      if (answers?.length === requests.length) return answers
      const fault =
        packetType === Packet.tooLarge
          ? 'has an answer that is too large to forward'
          : 'has not answered'
      throw new RpcError('RPC_NOT_FORWARDED', `${groupId}, ${node.slice(0, 8)}…, ${fault}`)
    }
    return undefined
  }

  #askNode(node: NodeId, text: string): Promise<[number | undefined, (readonly string[])?]> {
    const number = String(++this.#count)
    return new Promise((resolve) => {
      const end: Open['end'] = (packetType, answers = []) => {
        cancel()
        this.#open.delete(number)
        resolve([packetType, answers])
      }
      const cancel = this.#timers.after(DEADLINE_MS, end)
      this.#open.set(number, { node, end })
      if (!this.#send(node, Packet.request, [number, text])) end(Packet.tooLarge)
    })
  }

  /**
   * Sends lines to a node as one payload. Compact JSON has no line break, so lines can separate the parts. Returns `false` for a payload
   * that no frame holds.
   */
  #send(to: NodeId, packetType: number, lines: readonly string[]): boolean {
    const payload = utf8(lines.join('\n'))
    if (payload.length > PAYLOAD_BYTES_MAX) return false
    this.#network.send(to, { protocolId: PROTOCOL_ID, packetType, payload })
    return true
  }

  #receive(packetType: number, payload: Uint8Array, from: NodeId): void {
    const isRequest = packetType === Packet.request
    const isAwaited = isRequest || [...this.#open.values()].some(({ node }) => node === from)
    if (!isAwaited) return
    // The number in the first line is enough to refuse a stranger, so the rest of its request is not decoded.
    const isRefused = isRequest && from !== this.routes.from
    const [number = '', ...lines] = fromUtf8(isRefused ? payload.subarray(0, 16) : payload).split(
      '\n',
    )
    if (isRefused) return void this.#send(from, Packet.noGroup, [number])
    if (isRequest) return void this.#serve(from, number, lines[0] ?? '')
    const open = this.#open.get(number)
    if (open?.node === from) open.end(packetType, lines)
  }

  async #serve(to: NodeId, number: string, text: string): Promise<void> {
    const { groupId, client, mayUseDocuments, requests } = recordOf(parseJson(text))
    const answers =
      typeof groupId === 'number' && Array.isArray(requests) && requests.length > 0
        ? await this.#answer({
            groupId,
            requests,
            client: typeof client === 'string' ? client : undefined,
            mayUseDocuments: mayUseDocuments === true,
          })
        : undefined
    if (answers === undefined) this.#send(to, Packet.noGroup, [number])
    else if (!this.#send(to, Packet.answers, [number, ...answers]))
      this.#send(to, Packet.tooLarge, [number])
  }
}
