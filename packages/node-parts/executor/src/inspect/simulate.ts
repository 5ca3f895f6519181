/**
 * Unsigned transactions whose effects are discarded: calls, estimates of gas, and access lists.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import { accountTable, type Address, TransactionStatus as Status } from '@bcos-ts/protocol/internal'
import type { AccessListEntry } from '@bcos-ts/protocol/internal/ethereum'
import type {
  AccountOverride,
  AccountState,
  BlockOverride,
  Simulation,
  SimulationResult,
} from '@bcos-ts/protocol/internal/ports'
import { WorkLimitError } from '../errors.ts'
import type { ExecutableTransaction, UnrootedReceipt } from '../executable.ts'
import { executeNext } from '../serial.ts'
import { TOO_MUCH_WORK } from '../work-receipts.ts'
import { WorkMeter } from '../work.ts'
import { type CallTracer, errorOutput, type SeenHeader, type World } from '../world.ts'
import { leastGasLimit } from './least-gas-limit.ts'
import { type InspectionSource, isSlot, type TrackedWorld, worldsAfter } from './source.ts'
import { SpareGasTracer } from './spare-gas.ts'

/** Maximum number of runs to find an access list. Each list changes the gas, and so may lead the code along another path. */
const LIST_ROUNDS_MAX = 16
/**
 * The kinds of unsafe transactions that do not make a gas estimate fail. Whether sealers refuse
 * them depends on settings that the estimate does not know.
 */
const BY_SETTING = ['indirectAdministration', 'endsCppNodes'] as const

/** Runs one simulation any number of times. */
export class Simulator {
  readonly #simulation: Simulation
  readonly #open: () => TrackedWorld

  /** `header` belongs to the block on whose state the simulation runs. `open` gives another state than that after the block. */
  constructor(
    simulation: Simulation,
    header: SeenHeader,
    source: InspectionSource,
    open?: () => TrackedWorld,
  ) {
    const { block, nextTimestamp, overrides = [] } = simulation
    const seen =
      nextTimestamp === undefined
        ? header
        : { ...header, number: block + 1, timestamp: nextTimestamp }
    const emptied = new Set(
      overrides
        .filter(({ replacesStorage }) => replacesStorage === true)
        .map(({ address }) => accountTable(address, source.world.rules)),
    )
    this.#simulation = simulation
    const number = simulation.blockOverride?.number ?? seen.number
    this.#open =
      open ??
      worldsAfter(
        source,
        block,
        { ...seen, number },
        (table, key) => emptied.has(table) && isSlot(key),
      )
  }

