import { assert, bytesArgument, EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  type Address,
  type ExtensionName,
  hasExtension,
  type VersionRules,
} from '@bcos-ts/protocol/internal'
import type {
  NativeCall,
  NativeContext,
  NativeOutcome,
  NativeSession,
  SuccessorCall,
} from '@bcos-ts/protocol/internal/ports'
import { runByVote } from '../closed-group/administration.ts'
import type { Gate } from '../closed-group/gate.ts'
import { ParallelFunctions } from '../contracts/parallel-functions.ts'
import { assertMayAdminister } from '../contracts/unmanaged-contracts.ts'
import type { TableGuard } from '../custom/table-guard.ts'
import { committedValues, hasOwnership } from '../ownership.ts'
import { asAdministrator, hasSafeRules } from '../safe-rules.ts'
import { type Schedule, versionInForce } from '../versions/schedule.ts'
import { isCustomAddress } from './address.ts'
import type {
  FunctionTable,
  NativeContract,
  NativeFrame,
  NativeFunction,
  UnknownFunction,
} from './declaration.ts'
import { decodeArguments, readArgument } from './decode-arguments.ts'
import { argumentBytes, type Dispatcher, SELECTOR_BYTES } from './dispatch.ts'
import { encodeResult, encodeWord } from './encode-result.ts'
import { FREE_STORAGE_PRICES, GasMeter, STANDARD_PRICES } from './gas-meter.ts'
import { ObjectRegistry } from './object-registry.ts'
import { causeOf, textOfFailure } from './refusal.ts'
import type { ArgumentValue } from './signature.ts'

export interface SessionInit {
  readonly context: NativeContext
  readonly rules: VersionRules
  readonly schedule: Schedule
  readonly dispatcher: Dispatcher
  readonly gate: Gate
  /** The guard of the tables. Only chains with custom contracts have one. */
  readonly guard: TableGuard | undefined
}

/** The native contracts of one block, or of one read-only call. */
export class Session implements NativeSession {
  readonly gate: Gate
  readonly objects: ObjectRegistry = new ObjectRegistry()
  readonly #context: NativeContext
  readonly #rules: VersionRules
  readonly #schedule: Schedule
  readonly #blockNumber: number
  readonly #dispatcher: Dispatcher
  readonly #guard: TableGuard | undefined
  #functions: ParallelFunctions | undefined

  constructor(init: SessionInit) {
    this.gate = init.gate
    this.#context = init.context
    this.#guard = init.guard
    this.#rules = init.rules
    this.#schedule = init.schedule
    this.#blockNumber = init.context.blockNumber ?? init.context.tables.parentNumber + 1
    this.#dispatcher = init.dispatcher
  }

  /**
   * The conflict parameters that contracts have declared. They are read at first use, because the sessions of single transactions never
   * need them.
   */
  get #parallelFunctions(): ParallelFunctions {
    return (this.#functions ??= new ParallelFunctions(this.#context.tables, this.#rules))
  }

  isNative(address: Address): boolean {
    if (this.objects.has(address)) return true
    return this.#contractAt(address) !== undefined || this.objects.find(address) !== undefined
  }

  isCustom(address: Address): boolean {
    return this.#guard !== undefined && isCustomAddress(this.#contractAt(address)?.address ?? 0)
  }

