/**
 * Snapshots and time travel in milliseconds, for the program that has started a chain and for clients of every transport.
 * @module
 */
import {
  integerArgument,
  InvalidArgumentError,
  recordOf,
  textArgument,
} from '@bcos-ts/common/internal'
import type { OwnMethods } from '@bcos-ts/rpc/internal'
import type { Ledger } from './ledger.ts'
import { BLOCKS_MAX, type Miner } from './miner.ts'
import type { Snapshots } from './snapshots.ts'

/** What a test can do to its chain. Each method rejects with `COMMON_INVALID_ARGUMENT` for an argument that does not fit. */
export interface ChainControls {
  /** Remembers the blocks, the state, the waiting transactions and the clock. Returns the id for `revert`. */
  snapshot(): Promise<string>
  /** Returns to a snapshot. That one can be used again, and all later ones are discarded. */
  revert(id: string): Promise<void>
  /** Makes a block that is `ms` later than the latest one, so that reads see its time too. Returns that time, ms since 1970. */
  increaseTime(ms: number | bigint): Promise<number>
  /** Sets the time of the next block, ms since 1970, and makes no block. The clock continues from there. */
  setNextBlockTime(ms: number | bigint): Promise<void>
  /** Makes blocks, also without transactions; one by default. Returns the new height. */
  mine(blocks?: number): Promise<number>
}

interface ControlledParts {
  readonly ledger: Ledger
  readonly miner: Miner
  readonly snapshots: Snapshots
}

/** The controls check their arguments, so clients can pass them anything. */
type CheckedControls = {
  readonly [TName in keyof ChainControls]: (value?: unknown) => ReturnType<ChainControls[TName]>
}

export function chainControls({ ledger, miner, snapshots }: ControlledParts): CheckedControls {
  const latestMs = (): number => Number(ledger.chain.head().timestamp)
  const tickMs = Number(ledger.time.tickMs)
  const setNext = (ms: number): void => ledger.time.setNext(BigInt(ms) / ledger.time.tickMs)
  return {
    snapshot: () => miner.exclusively(() => snapshots.take()),
    revert: (given) =>
      miner.exclusively(() => {
        const id = textArgument(given, 'id')
        if (/^0x[\da-f]+$/.test(id) && snapshots.revert(BigInt(id))) return
        const problem = 'is no snapshot of this chain: a revert discards all later snapshots'
        throw new InvalidArgumentError('id', problem)
      }),
    increaseTime: (given) =>
      miner.exclusively(async () => {
        const ms = integerArgument(given, 'ms', 1, Number.MAX_SAFE_INTEGER - latestMs())
        if (ms % tickMs !== 0) {
          const problem = `must be a multiple of ${tickMs}, because the blocks of this chain count seconds`
          throw new InvalidArgumentError('ms', problem)
        }
        setNext(latestMs() + ms)
        await miner.mine(1)
        return latestMs()
      }),
    setNextBlockTime: (given) =>
      miner.exclusively(() => {
        const ms = integerArgument(given, 'ms')
        if (ms >= latestMs() + tickMs) return setNext(ms)
        const problem = `must be later than the latest block, which has ${latestMs()} ms since 1970`
        throw new InvalidArgumentError('ms', problem)
      }),
    mine: (blocks = 1) =>
      miner.exclusively(async () => {
        await miner.mine(integerArgument(blocks, 'blocks', 0, BLOCKS_MAX))
        return ledger.chain.height()
      }),
  }
}

const withMember = (name: string, run: (value: unknown) => unknown): OwnMethods[string] => ({
  params: ['object'],
  // A missing member must not choose a default.
  run: (_context: unknown, [given]: readonly unknown[]) => run(recordOf(given)[name] ?? null),
})

/** The controls as methods of 2.x. Times are members of an object, because an integer parameter has only 32 bits. */
export function methodsOfControls(controls: CheckedControls): OwnMethods {
  return {
    dev_snapshot: { params: [], run: () => controls.snapshot() },
    dev_revert: withMember('id', controls.revert),
    dev_increaseTime: withMember('ms', controls.increaseTime),
    dev_setNextBlockTime: withMember('ms', controls.setNextBlockTime),
    dev_mine: withMember('blocks', controls.mine),
  }
}
