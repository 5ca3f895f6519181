/**
 * The steps under an approval rule, and how a seed gets them.
 * @module
 */
import { Prng } from '@bcos-ts/testing/simulator'
import type { VitalFile } from './member-service.ts'
import type { Plan, ServiceAction, Step } from './plan.ts'

/** The rule lists the users `ann`, `bo` and `cy`, and the API token `erp`. It does not list the user `dan`. */
export const REQUESTERS = ['ann', 'erp', 'dan'] as const
const CALLERS = [...REQUESTERS, 'bo', 'cy', 'bo with a new password'] as const
export type Requester = (typeof REQUESTERS)[number]
export type Caller = (typeof CALLERS)[number]

/** `limit` is the present limit, and `above` is one more. The sum of a day allows two of `limit` and one `small`. */
export type Size = 'small' | 'limit' | 'above'

/** `which` chooses among the requests so far, counted from the latest. */
export type ApprovalAction = { readonly kind: 'approval' } & (
  | {
      readonly act: 'pay'
      readonly by: Requester
      readonly size: Size
      /** The request first meets a service that has lost this file. */
      readonly lost?: VitalFile
    }
  | { readonly act: 'changeRule'; readonly by: Requester; readonly raise: number }
  | {
      readonly act: 'approve' | 'decline'
      readonly by: Caller
      readonly which: number
      readonly isBackupBroken?: boolean
    }
  /** `retry` repeats the request with the option of that name. */
  | { readonly act: 'repeat' | 'retry'; readonly which: number }
  | { readonly act: 'nextDay' }
  /** A list is requested twice, and one of the two requests is declined. */
  | { readonly act: 'duplicateList' }
)

type Story = readonly (ApprovalAction | ServiceAction)[]

const kind = 'approval'
const DRAWN_STORIES = 3
const NEXT_DAY: ApprovalAction = { kind, act: 'nextDay' }
const RESTART: ServiceAction = { kind: 'service', act: 'restart' }
const BACKUP: ServiceAction = { kind: 'service', act: 'backup' }
const RESTORE: ServiceAction = { kind: 'service', act: 'restore' }

const pay = (size: Size, by: Requester = 'ann'): ApprovalAction => ({ kind, act: 'pay', by, size })
const approve = (by: Caller, which = 0): ApprovalAction => ({ kind, act: 'approve', by, which })
const repeat = (which = 0): ApprovalAction => ({ kind, act: 'repeat', which })

const SUM_OF_A_DAY: Story = [
  NEXT_DAY,
  pay('limit'),
  pay('limit', 'erp'),
  RESTART,
  pay('limit'),
  pay('small'),
  pay('small'),
  approve('bo'),
  NEXT_DAY,
  pay('small'),
]

/** The restored journal has one of the two payments that count. */
const SUM_AFTER_RESTORE: Story = [
  NEXT_DAY,
  pay('limit'),
  BACKUP,
  pay('limit'),
  RESTORE,
  pay('limit'),
  pay('small'),
]

const SECOND_PERSON: Story = [
  pay('above'),
  ...(['ann', 'dan', 'erp', 'bo with a new password'] as const).map((by) => approve(by)),
  BACKUP,
  approve('bo'),
  RESTORE,
  { kind, act: 'decline', by: 'cy', which: 0 },
  RESTORE,
  approve('cy'),
  repeat(),
]

const UNLISTED_REQUESTER: Story = [
  pay('above', 'dan'),
  approve('bo'),
  RESTART,
  approve('bo'),
  approve('cy'),
]

const DECLINED: Story = [
  pay('above', 'erp'),
  { kind, act: 'decline', by: 'bo', which: 0 },
  RESTART,
  approve('cy'),
  repeat(),
  { kind, act: 'retry', which: 0 },
  RESTORE,
  repeat(),
]

/** The new rule would let one person make each of these payments. */
const CHANGE_OF_THE_RULE: Story = [
  NEXT_DAY,
  { kind, act: 'changeRule', by: 'ann', raise: 1000 },
  approve('ann'),
  approve('bo with a new password'),
  { kind, act: 'approve', by: 'bo', which: 0, isBackupBroken: true },
  pay('above'),
  RESTART,
  pay('above'),
  approve('bo', 2),
  { kind, act: 'pay', by: 'ann', size: 'limit', lost: 'service/settings.json' },
  pay('above'),
]

const DUPLICATE_LIST: Story = [{ kind, act: 'duplicateList' }]

const lossOf = (lost: VitalFile): Story => [
  NEXT_DAY,
  pay('small'),
  RESTORE,
  { kind, act: 'pay', by: 'erp', size: 'above', lost },
  repeat(1),
]

const STORIES: readonly Story[] = [
  SUM_OF_A_DAY,
  SUM_AFTER_RESTORE,
  SECOND_PERSON,
  UNLISTED_REQUESTER,
  DECLINED,
  CHANGE_OF_THE_RULE,
  lossOf('keys/service.secret'),
  lossOf('service/settings.json'),
]

/** A request, and what some callers do with it or with an earlier one. */
function drawStory(random: Prng): Story {
  const by = random.pick(REQUESTERS)
  const request: ApprovalAction = random.chance(0.25)
    ? { kind, act: 'changeRule', by, raise: random.pick([-500, 500]) }
    : pay(random.pick(['small', 'limit', 'above']), by)
  const sequel = (): ApprovalAction => {
    const act = random.pick(['approve', 'approve', 'decline', 'repeat', 'retry'] as const)
    const which = random.pick([0, 0, random.below(12)])
    return act === 'repeat' || act === 'retry'
      ? { kind, act, which }
      : { kind, act, which, by: random.pick(CALLERS), isBackupBroken: random.chance(0.2) }
  }
  return [request, sequel(), sequel(), sequel()]
}

/** A plan with steps of the service gets each story once, in their group. No story interrupts another. */
export function withApprovals(plan: Plan): Plan {
  const group = plan.steps.find((step) => step.kind === 'service')?.group
  if (group === undefined) return plan
  const random = new Prng(plan.seed + 6)
  const drawn = Array.from({ length: DRAWN_STORIES }, () => drawStory(random))
  const steps: Step[] = [...plan.steps]
  for (const story of [...STORIES, ...drawn, DUPLICATE_LIST]) {
    const places = steps.flatMap((step, at) =>
      step.kind === 'service' || step.kind === kind ? [] : at + 1,
    )
    const own = story.map((step) => Object.assign({ group }, step))
    steps.splice(random.pick([0, ...places]), 0, ...own)
  }
  return { ...plan, steps }
}
