/**
 * Executes calls and transactions on accounts alone: without blocks, tables, built-in native contracts and fees.
 * @module
 */
import { DEFAULT_RULES, type LogEntry } from '@bcos-ts/protocol/internal'
import {
  type AccountState,
  type EthereumAccountState,
  type NativeSession,
  NO_TABLES,
  type VmMessage,
  type VmTransactionContext,
} from '@bcos-ts/protocol/internal/ports'
import { CallFrames } from './call-frame.ts'
import { Frames } from './ethereum/frames.ts'
import { Host } from './ethereum/host.ts'
import { withExtension } from './ethereum/open-extension.ts'
import { NO_CHARGING } from './gas-charging.ts'
import type { WorldComponents } from './open-world.ts'
import type { FrameEnd, World } from './world.ts'

const NO_NATIVE_CONTRACTS: NativeSession = {
  isNative: () => false,
  isCustom: () => false,
  call: () => ({ type: 'failed', text: 'there are no native contracts' }),
  criticalFields: () => undefined,
  openConflicts: () => {},
  usesObjects: () => false,
  administers: () => false,
  successorCall: () => undefined,
  retirementOf: () => undefined,
  isBarred: () => false,
}

/** Accounts that can undo their own writes. */
interface UndoableAccounts extends AccountState, Pick<EthereumAccountState, 'isOlder'> {
  savepoint(): number
  rollback(savepoint: number): void
}

interface StandaloneInit
  extends Pick<WorldComponents, 'suite' | 'rules' | 'vm' | 'ethereum'>, Pick<World, 'tracer'> {
  readonly accounts: UndoableAccounts
  /** Custom native contracts that the host program supplies. @default none */
  readonly native?: Pick<NativeSession, 'isNative' | 'call'> | undefined
  readonly isFreeStorage?: boolean | undefined
  /** With a chain id, the rules of the extension `ethereum` apply. */
  readonly chainId: bigint | undefined
}

/** Creates an execution environment without a chain. For each transaction, the caller sets `header` and `txGasLimit` in a copy. */
export function standaloneWorld(init: StandaloneInit): World {
  const { suite, rules = DEFAULT_RULES, accounts, vm, tracer, chainId } = init
  const rollback = (savepoint: number): void => accounts.rollback(savepoint)
  const savepoint = (): number => accounts.savepoint()
  const native = { ...NO_NATIVE_CONTRACTS, ...init.native }
  const world: World = {
    suite,
    rules,
    tables: { ...NO_TABLES, savepoint, rollback, undo: rollback },
    accounts,
    native,
    ethereum: init.ethereum,
    vm,
    header: { number: 0, timestamp: 0n, gasLimit: 0n },
    blockHash: () => undefined,
    txGasLimit: BigInt(Number.MAX_SAFE_INTEGER),
    isFreeStorage: init.isFreeStorage === true,
    isWithoutPlan: false,
    charging: NO_CHARGING,
    tracer,
  }
  return chainId === undefined ? world : withExtension(world, () => native, { chainId })
}

/** Executes a message with all its calls, but without the checks, base gas and refunds of a transaction. */
export function executeMessage(
  message: VmMessage,
  world: World,
  context: VmTransactionContext,
): FrameEnd & { readonly logs: readonly LogEntry[] } {
  if (world.extension === undefined) {
    const frames = new CallFrames(world, context)
    const outcome = frames.execute(message)
    for (const address of frames.substate.destroyed) world.accounts.kill(address)
    return { ...outcome, logs: frames.substate.logs }
  }
  const host = new Host(world, world.extension, context)
  host.state.warmAccount(message.sender)
  host.state.warmAccount(message.recipient)
  const end = new Frames(host).execute(message)
  host.state.commit()
  return { ...end, logs: host.state.logs }
}
