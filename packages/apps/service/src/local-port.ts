/**
 * The client side of the service's loopback port. One process at a time runs the service of a folder, and the other processes of
 * its user call it on that port. `open.ts` has the server side.
 * @module
 */
import { readFileSync } from 'node:fs'
import { errorOf, messageOf, type PlainError, recordOf } from '@bcos-ts/common/internal'
import { callLoopback, callLoopbackLines } from '@bcos-ts/common/internal/loopback'
import { memberPath } from '@bcos-ts/shell/internal/client'
import type { AnyCall, RunningService } from './call.ts'
import { ServiceError } from './errors.ts'

/** Queued calls are sent without further delay once they have this many characters in total. */
const GROUP_LENGTH = 2 ** 20

type Target = Parameters<typeof callLoopback>[0]

interface Answer {
  readonly result?: unknown
  readonly error?: PlainError
}

/**
 * Connects to the service of another process, or returns `undefined` if none answers now. `onLost` is called before a call fails
 * because that process has not answered.
 */
export async function findService(
  folder: string,
  onLost: () => void,
): Promise<RunningService | undefined> {
  let target: Target
  let greeting: Answer
  try {
    target = targetOf(folder)
    greeting = await post(target, { name: 'greet' })
  } catch {
    return undefined
  }
  if (recordOf(greeting.result)['isReady'] !== true) return undefined
  const send = groupingPoster(target)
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
      const { result, error } = await send(call).catch(lost)
      if (error === undefined) return result
      throw errorOf(error)
    },
  }
}

function targetOf(folder: string): Target {
  const { port, token }: { port: number; token: string } = JSON.parse(
    readFileSync(memberPath(folder, 'serviceAddress'), 'utf8'),
  )
  // Keep-alive is safe: if the server closes a reused connection, `ServiceGateway` repeats the call.
  return { url: `http://127.0.0.1:${port}/`, authorization: token, isKeptAlive: true }
}

async function post(target: Target, call: AnyCall): Promise<Answer> {
  const { status, body } = await callLoopback(target, call)
  if (status !== 200) throw new Error(`status ${status}`)
  return recordOf(body)
}

interface WaitingCall {
  readonly line: string
  resolve(answer: Answer): void
  reject(error: unknown): void
}

/**
 * Returns a function that sends a call. All calls of one turn of the event loop share one HTTP request, so that a busy API needs
 * neither a connection nor a request for each.
 */
function groupingPoster(target: Target): (call: AnyCall) => Promise<Answer> {
  let group: WaitingCall[] = []
  let length = 0
  const flush = async (): Promise<void> => {
    const calls = group
    group = []
    length = 0
    if (calls.length === 0) return
    const lines = calls.map(({ line }) => line)
    const failure = await callLoopbackLines(target, lines, (index, answer) =>
      calls[index]?.resolve(recordOf(answer)),
    ).catch((error: unknown) => error)
    // Reject every call of this HTTP request. A call that already has its answer ignores that, so only the unanswered ones
    // fail.
    const cause = failure ?? new Error('its answer has ended early')
    for (const call of calls) call.reject(cause)
  }
  return (call) =>
    new Promise((resolve, reject) => {
      const line = JSON.stringify(call)
      if (group.push({ line, resolve, reject }) === 1) setImmediate(() => void flush())
      length += line.length
      if (length >= GROUP_LENGTH) void flush()
    })
}
