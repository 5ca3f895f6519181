import { equalBytes, every, fromHex, isBcosError } from '@bcos-ts/common'
import { type Committee, committeeOf, isSealer, proposalBlock } from '@bcos-ts/consensus'
import type { EngineHost } from '@bcos-ts/node/parts'
import {
  type Block,
  type BlockSignature,
  decodeBlock,
  encodeBlock,
  type NodeId,
} from '@bcos-ts/protocol'
import {
  type ConsensusStatus,
  type ExecutedBlock,
  type P2pMessage,
  P2pModule,
  protocolIdOf,
  type SyncedBlockVerdict,
} from '@bcos-ts/protocol/ports'

const PROPOSAL = 1
const SIGNATURE = 2
const TICK_MS = 50
const REPEAT_MS = 1000
const AHEAD_MAX_MS = 60_000

/**
 * The first sealer proposes every block, and commits it when more than two thirds of the sealers have signed it. The
 * others download it. A sealer signs one block of each height, so the chain cannot split. There is no view change: the
 * chain stops while the first sealer is away.
 */
export class NotaryEngine {
  readonly #host: EngineHost
  readonly #protocolId: number
  /** The block that this node has signed last. */
  #signed: { readonly block: Block; readonly hash: Uint8Array } | undefined
  /** The open proposal of the leader. */
  #round:
    | { readonly executed: ExecutedBlock; readonly signatures: BlockSignature[]; sentMs: number }
    | undefined
  #work = Promise.resolve()
  #stops: (() => void)[] = []

  constructor(host: EngineHost) {
    this.#host = host
    this.#protocolId = protocolIdOf(host.groupId, P2pModule.pbft)
  }

  start(): void {
    const { votes, suite, network, timers } = this.#host
    const signed = votes
      .restore()
      .flatMap((bytes) => ifValid(() => decodeBlock(bytes, suite)) ?? [])
    this.#signed = signed.toSorted((a, b) => a.block.header.number - b.block.header.number).at(-1)
    this.#stops = [
      network.register(this.#protocolId, (message, from) =>
        this.#inTurn(() => this.#onMessage(message, from)),
      ),
      every(timers, TICK_MS, () => this.#inTurn(() => this.#lead())),
    ]
  }

