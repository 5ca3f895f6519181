/**
 * Prepares, signs and sends operations until the chain shows their outcome (protocol/service §4). Two invariants
 * prevent double payments. A signed transaction is durable before it is sent. And its block limit is less than 1,000
 * blocks above the last scanned block: any transaction of the same operation that the scan has not seen is then so
 * recent that nodes still remember its nonce, and refuse a second one.
 * @module
 */
import { Buffer } from 'node:buffer'
import {
  assert,
  EMPTY_BYTES,
  isBcosError,
  KeyedQueue,
  messageOf,
  sleep,
  type Timers,
} from '@bcos-ts/common/internal'
import type { LinkablePayment, LinkOutcome } from '@bcos-ts/privacy/internal'
import { Transaction } from '@bcos-ts/protocol'
import { isNeverCommitted, type NeverCommitted, type SigningAccount } from '@bcos-ts/sdk'
import type { TermsOf } from '../api/terms.ts'
import type { Kind } from '../api/types.ts'
import type { Action, Plan, Step } from '../chain/action.ts'
import { problemOf, refuse, ServiceError, unlessOutage } from '../errors.ts'
import { MAIN } from '../host.ts'
import { planLink } from '../payments/chained-payments.ts'
import { BLOCKS_AHEAD } from './operation-store.ts'
import {
  ACTIONS,
  type Ending,
  endsOnlyInBlock,
  isKind,
  type OperationRecord,
  type PreparingRecord,
  type SentRecord,
} from './record.ts'
import type { Scanner, ScannerParts } from './scanner.ts'
import { bytesOf, GAS, withOtherGasPrice } from './signed-bytes.ts'
import { type OperationEvent, type SignedBytes, step, type Transition } from './step.ts'

/**
 * How many public payments run in parallel. They do not depend on each other. All other operations of an account keep their order,
 * because a proof needs the latest balance.
 */
const PAYMENTS_AT_ONCE = 2000
const PAUSE_MS = 1000
const REFUSED_PAUSE_MS = 15_000
/**
 * How many times an operation retries preparing its transaction after a temporary failure, such as a receiver without
 * an account yet, or a node that is behind.
 */
const TRIES_MAX = 30
/**
 * How many times a transaction that the node's pool refuses is signed again with another gas price. That helps because
 * a pool refuses the exact bytes that it has dropped before. More attempts could make the pool pause the account.
 */
const REPLACEMENTS_MAX = 3

/** The in-memory state of a running operation, which is lost at a restart. */
interface Progress {
  tries: number
  replacements: number
  /** Whether this process has just signed the transaction, so that no node has it yet. */
  isUnsent: boolean
  isRefused: boolean
  /** Whether the receiver's address has already been looked up again, bypassing the cache, after the payment was refused once. */
  hasFreshReceiver: boolean
}

export interface RunnerParts extends ScannerParts {
  readonly scanner: Scanner
  readonly timers: Timers
  /** Throws while the member's access policy (users, API tokens and approval rules) may be out of date. */
  readonly assertNewestPolicy: () => Promise<void>
  /**
   * Reserves the operation's amount in the issuer's account for transfers between groups. Throws if that money is
   * already reserved for open transfers. Calling it again is harmless.
   */
  readonly claimStock: (record: OperationRecord) => Promise<void>
}

export class Runner {
  readonly #parts: RunnerParts
  readonly #publicPayments = new KeyedQueue()
  readonly #running = new Map<string, Progress>()
  #isStopped = false

  constructor(parts: RunnerParts) {
    this.#parts = parts
  }

  /** Runs an operation in the background. If it is running already, this resets its counts of tries and replacements. */
  start(id: string): void {
    const known = this.#running.get(id)
    if (known !== undefined) return void Object.assign(known, { tries: 0, replacements: 0 })
    const progress = {
      tries: 0,
      replacements: 0,
      isUnsent: false,
      isRefused: false,
      hasFreshReceiver: false,
    }
    this.#running.set(id, progress)
    void this.#run(id, progress)
  }

  stop(): void {
    this.#isStopped = true
  }

