/**
 * Message calls and contract creations at any depth: finds the callee, charges for failures, and reverts changes
 * (protocol/contract-creation §2, protocol/execution §3, §7, protocol/native-contracts §5, protocol/execution §16).
 * @module
 */
import { assert, EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  type Address,
  type LogEntry,
  TransactionStatus as Status,
} from '@bcos-ts/protocol/internal'
import { settlementNoteOf } from '@bcos-ts/protocol/internal/contracts'
import type {
  CallPath,
  Deadline,
  NestedResult,
  VmCode,
  VmFrame,
  VmHost,
  VmMessage,
  VmResult,
  VmStatus,
  VmTransactionContext,
} from '@bcos-ts/protocol/internal/ports'
import {
  type Caller,
  hasSafeRules2,
  mayDeploy,
  pathOf,
  storedDeployer,
  storeDeployer,
} from './deployers.ts'
import { newAddress } from './new-address.ts'
import { runPrecompiled } from './ownership.ts'
import { type Mark, Substate } from './substate.ts'
import { announceNativeCall, errorOutput, noteOfNativeCall, type World } from './world.ts'

/** Gas per byte of deployed code. */
export const CODE_BYTE = 200

/** The result of a call frame. `status` is a receipt status. */
export interface Outcome {
  readonly status: number
  readonly gasLeft: number
  /** Remaining gas in addition to `gasLeft`, if the message had more gas than a `number` can hold. */
  readonly spareGas?: bigint
  readonly output: Uint8Array
  readonly createdAddress?: Address
}

/** The receipt status for each way in which the virtual machine can stop. */
export const VM_STATUS: Readonly<Record<VmStatus, number>> = {
  success: Status.none,
  revert: Status.revertInstruction,
  outOfGas: Status.outOfGas,
  badInstruction: Status.badInstruction,
  badJump: Status.badJumpDestination,
  stackOverflow: Status.outOfStack,
  stackUnderflow: Status.stackUnderflow,
  invalidMemoryAccess: Status.unknown,
  staticViolation: Status.unknown,
  permissionDenied: Status.permissionDenied,
}

/**
 * Limit for the estimated time that one transaction spends in native contracts beyond what its gas pays for, ms. The
 * fixed prices of 2.x would allow hours of signature checks, during which a group stands still.
 */
export const NATIVE_WORK_MAX_MS = 5000

/** Failures after which a frame returns all its gas, as in 2.x (protocol/execution §16). */
const KEEPS_ALL_GAS: ReadonlySet<VmStatus> = new Set(['outOfGas', 'permissionDenied'])

const BURNT: Outcome = { status: Status.revertInstruction, gasLeft: 0, output: EMPTY_BYTES }

/** A running call frame, with the function that turns its result into an outcome. */
interface Activation extends Caller {
  readonly frame: VmFrame
  readonly finish: (result: VmResult) => Outcome
}

/** Runs the call frames of one transaction under the rules of 2.x. Frames are kept in a list, and not on the JavaScript stack. */
export class CallFrames implements VmHost {
  readonly context: VmTransactionContext
  readonly deadline: Deadline | undefined
  readonly tracer: World['tracer']
  readonly countWork: ((work: number) => void) | undefined
  readonly substate: Substate = new Substate()
  readonly #world: World
  readonly #open: Activation[] = []
  #nativeWorkMs = 0
  /** Callbacks for native contracts, created once and shared by all native calls of the transaction. */
  #onNativeLog: ((entry: LogEntry) => void) | undefined
  #onNativeWork: ((ms: number) => boolean) | undefined
  #onNativePath: (() => CallPath) | undefined
  /**
   * Whether a refused contract creation has rolled the tables back to the start of the transaction.
   * The savepoints of the running frames then lie beyond the end of the undo log, so a failure
   * could undo only part of a native contract's writes. Later calls of native contracts are
   * therefore read-only.
   */
  #hasRefusedCreation = false

