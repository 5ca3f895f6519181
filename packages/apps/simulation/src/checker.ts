import { fromHex, toHex } from '@bcos-ts/common'
import {
  checkSyncedBlock,
  committeeOf,
  decodeBody,
  decodeEnvelope,
  isRotation,
  PacketId,
  PbftPacketType,
  refusesSyncedHeader,
  type SignedBody,
} from '@bcos-ts/consensus/internal'
import { decodeVoteRecord, type VoteRecord } from '@bcos-ts/consensus/wire'
import { type Block, type HashText, hashHeader, type NodeId } from '@bcos-ts/protocol'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { ContentRules, type ContentRulesInit } from './content-rules.ts'
import {
  executeModel,
  type MembershipSchedule,
  type ModelChain,
  type ModelEpoch,
} from './model/chain.ts'
import type { ModelMessage } from './model/message.ts'
import { isConsensusFrame } from './model/trace.ts'
import { PREMATURE_GAS } from './model/transaction.ts'

/** What the checker of invariants may see of a simulated group. */
export interface CheckerInit {
  readonly suite: CryptoSuite
  readonly membering: MembershipSchedule
  readonly epoch?: ModelEpoch | undefined
  /** Blocks contain signatures of a quorum, except those of Raft. Default true. */
  readonly isSigned?: boolean
  readonly nodeIds: readonly NodeId[]
  readonly nowMs: () => number
  /** Persisted vote record of a node. */
  readonly voteRecord: (node: number) => Uint8Array | undefined
  readonly isHonest: (node: number) => boolean
  /** Blocks never repeat a transaction. True with the real pool, which remembers mined ones. */
  readonly isOnceOnly?: boolean
  /** Also checks the transactions and times of blocks. Needs the real pool. */
  readonly content?: ContentRulesInit | undefined
  /** Sent votes are those of PBFT. Default true. */
  readonly isVoteJudged?: boolean
}

/** Number of blocks to compare after a restart. Older ones were compared before. */
const LOOKED_BACK = 64

interface Decided {
  readonly block: Block
  readonly hash: HashText
  readonly by: number
}

interface SentVote {
  readonly packetId: number
  readonly body: SignedBody
}

/** Observes the whole cluster and records the first violation. */
export class Checker {
  readonly #init: CheckerInit
  readonly #content: ContentRules | undefined
  readonly #decided = new Map<number, Decided>()
  readonly #submitted = new Set<HashText>()
  /** Blocks that each node has reported. */
  readonly #reported = new Map<number, number>()
  readonly #signed = new Map<string, HashText>()
  /** Heights of the mined transactions. */
  readonly #mined = new Map<HashText, number>()
  /** The last packet. A packet to several receivers is one object and is decoded once. */
  #lastVote: { readonly payload: Uint8Array; readonly vote: SentVote | undefined } | undefined
  /** Vote records by their bytes. */
  readonly #records = new WeakMap<Uint8Array, VoteRecord>()
  #height = 0
  #violation: Error | undefined

  constructor(init: CheckerInit) {
    this.#init = init
    this.#content = init.content && new ContentRules(init.content)
  }

  get violation(): Error | undefined {
    return this.#violation
  }

  fail(node: number, what: string): void {
    const seconds = (this.#init.nowMs() / 1000).toFixed(3)
    this.#violation ??= new Error(`n${node} at ${seconds} s: ${what}`)
  }

  onSubmitted(hash: HashText): void {
    this.#submitted.add(hash)
  }

  height(): number {
    return this.#height
  }

  /** A node reports a committed block. */
  onCommitted(node: number, block: Block, hash: Uint8Array): void {
    if (!this.#init.isHonest(node)) return
    const { number } = block.header
    const text = toHex(hash)
    const known = this.#decided.get(number)
    if (known === undefined) {
      this.#noteMined(node, block)
      this.#checkBlock(node, block, hash)
      this.#decided.set(number, { block, hash: text, by: node })
    } else if (known.hash !== text) {
      this.fail(
        node,
        `agreement: block ${number} is ${short(text)}, n${known.by} has ${short(known.hash)}`,
      )
    }
    this.#height = Math.max(this.#height, number)
    this.#reported.set(node, number)
  }

  /** Whether a chain of this height contains the transaction. */
  isMined(transaction: HashText, height: number): boolean {
    const minedAt = this.#mined.get(transaction)
    return minedAt !== undefined && minedAt <= height
  }

  #noteMined(node: number, { header, transactions }: Block): void {
    for (const { hashText } of transactions) {
      const before = this.#mined.get(hashText)
      if (before !== undefined && this.#init.isOnceOnly === true) {
        this.fail(node, `validity: block ${header.number} repeats a transaction of block ${before}`)
      }
      this.#mined.set(hashText, before ?? header.number)
    }
  }

  /**
   * Validity: signed by a current quorum, extends the previous block, correctly executed, with transactions of clients.
   */
  #checkBlock(node: number, block: Block, hash: Uint8Array): void {
    const { suite, membering } = this.#init
    const { header, transactions, signatures } = block
    const { sealers, workingSealers = sealers } = membering(header.number - 1)
    const committee = committeeOf({ sealers, workingSealers }, '')
    const terms = { committee, txCountLimit: 1000, suite }
    const refusal =
      this.#init.isSigned === false
        ? refusesSyncedHeader(block, hash, terms)
        : checkSyncedBlock(block, hash, terms).refusal
    if (refusal !== undefined) this.fail(node, `validity: block ${header.number}: ${refusal}`)
    const indices = signatures.map(({ index }) => index)
    if (indices.some((index, i) => i > 0 && index <= (indices[i - 1] ?? 0))) {
      this.fail(node, `validity: signatures of block ${header.number} by ${indices.join()}`)
    }
    if (transactions.length === 0) this.fail(node, `validity: block ${header.number} is empty`)
    const rotations = this.#checkRotation(node, block)
    const parent = this.#decided.get(header.number - 1)
    const fault = this.#content?.violation(block, parent?.block.header, rotations)
    if (fault !== undefined) this.fail(node, `validity: block ${header.number} ${fault}`)
    if (!transactions.slice(rotations).every((one) => this.#wasSent(one)))
      this.fail(node, 'validity: a transaction nobody sent')
    if (parent === undefined) return
    if (toHex(header.parentHash) !== parent.hash) this.fail(node, 'validity: another parent')
    const again = executeModel(parent.block.header, block, suite)
    const isSame = toHex(hashHeader(again.block.header, suite)) === toHex(hash)
    if (!isSame) this.fail(node, `validity: block ${header.number} is not what execution gives`)
  }

  /** A premature transaction of an adversary may be committed later. The rules of content check its block limit. */
  #wasSent({ hashText, gas }: Block['transactions'][number]): boolean {
    return this.#submitted.has(hashText) || (gas === PREMATURE_GAS && this.#content !== undefined)
  }

  /** The committee changes exactly when a rotation is due, by a transaction of a working sealer. */
  #checkRotation(node: number, { header, transactions }: Block): number {
    const { epoch, suite, membering } = this.#init
    const [first] = transactions
    const isRotating = first !== undefined && isRotation(first)
    const parent = header.number - 1
    const isDue = epoch !== undefined && parent > 0 && parent % epoch.blocks === 0
    if (isDue !== isRotating) {
      this.fail(node, `validity: block ${header.number} ${isDue ? 'does not rotate' : 'rotates'}`)
    }
    if (!isRotating) return 0
    const { sealers, workingSealers = sealers } = membering(parent)
    const accounts = workingSealers.map((id) => toHex(suite.address(fromHex(id))))
    const sender = first.sender(suite)
    if (sender === undefined || !accounts.includes(sender)) {
      this.fail(node, `validity: a stranger rotates in block ${header.number}`)
    }
    return 1
  }

