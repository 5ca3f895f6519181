/**
 * Asks a node for headers and verifies them. The node need not be trusted.
 * @module
 */
import { copyOfArgument, equalBytes, integerArgument, LruMap } from '@bcos-ts/common/internal'
import { type BlockHeader, type BlockSignature, hashHeader } from '@bcos-ts/protocol'
import { maxFaulty } from '@bcos-ts/protocol/internal/quorum'
import { provesCommit } from './commit-proof.ts'
import { NotFinalError, NotLinkedError, type LightClientError } from './errors.ts'
import { type LightClientConfig, type LightClientState, step } from './step.ts'
import type { TrustedBlock } from './trusted-block.ts'

/** A header as a source delivers it, before its signatures are verified. */
export interface SignedHeader {
  readonly header: BlockHeader
  readonly signatures: readonly BlockSignature[]
}

/** Where headers come from. */
export interface HeaderSource {
  /** Number of the newest block. */
  height(): Promise<number>
  header(number: number): Promise<SignedHeader>
  /**
   * The commit votes for the newest block, which has this hash; `undefined` if the source has none. Without them, only
   * the next block proves the commit of a block.
   */
  commitProof?(hash: Uint8Array): Promise<Uint8Array | undefined>
}

/** The block from which a follower starts, and the untrusted source of later headers. */
export interface ChainFollowerInit extends LightClientConfig {
  readonly trusted: TrustedBlock
  readonly source: HeaderSource
}

/** How much proof {@link ChainFollower.header} requires for the newest block. */
export interface HeaderWish {
  /**
   * By default, the newest block needs a commit proof, unless it has fewer than four sealers, which tolerate no fault.
   * `true` always requires the next block. `false` is unsafe: it accepts the signatures of a quorum, which one dishonest
   * sealer can collect for a block that the group then abandons.
   */
  readonly isFinal?: boolean | undefined
}

interface HashedHeader {
  readonly header: BlockHeader
  readonly hash: Uint8Array
}

/** Headers that are verified together. */
const RUN_MAX = 500
const REQUESTS_MAX = 20
const HASHES_MAX = 20_000

/** Follows one group. Calls may overlap. */
export class ChainFollower {
  readonly #source: HeaderSource
  readonly #hashes = new LruMap<number, Uint8Array>(HASHES_MAX)
  #state: LightClientState
  /** The newest header with enough signatures. */
  #signed: HashedHeader | undefined
  /** The hash of the last block whose commit proof was verified. */
  #proven: Uint8Array | undefined
  #turn: Promise<unknown> = Promise.resolve()

  constructor({ trusted, source, ...config }: ChainFollowerInit) {
    this.#source = source
    const number = integerArgument(trusted.number, 'trusted.number')
    const hash = copyOfArgument(trusted.hash, 'trusted.hash', 32)
    this.#state = { config, trusted: { number, hash, sealers: [...trusted.sealers] } }
    this.#hashes.set(number, hash)
  }

  /** The newest block that is proven to be committed. Store it to continue later. */
  get trusted(): TrustedBlock {
    return this.#state.trusted
  }

  /**
   * The verified header of a block. Throws the errors of the source, `LIGHT_NOT_FINAL`, and the reason why a header is
   * refused.
   */
  header(number: number, { isFinal }: HeaderWish = {}): Promise<BlockHeader> {
    const answer = this.#turn.then(() => this.#find(integerArgument(number, 'number'), isFinal))
    this.#turn = answer.catch(() => {})
    return answer
  }

