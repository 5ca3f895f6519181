/**
 * `sendRawTransaction` without a promise or a JSON value for each transaction. Rights, checks and answers are those of the
 * method.
 * @module
 */
import { readyOf } from '@bcos-ts/common/internal'
import type { Transaction } from '@bcos-ts/protocol'
import type { Call, RpcCaller, SubmissionRequest } from '../method.ts'
import type { Intake, IntakeListener } from '../methods/intake.ts'
import { OF_2X } from '../methods/submission.ts'
import { type RawRequest, readRawBatch, readRawRequest } from './raw-requests.ts'
import type { Router } from './router.ts'
import type { Runner } from './runner.ts'

const METHOD = 'sendRawTransaction'

/** The parts of the JSON-RPC dispatcher that the fast path for raw transactions uses too. */
export interface DispatchParts {
  readonly intake: Intake
  readonly router: Router
  readonly runner: Runner
  readonly batchMax: number
  readonly callOf: (caller: RpcCaller) => Call
  /** Resolves when a batch for this group may start. */
  readonly backpressure: (groupId: number | undefined) => Promise<void> | undefined
  /** Counts a request and its answer in the metrics. */
  readonly measure: (groupId: number, bytes: number, answer: string, startMs: number) => void
}

/** A raw transaction on its way through the intake to the pool. Each transport has a subclass that sends the answer. */
export abstract class RawSubmission implements SubmissionRequest, IntakeListener {
  readonly kind: SubmissionRequest['kind'] = OF_2X
  readonly call: Call
  readonly groupId: number
  readonly content: Uint8Array
  onOutcome: SubmissionRequest['onOutcome']
  protected readonly parts: DispatchParts
  readonly #id: number

  constructor({ id, groupId, raw }: RawRequest, call: Call, parts: DispatchParts) {
    this.call = call
    this.groupId = groupId
    this.content = raw
    this.parts = parts
    this.#id = id
  }

  protected abstract answer(text: string): void

  /** Whether the caller may send this transaction. If not, the refusal is sent as the answer. */
  admit(): boolean {
    try {
      this.parts.router.admit(this.call.caller, METHOD, this.groupId)
      return true
    } catch (error) {
      this.reject(error)
      return false
    }
  }

  submit(): void {
    try {
      this.parts.intake.add(this, this)
    } catch (error) {
      this.reject(error)
    }
  }

  resolve({ hashText }: Transaction): void {
    this.answer(`{"id":${this.#id},"jsonrpc":"2.0","result":"0x${hashText}"}`)
  }

  reject(reason: unknown): void {
    const request = { dialect: '2.x', id: this.#id, method: METHOD } as const
    const ready = readyOf(reason)
    if (ready !== undefined) void ready.then(() => this.submit())
    else queueMicrotask(() => this.answer(this.parts.runner.fail(request, reason)))
  }
}

class BodySubmission extends RawSubmission {
  text = ''
  onAnswer: (() => void) | undefined

  protected answer(text: string): void {
    this.text = text
    this.onAnswer?.()
  }
}

/** Answers a request or a batch of a caller without receipts. `undefined` when it needs the JSON parser. */
export function answerRawBody(
  body: Uint8Array,
  caller: RpcCaller,
  parts: DispatchParts,
): Promise<string> | undefined {
  if (parts.router.isAllEthereum(caller)) return undefined
  // oxlint-disable-next-line no-restricted-properties -- a measurement that is only reported
  const [startMs, bytes] = [performance.now(), body.length]
  const single = readRawRequest(body)
  const requests = single === undefined ? readRawBatch(body, parts.batchMax) : [single]
  if (requests === undefined) return undefined
  const forwarded = parts.router.forwardedFor(caller)
  if (forwarded?.size && requests.some(({ groupId }) => forwarded.has(groupId))) return undefined
  const call = parts.callOf(caller)
  const all = requests.map((request) => new BodySubmission(request, call, parts))
  return new Promise((resolve) => {
    let missing = all.length
    const onAnswer = (): void => {
      if (--missing > 0) return
      const texts = all.map(({ text }) => text).join(',')
      const answer = single === undefined ? `[${texts}]\n` : `${texts}\n`
      if (admitted[0] === all[0]) parts.measure(all[0]!.groupId, bytes, answer, startMs)
      resolve(answer)
    }
    for (const one of all) one.onAnswer = onAnswer
    const admitted = all.filter((one) => one.admit())
    const submit = (): void => admitted.forEach((one) => one.submit())
    const delay = single === undefined ? parts.backpressure(admitted[0]?.groupId) : undefined
    if (delay === undefined) submit()
    else void delay.then(submit)
  })
}
