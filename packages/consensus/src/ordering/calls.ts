import { bytesToText, utf8 } from '@bcos-ts/common'
import { copyOfArgument, InvalidArgumentError } from '@bcos-ts/common/internal'
import {
  KeyExpiredError,
  KeyReusedError,
  OutcomeUnknownError,
  ResultLostError,
  RetryTooLateError,
  ValueRefusedError,
} from '../errors.ts'
import { type AwaitedValues, NO_RESULT, Refusal } from './awaited-values.ts'
import { IDEMPOTENCY_KEY_BYTES_MAX } from './bundle.ts'
import type { CallOptions } from './init.ts'
import type { Finding, KeptCalls } from './kept-calls.ts'
import type { Propose } from './outbox.ts'
import { decodeResult, encodeResult } from './results.ts'
import { DEADLINE_PREFIX, deadlineOf } from './used-keys.ts'

export interface CallsInit {
  readonly kept: KeptCalls
  readonly awaited: AwaitedValues
  readonly propose: Propose
}

/** Orders a value, and resolves with what `deliver` has returned for it, or for the first value with its key. */
export async function call(
  { kept, awaited, propose }: CallsInit,
  bytes: Uint8Array,
  options: CallOptions,
): Promise<unknown> {
  const key = keyOf(options)
  const earlier = key && kept.find(key, bytes)
  if (earlier !== undefined) return resultOf(earlier)
  return awaited.wait(
    options,
    (settle) => {
      const refusal = propose({ bytes, isVote: false, key, settle })
      if (refusal !== undefined) throw new ValueRefusedError(refusal)
    },
    (_, result) => {
      if (result instanceof Refusal) throw new ValueRefusedError(result.reason)
      if (result !== NO_RESULT) return copyOf(result)
      const first = key && kept.find(key, bytes)
      if (first !== undefined) return resultOf(first)
      if (key === undefined) throw new ResultLostError('it came within a snapshot')
      // A snapshot has skipped this call and lacks its key. The call may have been refused for lack of room, so only a retry can tell its
      // outcome.
      throw new OutcomeUnknownError(
        'timeout',
        undefined,
        'A snapshot has passed this call, and lacks its key',
      )
    },
  )
}

/**
 * A copy of a result of `deliver`. An object of the state could change before the caller sees it, and would then differ from the result of
 * a retry.
 */
function copyOf(result: unknown): unknown {
  if (typeof result !== 'object') return result
  const bytes = encodeResult(result)
  return bytes.length === 0 ? result : decodeResult(bytes)
}

function resultOf(finding: Finding): unknown {
  if (finding === 'used') throw new RetryTooLateError()
  if (finding === 'expired') throw new KeyExpiredError()
  const { hasSameValue, result } = finding
  if (!hasSameValue) throw new KeyReusedError()
  if (result.length === 0)
    throw new ResultLostError('it is longer than 64 KiB, or is no plain data')
  return decodeResult(result)
}

function keyOf(options: CallOptions): Uint8Array | undefined {
  // A misspelt option would leave a retry unprotected.
  const other = Object.keys(options).find((name) => !['key', 'timeoutMs', 'signal'].includes(name))
  if (other !== undefined)
    throw new InvalidArgumentError(
      other,
      'is no option of call, which has key, timeoutMs and signal',
    )
  const { key } = options
  if (key === undefined) return undefined
  const bytes = typeof key === 'string' ? utf8(key) : copyOfArgument(key, 'key')
  if (bytes.length === 0 || bytes.length > IDEMPOTENCY_KEY_BYTES_MAX)
    throw new InvalidArgumentError('key', `must have 1 to ${IDEMPOTENCY_KEY_BYTES_MAX} bytes`)
  const text = bytesToText(bytes)
  if (!text.startsWith(DEADLINE_PREFIX) || deadlineOf(text) !== undefined) return bytes
  throw new InvalidArgumentError(
    'key',
    `must continue after ${DEADLINE_PREFIX} with whole milliseconds since 1970 and a colon`,
  )
}
