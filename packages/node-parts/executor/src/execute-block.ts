import { assert, equalBytes } from '@bcos-ts/common'
import {
  type Address,
  type Block,
  type BlockHeader,
  type CryptoSuite,
  DEFAULT_RULES,
  hashHeader,
  receiptsRoot,
  type Transaction,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { recoverSendersNow } from '@bcos-ts/protocol/internal/codecs'
import type { BlockNotes } from '@bcos-ts/protocol/internal/contracts'
import type {
  BlockExecutor,
  BlockSegment,
  BlockTrace,
  CallRequest,
  CallResult,
  ChainHead,
  Deadline,
  ExecutedBlock,
  ExecutionOptions,
  Hazard,
  ImportResult,
  SenderStanding,
  TrackedTables,
} from '@bcos-ts/protocol/internal/ports'
import { DefectGuard, InterruptedEarly } from './defect-guard.ts'
import { InvalidBlockError, WrongParentError } from './errors.ts'
import type { ExecutableTransaction, UnrootedReceipt } from './executable.ts'
import { executeCall } from './execute-call.ts'
import { openWorld, type WorldComponents, worldOfBlock, type WorldPlace } from './open-world.ts'
import { ParallelExecution, type ParallelInit } from './parallel/parallel-execution.ts'
import { planBlock } from './parallel/planner.ts'
import type { BlockRun } from './parallel/run-in-lanes.ts'
import { executeInOrder, traceInOrder } from './serial.ts'
import { Standings } from './standing.ts'
import { applyMark, isMarked, markedAfter } from './work-receipts.ts'
import { WorkMeter } from './work.ts'

/** Parts of a block executor. */
export interface ExecutorComponents extends WorldComponents {
  readonly chain: ChainHead
  /** Creates tables on the committed state. The argument is the number of the latest block. */
  readonly openTables: (parentNumber: number) => TrackedTables
  /** Additional threads (lanes) for parallel execution. If absent, transactions are executed serially. */
  readonly parallel?: ParallelInit
  /**
   * The kinds of unsafe transactions that this node accepts in a proposed block instead of refusing
   * them.
   * @default none
   */
  readonly tolerated?: readonly Hazard[] | undefined
}

/** Runs transactions on the tables of a block, with the given virtual machine and native contracts. */
export function createBlockExecutor(components: ExecutorComponents): BlockExecutor {
  return new TableBlockExecutor(components)
}

type RunOptions = ExecutionOptions & { readonly guard?: DefectGuard }

class TableBlockExecutor implements BlockExecutor {
  readonly #components: ExecutorComponents
  readonly #parallel: ParallelExecution | undefined
  #standings: { readonly head: BlockHeader; readonly all: Standings } | undefined

  constructor(components: ExecutorComponents) {
    this.#components = components
    const { parallel, rules = DEFAULT_RULES } = components
    // In some chain versions the state root also covers tables that were only read. Those chains
    // run serially, because the parallel threads do not report such tables.
    const hasLanes = parallel !== undefined && !rules.countsReadTables
    this.#parallel = hasLanes ? new ParallelExecution(parallel, components) : undefined
  }

  execute(block: Block, options?: ExecutionOptions): ExecutedBlock {
    const { hasCustomCode = false } = this.#components
    const guard = new DefectGuard(options?.timeLimitMs ?? Infinity, hasCustomCode)
    for (;;) {
      try {
        return this.#execute(block, { ...options, guard })
      } catch (error) {
        if (!(error instanceof InterruptedEarly)) throw error
      }
    }
  }

  #execute(block: Block, options: RunOptions): ExecutedBlock {
    let run = this.#prepare(block, options)
    let receipts: UnrootedReceipt[] | undefined
    try {
      // Runs serially if the header marks the last transaction as too expensive, or if the caller
      // wants to hear of calls to missing contracts. The parallel threads support neither.
      const isSerial = isMarked(block.header, run.world) || options.onMissingContract !== undefined
      const parallel = isSerial ? undefined : this.#parallel
      receipts = parallel === undefined ? executeInOrder(run) : parallel.execute(run)
      receipts ??= executeInOrder((run = this.#prepare(block, options)))
    } catch (error) {
      // With the extension `work_receipts`, a last transaction that exceeds the limit on execution
      // effort gets a failed receipt: the header marks it, and the block is executed again without
      // the limit. In all other cases `markedAfter` throws.
      return this.execute(markedAfter(error, block, run.world))
    }
    const executed = this.#conclude(block, run.place, receipts)
    return this.#asCommitted(block, executed) ?? executed
  }

  /**
   * Handles a committed block whose roots differ from this node's result. The group may
   * have committed it without today's checks on custom native contracts. So this executes the block
   * again without those checks, and returns that result if it matches. A proposed block, recognised
   * by its empty receipts root, never gets this second chance.
   */
  #asCommitted(block: Block, checked: ExecutedBlock): ExecutedBlock | undefined {
    const native = this.#components.native.unchecked
    if (native === undefined || equalBytes(block.header.receiptsRoot, ZERO_HASH)) return undefined
    if (hasSameRoots(block, checked.block)) return undefined
    const run = this.#prepare(block, {}, { ...this.#components, native })
    run.world.tables.skipArgumentChecks()
    const executed = this.#conclude(block, run.place, executeInOrder(run))
    return hasSameRoots(block, executed.block) ? executed : undefined
  }

  standingOf(
    transaction: Transaction,
    sender: Address,
    reserved: bigint,
  ): SenderStanding | ImportResult {
    const head = this.#components.chain.head()
    if (this.#standings?.head !== head) this.#standings = { head, all: this.#standingsAt(head) }
    return this.#standings.all.of(transaction, sender, reserved)
  }

  #standingsAt(head: BlockHeader): Standings {
    return new Standings(() => openWorld(this.#components, this.#place(head, head.number)))
  }

  trace(block: Block): BlockTrace {
    const run = this.#prepare(block)
    const { receipts, written } = traceInOrder(run)
    return { executed: this.#conclude(block, run.place, receipts), written }
  }

  segments({ transactions }: Block): readonly BlockSegment[] {
    const head = this.#components.chain.head()
    const { native } = openWorld(this.#components, this.#place(head, head.number))
    return planBlock(
      transactions.map(({ to, data }) => ({
        keys: to === undefined ? undefined : (native.criticalFields(to, data) ?? []),
        cost: 1,
      })),
      { lanes: Infinity, overhead: { segment: 0, transaction: 0 } },
    ).map((segment) => ({
      start: segment.start,
      end: segment.end,
      units: segment.type === 'parallel' ? segment.units : undefined,
    }))
  }

  #prepare(block: Block, options: RunOptions = {}, components = this.#components): BlockRun {
    const { isWorkLimited = false, hasCppMembers = false, refused = [] } = options
    const { chain, suite } = components
    const bySetting = components.tolerated?.filter((one) => !refused.includes(one)) ?? []
    const tolerated = hasCppMembers ? bySetting : [...bySetting, 'endsCppNodes' as const]
    const parent = chain.head()
    const expected = parent.number + 1
    if (block.header.number !== expected) throw new WrongParentError(expected, block.header.number)
    recoverSendersNow(block.transactions, suite)
    const calls = block.transactions.map((one) => executableOf(one, suite, expected))
    const place = this.#place(block.header, parent.number)
    const world = openWorld(components, place)
    const hasEthereum = world.extension !== undefined
    if (!hasEthereum && calls.some(({ ethereum }) => ethereum !== undefined)) {
      const reason = 'it has an Ethereum transaction, and the group lacks the extension ethereum'
      throw new InvalidBlockError(expected, reason)
    }
    const work = isWorkLimited
      ? new WorkMeter(world.tables, world.txGasLimit, hasEthereum, tolerated)
      : undefined
    work?.follow(options)
    if (work !== undefined) work.guard = options.guard
    return { place, world: worldOfBlock(world, work), calls: applyMark(calls, block.header, world) }
  }

  #conclude(
    block: Block,
    { tables }: WorldPlace<TrackedTables>,
    receipts: readonly UnrootedReceipt[],
  ): ExecutedBlock {
    const { suite, rules = DEFAULT_RULES, isWithoutPlan = false } = this.#components
    const stateRoot = tables.stateRoot()
    if (!isWithoutPlan || rules.rootsReceiptsWithoutPlan) {
      for (const receipt of receipts) receipt.stateRoot = stateRoot
    }
    if (rules.sumsReceiptGas) sumGas(receipts)
    const header: BlockHeader = {
      ...block.header,
      stateRoot,
      dbHash: stateRoot,
      receiptsRoot: receiptsRoot(receipts, suite, rules),
    }
    return {
      block: { ...block, header, receipts },
      hash: hashHeader(header, suite),
      tables,
      notes: takeNotes(receipts),
    }
  }

  call(request: CallRequest, deadline?: Deadline): CallResult {
    return this.openCalls(deadline)(request)
  }

  openCalls(deadline?: Deadline): (request: CallRequest) => CallResult {
    const head = this.#components.chain.head()
    const world = { ...openWorld(this.#components, this.#place(head, head.number)), deadline }
    return (request) => executeCall(request, world)
  }

  /** Opens the state after block `parentNumber`, for contracts that see `header`. */
  #place(header: BlockHeader, parentNumber: number): WorldPlace<TrackedTables> {
    const { chain, openTables } = this.#components
    const parentHash = chain.hashOf(parentNumber)
    assert(parentHash !== undefined, 'the latest block has a hash')
    const hashOf = (number: number) => chain.hashOf(number)
    return { header, tables: openTables(parentNumber), parentHash, hashOf }
  }
}

function hasSameRoots({ header: one }: Block, { header: other }: Block): boolean {
  return (
    equalBytes(one.receiptsRoot, other.receiptsRoot) && equalBytes(one.stateRoot, other.stateRoot)
  )
}

export function executableOf(
  transaction: Transaction,
  suite: CryptoSuite,
  blockNumber: number,
): ExecutableTransaction {
  const origin = transaction.sender(suite)
  if (origin === undefined) {
    const reason = `transaction ${transaction.hashText} has no valid signature`
    throw new InvalidBlockError(blockNumber, reason)
  }
  const { to, value, data, gas, gasPrice, ethereum } = transaction
  return { origin, to, value, data, gas, gasPrice, isSigned: true, ethereum }
}

function takeNotes(receipts: readonly UnrootedReceipt[]): string {
  const all: BlockNotes[number][] = []
  receipts.forEach((receipt, index) => {
    if (receipt.notes === undefined) return
    all.push([index, receipt.notes])
    receipt.notes = undefined
  })
  return JSON.stringify(all)
}

/** Replaces the gas of each receipt with the cumulative gas of the block so far. */
function sumGas(receipts: readonly UnrootedReceipt[]): void {
  let sum = 0n
  for (const receipt of receipts) {
    sum = BigInt.asUintN(256, sum + receipt.gasUsed)
    receipt.gasUsed = sum
  }
}
