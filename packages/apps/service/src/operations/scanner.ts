/**
 * Reads the outcomes of operations from the chain. It also finds the operations that the journal lacks after a restore
 * or a loss.
 *
 * Invariant: the journal has every transaction of the service up to the last scanned block (the *scanned height*).
 * @module
 */
import { bareHex, groupBy, isBcosError, messageOf, type Timers } from '@bcos-ts/common/internal'
import { outcomeOf, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  type MinedTransaction,
  ownershipOf,
  reasonOf,
  type TransactionReceipt,
} from '@bcos-ts/sdk/internal'
import type { ActionScope } from '../chain/action.ts'
import { positionOf } from '../chain/position.ts'
import { fail, problemOf, refusal, unlessOutage } from '../errors.ts'
import type { Settings } from '../store/settings.ts'
import { countedAgain } from './approval.ts'
import type { Mark, Marks } from './marks.ts'
import type { OperationStore } from './operation-store.ts'
import {
  ACTIONS,
  type Ending,
  isKind,
  type OnChainRequest,
  type OperationRecord,
  type RecordBase,
} from './record.ts'
import { SeenBlocks } from './seen-blocks.ts'
import { Slices } from './slices.ts'
import { type Outcome, step } from './step.ts'

const FRESH_MS = 2000
/** While the node's index is more than this many blocks behind the chain, the service signs nothing. */
const LAG_MAX = 100
const AT_ONCE = 50

export interface ScannerParts {
  readonly scope: Omit<ActionScope, 'store'>
  readonly store: OperationStore
  readonly marks: Marks
  readonly settings: Settings
}

const failed = (cause: string): Outcome => ({
  is: 'failure',
  problem: problemOf(refusal('transactionFailed', { cause })),
})

/**
 * Builds the final state of an operation whose cancelling transaction was found on the chain. The chain does not record
 * why it was cancelled, so the reason is generic.
 */
const endedBefore = (as: Ending['as'] = 'refused'): Ending => ({
  as,
  problem: problemOf(refusal('endedBeforeRestore', { state: as })),
})

const UNREADABLE: OnChainRequest = {
  key: '',
  digest: '',
  kind: 'unreadable',
  terms: {},
  requestedBy: '',
  approvedBy: [],
  timeMs: 0,
}

export class Scanner {
  readonly seenBlocks: SeenBlocks
  readonly #parts: ScannerParts
  readonly #receipts = new Slices()
  #last:
    | { readonly height: number; readonly atMs: number; readonly senders: readonly string[] }
    | undefined
  #running: Promise<number> | undefined
  #next: Promise<number> | undefined
  #mayHaveUnread = true

  constructor(parts: ScannerParts & { readonly timers: Timers }) {
    this.#parts = parts
    this.seenBlocks = new SeenBlocks(parts.scope.group, parts.store, parts.timers)
  }

  /**
   * Records that an account signs for the service, so that scans of the chain find its transactions. Call this before
   * its first signature.
   */
  addSender(address: string): void {
    const { settings } = this.#parts
    const { senders } = settings.content
    if (senders.includes(address)) return
    settings.change({ senders: [...senders, address] })
  }

