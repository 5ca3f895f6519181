/**
 * Carries pieces of documents between nodes (protocol/documents §4). A packet is `kind (1) | id (32) | index (4) | piece`.
 * This module checks neither rights nor content: its `serve` function decides who gets a piece, and the download checks it.
 *
 * Invariant: every request ends, by an answer, a timeout, a change of the connection, or the stop of the node.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  concatBytes,
  EMPTY_BYTES,
  fromHex,
  toHex,
} from '@bcos-ts/common/internal'
import type { HashText, NodeId } from '@bcos-ts/protocol'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import type { DocumentsInit } from './init.ts'

const Kind = { request: 0, piece: 1, none: 2, busy: 3 } as const
const HEAD_BYTES = 37
const ANSWER_TIMEOUT_MS = 20_000
/** A request that a peer has answered with `busy` is repeated after this time. */
const BUSY_RETRY_MS = 250
/** The node serves at most this many requests of one peer at a time, and answers further ones with `busy`. */
const SERVED_MAX = 8

type Serve = (id: HashText, index: number, to: NodeId) => Promise<Uint8Array | undefined>

interface Request {
  readonly end: (piece?: Uint8Array) => void
  cancelRepeat?: () => void
}

export class Exchange {
  readonly #init: DocumentsInit
  readonly #serve: Serve
  readonly #protocolId: number
  readonly #open = new Map<string, Request>()
  readonly #served = new Map<NodeId, number>()
  #stops: (() => void)[] = []

  constructor(init: DocumentsInit, serve: Serve) {
    this.#init = init
    this.#serve = serve
    this.#protocolId = protocolIdOf(init.groupId, P2pModule.documents)
  }

  start(): void {
    const { network } = this.#init
    this.#stops = [
      network.register(this.#protocolId, ({ payload }, from) => this.#receive(payload, from)),
      network.onConnection(({ nodeId }) => this.#endRequests(nodeId)),
    ]
  }

  stop(): void {
    for (const stop of this.#stops.splice(0)) stop()
    this.#endRequests('')
  }

  /** Resolves with unchecked bytes, or with `undefined` when the peer gives none. */
  async ask(peer: NodeId, id: HashText, index: number): Promise<Uint8Array | undefined> {
    const { timers, network } = this.#init
    if (this.#stops.length === 0 || !network.isConnected(peer)) return undefined
    const subject = concatBytes(fromHex(id), bigIntToBytes(BigInt(index), 4))
    const key = peer + toHex(subject)
    return new Promise((resolve) => {
      const end = (piece?: Uint8Array): void => {
        cancel()
        this.#open.get(key)?.cancelRepeat?.()
        this.#open.delete(key)
        resolve(piece)
      }
      const cancel = timers.after(ANSWER_TIMEOUT_MS, () => end())
      this.#open.set(key, { end })
      this.#send(peer, Kind.request, subject)
    })
  }

  #endRequests(prefix: string): void {
    for (const [key, { end }] of this.#open) if (key.startsWith(prefix)) end()
  }

  #send(to: NodeId, kind: number, subject: Uint8Array, piece: Uint8Array = EMPTY_BYTES): void {
    if (this.#stops.length === 0) return
    const payload = concatBytes(Uint8Array.of(kind), subject, piece)
    this.#init.network.send(to, { protocolId: this.#protocolId, packetType: 0, payload })
  }

  #receive(payload: Uint8Array, from: NodeId): void {
    if (payload.length < HEAD_BYTES) return
    const [kind] = payload
    const subject = new Uint8Array(payload.subarray(1, HEAD_BYTES))
    if (kind === Kind.request) return void this.#answer(subject, from)
    const request = this.#open.get(from + toHex(subject))
    if (request === undefined) return
    if (kind !== Kind.busy)
      return request.end(
        kind === Kind.piece ? new Uint8Array(payload.subarray(HEAD_BYTES)) : undefined,
      )
    request.cancelRepeat?.()
    request.cancelRepeat = this.#init.timers.after(BUSY_RETRY_MS, () =>
      this.#send(from, Kind.request, subject),
    )
  }

  async #answer(subject: Uint8Array, to: NodeId): Promise<void> {
    const served = this.#served.get(to) ?? 0
    if (served >= SERVED_MAX) return this.#send(to, Kind.busy, subject)
    this.#served.set(to, served + 1)
    const index = Number(bytesToBigInt(subject.subarray(32)))
    const piece = await this.#serve(toHex(subject.subarray(0, 32)), index, to).catch(
      () => undefined,
    )
    const left = (this.#served.get(to) ?? 1) - 1
    if (left === 0) this.#served.delete(to)
    else this.#served.set(to, left)
    if (piece === undefined) this.#send(to, Kind.none, subject)
    else if (this.#init.mayServe(piece.length)) this.#send(to, Kind.piece, subject, piece)
    else this.#send(to, Kind.busy, subject)
  }
}
