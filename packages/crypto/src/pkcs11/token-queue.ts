/**
 * Decides when a call to a PKCS#11 module has failed, when its process is replaced, and when a key works again.
 * @module
 */
import { messageOf, plainErrorOf, type Timers } from '@bcos-ts/common/internal'
import { KeyModuleError } from '../errors.ts'
import type { RelayRequest, TokenAnswer, TokenCall } from './token-call.ts'

/** Time limit for a call, after which the process of the module is replaced. The clients of network HSMs give up after about 20 s. */
const HUNG_MS = 30_000
/** The pause between the trial signatures of a key that has failed. */
const TRIAL_MS = 500

export interface ModuleProcess {
  send(call: TokenCall): void
  kill(): void
}

export interface ModuleEvents {
  onAnswer(answer: TokenAnswer): void
  onEnd(reason: string): void
}

export interface TokenQueueInit {
  readonly module: string
  readonly timers: Timers
  readonly start: (events: ModuleEvents) => ModuleProcess
  readonly count: (counter: 'failingKeys' | 'failures', by: number) => void
}

type Request = Pick<RelayRequest, 'call' | 'deadlineMs' | 'isServing'>
type Reply = (answer: TokenAnswer) => void

interface Job {
  readonly call: TokenCall
  readonly onAnswer: Reply
}

/** The calls to one module. Its process gets one at a time. */
export class TokenQueue {
  readonly #init: TokenQueueInit
  readonly #waiting = new Set<Job>()
  /** The answer with the public key of each address. A thread that opens the key later gets this answer, whatever the state of the token. */
  readonly #publicKeys = new Map<string, TokenAnswer>()
  /** By address: the last failure of a key that has not signed in time since. */
  readonly #failures = new Map<string, TokenAnswer>()
  #process: ModuleProcess | undefined
  #running: { readonly job: Job; readonly cancel: () => void } | undefined

  constructor(init: TokenQueueInit) {
    this.#init = init
  }

  request(request: Request, reply: Reply): void {
    const { address, operation } = request.call
    const publicKey = this.#publicKeys.get(address)
    if (operation === 'open' && publicKey !== undefined) return reply(publicKey)
    if (operation === 'close' && this.#process === undefined)
      return reply({ result: new Uint8Array() })
    const isWatched = request.isServing && operation === 'sign'
    const failure = request.isServing ? this.#failures.get(address) : undefined
    const finish: Reply = (answer) => {
      if ('result' in answer && operation === 'open') this.#publicKeys.set(address, answer)
      if ('error' in answer && operation === 'sign') this.#init.count('failures', 1)
      if ('error' in answer && isWatched) this.#noteFailure(request, answer)
      reply(answer)
    }
    return failure === undefined ? this.#run(request, finish) : finish(failure)
  }

  #noteFailure(request: Request, answer: TokenAnswer): void {
    if (this.#failures.has(request.call.address)) return
    this.#failures.set(request.call.address, answer)
    this.#init.count('failingKeys', 1)
    this.#try(request)
  }

  /** Repeats a signature, whose result is discarded, until it succeeds in time. */
  #try(request: Request): void {
    const { address } = request.call
    this.#run(request, (answer) => {
      if ('result' in answer) {
        this.#failures.delete(address)
        this.#init.count('failingKeys', -1)
      } else {
        this.#failures.set(address, answer)
        this.#init.timers.after(TRIAL_MS, () => this.#try(request))
      }
    })
  }

  /** Queues a call, and replies to it exactly once, at its deadline at the latest. */
  #run({ call, deadlineMs }: Request, reply: Reply): void {
    let isLate = false
    const cancel = this.#init.timers.after(deadlineMs, () => {
      isLate = true
      this.#waiting.delete(job)
      reply(this.#failure(`the token did not answer within ${deadlineMs / 1000} s`))
    })
    const job: Job = {
      call,
      onAnswer: (answer) => {
        cancel()
        if (!isLate) reply(answer)
      },
    }
    this.#waiting.add(job)
    this.#sendNext()
  }

  #sendNext(): void {
    const [job] = this.#waiting
    if (job === undefined || this.#running !== undefined) return
    this.#waiting.delete(job)
    const hung = `the token did not answer within ${HUNG_MS / 1000} s`
    this.#running = { job, cancel: this.#init.timers.after(HUNG_MS, () => this.#replace(hung)) }
    try {
      this.#process ??= this.#start()
      this.#process.send(job.call)
    } catch (error) {
      this.#replace(`its process does not start: ${messageOf(error)}`)
    }
  }

  #start(): ModuleProcess {
    const started: ModuleProcess = this.#init.start({
      onAnswer: (answer) => {
        if (this.#process === started) this.#finish(answer)
      },
      onEnd: (reason) => {
        if (this.#process === started) this.#replace(`its process has ended: ${reason}`)
      },
    })
    return started
  }

  #replace(reason: string): void {
    const ended = this.#process
    this.#process = undefined
    ended?.kill()
    this.#finish(this.#failure(reason))
  }

  #finish(answer: TokenAnswer): void {
    const running = this.#running
    this.#running = undefined
    running?.cancel()
    running?.job.onAnswer(answer)
    this.#sendNext()
  }

  #failure(reason: string): TokenAnswer {
    return { error: plainErrorOf(new KeyModuleError(this.#init.module, reason)) }
  }
}
