/**
 * The service as the agent of a member runs it. It is no part of the public interface.
 * @module
 */
import { existsSync } from 'node:fs'
import {
  Backoff,
  every,
  type Logger,
  messageOf,
  type Startable,
  systemTimers,
} from '@bcos-ts/common/internal'
import { memberPath } from '@bcos-ts/shell/internal'
import type { AnyCall, Greeting, RunningService } from './call.ts'
import { Connection } from './chain/connection.ts'
import { LINK_ACCOUNT, type ServiceInit } from './host.ts'
import { shareService } from './open.ts'
import { Service } from './service.ts'
import { Upkeep } from './upkeep.ts'

const POLL_MS = 500
/** The pauses before the service is opened again after a failure. */
const BACKOFF = { firstMs: 1000, maxMs: 16_000 }

/** Where the service reports its log messages and problems to the agent. */
export interface AgentServiceParts {
  readonly logger: Logger
  /** Called with the reason while the service cannot open, and with `undefined` when the problem has passed. */
  readonly onProblem: (problem: string | undefined) => void
}

/**
 * One run of the service and of its background tasks (`Upkeep`). Both share a connection, and with it the keys and each
 * account's queue.
 */
interface Session {
  readonly connection: Connection
  readonly upkeep: Upkeep
  service?: Service
  shared?: RunningService
  failure?: Error
}

/**
 * Runs the service inside the member's agent. It opens the service as soon as the service is needed and no other
 * process has locked the journal, and reopens it after a failure or a change of its files. The background tasks of
 * `Upkeep` run even while the service is closed. They open accounts in new assets, so that others can pay a member that
 * has never used its service.
 */
export class AgentService implements Startable {
  readonly #init: ServiceInit
  readonly #parts: AgentServiceParts
  #session: Session | undefined
  #polling: Promise<void> | undefined
  #cancel: (() => void) | undefined
  #problem: string | undefined
  readonly #backoff = new Backoff(BACKOFF)
  #retryMs = -Infinity

  constructor(init: ServiceInit, parts: AgentServiceParts) {
    this.#init = init
    this.#parts = parts
  }

  start(): void {
    const poll = (): void => {
      this.#polling ??= this.#poll().finally(() => (this.#polling = undefined))
    }
    poll()
    this.#cancel = every(systemTimers, POLL_MS, poll)
  }

  /** Stops the service. Unfinished operations continue at the next start. */
  async stop(): Promise<void> {
    this.#cancel?.()
    await this.#polling
    await this.#close()
  }

  /**
   * Whether the service must run: it has a journal, or the member has the issuer's account for transfers between
   * groups. Other members can order such a transfer at any time, so an issuer's service must run even after its journal
   * is lost.
   */
  #isNeeded({ keys }: Connection): boolean {
    const hasJournal = existsSync(memberPath(this.#init.folder, 'journal'))
    return hasJournal || keys.accountNames().includes(LINK_ACCOUNT)
  }

  async #poll(): Promise<void> {
    const session = (this.#session ??= this.#begin())
    const { clock } = session.connection
    try {
      if (session.service !== undefined) await this.#check(session)
      else if (!this.#isNeeded(session.connection)) this.#report(undefined)
      else if (clock.nowMs() >= this.#retryMs) await this.#open(session)
    } catch (error) {
      this.#report(messageOf(error))
      // If the service ran for a long time before this failure, restart the backoff from its shortest pause.
      if (clock.nowMs() > this.#retryMs + BACKOFF.maxMs) this.#backoff.reset()
      this.#retryMs = clock.nowMs() + this.#backoff.next()
      if (session.service !== undefined) await this.#close()
    }
  }

  #begin(): Session {
    const connection = new Connection(this.#init, 'websocket')
    const isOnlySigner = (): boolean =>
      this.#session?.shared !== undefined || !this.#isNeeded(connection)
    return { connection, upkeep: new Upkeep(connection, this.#parts.logger, isOnlySigner) }
  }

  async #open(session: Session): Promise<void> {
    const { connection } = session
    // Do not open the service if the agent cannot reach the HSM with the account keys. A command or a web console may have
    // the PIN or the environment variables that the agent lacks, and can then run the service instead.
    connection.keys.assertHsmsReached()
    const service = await Service.open(connection, (error) => (session.failure = error))
    if (service !== undefined) {
      session.service = service
      // If the service's files have changed since it opened, tell a connecting process that it is not ready. That process
      // then waits until the agent has reopened the service with the new files.
      const answer = async (call: AnyCall): Promise<unknown> =>
        call.name === 'greet' && !isCurrent(session)
          ? ({ isReady: false } satisfies Greeting)
          : service.answer(call)
      const close = (): Promise<void> => service.close()
      session.shared = await shareService(this.#init.folder, { answer, close })
    }
    this.#report(undefined)
  }

  async #check(session: Session): Promise<void> {
    const hasAddress = existsSync(memberPath(this.#init.folder, 'serviceAddress'))
    if (hasAddress && isCurrent(session)) return
    if (session.failure !== undefined) throw session.failure
    this.#parts.logger.info('The files of the service have changed, so it reads them again')
    await this.#close()
  }

  async #close(): Promise<void> {
    const session = this.#session
    this.#session = undefined
    session?.upkeep.stop()
    await (session?.shared ?? session?.connection)?.close()
  }

  #report(problem: string | undefined): void {
    if (problem === this.#problem) return
    this.#problem = problem
    this.#parts.onProblem(problem)
    if (problem === undefined) this.#parts.logger.info('The service can run again')
    else this.#parts.logger.warn(`The service does not run: ${problem}`)
  }
}

/**
 * Whether the open service can keep running: it has not failed, its HSMs answer, and its files are unchanged. A failure is stored
 * in the session.
 */
function isCurrent(session: Session): boolean {
  if (session.failure !== undefined) return false
  try {
    session.connection.keys.assertHsmsReached()
  } catch (error) {
    session.failure = new Error(messageOf(error))
    return false
  }
  return session.service?.isInPlace === true
}
export { InvoiceStop } from './api/fields.ts'
export { readList } from './lists/reading/file.ts'
export { readPayments } from './lists/reading/payments.ts'