  constructor(world: World, context: VmTransactionContext) {
    this.#world = world
    this.context = context
    this.deadline = world.deadline
    this.tracer = world.tracer
    this.countWork = world.work?.countInstructions
  }

  /** Executes a message and all its calls. */
  execute(message: VmMessage): Outcome {
    let entered = this.#enter(message)
    const open = this.#open
    for (;;) {
      if ('frame' in entered) {
        open.push(entered)
      } else {
        if (this.#world.tracer !== undefined) this.#traceEnd(entered)
        const caller = open.at(-1)
        if (caller === undefined) return this.#ended(entered)
        caller.frame.resume(nestedResult(entered))
      }
      entered = this.#turn(open)
    }
  }

  #ended(outcome: Outcome): Outcome {
    if (this.substate.hasUndoneWrites) this.#world.work?.refuse('undoneWrites')
    return outcome
  }

  #traceEnd(outcome: Outcome): void {
    const { tracer, accounts } = this.#world
    const { createdAddress: address } = outcome
    const output = address === undefined ? outcome.output : accounts.code(address).bytes
    tracer?.exit({ ...outcome, output })
  }

  /** Runs the innermost frame until it ends or calls another one. */
  #turn(open: Activation[]): Activation | Outcome {
    const innermost = open.at(-1)
    assert(innermost !== undefined, 'some frame is running')
    this.deadline?.check()
    const turn = innermost.frame.run()
    if (turn.type === 'call') return this.#enter(turn.message)
    open.pop()
    this.tracer?.stopped?.(turn.result.status)
    if (turn.result.status === 'outOfGas') this.#world.work?.countReturned(innermost.message.gas)
    return withSpareGas(innermost.finish(turn.result), innermost.message, turn.result)
  }

  #enter(message: VmMessage): Activation | Outcome {
    this.#world.work?.countMessage(message)
    this.#world.tracer?.enter(message)
    const isCreation = message.kind === 'create' || message.kind === 'create2'
    const entered = isCreation ? this.#create(message) : this.#call(message)
    return 'frame' in entered ? entered : withSpareGas(entered, message)
  }

  #call(message: VmMessage): Activation | Outcome {
    const { accounts, ethereum, native, rules } = this.#world
    const { codeAddress } = message
    const isOutermost = message.depth === 0
    if (isOutermost && rules.hasCommittee && accounts.isFrozen(this.context.origin)) {
      return this.#frozenOrigin(message.gas)
    }
    if (ethereum.has(codeAddress)) return this.#callEthereum(message)
    if (native.isNative(codeAddress)) return this.#callNative(message)
    if (accounts.isFrozen(codeAddress)) {
      const output = errorOutput(`Frozen contract:${codeAddress}`, this.#world)
      return { status: Status.contractFrozen, gasLeft: message.gas, output }
    }
    if (!accounts.hasCode(codeAddress)) {
      this.#noteMissing(codeAddress)
      const output = errorOutput(`Error address:${codeAddress}`, this.#world)
      return { status: Status.callAddressError, gasLeft: message.gas, output }
    }
    return this.#activate(message, this.#code(codeAddress))
  }

  #code(address: Address): VmCode {
    const { accounts, work } = this.#world
    const code = accounts.code(address)
    if (work === undefined) return code
    work.countCode(code)
    if (code.bytes.length === 0) this.#noteMissing(address)
    return code
  }

  /**
   * Tells the caller of the executor that code has used an address without a contract. The signer's
   * address is not reported, because no contract can ever be created there.
   */
  #noteMissing(address: Address): void {
    if (address !== this.context.origin) this.#world.work?.noteMissingContract()
  }

  /**
   * The result of a frame whose transaction was signed by a frozen account. That is checked for the
   * outermost call and for every contract creation.
   */
  #frozenOrigin(gasLeft: number): Outcome {
    const output = errorOutput(`Frozen account:0x${this.context.origin}`, this.#world)
    return { status: Status.accountFrozen, gasLeft, output }
  }

  #callEthereum({ codeAddress, data, gas }: VmMessage): Outcome {
    const { ethereum } = this.#world
    const cost = ethereum.gas(codeAddress, data)
    if (BigInt(gas) < cost) {
      return { status: Status.outOfGasBase, gasLeft: gas, output: EMPTY_BYTES }
    }
    this.deadline?.check(Number(cost))
    this.#world.work?.count(ethereum.work(codeAddress, data))
    const output = runPrecompiled(codeAddress, data, this.#world)
    if (output === undefined) this.tracer?.stopped?.('invalidInput')
    return output === undefined
      ? { status: Status.revertInstruction, gasLeft: 0, output: EMPTY_BYTES }
      : { status: Status.none, gasLeft: gas - Number(cost), output }
  }

  /** Calls a native contract and charges its gas afterwards. Reverts its writes if it fails or the gas is not enough. */
  #callNative(message: VmMessage): Outcome {
    const point = this.#undoPoint()
    const { work } = this.#world
    announceNativeCall(this.#world, message.codeAddress)
    const outcome = this.#world.native.call({
      address: message.codeAddress,
      input: message.data,
      origin: this.context.origin,
      sender: message.sender,
      isDelegated: message.kind === 'delegatecall' || message.kind === 'callcode',
      isStatic: message.isStatic || this.#hasRefusedCreation,
      emitLog: (this.#onNativeLog ??= this.#emitNativeLog.bind(this)),
      noteWork: work?.countMs,
      noteCppCrash: work?.noteCppCrash,
      noteForeignRow: work?.noteForeignRow,
      mayWork: (this.#onNativeWork ??= this.#mayWork.bind(this)),
      path: (this.#onNativePath ??= this.#path.bind(this)),
    })
    const answer = outcome.type === 'done' ? outcome.output : outcome.text
    // Counts the call towards the limit on execution effort (work). This also throws the limit's
    // error again if the native contract has caught it.
    work?.countNativeCall(message.data.length + answer.length)
    if (outcome.type === 'done' && outcome.gas <= message.gas) {
      this.substate.note(noteOfNativeCall(message, outcome.output, this.#world))
      return { status: Status.none, gasLeft: message.gas - outcome.gas, output: outcome.output }
    }
    this.#undo(point)
    const text =
      outcome.type === 'failed'
        ? outcome.text
        : `OutOfGas when executing precompiled Contract, gasUsed: ${outcome.gas}, leftGas:${message.gas}`
    const output = errorOutput(text, this.#world)
    return { status: Status.precompiledError, gasLeft: message.gas, output }
  }

  #emitNativeLog(entry: LogEntry): void {
    this.emitLog(entry)
    this.substate.note(settlementNoteOf(entry, this.#world.suite))
  }

  #path(): CallPath {
    return pathOf(this.#open, this.context.origin, (one) => storedDeployer(this.#world.tables, one))
  }

  #mayWork(ms: number): boolean {
    this.#nativeWorkMs += ms
    const isAllowed = this.#nativeWorkMs <= NATIVE_WORK_MAX_MS
    if (isAllowed) this.#world.work?.countMs(ms)
    return isAllowed
  }

  #activate(message: VmMessage, code: VmCode): Activation {
    const point = this.#undoPoint()
    return {
      frame: this.#world.vm.start(code, message, this),
      message,
      finish: (result) => {
        if (result.status !== 'success') this.#undo(point)
        return this.#outcomeOf(result, message)
      },
    }
  }

  #undoPoint(): Mark {
    return this.substate.mark(this.#world.tables.savepoint())
  }

  /** Reverts the rows, logs and refunds that have changed since `point`. */
  #undo(point: Mark): void {
    this.#world.tables.rollback(point.savepoint)
    this.substate.undoTo(point)
  }

  #create(message: VmMessage): Activation | Outcome {
    const { accounts, tables } = this.#world
    const refused = this.#refusedCreation(message)
    if (refused !== undefined) {
      const before = tables.savepoint()
      // C++ nodes revert to the start of the transaction here, and not of this frame (protocol/contract-creation §2).
      tables.rollback(0)
      this.substate.noteRollback(before, tables.savepoint())
      this.#hasRefusedCreation = true
      return refused
    }
    const address = newAddress(message, accounts.nonce(message.sender), this.#world.suite)
    accounts.incrementNonce(message.sender)
    const point = this.#undoPoint()
    if (accounts.hasCode(address) || accounts.nonce(address) > 0n) {
      return { status: Status.addressAlreadyUsed, gasLeft: 0, output: EMPTY_BYTES }
    }
    const { sender, value } = message
    const canPay = accounts.canPay(sender, value)
    if (!canPay) {
      // If the creator cannot pay the value, 2.x reports success but creates nothing (protocol/contract-creation §3).
      return {
        status: Status.none,
        gasLeft: message.gas,
        output: EMPTY_BYTES,
        createdAddress: address,
      }
    }
    accounts.touchBalance(sender, value)
    accounts.createContract(address, this.#managers(sender), value)
    if (hasSafeRules2(tables)) storeDeployer(tables, address, this.#path().soleActor)
    if (message.data.length === 0) {
      return {
        status: Status.none,
        gasLeft: message.gas,
        output: EMPTY_BYTES,
        createdAddress: address,
      }
    }
    return this.#initialize({ ...message, recipient: address, codeAddress: address }, point)
  }

  #refusedCreation(message: VmMessage): Outcome | undefined {
    const { accounts, tables, rules } = this.#world
    const { origin } = this.context
    if (!mayDeploy(tables, origin)) {
      return { status: Status.permissionDenied, gasLeft: 0, output: EMPTY_BYTES }
    }
    return rules.hasCommittee && accounts.isFrozen(origin)
      ? { ...this.#frozenOrigin(message.gas), gasLeft: 0 }
      : undefined
  }

  /**
   * The accounts that may freeze and unfreeze a new contract (its managers): the transaction's
   * signer and, if a contract creates it, that contract's managers.
   */
  #managers(sender: Address): Address[] {
    const { origin } = this.context
    if (!this.#world.rules.hasManagers) return []
    if (sender === origin) return [origin]
    const others = this.#world.accounts.managers(sender).filter((manager) => manager !== origin)
    return [origin, ...others]
  }

  #initialize(message: VmMessage, point: Mark): Activation {
    return {
      frame: this.#world.vm.start({ bytes: message.data }, message, this),
      message,
      finish: (result) => this.#finishCreation(message, result, point),
    }
  }

  #finishCreation(message: VmMessage, result: VmResult, point: Mark): Outcome {
    const isSuccess = result.status === 'success'
    if (!isSuccess) this.#undo(point)
    if (!isSuccess && result.status !== 'revert') {
      // C++ nodes store empty code here, which is visible when the account existed before.
      if (result.status !== 'permissionDenied') {
        this.#world.accounts.setCode(message.recipient, EMPTY_BYTES)
      }
      return this.#outcomeOf(result, message)
    }
    const deposit = this.#deposit(message.recipient, result)
    // C++ nodes charge for revert data as if it were deployed code (protocol/contract-creation §2).
    const output = isSuccess ? EMPTY_BYTES : result.output
    if (deposit === undefined) {
      this.#undo(point)
      return { status: Status.outOfGas, gasLeft: result.gasLeft, output }
    }
    const gasLeft = result.gasLeft - deposit
    return isSuccess
      ? { status: Status.none, gasLeft, output, createdAddress: message.recipient }
      : { status: Status.revertInstruction, gasLeft, output }
  }

  /** Stores the code and returns its price; `undefined` when it is too long or there is not enough gas. */
  #deposit(address: Address, { output, gasLeft }: VmResult): number | undefined {
    const price = CODE_BYTE * output.length
    if (output.length > this.#world.rules.codeBytesMax || price > gasLeft) return undefined
    this.#world.accounts.setCode(address, output)
    return this.#world.isFreeStorage ? 0 : price
  }

  #outcomeOf(result: VmResult, message: VmMessage): Outcome {
    const isBurnt = result.status === 'permissionDenied' && this.#world.rules.burnsForbiddenWrites
    return isBurnt ? BURNT : outcomeOf(result, message)
  }

  getStorage(address: Address, slot: bigint): bigint {
    return this.#world.accounts.storage(address, slot)
  }

  mayWriteStorage(address: Address): boolean {
    return this.#world.accounts.mayWriteStorage(address, this.context.origin)
  }

  setStorage(address: Address, slot: bigint, value: bigint): void {
    this.#world.accounts.setStorage(address, slot, value)
  }

  getBalance(address: Address): bigint {
    return this.#world.accounts.balance(address)
  }

  /** The code size at an address. 1 for native contracts, so that Solidity's check for a contract passes (protocol/execution §6). */
  getCodeSize(address: Address): number {
    return this.#world.native.isNative(address) ? 1 : this.getCode(address).length
  }

  getCode(address: Address): Uint8Array {
    return this.#code(address).bytes
  }

  getCodeHash(address: Address): Uint8Array | undefined {
    const { accounts } = this.#world
    if (accounts.exists(address) && !accounts.isEmpty(address)) return accounts.codeHash(address)
    this.#noteMissing(address)
    return undefined
  }

  getBlockHash(number: number): Uint8Array | undefined {
    return this.#world.blockHash(number)
  }

  emitLog(entry: LogEntry): void {
    this.substate.logs.push(entry)
    this.#world.tracer?.log(entry)
  }

  addRefund(gas: number): void {
    this.substate.addRefund(gas)
  }

  /** Marks a contract as destroyed. No value is transferred, because accounts have no balance under the rules of 2.x. */
  selfDestruct(address: Address, beneficiary: Address): void {
    this.#world.tracer?.destroy?.(address, beneficiary, 0n)
    this.substate.destroy(address)
  }
}