  /** Durability: a restarted node has every block that it reported. */
  onRestarted(node: number, chain: ModelChain): void {
    if (!this.#init.isHonest(node)) return
    const reported = this.#reported.get(node) ?? 0
    if (chain.height() < reported) {
      this.fail(
        node,
        `durability: block ${reported} was reported, ${chain.height()} blocks are there`,
      )
    }
    const last = Math.min(reported, chain.height())
    for (let number = Math.max(1, last - LOOKED_BACK); number <= last; number++) {
      if (chain.hashTextOf(number) !== this.#decided.get(number)?.hash) {
        this.fail(node, `durability: block ${number} is another one after the restart`)
      }
    }
    // It may have crashed after the write and before its report.
    for (let number = reported + 1; number <= chain.height(); number++) {
      const block = chain.block(number)
      if (block !== undefined) this.onCommitted(node, block, fromHex(chain.hashTextOf(number)))
    }
  }

  /** Write-ahead: every sent vote of an honest node is persisted and does not contradict earlier ones. */
  onSent(node: number, message: ModelMessage): void {
    if (this.#init.isVoteJudged === false || message.kind !== 'p2p') return
    if (!this.#init.isHonest(node)) return
    const isConsensus = isConsensusFrame(message) && message.packetType === PbftPacketType.packet
    if (!isConsensus) return
    if (this.#lastVote?.payload !== message.payload) {
      this.#lastVote = { payload: message.payload, vote: readVote(message.payload) }
    }
    const { vote } = this.#lastVote
    if (vote === undefined || !this.#isOwn(node, vote.body)) return
    const { packetId, body } = vote
    this.#checkWriteAhead(node, packetId, body)
    const place = `${node} ${body.height} ${body.view}`
    const before = this.#signed.get(place)
    if (before !== undefined && before !== body.hash) {
      this.fail(node, `write-ahead: two votes in view ${body.view} of height ${body.height}`)
    }
    this.#signed.set(place, body.hash)
  }

  #isOwn(node: number, body: SignedBody): boolean {
    const { sealers } = this.#init.membering(body.height - 1)
    return sealers[body.index] === this.#init.nodeIds[node]
  }

  #checkWriteAhead(node: number, packetId: number, body: SignedBody): void {
    const votes = this.#recordOf(node)?.votes
    const isCovered = votes !== undefined && votes.height === body.height && votes.view >= body.view
    if (!isCovered) {
      this.fail(node, `write-ahead: a vote for view ${body.view} of ${body.height} is not on disk`)
    } else if (packetId === PacketId.commit && votes.lock?.executedHash !== body.hash) {
      this.fail(node, `write-ahead: the lock behind a commit of ${body.height} is not on disk`)
    }
  }

  #recordOf(node: number): VoteRecord | undefined {
    const bytes = this.#init.voteRecord(node)
    if (bytes === undefined) return undefined
    const known = this.#records.get(bytes)
    if (known !== undefined) return known
    const record = decodeVoteRecord(bytes, this.#init.suite)
    if (record !== undefined) this.#records.set(bytes, record)
    return record
  }
}

function readVote(payload: Uint8Array): SentVote | undefined {
  const { packetId, data } = decodeEnvelope(payload)
  const isVote = packetId === PacketId.sign || packetId === PacketId.commit
  return isVote ? { packetId, body: decodeBody(data) } : undefined
}

function short(hash: HashText): string {
  return hash.slice(0, 8)
}
