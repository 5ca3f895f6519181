/**
 * Many payments in one request. Each is an operation of its own, the same as if it had come alone.
 * @module
 */
import type { Operation, PaymentBatch } from '../api/types.ts'
import { fail, operationOf, problemOf, ServiceError } from '../errors.ts'
import { bareKey } from '../store/request-identity.ts'
import type { CheckedSubmission, Operations } from './operations.ts'
import type { Submission } from './submission.ts'

/** Starts the payments only if all are valid, and waits for their outcomes. A failure is thrown only once every outcome is known. */
export async function payMany(
  operations: Operations,
  { payments }: PaymentBatch,
  { actor, isRetry, wait }: Pick<Submission, 'actor' | 'isRetry'> & { readonly wait: number },
): Promise<{ readonly operations: readonly Operation[] }> {
  const keys = new Set<string>()
  const checked: CheckedSubmission[] = []
  for (const [at, { key, ...request }] of payments.entries()) {
    if (keys.has(bareKey(key)))
      fail('SERVICE_INVALID_REQUEST', `payments.${at}: an earlier payment has the same key`)
    keys.add(bareKey(key))
    const submission = { kind: 'pay', key, request, actor, isRetry } as const
    checked.push(await operations.check(submission).catch((error: unknown) => failAt(at, error)))
  }
  const all = await Promise.all(
    checked.map((one, at) =>
      one
        .start()
        .then(() => operations.outcome(one.id, wait, one.digest))
        .catch((error: unknown) => failAt(at, error)),
    ),
  )
  const failures = all.filter(({ state }) => state !== 'succeeded')
  const [first] = failures
  if (first === undefined || all.some(({ outcome }) => outcome === 'unknown'))
    return { operations: all }
  const message = `${failures.length} of ${all.length} payments have not succeeded; payments.${all.indexOf(first)}: ${first.problem?.message}`
  throw new ServiceError(
    first.problem?.code ?? 'SERVICE_REFUSED',
    { ...first.problem, message },
    first,
    all,
  )
}

function failAt(at: number, error: unknown): never {
  const problem = problemOf(error)
  const message = `payments.${at}: ${problem.message}`
  throw new ServiceError(problem.code, { ...problem, message }, operationOf(error) ?? problem)
}