/**
 * Gas beyond what a `number` holds exactly travels separately, as `spareGas`. This adds what
 * remains of it to a frame's outcome. It is lost when the ordinary gas is. All of it is returned
 * when no code ran, or after a failure in `KEEPS_ALL_GAS`.
 */
function withSpareGas(outcome: Outcome, message: VmMessage, result?: VmResult): Outcome {
  const { spareGas } = message
  if (spareGas === undefined) return outcome
  if (outcome.gasLeft === 0) return { ...outcome, spareGas: 0n }
  const isWhole = result === undefined || KEEPS_ALL_GAS.has(result.status)
  return { ...outcome, spareGas: isWhole ? spareGas : (result.spareGas ?? 0n) }
}

/** Converts the outcome of a nested call into the result that the calling contract sees. */
function nestedResult(outcome: Outcome): NestedResult {
  const { status, gasLeft, output, spareGas, createdAddress } = outcome
  const result = { isSuccess: status === Status.none, gasLeft, returnData: output }
  if (spareGas === undefined && createdAddress === undefined) return result
  return {
    ...result,
    ...(spareGas !== undefined && { spareGas }),
    ...(createdAddress !== undefined && { createdAddress }),
  }
}

function outcomeOf(result: VmResult, message: VmMessage): Outcome {
  const { status } = result
  const isKept = status === 'success' || status === 'revert'
  return {
    status: VM_STATUS[status],
    gasLeft: KEEPS_ALL_GAS.has(status) ? message.gas : result.gasLeft,
    output: isKept ? result.output : EMPTY_BYTES,
  }
}