  /** Opens a fresh state with the overrides applied, and builds the transaction to run on it. */
  prepare(changes: Partial<Simulation> = {}): Prepared {
    const world = this.#open()
    const simulation = { ...this.#simulation, ...changes }
    for (const override of simulation.overrides ?? []) applyOverride(override, world)
    world.tables.endTransaction()
    return unsigned(simulation, inBlock(world, simulation.blockOverride))
  }

  simulate(): SimulationResult {
    return asOnEthereum(this.#run())
  }

  estimateGas(): SimulationResult {
    const { world, transaction } = this.prepare()
    const refusal = world.native.gate?.refusalOf(transaction.origin, transaction.to)
    if (refusal !== undefined) {
      return { status: Status.permissionDenied, output: errorOutput(refusal, world), gas: 0n }
    }
    const limit = affordableGas(transaction, world)
    const tracer = new SpareGasTracer()
    const result = this.#runAsProposed(limit, tracer)
    if (result.status !== Status.none) return result
    const isEnough = (gas: bigint): boolean => {
      const other = new SpareGasTracer()
      return this.#run({ gas }, other).status === Status.none && other.endsLike(tracer)
    }
    const run = { limit, used: result.gas, spare: tracer.spare, failures: tracer.failures }
    return { ...result, gas: leastGasLimit(run, isEnough) }
  }

  /** Finds the access list of the simulation. Empty without the extension `ethereum`, where all accesses cost the same. */
  createAccessList(): SimulationResult & { readonly accessList: readonly AccessListEntry[] } {
    let accessList = this.#simulation.accessList ?? []
    for (let round = 1; ; round++) {
      const tracer = new AccessTracer()
      const result = this.#run({ accessList }, tracer)
      const found = tracer.list()
      // Every entry of the given access list counts as accessed, so the list that a run finds is
      // never shorter. An equal size therefore means an equal list.
      if (sizeOf(found) === sizeOf(accessList) || round === LIST_ROUNDS_MAX) {
        return { ...result, accessList: found }
      }
      accessList = found
    }
  }

  /**
   * Runs the simulation under the limit on execution effort (work) that applies to proposed blocks.
   * A transaction above that limit fails, because sealers would drop it.
   */
  #runAsProposed(gas: bigint, tracer: CallTracer): SimulationResult {
    try {
      return this.#run({ gas }, tracer, true)
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error
      const output = errorOutput(TOO_MUCH_WORK, this.#open())
      return { status: Status.gasOverflow, output, gas }
    }
  }

  #run(
    changes?: Partial<Simulation>,
    tracer?: CallTracer,
    isWorkLimited = false,
  ): SimulationResult {
    const { world, transaction } = this.prepare(changes)
    world.deadline?.check()
    if (tracer instanceof AccessTracer) tracer.skip(world.extension?.coinbase)
    const hasLimit = isWorkLimited && world.extension !== undefined
    const work = hasLimit
      ? new WorkMeter(world.tables, world.txGasLimit, true, BY_SETTING)
      : undefined
    const receipt = executeNext(transaction, { ...world, tracer, work })
    return resultOf(receipt, { world, transaction })
  }
}

interface Prepared {
  readonly world: TrackedWorld
  readonly transaction: ExecutableTransaction
}

/** Builds the unsigned transaction of a simulation, and an execution environment with its gas limit. */
export function unsigned(simulation: Omit<Simulation, 'block'>, world: TrackedWorld): Prepared {
  const { from: origin, to, value, data, maxFeePerGas = 0n } = simulation
  const gas = min(simulation.gas ?? world.txGasLimit, world.txGasLimit)
  const transaction = { origin, to, value, data, gas, gasPrice: maxFeePerGas, isSigned: false }
  // A 2.x transaction has no gas limit of its own, so the group's limit is lowered instead.
  if (world.extension === undefined) return { world: { ...world, txGasLimit: gas }, transaction }
  const { maxPriorityFeePerGas = 0n, accessList = [], authorizations = [] } = simulation
  const ethereum = { maxFeePerGas, maxPriorityFeePerGas, accessList, authorizations }
  return { world, transaction: { ...transaction, ethereum } }
}

export function resultOf(
  receipt: UnrootedReceipt,
  { world, transaction }: Prepared,
): SimulationResult {
  const { status, gasUsed: gas, contractAddress } = receipt
  const isCreated = transaction.to === undefined && status === Status.none
  const output = isCreated ? world.accounts.code(contractAddress).bytes : receipt.output
  return { status, output, gas }
}

/** Turns the failure of a call to an address without code into a success with empty output, as on Ethereum. */
export function asOnEthereum(result: SimulationResult): SimulationResult {
  return result.status === Status.callAddressError
    ? { ...result, status: Status.none, output: EMPTY_BYTES }
    : result
}

/** Returns an execution environment with the same state, in which the block's fields are overridden. */
export function inBlock(world: TrackedWorld, override: BlockOverride | undefined): TrackedWorld {
  if (override === undefined) return world
  const { header, extension, txGasLimit } = world
  const { number = header.number, timestamp = header.timestamp, gasLimit, ...others } = override
  const given = Object.fromEntries(Object.entries(others).filter(([, one]) => one !== undefined))
  return {
    ...world,
    header: { ...header, number, timestamp, gasLimit: gasLimit ?? header.gasLimit },
    txGasLimit: min(gasLimit ?? txGasLimit, txGasLimit),
    extension: extension && { ...extension, ...given },
  }
}

/** Overrides the nonce, balance, code and given storage slots of an account. Its other slots stay. */
export function applyOverride(
  { address, nonce, balance, code, storage }: AccountOverride,
  world: { readonly accounts: AccountState },
): void {
  const { accounts } = world
  if (nonce !== undefined) accounts.setNonce(address, nonce)
  if (balance !== undefined) accounts.setBalance(address, balance)
  if (code !== undefined) accounts.setCode(address, code)
  for (const [slot, value] of storage ?? []) accounts.setStorage(address, slot, value)
}

/**
 * The highest gas limit that the sender can pay for. If it cannot even pay the base gas, returns the full limit, so
 * that the run fails for lack of funds.
 */
export function affordableGas(
  { origin, value, gas, gasPrice }: ExecutableTransaction,
  { extension, accounts }: World,
): bigint {
  if (extension === undefined || extension.baseFee === 0n || gasPrice === 0n) return gas
  const affordable = (accounts.balance(origin) - value) / gasPrice
  return affordable >= 21_000n ? min(gas, affordable) : gas
}

/** Collects the accessed accounts and slots that belong in an access list. */
class AccessTracer implements CallTracer {
  /**
   * Accounts that count as already accessed (warm, EIP-2929) without an access list. Such an
   * account is listed only if its slots are accessed.
   */
  readonly #warm = new Set<Address | undefined>()
  #accessed: readonly AccessListEntry[] = []

  skip(address: Address | undefined): void {
    this.#warm.add(address)
  }

  readonly enter: CallTracer['enter'] = ({ depth, kind, sender, recipient }) => {
    if (depth === 0) this.skip(sender)
    if (depth === 0 || kind === 'create' || kind === 'create2') this.skip(recipient)
  }

  exit(): void {}

  log(): void {}

  accessed(list: readonly AccessListEntry[]): void {
    this.#accessed = list
  }

  list(): readonly AccessListEntry[] {
    return this.#accessed.filter(
      ({ address, slots }) => slots.length > 0 || !this.#warm.has(address),
    )
  }
}

const sizeOf = (list: readonly AccessListEntry[]): number =>
  list.reduce((size, { slots }) => size + 1 + slots.length, 0)

const min = (a: bigint, b: bigint): bigint => (a < b ? a : b)
