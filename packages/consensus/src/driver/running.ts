/**
 * The state and the parts of a PBFT driver that exist between its start and its stop.
 * @module
 */
import type { PbftState } from '../pbft/state.ts'
import type { ChainView } from './chain-view.ts'
import { Effects } from './effects.ts'
import { Executions } from './executions.ts'
import type { Inbox, Incoming } from './inbox.ts'
import { MissingTransactions } from './missing-transactions.ts'
import { ProposalCheck } from './proposal-check.ts'
import { Sealer } from './sealing.ts'
import { Signer } from './signatures.ts'
import { ViewRequests } from './view-requests.ts'

export interface Running {
  state: PbftState
  txCountLimit: number
  readonly effects: Effects
  readonly executions: Executions
  readonly check: ProposalCheck
  readonly sealer: Sealer
  readonly transactions: MissingTransactions
  readonly viewRequests: ViewRequests
  /** When to check again whether a block can be closed. */
  sealAtMs: number
  /** Sealers that sent a message at this height that only a malicious node sends. */
  readonly faulty: Set<number>
  /** Forwarded votes that wait for this node's execution, by sender, author, kind and height, and each sender's hand-over for a later height. */
  readonly earlyMessages: Map<string, Incoming>
  readonly subscriptions: readonly (() => void)[]
}

type Parts = Pick<
  Running,
  'effects' | 'executions' | 'check' | 'sealer' | 'transactions' | 'viewRequests'
>

type PartsInit = Omit<ConstructorParameters<typeof Effects>[0], keyof Parts | 'signer'> & {
  readonly txCountLimit: number
}

/** Creates the parts that a driver needs while it runs. */
export function assembleParts({ txCountLimit, ...init }: PartsInit): Parts {
  const { host, options, outgoing, rotation, clock } = init
  const { suite, rules, keys, chain, pool, blockClock, network } = host
  const signer = new Signer({ suite, keys, clock: host.clock, isVoteBound: options.isVoteBound })
  const executions = new Executions({ executor: host.executor, pool, suite, signer, rules })
  const logger = host.logger.child('CONSENSUS', 'SEALER')
  const sealing = { chain, pool, blockClock, clock, suite, rules, logger, rotation, executions }
  const parts = {
    executions,
    sealer: new Sealer(sealing, options, txCountLimit),
    check: new ProposalCheck({ host, executions, rotation }),
    transactions: new MissingTransactions({ pool, suite, rules, outgoing, network, clock }),
    viewRequests: new ViewRequests(),
  }
  return { ...parts, effects: new Effects({ ...init, ...parts, signer }) }
}

/** Makes the parts forget the committed height. */
export function beginHeight(running: Running, { head, txCountLimit }: ChainView): void {
  running.txCountLimit = txCountLimit
  running.viewRequests.dropBelow(head.number)
  running.sealer.onHeight(head.number, txCountLimit)
  running.executions.clear()
  running.check.clear()
  running.transactions.clear()
  running.faulty.clear()
}

/** Puts the messages that waited for an execution or a block back into the inbox. Each is then used, dropped or kept again. */
export function releaseEarlyMessages({ earlyMessages }: Running, inbox: Inbox): void {
  for (const incoming of earlyMessages.values()) inbox.push(incoming)
  earlyMessages.clear()
}
