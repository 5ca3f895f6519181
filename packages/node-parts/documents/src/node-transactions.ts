/**
 * Sends the transactions by which a node acknowledges a document, complains about it, or asks for its erasure. The node
 * signs them with its own key. The reconciler asks again until the chain shows the effect, so this module spaces the repetitions.
 * @module
 */
import { Backoff, bytesToBigInt, concatBytes, EMPTY_BYTES, fromHex } from '@bcos-ts/common/internal'
import { type Address, type HashText, signTransaction } from '@bcos-ts/protocol'
import { selectorOf } from '@bcos-ts/protocol/abi'
import { DOCUMENTS_ADDRESS } from '@bcos-ts/protocol/internal/documents'
import type { DocumentsInit } from './init.ts'

/** The pause before the same transaction is sent again. */
const BACKOFF = { firstMs: 5000, maxMs: 600_000 }
/** As for a client: almost a minute at ten blocks a second. */
const BLOCKS_VALID = 500

export class NodeTransactions {
  readonly #init: DocumentsInit
  /** Makes the nonces unpredictable, so that no other account can use one of them first. */
  readonly #secret: Uint8Array
  readonly #last = new Map<
    HashText,
    {
      readonly text: string
      readonly atMs: number
      readonly pauseMs: number
      readonly backoff: Backoff
    }
  >()

  constructor(init: DocumentsInit) {
    this.#init = init
    this.#secret = init.random.bytes(32)
  }

  /** Does nothing during the pause after the same request. */
  send(name: 'acknowledge' | 'complain' | 'expire', id: HashText, wrongFrom?: Address): void {
    const { chain, pool, suite, keys, clock, chainId, groupId } = this.#init
    const [text, atMs, last] = [`${name} ${wrongFrom}`, clock.nowMs(), this.#last.get(id)]
    const isRepeated = last?.text === text
    if (isRepeated && Math.abs(atMs - last.atMs) < last.pauseMs) return
    const backoff = isRepeated ? last.backoff : new Backoff(BACKOFF)
    this.#last.set(id, { text, atMs, pauseMs: backoff.next(), backoff })
    const [types, more] =
      name === 'complain'
        ? ['bytes32,address', (wrongFrom ?? '').padStart(64, '0')]
        : ['bytes32', '']
    const data = concatBytes(selectorOf(`${name}(${types})`, suite), fromHex(id + more))
    const fields = {
      // While the group makes no blocks, repetitions have one nonce and do not fill the pool.
      nonce: bytesToBigInt(suite.hash(concatBytes(this.#secret, chain.headHash(), data))),
      gasPrice: 0n,
      gas: 30_000_000n,
      blockLimit: BigInt(chain.height() + BLOCKS_VALID),
      to: DOCUMENTS_ADDRESS,
      value: 0n,
      data,
      chainId: BigInt(chainId),
      groupId: BigInt(groupId),
      extraData: EMPTY_BYTES,
    }
    pool.submit(signTransaction(fields, keys, suite))
  }

  forget(id: HashText): void {
    this.#last.delete(id)
  }
}
