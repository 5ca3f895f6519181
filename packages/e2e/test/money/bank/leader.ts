/**
 * A sealer that runs the shipping engine, and cheats when it leads.
 * @module
 */
import { toHex } from '@bcos-ts/common'
import { decodeBody, decodeEnvelope, PacketId } from '@bcos-ts/consensus/internal/pbft'
import type { KeyPair } from '@bcos-ts/crypto'
import type { EngineHost } from '@bcos-ts/node'
import {
  type Block,
  signTransaction,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import { EthereumTransaction } from '@bcos-ts/protocol/internal/ethereum'
import type { Cheat } from './plan.ts'

/** A block with the votes that this sealer has seen for it. The group may have committed another one. */
export interface VotedBlock {
  readonly block: Block
  readonly hash: string
  readonly signatures: readonly Uint8Array[]
}

/** The same object with some other members. */
function withChanges<T extends object>(target: T, changes: Partial<T>): T {
  return new Proxy(target, {
    get: (_, key) => {
      const member: unknown = Reflect.get(changes, key) ?? Reflect.get(target, key)
      return typeof member === 'function' ? member.bind(target) : member
    },
  })
}

/** The packets of rPBFT's tree have other forms. */
function envelopeOf(payload: Uint8Array): ReturnType<typeof decodeEnvelope> | undefined {
  try {
    return decodeEnvelope(payload)
  } catch {
    return undefined
  }
}

export class CheatingLeader {
  /** The next proposal uses it. */
  cheat: Cheat | undefined
  readonly done: Cheat[] = []
  readonly #accomplice: KeyPair
  readonly #seen: Transaction[] = []
  readonly #executed = new Map<string, Block>()
  readonly #votes = new Map<string, Map<string, Uint8Array>>()
  /** Only two sealers get the proposal of this block. Then the sealer is silent until the group has such a block. */
  #abandoned = { number: 0, isSent: false }

  constructor(accomplice: KeyPair) {
    this.#accomplice = accomplice
  }

  votedBlocks(): readonly VotedBlock[] {
    return [...this.#executed].map(([hash, block]) => {
      return { hash, block, signatures: [...(this.#votes.get(hash)?.values() ?? [])] }
    })
  }

  /** What its engine gets in place of the honest parts. */
  hostOf(host: EngineHost): EngineHost {
    const { pool, executor } = host
    pool.onAdded((transaction) => void this.#seen.push(transaction))
    return {
      ...host,
      network: this.#networkOf(host),
      pool: withChanges(pool, { fetch: (...args) => this.#propose(host, pool.fetch(...args)) }),
      executor: withChanges(executor, {
        execute: (...args) => {
          const executed = executor.execute(...args)
          const hash = toHex(executed.hash)
          this.#executed.set(hash, executed.block)
          this.#noteVote(hash, 'own', host.suite.sign(executed.hash, host.keys))
          return executed
        },
      }),
    }
  }

  #propose(host: EngineHost, honest: readonly Transaction[]): readonly Transaction[] {
    const { cheat } = this
    if (cheat === undefined || honest.length === 0) return honest
    this.cheat = undefined
    this.done.push(cheat)
    if (cheat === 'omit') return honest.slice(1)
    if (cheat === 'displace') return honest.map((one) => this.#withNonceOf(one, host))
    if (cheat === 'abandon') {
      this.#abandoned = { number: host.chain.head().number + 1, isSent: false }
      return honest.slice(0, 1)
    }
    const isValid = (one: Transaction) => host.pool.checkProposal([...honest, one]) === undefined
    const earlier = this.#seen.filter((one) => host.pool.get(one.hashText) === undefined)
    return [...honest, ...(earlier.some(isValid) ? earlier.filter(isValid) : earlier).slice(-1)]
  }

  #withNonceOf(victim: Transaction, { suite, chainId, groupId }: EngineHost): Transaction {
    if (victim instanceof EthereumTransaction) return victim
    const { nonce, blockLimit, gas, gasPrice } = victim
    const place = { chainId: BigInt(chainId), groupId: BigInt(groupId), to: ZERO_ADDRESS }
    const content = { value: 0n, data: new Uint8Array(4), extraData: new Uint8Array() }
    const fields = { nonce, blockLimit, gas, gasPrice, ...place, ...content }
    return signTransaction(fields, this.#accomplice, suite)
  }

  #networkOf({ network, chain }: EngineHost): EngineHost['network'] {
    const receiversOf = (to: readonly string[], payload: Uint8Array): readonly string[] => {
      const abandoned = this.#abandoned
      // While a seat moves, three sealers are left. PBFT then promises no progress without one of them.
      const isNeeded = chain.membership().sealers.length < 4
      if (isNeeded || chain.head().number >= abandoned.number) return to
      if (abandoned.isSent || envelopeOf(payload)?.packetId !== PacketId.prepare) return []
      abandoned.isSent = true
      return to.slice(0, 2)
    }
    return withChanges(network, {
      send: (to, message) => network.multicast(receiversOf([to], message.payload), message),
      multicast: (to, message) => network.multicast(receiversOf(to, message.payload), message),
      register: (id, handler) =>
        network.register(id, (message, from) => {
          this.#overhear(message.payload)
          handler(message, from)
        }),
    })
  }

  #overhear(payload: Uint8Array): void {
    const envelope = envelopeOf(payload)
    if (envelope?.packetId !== PacketId.sign) return
    const { hash, index, signature } = decodeBody(envelope.data)
    this.#noteVote(hash, String(index), signature)
  }

  #noteVote(hash: string, voter: string, signature: Uint8Array): void {
    this.#votes.set(hash, (this.#votes.get(hash) ?? new Map()).set(voter, signature))
  }
}
