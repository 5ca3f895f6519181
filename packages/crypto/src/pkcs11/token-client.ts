/**
 * Sends a call to the process of its module, and blocks for the answer. All threads share one relay and its processes.
 * @module
 */
import { randomInt } from 'node:crypto'
import { existsSync } from 'node:fs'
import { deserialize } from 'node:v8'
import { type Clock, errorOf, monotonicClock } from '@bcos-ts/common/internal'
import { Thread } from '@bcos-ts/common/internal/threads'
import { KeyModuleError } from '../errors.ts'
import { withModuleLock } from './module-lock.ts'
import { openChannel, type RelayRequest, relayState, type TokenAnswer } from './token-call.ts'
import { runTokenCall } from './token-connection.ts'

const MAILBOX_BYTES = 16_384
/** How much longer than the deadline a caller waits, in case the relay has ended. The relay itself answers at the deadline. */
const RELAY_MARGIN_MS = 1000
/** Time limit for the start of the relay thread, long enough for an overloaded machine. */
const START_MS = 120_000

let hasWarned = false

/** Sends a call to a token and blocks for the answer. Throws the error of the token, or `CRYPTO_KEY_MODULE` after the deadline. */
export function callToken(
  request: Omit<RelayRequest, 'mailbox' | 'env'>,
  clock: Clock = monotonicClock,
): Uint8Array {
  const { call, module, deadlineMs } = request
  const relay = Atomics.load(relayState().id, 0) || startRelay(module)
  if (relay === undefined) return withModuleLock(() => runTokenCall(call))
  const startMs = clock.nowMs()
  const mailbox = new SharedArrayBuffer(MAILBOX_BYTES)
  const env =
    call.operation === 'open' || call.operation === 'generate' ? { ...process.env } : undefined
  // The channel is opened for each request, because one that stayed open would collect the requests of other threads.
  const channel = openChannel(relay)
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread, not a window
  channel.postMessage({ ...request, env, mailbox } satisfies RelayRequest)
  channel.close()
  const length = new Int32Array(mailbox, 0, 1)
  if (Atomics.wait(length, 0, 0, deadlineMs + RELAY_MARGIN_MS) === 'timed-out')
    throw new KeyModuleError(module, `the token did not answer within ${deadlineMs / 1000} s`)
  const bytes = new Uint8Array(mailbox, length.byteLength, Atomics.load(length, 0))
  const answer: TokenAnswer = deserialize(bytes.slice())
  if ('error' in answer) throw errorOf(answer.error)
  if (call.operation === 'sign') {
    Atomics.add(relayState().signatures, 0, 1)
    Atomics.add(relayState().signingMs, 0, Math.round(clock.nowMs() - startMs))
  }
  return Uint8Array.from(answer.result)
}

export function tokenStatus(): {
  readonly isUp: boolean
  readonly failures: number
  readonly signatures: { readonly count: number; readonly ms: number }
} {
  const { failingKeys, failures, signatures, signingMs } = relayState()
  return {
    isUp: Atomics.load(failingKeys, 0) === 0,
    failures: Atomics.load(failures, 0),
    // A counter that overflows starts again at 0, which monitoring takes for a restart.
    signatures: { count: Atomics.load(signatures, 0) >>> 0, ms: Atomics.load(signingMs, 0) >>> 0 },
  }
}

/** Starts the relay thread, and returns the id of its channel. */
function startRelay(module: string): number | undefined {
  const entry = relayProgram()
  if (entry === undefined) return undefined
  const state = relayState()
  const id = randomInt(1, 2 ** 31)
  // The flags of the process could load uncompiled sources.
  const thread = new Thread<{ listen(id: number): void }>({
    entry,
    name: 'token relay',
    execArgv: [],
  })
  if (thread.begin('listen', id).wait(START_MS) === undefined)
    throw new KeyModuleError(module, 'the thread for its calls did not start')
  Atomics.store(state.id, 0, id)
  // Ends the processes of the modules at exit, because one that hangs in its module does not notice that its parent has ended.
  process.once('exit', () => state.pids.forEach(([pid = 0]) => endProcess(pid)))
  return id
}

/** The file with the program of the relay thread; `undefined` in a bundle, which has no files beside it. */
function relayProgram(): URL | undefined {
  // In a bundle in CommonJS, `import.meta` is empty. The path also leads from the sources to the built file.
  const entry = import.meta.url && new URL('../../dist/pkcs11/token-relay.js', import.meta.url)
  if (entry && existsSync(entry)) return entry
  if (!hasWarned)
    process.emitWarning(
      'Calls to the PKCS#11 token have no deadline: do not bundle @bcos-ts/crypto',
    )
  hasWarned = true
  return undefined
}

function endProcess(pid: number): void {
  try {
    if (pid > 0) process.kill(pid, 'SIGKILL')
  } catch {
    // The process has ended already.
  }
}
