import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { executeMessage } from '@bcos-ts/executor/internal'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { VmMessage } from '@bcos-ts/protocol/ports'
import type { OsakaCrypto } from './ethereum-contract.ts'
import type { InterpreterInit } from './interpreter/interpreter.ts'
import type { CodeHardfork, Run, RunEnd } from './run-code.ts'
import { type Hardfork, toHardfork } from './standalone/arguments.ts'
import { defaultSuite } from './standalone/cryptography.ts'
import { assembleParts, CHAIN_ID, toMilliseconds } from './standalone/parts.ts'

/**
 * The rules of calls and the precompiled contracts, for the option `hardfork` of `runCode`. A bundle has their code only
 * if it imports this function. `curves` is the same as for `createEvm`.
 */
export function hardforkOf(name: Hardfork, curves?: OsakaCrypto): CodeHardfork {
  const hardfork = toHardfork(name)
  return { run: (run, init) => runWithCalls(run, init, hardfork, curves) }
}

function runWithCalls(
  run: Run,
  options: InterpreterInit,
  hardfork: Hardfork,
  curves: OsakaCrypto | undefined,
): RunEnd {
  const standard = defaultSuite()
  const suite = { ...standard, hash: options.hash }
  const init = { ...options, hardfork, suite, standard, curves, chainId: CHAIN_ID }
  const { accounts, watcher, world } = assembleParts(init)
  accounts.setCode(ZERO_ADDRESS, run.bytes)
  for (const [slot, value] of run.before) accounts.setStorage(ZERO_ADDRESS, slot, value)
  const calls: VmMessage[] = (watcher.messages = [])
  const context = { ...run.context, timestamp: toMilliseconds(run.context.timestamp, hardfork) }
  const end = executeMessage(run.message, world, context)
  const { status = 'success', advice } = watcher
  const isDestroyed = run.bytes.length > 0 && !accounts.hasCode(ZERO_ADDRESS)
  const slots = isDestroyed ? undefined : accounts.all.get(ZERO_ADDRESS)?.slots
  const storage = new Map(Array.from(slots ?? [], ([key, value]) => [BigInt(`0x${key}`), value]))
  // Empty code has no output. The rules of 2.x refuse a call of it, and their explanation in the output is dropped here.
  const output = run.bytes.length === 0 ? EMPTY_BYTES : end.output
  const gasLeft = status === 'outOfGas' ? 0 : end.gasLeft
  return { status, gasLeft, output, storage, logs: end.logs, calls, advice }
}
