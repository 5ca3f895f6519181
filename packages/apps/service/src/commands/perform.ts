/**
 * Runs the operations of a command until they have an outcome, and reports it.
 * @module
 */
import { isBcosError, sleep } from '@bcos-ts/common/internal'
import { EXIT_OK, isTty } from '@bcos-ts/shell/internal/client'
import type { Kind, Operation, Problem, Requests, Transfer } from '../api/types.ts'
import type { ServiceCall } from '../call.ts'
import { operationOf, problemOf, ServiceError } from '../errors.ts'
import { safe } from '../text.ts'
import { requireAcceptedAuditor } from './auditor.ts'
import { type MemberContext, sayIssuers, show, timeText } from './member-context.ts'
import { hasPendingKeys, pendingKey } from './pending-key.ts'

/** The exit code of a command that may still take effect. */
export const EXIT_UNFINISHED = 3
const POLL_SECONDS = 2
/** The kinds of operation that reveal an amount to the auditor of their asset. */
const PAYING: ReadonlySet<Kind> = new Set(['pay', 'transfer', 'makeOffer', 'repayReceivable'])

/** Sends one operation of a command, and resolves when it has succeeded. */
export type Step = <TKind extends Kind>(
  kind: TKind,
  request: Requests[TKind],
  options?: StepOptions,
) => Promise<Operation>

interface StepOptions extends Pick<ServiceCall, 'upload'> {
  /** The number of the group for this operation, if it is not the command's group. */
  readonly group?: string
  /**
   * Asks the service to retry the operation if it has ended without effect. Normally the command decides that by
   * looking up the earlier operation under its own idempotency key. Set this for operations whose key the service
   * chooses, because that lookup cannot find them.
   */
  readonly isRetry?: true
}

/** Final message and exit code of a command whose operations succeeded but have follow-up work, such as an undelivered transfer. */
export interface Conclusion {
  readonly sentence: string
  readonly exitCode: number
  readonly transfer?: Transfer
}

/** Thrown to stop a command when one of its operations has not succeeded. */
class Stopped extends Error {}

export const isOutage = (error: unknown): boolean => problemOf(error).code === 'SERVICE_UNAVAILABLE'

const mayTakeEffect = ({ outcome, state }: Operation): boolean =>
  state === 'succeeded' || outcome === 'unknown'

const isWaiting = ({ outcome, state }: Operation): boolean =>
  outcome === 'unknown' && state !== 'awaitingApproval'

/** For `catch`: if the error only says that an operation had no effect, returns that operation. Rethrows all other errors. */
function unlessFailed(error: unknown): Operation {
  const operation = operationOf(error)
  if (operation === undefined || problemOf(error).code === 'SERVICE_KEY_REUSED') throw error
  return operation
}

async function findOperation(context: MemberContext, key: string): Promise<Operation | undefined> {
  return (await context.client.call('listOperations', { group: context.group, key })).items[0]
}

/**
 * Repeats a request until its operation has an outcome or awaits approval, or the time of `--wait` is over. If the
 * service is unavailable, the first request throws, while later ones are retried.
 */
export async function follow(
  context: MemberContext,
  send: (timing: { readonly wait: number }, isFirst: boolean) => Promise<Operation>,
): Promise<Operation> {
  const { clock, timers, waitSeconds } = context
  const onWaiting = progressOf(context)
  const endMs = clock.nowMs() + 1000 * waitSeconds
  const timing = { wait: Math.min(POLL_SECONDS, waitSeconds) }
  let operation = await send(timing, true).catch(unlessFailed)
  while (isWaiting(operation) && clock.nowMs() < endMs) {
    const last = operation
    onWaiting(last)
    operation = await send(timing, false)
      .catch(unlessFailed)
      .catch(async (error: unknown) => {
        if (!isOutage(error)) throw error
        await sleep(timers, 1000 * POLL_SECONDS)
        return { ...last, problem: problemOf(error) }
      })
  }
  return operation
}

/** Returns a function that shows that an operation is waiting. If the output is not a terminal, it prints only problems, each once. */
function progressOf({ terminal }: MemberContext): (operation: Operation) => void {
  let shown = ''
  return ({ text, problem }) => {
    const line = safe(`${text}: waiting${problem === undefined ? '' : ` (${problem.message})`} …`)
    if (line !== shown && (problem !== undefined || isTty(terminal.errors))) terminal.status(line)
    shown = line
  }
}

/**
 * Reports an operation that has not succeeded. Throws its error if it has certainly had no effect. If it may still take
 * effect, prints that with `advice`, and returns the exit code for an unfinished command.
 */
export function reportUnsuccessful(
  context: MemberContext,
  operation: Operation,
  advice: string,
): number {
  const { text, state, outcome, problem } = operation
  const reason = problem === undefined ? '' : ` (${problem.message})`
  if (outcome !== 'unknown') {
    if (context.isJson) show(context, '', operation)
    throw new ServiceError(
      problem?.code ?? 'SERVICE_REFUSED',
      safe(`${text}: no effect${reason}`),
      problem,
    )
  }
  show(
    context,
    state === 'awaitingApproval'
      ? `${text}: this awaits a second person, who approves it in the web console. Nothing has happened yet. ${advice}`
      : `${text}: the outcome is unknown${reason}, so it may still take effect. ${advice}`,
    operation,
  )
  return EXIT_UNFINISHED
}

