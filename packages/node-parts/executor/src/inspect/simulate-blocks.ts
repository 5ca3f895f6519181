/**
 * Simulates a series of unsigned transactions across several blocks. All blocks share one set of tables, so settings
 * and permissions stay the same throughout, as they do within a real block.
 * @module
 */
import { bigIntToBytes, fromHex } from '@bcos-ts/common'
import {
  accountTable,
  type Address,
  type LogEntry,
  TransactionStatus as Status,
} from '@bcos-ts/protocol/internal'
import type {
  BlockSimulation,
  SimulatedCall,
  Simulation,
  VmMessage,
} from '@bcos-ts/protocol/internal/ports'
import { executeNext } from '../serial.ts'
import { type CallTracer, errorOutput, type FrameEnd, type SeenHeader } from '../world.ts'
import {
  affordableGas,
  applyOverride,
  asOnEthereum,
  inBlock,
  resultOf,
  unsigned,
} from './simulate.ts'
import { type InspectionSource, isSlot, type TrackedWorld, worldsAfter } from './source.ts'
import { TraceBudget } from './trace-text.ts'

/**
 * The pseudo-address under which coin payments are logged (ERC-7528). `TRANSFER` is the topic of
 * `Transfer(address,address,uint256)`.
 */
const COIN: Address = 'ee'.repeat(20)
const TRANSFER = fromHex('ddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef')
/**
 * Estimated size of one log in the simulation's answer, without the log's data: its topics, hashes
 * and numbers.
 */
const LOG_BYTES = 400
/** Maximum size of an answer. Lower than for traces, because every client may request a simulation. */
const ANSWER_BYTES_MAX = 8 * 1024 * 1024

/** Simulates the blocks in order, and returns the results of their calls. `parent` is the header of the block that they start from. */
export function simulateBlocks(
  simulation: BlockSimulation,
  parent: SeenHeader,
  source: InspectionSource,
): readonly (readonly SimulatedCall[])[] {
  const { block, blocks } = simulation
  const tableOf = (address: Address): string => accountTable(address, source.world.rules)
  // When an override replaces an account's storage, the slots used so far are set to 0, and its stored slots are hidden.
  const replaced = blocks.flatMap(({ overrides }) => overrides.filter((one) => one.replacesStorage))
  const used = new Map(replaced.map(({ address }) => [tableOf(address), new Set<string>()]))
  const emptied = new Set<string>()
  const first = worldsAfter(source, block, parent, (table, key) => {
    if (!used.has(table) || !isSlot(key)) return false
    used.get(table)?.add(key)
    return emptied.has(table)
  })()
  const blockHash = (number: number) => blocks[number - block - 1]?.hash ?? first.blockHash(number)
  const budget = new TraceBudget(ANSWER_BYTES_MAX)
  return blocks.map(({ header, overrides, calls }) => {
    const world = inBlock({ ...first, blockHash }, header)
    for (const override of overrides) {
      const { address, replacesStorage } = override
      world.deadline?.check()
      if (replacesStorage === true) {
        for (const slot of used.get(tableOf(address)) ?? [])
          world.accounts.setStorage(address, BigInt(slot), 0n)
        emptied.add(tableOf(address))
      }
      applyOverride(override, world)
    }
    world.tables.endTransaction()
    return calls.map((call) => {
      const result = run(call, world, simulation)
      budget.spend(result.output.length)
      for (const { data } of result.logs) budget.spend(LOG_BYTES + data.length)
      return result
    })
  })
}

function run(
  call: Omit<Simulation, 'block'>,
  world: TrackedWorld,
  { logsPayments, checksSenders }: BlockSimulation,
): SimulatedCall {
  world.deadline?.check()
  const gas = call.gas ?? affordableGas(unsigned(call, world).transaction, world)
  const prepared = unsigned({ ...call, gas }, world)
  const terms = { nonce: world.accounts.nonce(call.from), gasLimit: prepared.transaction.gas }
  const refusal = checksSenders ? world.native.gate?.refusalOf(call.from, call.to) : undefined
  if (refusal !== undefined) {
    return {
      ...terms,
      status: Status.permissionDenied,
      output: errorOutput(refusal, world),
      gas: 0n,
      logs: [],
    }
  }
  // Payments are logged only with the extension `ethereum`, because no value moves without it.
  const tracer = logsPayments && world.extension !== undefined ? new PaymentTracer() : undefined
  const receipt = executeNext(prepared.transaction, { ...prepared.world, tracer })
  return {
    ...terms,
    ...asOnEthereum(resultOf(receipt, prepared)),
    logs: tracer?.logs ?? receipt.logs,
  }
}

/** Collects the logs that are not reverted, and adds a `Transfer` log for each payment of coins. */
class PaymentTracer implements CallTracer {
  readonly logs: LogEntry[] = []
  readonly #starts: number[] = []

  enter({ kind, sender, recipient, value }: VmMessage): void {
    this.#starts.push(this.logs.length)
    if (kind !== 'delegatecall' && kind !== 'callcode') this.#pay(sender, recipient, value)
  }

  exit({ status }: FrameEnd): void {
    const start = this.#starts.pop() ?? 0
    if (status !== Status.none) this.logs.length = start
  }

  log(entry: LogEntry): void {
    this.logs.push(entry)
  }

  destroy(from: Address, to: Address, value: bigint): void {
    this.#pay(from, to, value)
  }

  #pay(from: Address, to: Address, value: bigint): void {
    if (value === 0n) return
    const parties = [from, to].map((one) => fromHex(one.padStart(64, '0')))
    this.log({ address: COIN, topics: [TRANSFER, ...parties], data: bigIntToBytes(value, 32) })
  }
}
