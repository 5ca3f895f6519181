/**
 * Detects that the node no longer has blocks that the journal has seen, because the node was restored from an old copy,
 * or a fork of the chain was abandoned. The journal would otherwise report payments that are on no chain, and miss
 * those of the other fork.
 * @module
 */
import { hasWording, isBcosError, messageOf, type Timers } from '@bcos-ts/common/internal'
import type { TransactionReceipt } from '@bcos-ts/sdk'
import { heightSoon } from '@bcos-ts/sdk/internal'
import type { Operation } from '../api/types.ts'
import { Cache } from '../cache.ts'
import type { Group } from '../chain/group.ts'
import { problemOf, ServiceError } from '../errors.ts'
import { explain } from '../refusals/reasons.ts'
import type { OperationStore } from './operation-store.ts'

const NOTE = 'seenBlocks'
const OWN_MAX = 100
/**
 * How long the check that the node still has the journal's blocks is cached. A node cannot restart with other data in
 * so short a time.
 */
const VALID_MS = 1000
/**
 * How many times to wait for a node that lacks blocks which the journal has seen. Each wait takes two seconds. In total
 * they outlast the ten seconds within which the peers of a restarted node reconnect.
 */
const WAITS = 8
const REMEDY =
  'save the output of "bcos-ts operations --all", stop the member, move service/local/journal away, and start the member. Then repeat the requests with their keys: only those that the chain lacks take effect'

type Block = readonly [number: number, hash: string]

interface Seen {
  /** The number and hash of the node's latest block when the service last scanned the chain. */
  readonly head?: Block
  /**
   * The blocks that contain transactions of the service, or orders of transfers between groups that it pays out, in
   * ascending order. Only the last one that a scan has verified, and those added since, are kept.
   */
  readonly own: readonly Block[]
}

export class SeenBlocks {
  readonly #client: Group['client']
  readonly #store: OperationStore
  readonly #timers: Timers
  readonly #comparisons: Cache<unknown>
  #seen: Seen
  #needsLastTransaction: boolean
  #loss: ServiceError | undefined

  constructor({ client, clock }: Group, store: OperationStore, timers: Timers) {
    this.#client = client
    this.#store = store
    this.#timers = timers
    this.#comparisons = new Cache(clock, VALID_MS)
    this.#seen = JSON.parse(store.note(NOTE) ?? '{"own":[]}')
    this.#needsLastTransaction = this.#seen.own.length === 0
  }