const REPEAT = 'Type the same command again to learn the outcome; it takes effect only once.'

/**
 * Runs a command of one or several operations, and resolves with the exit code. `request` identifies the command, and
 * `steps` sends the operations and returns the message for a success. The command's idempotency key stays on disk until
 * the user has seen a final outcome. Until then, typing the same command again resumes it instead of doing it twice.
 */
export async function perform(
  context: MemberContext,
  request: unknown,
  steps: (step: Step) => Promise<string | Conclusion>,
): Promise<number> {
  const pending =
    context.key === undefined
      ? pendingKey(context.folder, [context.group, request])
      : { key: context.key, isNew: false, forget: () => {} }
  const operations: Operation[] = []
  const earlier: Operation[] = []
  const step: Step = async (kind, input, options = {}) => {
    const { group = context.group, upload } = options
    const inGroup = { ...context, group }
    const key = operations.length === 0 ? pending.key : `${pending.key}/${operations.length + 1}`
    const known = pending.isNew ? undefined : await findOperation(inGroup, key)
    // Retry an earlier run's operation, unless an approver has declined it: the user should learn of that before the
    // approver is asked again. With `--key`, even a declined operation is retried.
    const isRetry = known !== undefined && (known.state !== 'declined' || context.key !== undefined)
    if (known !== undefined && mayTakeEffect(known)) earlier.push(known)
    else if (PAYING.has(kind) && 'asset' in input)
      await requireAcceptedAuditor(context, input.asset ?? '')
    const fields: Requests[Kind] = input
    const operation = await follow(inGroup, (timing, isFirst) => {
      const call = { group, ...fields, ...timing, retry: (options.isRetry ?? isRetry) && isFirst }
      return context.client.call<Kind>(kind, call, { key, upload })
    })
    operations.push(operation)
    if (operation.state !== 'succeeded') throw new Stopped()
    return operation
  }
  try {
    const conclusion = await steps(step)
    const [first] = earlier.length >= operations.length ? earlier : []
    const exitCode = reportSuccess(context, operations, conclusion, first)
    if (exitCode !== EXIT_UNFINISHED && (await isWritten(context))) pending.forget()
    return exitCode
  } catch (error) {
    const last = error instanceof Stopped ? operations.pop() : undefined
    const hasNoEffect =
      last === undefined ? pending.isNew && isRefusal(problemOf(error)) : last.outcome !== 'unknown'
    // No operation of this command has taken effect or still can, so delete its stored idempotency key. The next run safely
    // gets a new one.
    if (hasNoEffect && operations.length === 0) pending.forget()
    for (const { text } of operations)
      context.terminal.say(safe(`${text}: done. The same command continues after this step.`))
    if (last !== undefined) return reportUnsuccessful(context, last, REPEAT)
    if (!isOutage(error)) throw error
    return reportOutage(context, problemOf(error), REPEAT)
  }
}

/** Prints that a write may or may not have reached the service, and returns the exit code for an unfinished command. */
export function reportOutage(context: MemberContext, problem: Problem, advice: string): number {
  const sentence = `The outcome is unknown (${problem.message}). ${advice}`
  show(context, sentence, { outcome: 'unknown', problem })
  return EXIT_UNFINISHED
}

/**
 * Prints the success of a command, and returns the exit code. `first` is set if an earlier run had already done everything, and is
 * its first operation.
 */
function reportSuccess(
  context: MemberContext,
  operations: readonly Operation[],
  conclusion: string | Conclusion,
  first: Operation | undefined,
): number {
  const { sentence, exitCode, ...more } =
    typeof conclusion === 'string' ? { sentence: conclusion, exitCode: EXIT_OK } : conclusion
  sayIssuers(
    context,
    operations.filter(({ kind }) => kind !== 'issue').map(({ terms }) => terms),
  )
  const repetition = first === undefined ? '' : repetitionText(context, first)
  const advice = exitCode === EXIT_UNFINISHED ? ` ${REPEAT}` : repetition
  show(context, sentence + advice, {
    ...operations.at(-1),
    isRepeated: first !== undefined,
    ...more,
  })
  return exitCode
}

/**
 * Warns that an earlier, interrupted command may still take effect. Call this for an outage that occurs before a
 * command has looked up its idempotency key. The user could otherwise read the error as the outcome of the earlier run.
 */
export function warnOfEarlierRuns(
  { folder, terminal }: Pick<MemberContext, 'folder' | 'terminal'>,
  error: unknown,
): void {
  if (isBcosError(error, 'CLI_USAGE') || !isOutage(error) || !hasPendingKeys(folder)) return
  terminal.say(`An earlier command is unfinished, and may still take effect. ${REPEAT}`)
}

/** Whether the service gives this error before it stores an operation, so that the request has certainly had no effect. */
const isRefusal = ({ code }: Problem): boolean =>
  ['SERVICE_INVALID_REQUEST', 'SERVICE_NOT_FOUND', 'SERVICE_REFUSED'].includes(code)

function repetitionText({ key }: MemberContext, { time }: Operation): string {
  const anew = key === undefined ? 'type the command again' : 'use another key'
  return ` This is the outcome of the same command of ${timeText(time)}, and nothing was repeated. To do it once more, ${anew}.`
}

/** Resolves with whether everything that was printed has been written out. */
function isWritten({ terminal }: MemberContext): Promise<boolean> {
  return new Promise((resolve) => void terminal.output.write('', (error) => resolve(!error)))
}