  async #find(number: number, isFinal: boolean | undefined): Promise<BlockHeader> {
    if (number > this.trusted.number) await this.#advance(number)
    if (number <= this.trusted.number) return this.#findOlder(number)
    const signed = this.#signed
    if (isFinal === true || signed?.header.number !== number) throw new NotFinalError(number)
    if (isFinal === false || (await this.#isCommitted(signed))) return signed.header
    // A node keeps only the proof of its newest block, and the next block may have arrived since the first request.
    if ((await this.#source.height()) > number) return this.#find(number, true)
    throw new NotFinalError(number, { lacksProof: true })
  }

  async #isCommitted({ header, hash }: HashedHeader): Promise<boolean> {
    if (maxFaulty(header.sealerList.length) === 0) return true
    if (this.#proven !== undefined && equalBytes(this.#proven, hash)) return true
    const proof = await this.#source.commitProof?.(hash.slice())
    if (proof === undefined || !provesCommit(proof, header, hash, this.#state.config.suite)) {
      // The group may commit another block of this height, so the header is requested again.
      this.#signed = undefined
      return false
    }
    this.#proven = hash
    return true
  }

  /** Verifies the successor of a block, or the block itself when it is the newest. */
  async #advance(number: number): Promise<void> {
    const height = await this.#source.height()
    const goal = height > number ? number + 1 : number
    while ((this.#signed?.header.number ?? this.trusted.number) < goal) {
      const { canSkip = false } = this.#state.config
      await this.#reach(canSkip ? goal : Math.min(goal, this.trusted.number + RUN_MAX))
    }
  }

  /** Verifies blocks between the known and the wanted one when the sealers have changed too much. */
  async #reach(goal: number): Promise<void> {
    const headers = new Map<number, SignedHeader>()
    let reached = this.#signed?.header.number ?? this.trusted.number
    for (let next = goal; ;) {
      const refusal = await this.#verify(next, headers)
      if (refusal === undefined) {
        if (next === goal) return
        reached = next
        next = goal
        continue
      }
      const between = reached + Math.floor((next - reached) / 2)
      if (refusal.code !== 'LIGHT_SEALERS_REPLACED' || between === reached) throw refusal
      next = between
    }
  }

  async #verify(
    number: number,
    headers: Map<number, SignedHeader>,
  ): Promise<LightClientError | undefined> {
    const { config, trusted } = this.#state
    const first = config.canSkip === true ? number : trusted.number + 1
    await this.#request(first, number, headers)
    const run = Array.from({ length: number - first + 1 }, (_, index) => headers.get(first + index))
    const event = {
      type: 'headers',
      headers: run.flatMap((one) => one?.header ?? []),
      signatures: run.at(-1)?.signatures ?? [],
    } as const
    const { state, effects } = step(this.#state, event)
    this.#state = state
    this.#hashes.set(state.trusted.number, state.trusted.hash)
    for (const effect of effects) {
      if (effect.type === 'refused') return effect.error
      if (effect.type === 'signed') this.#signed = effect
      else this.#hashes.set(effect.header.number, effect.hash)
    }
    return undefined
  }

  /** The hash of a block covers the ones before it. */
  async #findOlder(number: number): Promise<BlockHeader> {
    let known = number
    while (!this.#hashes.has(known) && known < this.trusted.number) known++
    let hash = this.#hashes.get(known) ?? this.trusted.hash
    const headers = new Map<number, SignedHeader>()
    for (let at = known; ; at--) {
      if (!headers.has(at)) {
        headers.clear()
        await this.#request(Math.max(number, at - RUN_MAX), at, headers)
      }
      const header = headers.get(at)?.header
      if (header === undefined || !equalBytes(hashHeader(header, this.#state.config.suite), hash)) {
        throw new NotLinkedError(at)
      }
      this.#hashes.set(at, hash)
      if (at === number) return header
      hash = new Uint8Array(header.parentHash)
    }
  }

  async #request(first: number, last: number, into: Map<number, SignedHeader>): Promise<void> {
    const missing = Array.from({ length: last - first + 1 }, (_, index) => first + index).filter(
      (number) => !into.has(number),
    )
    for (let at = 0; at < missing.length; at += REQUESTS_MAX) {
      const numbers = missing.slice(at, at + REQUESTS_MAX)
      const found = await Promise.all(numbers.map((number) => this.#source.header(number)))
      for (const [index, number] of numbers.entries()) {
        const one = found[index]
        if (one !== undefined) into.set(number, one)
      }
    }
  }
}