  #current(id: string): PreparingRecord | SentRecord | undefined {
    const record = this.#isStopped ? undefined : this.#parts.store.getUnfinished(id)
    return record?.state === 'preparing' || record?.state === 'sent' ? record : undefined
  }

  /**
   * Runs an operation until it has finished. Between attempts it leaves its account's queue, so that it delays no other
   * operation.
   */
  async #run(id: string, progress: Progress): Promise<void> {
    const { timers, scope } = this.#parts
    for (let record; (record = this.#current(id)) !== undefined;) {
      const { kind, terms } = record
      if (!(await this.#isAllowed(record))) {
        await sleep(timers, PAUSE_MS)
        continue
      }
      const isFree =
        kind === 'pay' &&
        terms.endsInvoice !== true &&
        (await scope.names.asset(terms.asset ?? '').then(
          ({ isHidden }) => !isHidden,
          () => false,
        ))
      const runAlone = () => this.#runAlone(id, progress)
      const asPayment = (chain: object) => this.#asLink(id, progress, chain)
      const lane = kind === 'sendDocument' ? 'documents' : 'money'
      await (isFree
        ? this.#publicPayments.run('', PAYMENTS_AT_ONCE, runAlone)
        : scope.group.queueOf(terms.account ?? MAIN, lane).add({ runAlone, asPayment }))
      if (this.#current(id) !== undefined)
        await sleep(timers, progress.isRefused ? REFUSED_PAUSE_MS : PAUSE_MS)
    }
    this.#running.delete(id)
  }

  /**
   * Whether an operation may proceed. Nothing is signed while the access policy (users and approval rules) may be out
   * of date. An old copy of the folder can contain operations that only its old policy has allowed.
   */
  #isAllowed({ id, state }: OperationRecord): Promise<boolean> | boolean {
    if (state !== 'preparing') return true
    return this.#parts.assertNewestPolicy().then(
      () => true,
      (error: unknown) => (this.#parts.store.noteProblem(id, problemOf(error)), false),
    )
  }

  async #runAlone(id: string, progress: Progress): Promise<void> {
    const { store, timers } = this.#parts
    try {
      for (let next; (next = this.#current(id)) !== undefined;)
        await (next.state === 'sent'
          ? this.#deliver(next, progress)
          : this.#prepare(next, progress))
    } catch (error) {
      store.noteProblem(id, problemOf(error))
      // The node is unreachable. Pause while still holding the account's queue, so that the operations behind this one do
      // not all fail too.
      if (isBcosError(error, 'SDK_NO_CONNECTION')) await sleep(timers, PAUSE_MS)
    }
  }

  /**
   * Prepares a hidden payment to be sent right after the account's previous one, without waiting for a block. Returns
   * `undefined` if it must run alone. Such a payment is stored like any other, so the journal need not know the
   * sequence.
   */
  async #asLink(
    id: string,
    progress: Progress,
    chain: object,
  ): Promise<LinkablePayment | undefined> {
    const basis = this.#current(id)
    if (basis?.state !== 'preparing' || basis.kind !== 'pay' || basis.ending !== undefined)
      return undefined
    const prepared = await this.#stepOf<'pay'>(basis)
    const link = await planLink(prepared, chain)
    if (link === undefined) return undefined
    await this.#parts.claimStock(basis)
    const prepare: LinkablePayment['prepare'] = async (call) => {
      try {
        const bytes = await this.#sign(basis, await link.planOf(call), prepared.account)
        // This payment's proof assumes that the previous payments of its sequence succeed, so it can fail through no fault
        // of its own. Allow it one extra automatic retry.
        const lastRound = (basis.lastRound ?? basis.round) + 1
        if (await this.#apply({ type: 'signed', basis, bytes: { ...bytes, lastRound } }))
          Object.assign(progress, { isUnsent: true, isRefused: false })
      } catch (error) {
        this.#parts.store.noteProblem(id, problemOf(error))
      }
      return () => this.#sendLink(id, progress)
    }
    return { ...link.order, prepare }
  }

  async #sendLink(id: string, progress: Progress): Promise<LinkOutcome> {
    const { store } = this.#parts
    try {
      const record = this.#current(id)
      if (record?.state === 'sent') await this.#deliver(record, progress)
      if (this.#current(id) !== undefined) return 'again'
      return store.get(id)?.state === 'succeeded' ? 'paid' : 'left'
    } catch (error) {
      store.noteProblem(id, problemOf(error))
      return 'left'
    }
  }

  async #stepOf<TKind extends Kind>(record: PreparingRecord): Promise<Step<TKind>> {
    const { payload = {}, round, key, timeMs } = record
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the check of its kind has returned these terms
    const terms = record.terms as TermsOf<TKind>
    const { scope, scanner, store } = this.#parts
    const account = await scope.group.writer(terms.account ?? MAIN)
    scanner.addSender(`0x${account.address}`)
    return { terms, payload, account, round, store, ...scope, operation: { key, timeMs } }
  }

  /**
   * Applies an event to an operation, and saves the result. The event changes nothing if the scanner has meanwhile
   * found the operation's outcome on the chain.
   */
  async #apply(
    event: OperationEvent & { readonly basis: OperationRecord },
  ): Promise<Transition | undefined> {
    const next = step(this.#current(event.basis.id), event)
    if (next !== undefined) await this.#parts.store.save(next.record)
    return next
  }

  async #prepare(basis: PreparingRecord, progress: Progress): Promise<void> {
    const { ending } = basis
    let event
    try {
      const prepared = await this.#stepOf(basis)
      const { account } = prepared
      const address = `0x${account.address}`
      const plan =
        ending === undefined ? await this.#plan(basis, prepared) : this.#cancellation(account)
      event =
        plan === undefined
          ? ({ type: 'doneWithoutTransaction', basis, result: { address } } as const)
          : ({
              type: 'signed',
              basis,
              bytes: await this.#sign(basis, plan, plan.signer ?? account),
            } as const)
    } catch (error) {
      if (this.#forgetReceiver(basis, error, progress)) return undefined
      if (!(await this.#isFinal(error, progress))) throw error
      return this.#refuse(basis, error, progress)
    }
    const next = await this.#apply(event)
    if (next?.effects.includes('send'))
      Object.assign(progress, { isUnsent: true, isRefused: false })
    return undefined
  }

  /**
   * Builds the unsigned transaction, and reserves its amount if it spends the issuer's money for transfers between
   * groups. Normally the reservation comes first, because a preparing step can spend money. The payout of such a
   * transfer reserves last, so that it does not block the money while its receiver is not ready.
   */
  async #plan(basis: PreparingRecord, prepared: Step): Promise<Plan | undefined> {
    const isDelivery = basis.terms.transfer?.role === 'delivery'
    if (!isDelivery) await this.#parts.claimStock(basis)
    const plan = await actionOf(basis.kind).plan(prepared)
    if (isDelivery) await this.#parts.claimStock(basis)
    return plan
  }

  /**
   * Builds a cancellation: an empty transaction from the account to itself, which uses up the operation's nonce. It
   * needs a viewing key, because its encrypted copy of the request may contain a hidden amount.
   */
  #cancellation({ address }: SigningAccount): Plan {
    const viewingKey = [...this.#parts.scope.group.keys.viewingKeys().values()].at(-1)
    return { to: address, data: EMPTY_BYTES, viewingKey }
  }

  async #sign(record: PreparingRecord, plan: Plan, signer: SigningAccount): Promise<SignedBytes> {
    const { scope, scanner, marks, store } = this.#parts
    const height = await scanner.height()
    const taken = height > (record.taken?.lastBlock ?? Infinity) ? undefined : record.taken
    const blockLimit = Math.min(height + BLOCKS_AHEAD, taken?.lastBlock ?? Infinity)
    if (blockLimit <= height) refuse('noncesTaken')
    const validUntilMs = plan.validMs && scope.group.nowMs() + plan.validMs
    const next = { ...record, taken, result: plan.result, validUntilMs, journal: store.journalId }
    const signed = await signer.sign({
      nonce: marks.nonceOf(next),
      gasPrice: GAS,
      gas: GAS,
      blockLimit: BigInt(blockLimit),
      value: 0n,
      chainId: await scope.group.client.chainId(),
      groupId: BigInt(record.group),
      to: plan.to,
      data: plan.data,
      extraData: marks.write(next, plan),
    })
    return bytesOf(signed, next)
  }

  /**
   * When a payment is refused for the first time, drops the cached address of its receiver, whose key may just have
   * been replaced. Returns whether to prepare the payment again at once.
   */
  #forgetReceiver({ terms }: PreparingRecord, error: unknown, progress: Progress): boolean {
    const isRefused = terms.to !== undefined && problemOf(error).code === 'SERVICE_REFUSED'
    if (!isRefused || progress.hasFreshReceiver) return false
    progress.hasFreshReceiver = true
    this.#parts.scope.group.parties.refresh()
    this.#parts.scope.group.parties.forget()
    return true
  }

  /**
   * Whether an error in preparing a transaction ends the operation. The chain is scanned first, because the operation's
   * own earlier transaction may be the cause, for example by having spent the balance.
   */
  async #isFinal(error: unknown, progress: Progress): Promise<boolean> {
    const { scanner, scope } = this.#parts
    const { client } = scope.group
    const { code } = problemOf(error)
    scope.group.parties.refresh()
    if (
      code === 'SERVICE_DAMAGED' ||
      isBcosError(error, 'ALLIANCE_NO_AGENT') ||
      isBcosError(error, 'SDK_NO_CONNECTION')
    )
      return false
    const { blockNumber, knownHighestNumber } = await client.getSyncStatus()
    if ((await scanner.scan()) < blockNumber) return false
    const mayPass =
      code === 'SERVICE_UNAVAILABLE' ||
      code === 'SERVICE_NOT_READY' ||
      knownHighestNumber > blockNumber
    return !mayPass || ++progress.tries >= TRIES_MAX
  }

  async #deliver(record: SentRecord, progress: Progress): Promise<void> {
    const { scope, scanner, store } = this.#parts
    if (scope.group.nowMs() > (record.validUntilMs ?? Infinity)) return this.#prepareAgain(record)
    const [{ client }, { isUnsent }, raw] = [
      scope.group,
      progress,
      Buffer.from(record.raw, 'base64'),
    ]
    progress.isUnsent = false
    if (!isUnsent) await store.durable()
    if (this.#current(record.id)?.raw !== record.raw) return undefined
    assert(store.isDurable(record), 'signed bytes are durable before they are sent')
    // The issuer's people can cancel the payout of a transfer between groups while the client still waits for its receipt.
    // The client must not send that transaction again then.
    const beforeResend = async (): Promise<void> => {
      if (record.ending === undefined && this.#current(record.id)?.ending !== undefined)
        refuse('beingCancelled')
    }
    try {
      const options = { beforeResend }
      const receipt = await (isUnsent
        ? client.transactRaw(raw, options)
        : client.resend(raw, options))
      if (isUnsent) store.noteOwnBlock(receipt.blockNumber)
      await scanner.takeReceipt(record, receipt)
    } catch (error) {
      const isTooLong = isUnsent && isBcosError(error, 'SDK_REQUEST_TOO_LONG')
      return isTooLong
        ? this.#refuse(record, error, progress)
        : this.#afterError(record, error, progress)
    }
    return undefined
  }

  /**
   * Handles an error of sending. Rethrows it, unless it proves that no block will contain the transaction, or the signing key was
   * replaced.
   */
  async #afterError(record: SentRecord, error: unknown, progress: Progress): Promise<void> {
    if (isNeverCommitted(error)) return this.#afterNever(record, error, progress)
    const isRefused = isBcosError(error, 'SDK_TRANSACTION_REFUSED')
    if (isRefused && (await this.#hasRetiredSigner(record))) return this.#prepareAgain(record)
    progress.isRefused = isRefused && progress.replacements >= REPLACEMENTS_MAX
    if (isRefused) await this.#parts.scanner.scan()
    if (isRefused && !progress.isRefused) await this.#replace(record, progress)
    throw error
  }

  /** Whether `account replace` has given the account another key since this transaction was signed. */
  async #hasRetiredSigner({ raw, terms }: SentRecord): Promise<boolean> {
    const { group } = this.#parts.scope
    const present = await group.present(terms.account ?? '').catch(unlessOutage)
    const signer = new Transaction(Buffer.from(raw, 'base64'), group.suite).sender(group.suite)
    return present !== undefined && present.address !== signer
  }

  /** Sends an operation back to preparation. The new transaction has the same nonce, so at most one of the two is executed. */
  async #prepareAgain(basis: SentRecord): Promise<void> {
    await this.#parts.scanner.scan()
    const { suite } = this.#parts.scope.group
    const signedUntil = Number(new Transaction(Buffer.from(basis.raw, 'base64'), suite).blockLimit)
    await this.#apply({ type: 'expired', basis, taken: basis.taken, signedUntil })
  }

  /** Replaces a transaction that the pool refuses by an equivalent one with other bytes. */
  async #replace(record: SentRecord, progress: Progress): Promise<void> {
    const signed = await withOtherGasPrice(this.#parts.scope.group, record.raw)
    progress.replacements += 1
    if (signed !== undefined)
      await this.#apply({ type: 'signed', basis: record, bytes: bytesOf(signed, record) })
  }

  async #afterNever(
    record: OperationRecord,
    error: NeverCommitted,
    progress: Progress,
  ): Promise<void> {
    const { scanner, scope } = this.#parts
    const { never, usedBy } = error.details
    let { taken } = record
    if (usedBy !== undefined) {
      if ((await scanner.adopt(usedBy)) === record.id) return undefined
      const { blockNumber } = await scope.group.client.waitForReceipt(usedBy)
      // Somebody else's transaction has used the operation's nonce. Move to the next nonce, but let that transaction expire
      // by `lastBlock`. Until then the chain still shows the first nonce as taken, so a service that is restored from a
      // backup arrives at the same next nonce, and cannot pay twice.
      taken = {
        count: (taken?.count ?? 0) + 1,
        lastBlock: taken?.lastBlock ?? blockNumber + BLOCKS_AHEAD,
      }
    }
    await scanner.scan()
    const next = await this.#apply({ type: 'expired', basis: record, taken })
    if (next !== undefined && (never === 'replaced' || progress.isRefused))
      await this.#apply({
        type: 'ended',
        basis: next.record,
        ending: refusal(error),
        journal: this.#parts.store.journalId,
        signedUntil: undefined,
      })
    return undefined
  }

  /**
   * Ends an operation as refused. If one of its signed transactions may still reach a block, an empty transaction with
   * the same nonce cancels it first. If that cancellation cannot be signed, this waits until the earlier transaction
   * has expired.
   */
  async #refuse(basis: OperationRecord, cause: unknown, progress: Progress): Promise<void> {
    const { scanner, store, scope } = this.#parts
    const height = await scanner.height()
    const isFixed = basis.ending !== undefined && basis.signedUntil !== undefined
    const last = Math.max(
      basis.signedUntil ?? 0,
      isFixed ? 0 : (store.unknownBytesUntil(height) ?? 0),
    )
    // An account's name is published before it first signs. So if the member has never had a named account in this group, no
    // earlier transaction can exist, and no cancellation is needed.
    const hasSigned = async () =>
      (await scope.group.parties.self()).accounts.some(
        (one) => one.group === basis.group && (one.label ?? one.removedLabel) !== undefined,
      )
    const signedUntil = height < last && (await hasSigned()) ? last : undefined
    progress.isRefused = isFixed && (signedUntil !== undefined || endsOnlyInBlock(basis))
    if (progress.isRefused) throw cause
    const journal = store.journalId
    await this.#apply({ type: 'ended', basis, ending: refusal(cause), journal, signedUntil })
  }
}

const actionOf = (kind: string): Action =>
  isKind(kind) ? ACTIONS[kind] : refuse('forOperator', { message: 'the request is not known' })

function refusal(cause: unknown): Ending {
  const code = isBcosError(cause, 'SERVICE_NOT_READY') ? 'SERVICE_NOT_READY' : 'SERVICE_REFUSED'
  return {
    as: 'refused',
    problem: problemOf(new ServiceError(code, messageOf(cause), problemOf(cause))),
  }
}
