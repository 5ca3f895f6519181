/**
 * One process at a time is the service of a folder. The other processes of its user reach it on a port of the loopback address.
 * This module is their side, and `open.ts` has the other one.
 * @module
 */
import { readFileSync } from 'node:fs'
import { errorOf, messageOf, type PlainError, recordOf } from '@bcos-ts/common'
import { callLoopback } from '@bcos-ts/common/internal/loopback'
import { memberPath } from '@bcos-ts/shell/internal/client'
import type { AnyCall, RunningService } from './call.ts'
import { fail, ServiceError } from './errors.ts'

interface Answer {
  readonly result?: unknown
  readonly error?: PlainError
}

/** The service of another process, if one answers now. `onLost` is called before a call fails because that process has not answered. */
export async function findService(
  folder: string,
  onLost: () => void,
): Promise<RunningService | undefined> {
  let post: (call: AnyCall) => Promise<Answer>
  let greeting: Answer
  try {
    post = posterOf(folder)
    greeting = await post({ name: 'greet' })
  } catch {
    return undefined
  }
  if (recordOf(greeting.result)['isReady'] === false) return undefined
  const isOlder = greeting.error !== undefined
  const lost = (cause: unknown): never => {
    onLost()
    throw new ServiceError(
      'SERVICE_UNAVAILABLE',
      `another process is the service of ${folder}, and does not answer: ${messageOf(cause)}`,
    )
  }
  return {
    close: async () => {},
    answer: async (call) => {
      const { result, error } = await post(isOlder ? await forOlder(call) : call).catch(lost)
      if (error === undefined) return result
      throw errorOf(error)
    },
  }
}

function posterOf(folder: string): (call: AnyCall) => Promise<Answer> {
  const { port, token }: { port: number; token: string } = JSON.parse(
    readFileSync(memberPath(folder, 'serviceAddress'), 'utf8'),
  )
  // The gateway repeats a call whose connection has ended.
  const target = { url: `http://127.0.0.1:${port}/`, authorization: token, isKeptAlive: true }
  return async (call) => {
    const { status, body } = await callLoopback(target, call)
    if (status !== 200) throw new Error(`status ${status}`)
    return recordOf(body)
  }
}

/** A service up to 0.3.0 checks no input, and has no batches. Throws `SERVICE_REFUSED`. */
async function forOlder(call: AnyCall): Promise<AnyCall> {
  if (/^(?:checkList|payList)$|Batch/.test(call.name))
    fail(
      'SERVICE_REFUSED',
      'nothing was paid, because a program of an earlier release runs the service of this member. End the commands of that release, and restart the member with this release',
    )
  return 'isUnchecked' in call ? (await import('./api/checked-call.ts')).checkedCall(call) : call
}
