import { Backoff, type Clock, type Logger, messageOf } from '@bcos-ts/common/internal'
import { GROUP_MEMBERS_ADDRESS } from '@bcos-ts/protocol/internal'
import { type AgreedGroup, nodesOf } from '../log/agreed-group.ts'
import { towardsAssignments } from '../log/assignments.ts'
import { isSameEntry, type MemberStep } from '../log/member-steps.ts'
import type { ActualRoles } from '../log/plan.ts'
import { type Step, stepsOf } from '../log/steps.ts'
import { type NodeHost, rulesOf } from './ports.ts'
import { Seats } from './seats.ts'

/**
 * When any one member can take a step for all, each member waits this much longer than the previous one, so that
 * usually only one sends the transaction.
 */
const STAGGER_MS = 4000
/** The backoff between attempts of the same step. */
const BACKOFF = { firstMs: 4000, maxMs: 300_000 }

export interface RoleReconcilerInit {
  readonly self: string
  readonly host: NodeHost
  readonly clock: Clock
  readonly logger: Logger
  /** Called after a step has succeeded, so that the caller re-reads the group's roles soon. */
  readonly onChange: () => void
}

interface Attempts {
  readonly step: Step
  nextMs: number
  readonly backoff: Backoff
  isRunning: boolean
  refusal: string | undefined
}

/** Sends the transactions that bring one group's roles in line with the alliance log, and retries them with a backoff. */
export class RoleReconciler {
  readonly #init: RoleReconcilerInit
  readonly #seats = new Seats()
  #open = new Map<string, Attempts>()
  /** The ids of the members about whose role this organisation has voted, where that vote may still be pending. */
  readonly #voted = new Set<string>()

  constructor(init: RoleReconcilerInit) {
    this.#init = init
  }

  get isBusy(): boolean {
    return this.#open.size > 0
  }

  /** The error of a step that has failed and is still needed, if there is one. */
  get refusal(): string | undefined {
    return [...this.#open.values()].find(({ refusal }) => refusal !== undefined)?.refusal
  }

  reconcile(group: AgreedGroup, actual: ActualRoles): void {
    const { self, clock } = this.#init
    const nowMs = clock.nowMs()
    const agreed = towardsAssignments(this.#seats.choose(group, actual, nowMs), actual)
    const steps = stepsOf(agreed, actual, self)
    const entries = steps.map((step): [string, Attempts] => {
      const key = JSON.stringify(step)
      const nextMs = nowMs + STAGGER_MS * turnOf(step, { agreed, steps, self })
      const backoff = new Backoff(BACKOFF)
      const first = { step, nextMs, backoff, isRunning: false, refusal: undefined }
      return [key, this.#open.get(key) ?? first]
    })
    this.#open = new Map(entries)
    for (const attempts of this.#open.values()) {
      // Do not await the attempt: a group without a quorum may take a long time to answer.
      if (!attempts.isRunning && nowMs >= attempts.nextMs) void this.#attempt(agreed, attempts)
    }
    if (steps.length === 0) this.#withdrawVotes(agreed, actual)
  }

  async #attempt({ number: group }: AgreedGroup, attempts: Attempts): Promise<void> {
    const { host, clock, logger, onChange } = this.#init
    const { step } = attempts
    attempts.isRunning = true
    if (step.kind === 'member') this.#voted.add(step.member)
    const fields = {
      group,
      step: step.kind,
      ...('role' in step && { role: step.role, nodeID: step.nodeId.slice(0, 8) }),
    }
    const pauseMs = attempts.backoff.next()
    try {
      await send(host, group, step)
      attempts.refusal = undefined
      logger.info('Step done', fields)
      onChange()
    } catch (error) {
      attempts.refusal = messageOf(error)
      logger.warn('Step not done', { ...fields, reason: attempts.refusal, pauseMs })
    }
    attempts.isRunning = false
    attempts.nextMs = clock.nowMs() + pauseMs
  }

  /**
   * Withdraws this member's pending votes for changes that the log no longer wants, so that another member cannot
   * complete them. A vote is withdrawn by voting for the current role.
   */
  #withdrawVotes(agreed: AgreedGroup, { closed }: ActualRoles): void {
    const { host, logger } = this.#init
    for (const member of this.#voted) {
      const [goal, present] = [nodesOf(agreed), closed?.members].map((nodes) =>
        nodes?.find((one) => one.member === member),
      )
      if (!isSameEntry(goal, present)) continue
      this.#voted.delete(member)
      const step: MemberStep = { kind: 'member', member, role: 'none', nodeId: '', ...present }
      void host.rules?.send(agreed.number, step).catch((error: unknown) => {
        logger.info('Vote not withdrawn', { group: agreed.number, reason: messageOf(error) })
      })
    }
  }
}

function send(host: NodeHost, group: number, step: Step): Promise<void> {
  if (step.kind === 'role') return host.changeRole(group, step)
  if (step.kind !== 'consent') return rulesOf(host).send(group, step)
  return rulesOf(host).setAccounts({ group, isClosed: true }, [GROUP_MEMBERS_ADDRESS], 'write')
}

/**
 * How many periods of `STAGGER_MS` this member waits before it takes a step. Votes do not wait, because each member
 * must send its own.
 */
function turnOf(
  step: Step,
  { agreed, steps, self }: { agreed: AgreedGroup; steps: readonly Step[]; self: string },
): number {
  const isForOther = 'isVote' in step && !step.isVote && step.member !== self
  if (!isForOther && !['role', 'close', 'firstOperator'].includes(step.kind)) return 0
  const place = Math.max(
    0,
    agreed.members.findIndex(({ member }) => member === self),
  )
  // Delay role changes while a committee member is being removed, because it needs its node to vote on that.
  const isHeld =
    step.kind === 'role' && steps.some((one) => one.kind === 'committee' && !one.isGranted)
  return place + (isHeld ? 2 : 0)
}