  /**
   * Returns the block up to which the journal has all transactions of the service. Scans the chain first if the last
   * scan is older than two seconds, and throws if that scan fails.
   */
  height(): Promise<number> | number {
    const last = this.#last
    const ageMs = this.#parts.scope.group.clock.nowMs() - (last?.atMs ?? -Infinity)
    if (last?.senders !== this.#parts.settings.content.senders || ageMs >= FRESH_MS)
      return this.scan()
    // Start the next scan of the chain before the cached one expires, so that a stream of payments need not stop for it. If
    // it fails, the next caller scans and gets the error.
    if (ageMs >= FRESH_MS / 2 && this.#running === undefined)
      this.scan().catch(() => (this.#last = undefined))
    return last.height
  }

  /**
   * Scans the chain for the service's transactions, and resolves with the last block read. A scan that was already
   * running does not count.
   */
  scan(): Promise<number> {
    if (this.#running !== undefined)
      return (this.#next ??= this.#running
        .catch(() => {})
        .then(() => ((this.#next = undefined), this.scan())))
    this.#running = this.#scanAll().finally(() => (this.#running = undefined))
    return this.#running
  }

  /** Scans the chain for the service's transactions, and resolves with whether the scan has reached the node's latest block. */
  async catchUp(): Promise<boolean> {
    const latest = await this.#parts.scope.group.client.getBlockNumber()
    return (await this.scan()) >= latest
  }

  /**
   * Reads a transaction of the service from the chain, and stores its outcome in the journal. Resolves with the id of
   * its operation, or `undefined` if its `extraData` names none that can be trusted.
   */
  async adopt(hash: string): Promise<string | undefined> {
    const { scope, marks, store, settings } = this.#parts
    const { client, keys, number: group } = scope.group
    const transaction =
      (await client.getTransactionByHash(hash)) ??
      fail('SERVICE_UNAVAILABLE', `the node lacks the transaction ${hash}`)
    const mark = settings.content.senders.includes(transaction.from)
      ? marks.read(transaction.extraData, () => keys.viewingKeys().values())
      : undefined
    if (mark === undefined || !(await this.#counts(mark, transaction))) return undefined
    const receipt =
      (await client.getTransactionReceipt(hash)) ??
      fail('SERVICE_UNAVAILABLE', `the node lacks the receipt of ${hash}`)
    const { id, round, request } = mark
    const counted = request && (await countedAgain(settings.ruleOf(group), scope, request))
    const known = store.get(id)
    const isSame = known !== undefined && (request === undefined || request.digest === known.digest)
    const base = isSame ? known : { ...UNREADABLE, counted }
    await this.#settle(
      { ...base, ...request, id, group, round, counted: base.counted ?? counted },
      receipt,
      mark.endsAs,
    )
    return id
  }

  /**
   * Stores the outcome of a transaction that the service has sent. All receipts of a block arrive at once, so only a
   * few are handled in each turn of the event loop.
   */
  async takeReceipt(record: OperationRecord, receipt: TransactionReceipt): Promise<void> {
    await this.#receipts.enter()
    await this.#settle(record, receipt, record.ending?.as)
  }

  /** Stores the outcome that a receipt shows. `signed` is the operation as it was signed, and may be older than the journal's record. */
  async #settle(
    signed: RecordBase,
    receipt: TransactionReceipt,
    endsAs: Ending['as'] | undefined,
  ): Promise<void> {
    const { store } = this.#parts
    const { transactionHash: hash, blockNumber: block, transactionIndex: index } = receipt
    const outcome: Outcome =
      receipt.to === receipt.from && receipt.input.length === 0
        ? { is: 'cancellation', ending: endedBefore(endsAs) }
        : await this.#outcomeOf(signed, receipt)
    const isAwaited = store.getUnfinished(signed.id)?.transaction === hash
    if (!isAwaited && store.knows({ hash, block, index })) return store.durable()
    this.seenBlocks.note(receipt)
    // This can send the operation back to `preparing` for a retry. That happens only to an operation that the runner is
    // already working on, so nothing needs to be started here.
    const next = step(store.get(signed.id), {
      type: 'committed',
      signed,
      outcome,
      transaction: hash,
      block,
    })
    return next && store.save(next.record, { hash, block, index })
  }

  async #outcomeOf(
    { kind, terms, result }: RecordBase,
    receipt: TransactionReceipt,
  ): Promise<Outcome> {
    const { scope } = this.#parts
    const to = bareHex(receipt.to)
    if (outcomeOf(to === ZERO_ADDRESS ? undefined : to, receipt) !== 'success') {
      const { reason, nativeCode } = reasonOf(receipt, scope.group.suite)
      return failed(nativeCode === null ? reason : `code ${nativeCode}`)
    }
    try {
      const found = isKind(kind) ? await ACTIONS[kind].resultOf?.(receipt, terms, scope) : undefined
      return { is: 'success', result: found ?? result }
    } catch (error) {
      if (isBcosError(error, 'SERVICE_FAILED')) return failed(messageOf(error))
      // The transaction has succeeded, even if its output does not fit the published ABI.
      return { is: 'success', result: unlessOutage(error) }
    }
  }

  /**
   * Whether the operation data in a transaction's `extraData` (its mark) can be trusted, given that a thief of an
   * account key can have signed anything. Throws `SERVICE_DAMAGED` if it may be genuine but was made with a service
   * secret that this folder lacks.
   */
  async #counts(
    { fingerprint, hasSecret }: Mark,
    { from, hash, blockNumber }: MinedTransaction,
  ): Promise<boolean> {
    const { scope, settings, marks } = this.#parts
    const { former, lostSecrets } = settings.content
    if (lostSecrets.includes(fingerprint)) return false
    if (fingerprint === marks.fingerprint) return true
    if (former?.senders.includes(from)) {
      if (blockNumber > (former.heights[scope.group.number] ?? Infinity)) return false
      if (hasSecret || former.hasGaps) return hasSecret
      fail(
        'SERVICE_DAMAGED',
        `the backup of the former root key lacks the secret that made transaction ${hash}. Repeat "bcos-ts recover --take-over" with an earlier --backup. If a thief has signed it, or that secret is lost, run "bcos-ts operations start-anew"`,
      )
    }
    if ((await ownershipOf(scope.group.client, from))?.isRetired === true) return false
    return this.#refuseSecret(fingerprint, `transaction ${hash}`)
  }

  /**
   * After a change of the root key, throws until the node's index has all blocks in which the old accounts could pay.
   * The old service derived its nonces from another secret, so the chain would not refuse a repeated payment. Only
   * knowing all old transactions prevents one.
   */
  #assertTakenOver(height: number): void {
    const { scope, settings } = this.#parts
    const last = settings.content.former?.heights[scope.group.number]
    if (last === null)
      fail(
        'SERVICE_DAMAGED',
        'this group was not ready for the new root key; repeat "bcos-ts recover OLD_RECOVERY_FILE --take-over"',
      )
    if (height < (last ?? 0))
      fail(
        'SERVICE_UNAVAILABLE',
        `the index has reached block ${height}, and former accounts have paid up to block ${last}`,
      )
  }

  #refuseSecret(fingerprint: string, what: string): never {
    return fail(
      'SERVICE_DAMAGED',
      `keys/service.secret is not the secret that made ${what}. If a thief has signed it, run "bcos-ts account replace". If that secret is lost for good, add "${fingerprint}" to lostSecrets in ${this.#parts.settings.file}, set the approval rule again, and repeat no earlier request`,
    )
  }

  /**
   * Throws `SERVICE_DAMAGED` if the journal was written with another service secret. Operation ids are derived from the
   * secret, so the service would not recognise a repeated idempotency key, and could pay twice.
   */
  #assertSameSecret(): void {
    const { store, marks, settings } = this.#parts
    const stored = store.counter('fingerprint')
    const fingerprint = stored.toString(16).padStart(marks.fingerprint.length, '0')
    if (
      stored !== 0n &&
      ![marks.fingerprint, ...settings.content.lostSecrets].includes(fingerprint)
    )
      this.#refuseSecret(fingerprint, 'the journal')
  }

  async #scanAll(): Promise<number> {
    const { scope, store, settings, marks } = this.#parts
    this.#assertSameSecret()
    const { client, keys, parties, suite, clock } = scope.group
    for (const name of keys.accountNames()) {
      const account = await keys.accountUnlessLost(name, suite)
      // If the HSM has lost the account's key, find its addresses by its published name, which every account gets before it
      // first signs.
      const addresses = account ? [`0x${account.address}`] : await parties.namedAddresses(name)
      for (const address of addresses) this.addSender(address)
    }
    const { senders, former } = settings.content
    const { indexedBlock: height, latestBlock } = await client.index.status()
    await this.seenBlocks.follow()
    if (latestBlock - height > LAG_MAX)
      fail('SERVICE_UNAVAILABLE', `the index has reached block ${height} of ${latestBlock}`)
    this.#assertTakenOver(height)
    if (this.#mayHaveUnread) await this.#adoptUnread()
    // The progress is stored under a name that includes the number of inherited service secrets. So inheriting a secret from
    // an earlier root key restarts the scan at block 1, to find the transactions that only this secret decrypts.
    const prefix = `scanned${former?.secrets.length || ''}`
    const starts = groupBy(senders, (one) => Number(store.counter(`${prefix}/${one}`)) + 1)
    for (const [fromBlock, sender] of starts)
      if (fromBlock <= height) await this.#scanRange(prefix, sender, fromBlock, height)
    if (senders !== settings.content.senders) return this.#scanAll()
    const fingerprint = BigInt(`0x${marks.fingerprint}`)
    if (store.counter('fingerprint') !== fingerprint) store.setCounter('fingerprint', fingerprint)
    this.#last = { height, atMs: clock.nowMs(), senders }
    return height
  }

  /**
   * Reads from the chain the transactions that restoring the journal has flagged as `unread`. They are in blocks that
   * count as scanned, so no regular scan would find them.
   */
  async #adoptUnread(): Promise<void> {
    const { store } = this.#parts
    for await (const position of store.positions('unread')) {
      await this.adopt(position.hash)
      store.setUnread(position, false)
    }
    this.#mayHaveUnread = false
  }

  async #scanRange(
    prefix: string,
    sender: readonly string[],
    fromBlock: number,
    toBlock: number,
  ): Promise<void> {
    const { scope, store } = this.#parts
    let cursor: string | undefined
    do {
      const page = await scope.group.client.index.transactions({
        sender,
        fromBlock,
        toBlock,
        cursor,
        order: 'oldest',
        limit: 1000,
      })
      if (page.indexedBlock < toBlock) fail('SERVICE_UNAVAILABLE', 'the index is being built again')
      // Yield, so that receipts which the node has already pushed are stored first. Those transactions then need not be
      // fetched below.
      await this.#receipts.enter()
      const unknown = page.items.filter((one) => !store.knows(positionOf(one)))
      while (unknown.length > 0)
        await Promise.all(
          unknown.splice(0, AT_ONCE).map(({ transactionHash }) => this.adopt(transactionHash)),
        )
      cursor = page.next ?? undefined
      const done =
        cursor === undefined ? toBlock : (page.items.at(-1)?.blockNumber ?? fromBlock) - 1
      for (const one of sender) store.setCounter(`${prefix}/${one}`, done)
    } while (cursor !== undefined)
  }
}
