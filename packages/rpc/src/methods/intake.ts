/**
 * The way of transactions from clients into the pools. Those that arrive in one turn of the event loop are hashed and
 * verified together, whether they came in one batch, one by one, or from many clients.
 * @module
 */
import { setImmediate } from 'node:timers/promises'
import { isBcosError } from '@bcos-ts/common'
import {
  type CryptoSuite,
  type HashText,
  hashTextsOf,
  recoverSenders,
  Transaction,
} from '@bcos-ts/protocol'
import type { GroupService, ImportResult, WorkerSubmission } from '@bcos-ts/protocol/ports'
import type { RpcServices, SubmissionRequest } from '../method.ts'
import { parseBytes } from '../params.ts'
import { INLINE_MAX } from './read-ahead.ts'
import { answerOf, groupFor, type Submission, submissionOf } from './submission.ts'

/** Transactions of a slice while other threads verify signatures. */
const SHARED_MAX = 512
/** A slice takes no further transaction after this many digits. */
const DIGITS_MAX = 1_000_000

interface Waiting {
  readonly request: SubmissionRequest
  readonly resolve: (hash: string) => void
  readonly reject: (error: unknown) => void
}

interface Checked extends WorkerSubmission {
  readonly submission: Submission
  readonly waiting: Waiting
}

/** Prepares one slice of transactions in each turn of the event loop. They enter the pools in the order of arrival. */
export class Intake {
  readonly #services: RpcServices
  /** The last slice, until its turn has come. */
  #open: Waiting[] | undefined
  #openDigits = 0
  #lastTurn: Promise<unknown> = Promise.resolve()
  #passed: Promise<void> = Promise.resolve()

  constructor(services: RpcServices) {
    this.#services = services
  }

  /** Resolves when all transactions so far are in their pool, refused, or ahead of later requests to their thread. */
  get passed(): Promise<void> {
    return this.#passed
  }

  /** Resolves with the hash for the answer. */
  readonly submit = (request: SubmissionRequest): Promise<string> => {
    // A missing group costs no signature.
    groupFor(request)
    const slice = this.#sliceWithRoom()
    this.#openDigits += request.text.length
    return new Promise((resolve, reject) => void slice.push({ request, resolve, reject }))
  }

  #sliceWithRoom(): Waiting[] {
    const open = this.#open
    if (open !== undefined && this.#openDigits < DIGITS_MAX) {
      if (open.length < INLINE_MAX) return open
      if (open.length < SHARED_MAX && this.#services.signatures?.isSharing === true) return open
    }
    const slice: Waiting[] = []
    this.#open = slice
    this.#openDigits = 0
    this.#lastTurn = this.#lastTurn.then(() => setImmediate())
    // After a failure, each transaction is read alone and gets its own answer.
    const prepared = this.#lastTurn.then(() => this.#prepare(slice)).catch(() => [])
    this.#passed = this.#passed.then(async () => pass(slice, await prepared))
    return slice
  }

  async #prepare(slice: readonly Waiting[]): Promise<readonly (Transaction | undefined)[]> {
    if (this.#open === slice) this.#open = undefined
    const { suite, signatures } = this.#services
    const raws = slice.map(({ request }) => bytesOf(request.text))
    const hashes = hashTextsOf(raws, suite)
    const distinct = new Map<HashText, Transaction>()
    const transactions = hashes.map((hash, i) => {
      const transaction = distinct.get(hash) ?? decoded(raws[i]!, suite, hash)
      if (transaction !== undefined) distinct.set(hash, transaction)
      return transaction
    })
    if (signatures !== undefined) await recoverSenders([...distinct.values()], signatures)
    return transactions
  }
}

const NO_BYTES = new Uint8Array(0)

/** An invalid text gets its error from `submissionOf`, like an invalid transaction. */
function bytesOf(text: string): Uint8Array {
  try {
    return parseBytes(text)
  } catch {
    return NO_BYTES
  }
}

function decoded(raw: Uint8Array, suite: CryptoSuite, hash: HashText): Transaction | undefined {
  try {
    return new Transaction(raw, suite, hash)
  } catch (error) {
    if (isBcosError(error)) return undefined
    throw error
  }
}

/** A group on another thread gets its transactions in one message. */
function pass(slice: readonly Waiting[], transactions: readonly (Transaction | undefined)[]): void {
  const apart = new Map<GroupService, Checked[]>()
  for (const [i, waiting] of slice.entries()) {
    try {
      const submission = submissionOf(waiting.request, transactions[i])
      const { group, transaction, onOutcome } = submission
      if (group.submitInWorker === undefined) {
        waiting.resolve(answerOf(submission, group.pool.submit(transaction, onOutcome)))
        continue
      }
      if (!apart.has(group)) apart.set(group, [])
      apart.get(group)?.push({ transaction, onOutcome, submission, waiting })
    } catch (error) {
      waiting.reject(error)
    }
  }
  for (const [group, all] of apart) void passToWorker(group, all)
}

async function passToWorker(group: GroupService, all: readonly Checked[]): Promise<void> {
  let results: readonly ImportResult[]
  try {
    results = await group.submitInWorker!(all)
  } catch (error) {
    for (const { waiting } of all) waiting.reject(error)
    return
  }
  for (const [i, { submission, waiting }] of all.entries()) {
    try {
      waiting.resolve(answerOf(submission, results[i]!))
    } catch (error) {
      waiting.reject(error)
    }
  }
}