  /** Remembers the block of a receipt. Call this before its outcome is saved. */
  note({ blockNumber, blockHash }: Pick<TransactionReceipt, 'blockNumber' | 'blockHash'>): void {
    if (this.#seen.own.some(([, hash]) => hash === blockHash)) return
    const own = [...this.#seen.own, [blockNumber, blockHash] as const]
    this.#save({ ...this.#seen, own: own.toSorted(([a], [b]) => a - b).slice(-OWN_MAX) })
  }

  /**
   * Throws if the node has lost a block that contains one of the journal's operations. Call this before reporting a
   * stored outcome. While the node does not answer, the result of the last check is used.
   */
  async assertNoneLost(): Promise<void> {
    await this.#comparisons.get('', () => this.#compare().catch(() => {}))
    if (this.#loss !== undefined) throw this.#loss
  }

  /**
   * If the node has lost blocks, shows each operation whose transaction is no longer in its recorded block as having an
   * unknown outcome.
   */
  async corrected(operations: readonly Operation[]): Promise<readonly Operation[]> {
    if (this.#loss === undefined) return operations
    const problem = problemOf(new ServiceError(this.#loss.code, explain('unconfirmedBlock')))
    const undone = {
      outcome: 'unknown',
      state: 'sent',
      block: undefined,
      result: undefined,
    } as const
    const shown: Operation[] = []
    let isAnswering = true
    for (const one of operations) {
      const hash = one.block === undefined ? undefined : one.transaction
      // Tolerate a node that does not answer. After a loss of blocks, users are told to save the listing of operations
      // first, so it must always work.
      const receipt =
        hash !== undefined && isAnswering
          ? await this.#client.getTransactionReceipt(hash).catch(() => void (isAnswering = false))
          : undefined
      // Compare the block number too, because after a fork the same transaction can be in another block, with another
      // outcome.
      const isLost = hash !== undefined && receipt?.blockNumber !== one.block
      shown.push(isLost ? { ...one, ...undone, problem } : one)
    }
    return shown
  }

  /**
   * Checks that the node still has the blocks that the journal has seen. Call this before each scan. If only blocks
   * without a transaction of the service were replaced, they are scanned again. Otherwise it throws `SERVICE_DAMAGED`,
   * or `SERVICE_UNAVAILABLE` while the node may still fetch the missing blocks.
   */
  async follow(): Promise<void> {
    const { height, own: compared } = await this.#compare()
    const [{ head }, hash] = [this.#seen, await this.#client.getBlockHashByNumber(height)]
    if (head?.[1] === hash && compared.length <= 1) return
    if (head === undefined) await this.#store.rewindScans(height)
    else if (head[0] > height || !(await this.#has(head)))
      await this.#store.rewindScans(compared.at(-1)?.[0] ?? 0)
    // Of the verified blocks, remember only the last. Block hashes are chained, so checking its hash also checks all earlier
    // blocks.
    const covered = new Set(compared.slice(0, -1))
    this.#save({ head: [height, hash], own: this.#seen.own.filter((one) => !covered.has(one)) })
  }

  async #compare(): Promise<{ readonly height: number; readonly own: readonly Block[] }> {
    if (this.#needsLastTransaction) await this.#noteLastTransaction()
    this.#needsLastTransaction = false
    const { own } = this.#seen
    const height = await this.#heightFrom(own.at(-1)?.[0] ?? 0)
    const found = await Promise.all(own.map((one) => this.#has(one)))
    const replaced = own[found.indexOf(false)]
    if (replaced !== undefined) this.#refuseReplaced(replaced[0])
    this.#loss = undefined
    return { height, own }
  }

  /**
   * Checks that the node has the journal's last transaction, and remembers that block's hash. This is needed for
   * a journal that has no block hashes.
   */
  async #noteLastTransaction(): Promise<void> {
    for await (const last of this.#store.positions('transaction', { reverse: true, limit: 1 })) {
      await this.#heightFrom(last.block)
      const block = await this.#client
        .getBlockByNumber(last.block)
        .catch((error: unknown) => this.#unlessArchived(last.block, error))
      if (block === undefined) return
      if (block.transactions[last.index] !== last.hash) this.#refuseReplaced(last.block)
      this.note({ blockNumber: last.block, blockHash: block.hash })
    }
  }

  /**
   * Turns a failure to read an archived block into a warning, because a failing archive must not stop payments. The node must still
   * know the hash of the block.
   */
  async #unlessArchived(block: number, error: unknown): Promise<undefined> {
    if (isBcosError(error, 'SDK_RPC_ERROR') && !hasWording(error, 'aboutArchive')) throw error
    await this.#client.getBlockHashByNumber(block)
    process.emitWarning(
      `The service continues without comparing its last operation with block ${block}: ${messageOf(error)}`,
    )
    return undefined
  }

  /**
   * Returns the node's latest block number, and throws if it is below `block`. It first waits for the node to catch up,
   * unless an earlier call has already found blocks missing, so that later requests fail quickly.
   */
  async #heightFrom(block: number): Promise<number> {
    const read = (): Promise<number> => this.#client.getBlockNumber()
    let height = await read()
    for (let waits = 0; height < block && this.#loss === undefined && waits < WAITS; waits++)
      height = await heightSoon(block, read, this.#timers)
    if (height >= block) return height
    this.#loss = new ServiceError(
      'SERVICE_UNAVAILABLE',
      `the journal has an operation in block ${block}, but the chain of the node ends at block ${height}. Let the node fetch the rest from the other members. Only if those blocks are lost or abandoned, ${REMEDY}`,
    )
    throw this.#loss
  }

  #refuseReplaced(block: number): never {
    this.#loss = new ServiceError(
      'SERVICE_DAMAGED',
      `the chain has another block ${block} than the journal, so operations that have succeeded may be undone. When all members are on one chain, ${REMEDY}`,
    )
    throw this.#loss
  }

  async #has([number, hash]: Block): Promise<boolean> {
    return (await this.#client.getBlockHashByNumber(number)) === hash
  }

  #save(seen: Seen): void {
    this.#seen = seen
    this.#store.setNote(NOTE, JSON.stringify(seen))
  }
}
