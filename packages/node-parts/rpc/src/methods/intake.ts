/**
 * Passes clients' transactions of both kinds to the pools. Those that arrive in one turn of the event loop are hashed and
 * verified together, whether they came in one batch, one by one, or from many clients.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { isBcosError } from '@bcos-ts/common'
import {
  type HashText,
  hashTextsOf,
  recoverSenders,
  type Transaction,
} from '@bcos-ts/protocol/internal'
import type { GroupService, GroupSubmission, ImportResult } from '@bcos-ts/protocol/internal/ports'
import { rawOf, type RpcServices, type SubmissionRequest } from '../method.ts'

/**
 * Maximum number of signatures that a thread recovers without a pause: a few milliseconds. The clients of one slice can send their next
 * requests while another thread still works on the following slices.
 */
const SLICE_MAX = 128
/** Maximum number of slices in one turn of the event loop while other threads verify signatures. Otherwise a turn has one slice. */
const SHARED_SLICES_MAX = 4
/** The number of hexadecimal digits after which a turn of the event loop takes no further transaction. */
const DIGITS_MAX = 1_000_000

/** A listener that is told whether the pool has taken a transaction. */
export interface IntakeListener {
  resolve(transaction: Transaction): void
  reject(error: unknown): void
}

interface Waiting {
  readonly request: SubmissionRequest
  readonly listener: IntakeListener
}

interface Checked extends GroupSubmission {
  readonly waiting: Waiting
}

/** Prepares a few slices of transactions in each turn of the event loop. They enter the pools in the order of arrival. */
export class Intake {
  readonly #services: RpcServices
  /** The last slice of transactions, which takes further ones until its turn has come. */
  #open: Waiting[] | undefined
  #turnSlices = 0
  #turnDigits = 0
  #lastTurn: Promise<unknown> = Promise.resolve()
  #passed: Promise<void> = Promise.resolve()

  constructor(services: RpcServices) {
    this.#services = services
  }

  /** Resolves when each transaction so far is in its pool, is refused, or is queued for its group's thread ahead of all later requests. */
  get passed(): Promise<void> {
    return this.#passed
  }

  /** Passes a transaction to its pool, and resolves with its hash for the answer. */
  readonly submit = (request: SubmissionRequest): Promise<string> =>
    new Promise((resolve, reject) =>
      this.add(request, { resolve: ({ hashText }) => resolve(`0x${hashText}`), reject }),
    )

  /** Queues a transaction. Throws at once for a missing group, so that no signature is verified for it. */
  add(request: SubmissionRequest, listener: IntakeListener): void {
    const { kind, content } = request
    kind.groupOf(request)
    this.#sliceWithRoom().push({ request, listener })
    this.#turnDigits += typeof content === 'string' ? content.length : 2 * content.length
  }

  #sliceWithRoom(): Waiting[] {
    const open = this.#open
    const hasRoom = open !== undefined && this.#turnDigits < DIGITS_MAX
    if (hasRoom && open.length < SLICE_MAX) return open
    const isSameTurn =
      hasRoom &&
      this.#turnSlices < SHARED_SLICES_MAX &&
      this.#services.signatures?.isSharing === true
    if (!isSameTurn) {
      this.#turnSlices = this.#turnDigits = 0
      this.#lastTurn = this.#lastTurn.then(() => setImmediate())
    }
    const slice: Waiting[] = []
    this.#open = slice
    this.#turnSlices += 1
    // After a failure, each transaction is read alone and gets its own answer.
    const prepared = this.#lastTurn.then(() => this.#prepare(slice)).catch(() => [])
    this.#passed = this.#passed.then(async () => pass(slice, await prepared))
    return slice
  }

  async #prepare(slice: readonly Waiting[]): Promise<readonly (Transaction | undefined)[]> {
    if (this.#open === slice) this.#open = undefined
    const { suite, signatures } = this.#services
    const raws = slice.map(({ request }) => bytesOf(request))
    const hashes = hashTextsOf(raws, suite)
    const distinct = new Map<HashText, Transaction>()
    const transactions = hashes.map((hash, i) => {
      const transaction = distinct.get(hash) ?? decoded(slice[i]!.request, raws[i]!, hash)
      if (transaction !== undefined) distinct.set(hash, transaction)
      return transaction
    })
    if (signatures !== undefined) await recoverSenders([...distinct.values()], signatures)
    return transactions
  }
}

const NO_BYTES = new Uint8Array(0)

/** The bytes of a submitted transaction; none for an invalid text, which gets its error from `check`, like an invalid transaction. */
function bytesOf(request: SubmissionRequest): Uint8Array {
  try {
    return rawOf(request)
  } catch {
    return NO_BYTES
  }
}

function decoded(
  { kind, call }: SubmissionRequest,
  raw: Uint8Array,
  hash: HashText,
): Transaction | undefined {
  try {
    return kind.decode(raw, call.suite, hash)
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}

/** Passes the transactions of a slice to their pools, those of each group together. */
function pass(slice: readonly Waiting[], transactions: readonly (Transaction | undefined)[]): void {
  const byGroup = new Map<GroupService, Checked[]>()
  for (let i = 0; i < slice.length; i++) {
    const waiting = slice[i]!
    const { request } = waiting
    try {
      const group = request.kind.groupOf(request)
      const transaction = request.kind.check(request, transactions[i])
      if (!byGroup.has(group)) byGroup.set(group, [])
      byGroup.get(group)?.push({ transaction, onOutcome: request.onOutcome, waiting })
    } catch (error) {
      waiting.listener.reject(error)
    }
  }
  for (const [group, all] of byGroup) {
    const entrance = all[0]!.waiting.request.call.entranceOf(group)
    void entrance.submit(all).then(
      (results) => all.map((one, i) => settle(one, results[i]!)),
      (error: unknown) => all.map(({ waiting }) => waiting.listener.reject(error)),
    )
  }
}

function settle({ transaction, waiting }: Checked, result: ImportResult | Error): void {
  try {
    if (result instanceof Error) throw result
    waiting.request.kind.settle(waiting.request, transaction, result)
    waiting.listener.resolve(transaction)
  } catch (error) {
    waiting.listener.reject(error)
  }
}