  administers(address: Address, data: Uint8Array, isNew: (contract: Address) => boolean): boolean {
    const input = bytesArgument(data, 'input')
    const contract = this.#contractAt(address)
    const found = contract && this.#find(contract, input)
    const declared = found?.administration
    if (declared === undefined) return false
    if (declared.isGuardedBySealers === true && !hasOwnership(this.#context.tables)) return false
    if (declared.appliesIf?.(this.#context) === false) return false
    // In a closed group, managing a new contract is a vote too.
    if (declared.managesContract !== true || this.gate.isClosed) return true
    const managed = readArgument('address', argumentBytes(input), 0)
    return typeof managed !== 'string' || !isNew(managed)
  }

  successorCall(origin: Address, input: Uint8Array): SuccessorCall | undefined {
    return this.gate.successorCall(origin, bytesArgument(input, 'input'))
  }

  retirementOf(account: Address): string | undefined {
    return this.gate.retirementOf(account)
  }

  isBarred(account: Address): boolean {
    return this.gate.isBarred(account)
  }

  call(given: NativeCall): NativeOutcome {
    const input = bytesArgument(given.input, 'input')
    const call = input === given.input ? given : { ...given, input }
    return this.#guard?.during(this.#call.bind(this, call)) ?? this.#call(call)
  }

  #call(call: NativeCall): NativeOutcome {
    try {
      const contract = this.objects.has(call.address) ? undefined : this.#contractAt(call.address)
      return contract === undefined ? this.#callObject(call) : this.#run(contract, undefined, call)
    } catch (error) {
      const text = textOfFailure(error, this.#rules)
      this.#context.onFailure?.(causeOf(error))
      return { type: 'failed', text }
    }
  }

  /** The conflict keys of a call. Call it for all transactions of a block before the first one is executed. */
  criticalFields(
    address: Address,
    data: Uint8Array,
    isShort = false,
  ): readonly string[] | undefined {
    const input = bytesArgument(data, 'input')
    const contract = this.#contractAt(address)
    if (contract !== undefined) {
      const fields = this.#declaredFields(contract, input)
      return isShort ? fields : fields?.map((field) => field + address)
    }
    if (this.objects.find(address) !== undefined) return undefined
    return this.#parallelFunctions.criticalFields(address, input)
  }

  usesObjects(): boolean {
    return this.objects.isUsed
  }

  openConflicts(address: Address, input: Uint8Array): void {
    if (!this.isNative(address))
      this.#parallelFunctions.open(address, bytesArgument(input, 'input'))
  }

  /** The version of the contract that is in force at an address. Only a contract that names an extension costs a read. */
  #contractAt(address: Address): NativeContract | undefined {
    const versions = this.#schedule.get(address)
    return versions && versionInForce(versions, this.#blockNumber, this.#hasExtension)
  }

  readonly #hasExtension = (name: ExtensionName): boolean => {
    if (name === 'ethereum') return this.#context.hasEthereum === true
    return hasExtension(name, { rules: this.#rules, config: committedValues(this.#context.tables) })
  }

  #callObject(call: NativeCall): NativeOutcome {
    const instance = this.objects.find(call.address)
    if (instance === undefined)
      assert(false, `no native contract at ${call.address}: ask isNative first`)
    return this.#run(instance.kind, instance.self, call)
  }

  #run<TSelf>(table: FunctionTable<TSelf>, self: TSelf, call: NativeCall): NativeOutcome {
    const { isFreeStorage, suite, tables, parentHash, hasEthereum } = this.#context
    const { input, origin, sender, mayWork = () => true } = call
    const gas = new GasMeter(isFreeStorage ? FREE_STORAGE_PRICES : STANDARD_PRICES)
    if (table.memory === 'calldata') gas.setMemory(input.length)
    const blockNumber = tables.parentNumber + 1
    const { objects } = this
    const rules = this.#rules
    const frame: NativeFrame<TSelf> = {
      self,
      tables,
      suite,
      rules,
      blockNumber,
      seenBlockNumber: this.#blockNumber,
      parentHash,
      timestamp: this.#context.timestamp,
      origin,
      sender,
      gas,
      mayWork,
      noteWork: call.noteWork,
      noteCppCrash: call.noteCppCrash,
      noteForeignRow: call.noteForeignRow,
      isDelegated: call.isDelegated,
      isStatic: call.isStatic,
      emitLog: call.emitLog,
      hasEthereum,
      balances: call.balances,
      path: call.path,
      objects,
    }
    if (input.length < SELECTOR_BYTES) call.noteCppCrash?.()
    objects.onWrongKind = call.noteCppCrash
    const found = this.#find(table, input)
    if (found?.administration?.isGuardedBySealers === true) call.noteAdministration?.()
    const output =
      found === undefined ? answerUnknown(table.unknown, frame) : this.#answer(found, frame, call)
    gas.growMemory(output.length)
    const price = rules.chargesNativeContracts ? gas.total() : 0
    const done = { type: 'done', output, gas: price } as const
    return hasEthereum === true && found?.mutability === 'view' ? { ...done, isView: true } : done
  }

  #answer<TSelf>(
    called: NativeFunction<TSelf>,
    frame: NativeFrame<TSelf>,
    { address, input }: NativeCall,
  ): Uint8Array {
    const args = argumentsOf(called, input)
    const isByVote = called.administration !== undefined && this.gate.isClosed
    const result = isByVote
      ? runByVote(frame, { address, called, args })
      : called.run(allowed(frame, called, args), args)
    for (const operation of called.charges) frame.gas.charge(operation)
    if (called.abi !== undefined && result instanceof Uint8Array) return result
    return encodeResult(called, result)
  }

  #find<TSelf>(table: FunctionTable<TSelf>, input: Uint8Array): NativeFunction<TSelf> | undefined {
    const found = this.#dispatcher.find(table, input)
    return found?.existsIn?.(this.#rules, this.#context.tables) === false ? undefined : found
  }

  #declaredFields(contract: NativeContract, input: Uint8Array): readonly string[] | undefined {
    if (contract.functions.every((one) => one.criticalFields === undefined)) return undefined
    const found = this.#dispatcher.find(contract, input)
    // A call of an unknown function changes nothing and conflicts with nothing.
    if (found === undefined) return typeof contract.unknown === 'function' ? undefined : []
    return found.criticalFields?.(argumentsOf(found, input))
  }
}

/** The frame in which a function runs without a vote. Fails the call if its caller may not administer the group. */
function allowed<TSelf>(
  frame: NativeFrame<TSelf>,
  { administration }: NativeFunction<TSelf>,
  args: readonly ArgumentValue[],
): NativeFrame<TSelf> {
  if (administration === undefined) return frame
  if (hasSafeRules(frame.tables)) return asAdministrator(frame, administration, args[0])
  assertMayAdminister(frame, administration)
  return frame
}

function argumentsOf({ abi, inputs }: NativeFunction<never>, input: Uint8Array): ArgumentValue[] {
  return abi === undefined ? decodeArguments(inputs, input, SELECTOR_BYTES) : [argumentBytes(input)]
}

function answerUnknown<TSelf>(
  unknown: UnknownFunction<TSelf>,
  frame: NativeFrame<TSelf>,
): Uint8Array {
  if (unknown === 'empty') return EMPTY_BYTES
  return encodeWord(typeof unknown === 'number' ? unknown : unknown(frame))
}