  async stop(): Promise<void> {
    for (const stop of this.#stops.splice(0)) stop()
    await this.#work
  }

  status(): ConsensusStatus {
    const committee = this.#committee
    const { workingIds: sealers, self: index, maxFaulty } = committee
    const consensusNumber = this.#host.chain.head().number + 1
    const noViews = { view: 0, toView: 0, views: [], isLeaderFailed: false }
    return {
      ...noViews,
      nodeCount: sealers.length,
      index,
      maxFaulty,
      consensusNumber,
      isSealer: isSealer(committee),
      sealers,
      leader: sealers[0],
    }
  }

  /** The node has checked the parent of the block, and executes it afterwards. */
  checkSyncedBlock(block: Block, hash: Uint8Array): SyncedBlockVerdict {
    const valid = block.signatures.filter((one) => this.#isValid(one, hash))
    const signatures = [...new Map(valid.map((one) => [one.index, one])).values()]
    const { quorum } = this.#committee
    if (signatures.length >= quorum) return { signatures, isDecided: true }
    return { refusal: `${signatures.length} sealers have signed it, ${quorum} are needed` }
  }

  onBlockCommitted(): void {
    this.#round = undefined
  }

  get #committee(): Committee {
    return committeeOf(this.#host.chain.membership(), this.#host.self)
  }

  #inTurn(work: () => Promise<void>): void {
    this.#work = this.#work.then(work).catch((error: Error) => {
      // Synchronisation has committed this height first.
      if (!isBcosError(error, 'LEDGER_NOT_NEXT_BLOCK')) this.#host.onFailure(error)
    })
  }

  async #lead(): Promise<void> {
    const { self, pool, clock, blockClock, network, suite, rules, chain } = this.#host
    const { workingIds, self: index } = this.#committee
    if (workingIds[0] !== self) return
    if (this.#round === undefined) {
      // After a restart it must propose the same block.
      const { transactions, header } = this.#signedNow?.block ?? {
        transactions: pool.fetch(1000, new Set()),
      }
      if (transactions.length === 0) return
      const executed = this.#execute(transactions, Number(header?.timestamp ?? blockClock.nowMs()))
      this.#round = {
        executed,
        signatures: [{ index, signature: await this.#sign(executed) }],
        sentMs: 0,
      }
    }
    const { executed, signatures, sentMs } = this.#round
    if (signatures.length >= this.#committee.quorum) return chain.commit(executed, signatures)
    if (clock.nowMs() - sentMs < REPEAT_MS) return
    this.#round.sentMs = clock.nowMs()
    const payload = encodeBlock(executed.block, suite, rules)
    network.multicast(workingIds.slice(1), {
      protocolId: this.#protocolId,
      packetType: PROPOSAL,
      payload,
    })
  }

  async #onMessage({ packetType, payload }: P2pMessage, from: NodeId): Promise<void> {
    const { sealers, workingIds } = this.#committee
    if (packetType === PROPOSAL && from === workingIds[0]) return this.#onProposal(payload, from)
    const round = this.#round
    const one = { index: sealers.indexOf(from), signature: payload.slice() }
    if (round === undefined || round.signatures.some(({ index }) => index === one.index)) return
    if (this.#isValid(one, round.executed.hash)) round.signatures.push(one)
    await this.#lead()
  }

  /** A sealer signs only what it would have proposed itself. */
  async #onProposal(payload: Uint8Array, leader: NodeId): Promise<void> {
    const { suite, chain, pool, blockClock, network } = this.#host
    const { block, hash } = ifValid(() => decodeBlock(payload, suite)) ?? {}
    if (block === undefined || hash === undefined || !isSealer(this.#committee)) return
    const { transactions, header } = block
    const isNext = equalBytes(header.parentHash, chain.headHash())
    if (!isNext || header.timestamp > blockClock.nowMs() + AHEAD_MAX_MS) return
    if (!equalBytes(this.#signedNow?.hash ?? hash, hash)) return
    if (transactions.some((one) => one.sender(suite) === undefined)) return
    if (pool.checkProposal(transactions) !== undefined) return
    const executed = this.#execute(transactions, Number(header.timestamp))
    if (!equalBytes(executed.hash, hash)) return
    network.send(leader, {
      protocolId: this.#protocolId,
      packetType: SIGNATURE,
      payload: await this.#sign(executed),
    })
  }

  get #signedNow(): { readonly block: Block; readonly hash: Uint8Array } | undefined {
    const isNow = this.#signed?.block.header.number === this.#host.chain.head().number + 1
    return isNow ? this.#signed : undefined
  }

  #execute(transactions: Block['transactions'], nowMs: number): ExecutedBlock {
    const { chain, executor, suite, rules } = this.#host
    const committee = committeeOf(chain.membership(), this.#committee.workingIds[0] ?? '')
    const parent = { parent: chain.head(), parentHash: chain.headHash() }
    return executor.execute(
      proposalBlock({ ...parent, committee, transactions, nowMs, rules }, suite),
    )
  }

  /** The vote is on disk before anybody sees it. */
  async #sign({ block, hash }: ExecutedBlock): Promise<Uint8Array> {
    const { votes, suite, rules, keys } = this.#host
    await votes.persist(encodeBlock(block, suite, rules))
    this.#signed = { block, hash }
    return suite.sign(hash, keys)
  }

  #isValid({ index, signature }: BlockSignature, hash: Uint8Array): boolean {
    const { sealers, working } = this.#committee
    return (
      working.includes(index) &&
      this.#host.suite.verify(signature, hash, fromHex(sealers[index] ?? ''))
    )
  }
}

/** Bytes of a peer, or a torn record, may be no block. */
function ifValid<T>(decode: () => T): T | undefined {
  try {
    return decode()
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}
