/**
 * Calls and creations at any depth under Ethereum's rules, with the permissions of a BCOS chain
 * (protocol/ethereum-execution §3, §6).
 * @module
 */
import { assert, EMPTY_BYTES } from '@bcos-ts/common/internal'
import { type Address, TransactionStatus as Status } from '@bcos-ts/protocol/internal'
import { settlementNoteOf } from '@bcos-ts/protocol/internal/contracts'
import { delegateIn } from '@bcos-ts/protocol/internal/ethereum'
import type { CallPath } from '@bcos-ts/protocol/internal/ports'
import type { NestedResult, VmCode, VmFrame, VmMessage, VmResult } from '@bcos-ts/protocol/ports'
import { CODE_BYTE, NATIVE_WORK_MAX_MS, VM_STATUS } from '../call-frame.ts'
import { type Caller, hasSafeRules2, mayDeploy, pathOf } from '../deployers.ts'
import { newAddress } from '../new-address.ts'
import { runPrecompiled } from '../ownership.ts'
import {
  announceNativeCall,
  errorOutput,
  type FrameEnd,
  noteOfNativeCall,
  type World,
} from '../world.ts'
import { NONCE_MAX } from './delegation.ts'
import type { Host, Payment } from './host.ts'
import type { Mark, TransactionState } from './transaction-state.ts'

/** Deployed code may not start with this byte (EIP-3541). */
const RESERVED_BYTE = 0xef

/**
 * Why a transaction or a call is refused without running: a receipt status, and an error text that
 * becomes the receipt's output.
 */
export type Refusal = readonly [status: number, text: string]

/** A running call frame, with the point to which its failure reverts. */
interface Activation extends Caller {
  readonly frame: VmFrame
  readonly mark: Mark
  readonly payment: Payment | undefined
}

const NOT_DIRECT = 'A contract cannot administer the group. Send the transaction directly'
const BARRED: Refusal = [
  Status.permissionDenied,
  'The called account may not write, so its delegation runs no code',
]

const isCreation = ({ kind }: VmMessage): boolean => kind === 'create' || kind === 'create2'
const burnt = (status: number): FrameEnd => ({ status, gasLeft: 0, output: EMPTY_BYTES })
const done = (gasLeft: number, output = EMPTY_BYTES): FrameEnd => ({
  status: Status.none,
  gasLeft,
  output,
})

/** Runs the call frames of one transaction under Ethereum's rules. Frames are kept in a list, and not on the JavaScript stack. */
export class Frames {
  readonly #host: Host
  readonly #world: World
  readonly #state: TransactionState
  readonly #open: Activation[] = []
  #nativeWorkMs = 0
  #hasAdministeredIndirectly = false
  readonly #isNew = (contract: Address): boolean => this.#state.isNew(contract)

  constructor(host: Host) {
    this.#host = host
    this.#world = host.world
    this.#state = host.state
  }

  /** Executes a message and all its calls. The caller must have checked that the sender can pay the value. */
  execute(message: VmMessage): FrameEnd {
    let entered = this.#enter(message)
    for (;;) {
      if ('frame' in entered) {
        this.#open.push(entered)
      } else {
        this.#world.tracer?.exit(entered)
        const caller = this.#open.at(-1)
        if (caller === undefined) return this.#ended(entered)
        this.#host.payment = caller.payment
        caller.frame.resume(nestedResult(entered))
      }
      entered = this.#turn()
    }
  }

  #ended(end: FrameEnd): FrameEnd {
    if (this.#hasAdministeredIndirectly && end.status === Status.none) {
      this.#world.work?.refuse('indirectAdministration')
    }
    return end
  }

  /**
   * Returns a refusal if the account whose permissions apply may not create contracts or set
   * EIP-7702 delegations. Otherwise returns `undefined`.
   */
  deployRefusal(): Refusal | undefined {
    const { actor } = this.#host
    return mayDeploy(this.#world.tables, actor)
      ? undefined
      : [Status.permissionDenied, `Account 0x${actor} has no permission to deploy`]
  }

  #path(): CallPath {
    return pathOf(this.#open, this.#host.context.origin, (one) => this.#state.deployer(one))
  }

  /** Runs the innermost frame until it ends or calls another one. */
  #turn(): Activation | FrameEnd {
    const innermost = this.#open.at(-1)
    assert(innermost !== undefined, 'some frame is running')
    this.#world.deadline?.check()
    const turn = innermost.frame.run()
    if (turn.type === 'call') return this.#enter(turn.message)
    this.#open.pop()
    this.#world.tracer?.stopped?.(turn.result.status)
    const { message, mark } = innermost
    if (turn.result.status === 'outOfGas') this.#world.work?.countReturned(message.gas)
    return this.#settled(this.#endOf(message, turn.result), mark)
  }

  #settled(end: FrameEnd, mark: Mark): FrameEnd {
    if (end.status !== Status.none) this.#state.undo(mark)
    return end
  }

  #enter(message: VmMessage): Activation | FrameEnd {
    this.#world.work?.countMessage(message)
    if (isCreation(message)) return this.#create(message)
    this.#world.tracer?.enter(message)
    if (this.#host.native.isNative(message.codeAddress)) return this.#callNative(message)
    const mark = this.#state.mark()
    if (message.kind === 'call') {
      this.#state.transfer(message.sender, message.recipient, message.value)
    }
    const entered = this.#world.ethereum.has(message.codeAddress)
      ? this.#callPrecompiled(message)
      : this.#callAccount(message, mark)
    return 'frame' in entered ? entered : this.#settled(entered, mark)
  }

  #callAccount(message: VmMessage, mark: Mark): Activation | FrameEnd {
    const { accounts } = this.#world
    let address = message.codeAddress
    let code = this.#host.code(address)
    const delegate = delegateIn(code.bytes)
    if (delegate !== undefined) {
      if (accounts.isFrozen(address)) return this.#refused(message.gas, frozenAccount(address))
      // The called account delegates to a contract (EIP-7702) but may not write, so that code does
      // not run. A payment without data still succeeds, so that the account that has replaced this
      // one (its successor) can withdraw what contracts owe it.
      if (this.#world.native.isBarred(address))
        return message.data.length === 0 ? done(message.gas) : this.#refused(message.gas, BARRED)
      if (this.#host.isBuiltIn(delegate)) return done(message.gas)
      address = delegate
      code = this.#host.code(delegate)
    }
    if (code.bytes.length === 0) return done(message.gas)
    if (accounts.isFrozen(address)) {
      return this.#refused(message.gas, [Status.contractFrozen, `Frozen contract:${address}`])
    }
    return this.#activate(message, code, mark)
  }

  #activate(message: VmMessage, code: VmCode, mark: Mark): Activation {
    const host = this.#host
    const isPayment = message.kind === 'call' && message.data.length === 0
    if (isPayment && host.block.hasDirectCalls === true) {
      host.payment = { payer: host.actor, receiver: message.recipient }
    }
    return { frame: host.block.vm.start(code, message, host), message, mark, payment: host.payment }
  }

  #refused(gasLeft: number, [status, text]: Refusal): FrameEnd {
    return { status, gasLeft, output: errorOutput(text, this.#world) }
  }

  #callPrecompiled({ codeAddress, data, gas }: VmMessage): FrameEnd {
    const { ethereum, deadline, work } = this.#world
    const price = Number(ethereum.gas(codeAddress, data))
    if (gas < price) return burnt(Status.outOfGas)
    const effort = ethereum.work(codeAddress, data)
    deadline?.check(effort)
    work?.countPrecompiled(effort, price)
    const output = runPrecompiled(codeAddress, data, this.#world)
    if (output === undefined) this.#world.tracer?.stopped?.('invalidInput')
    return output === undefined ? burnt(Status.precompiledError) : done(gas - price, output)
  }

  /**
   * Calls a native contract. If a contract, and not the transaction itself, makes a call that
   * administers the group, that call is refused or marked as unsafe. The call depth tells the two
   * apart. The sender does not, because an account with an EIP-7702 delegation runs code under the
   * signer's own address.
   */
  #callNative(message: VmMessage): FrameEnd {
    const { native, block } = this.#host
    const { depth, codeAddress, data, gas } = message
    if (message.value !== 0n && message.kind !== 'delegatecall') {
      return this.#refused(gas, [Status.precompiledError, 'A native contract takes no value'])
    }
    this.#state.publish()
    if (depth === 0 || !native.administers(codeAddress, data, this.#isNew))
      return this.#runNative(message)
    if (block.hasDirectCalls === true)
      return this.#refused(gas, [Status.precompiledError, NOT_DIRECT])
    const mark = this.#state.mark()
    const end = this.#runNative(message)
    this.#hasAdministeredIndirectly ||= this.#state.hasChangedSince(mark)
    return end
  }

  /** Runs a native contract and charges its gas afterwards. Reverts its writes if it fails or the gas is not enough. */
  #runNative(message: VmMessage): FrameEnd {
    const { work } = this.#world
    const refused = (text: string) => this.#refused(message.gas, [Status.precompiledError, text])
    const mark = this.#state.mark()
    let isAdministration = false
    announceNativeCall(this.#world, message.codeAddress)
    const outcome = this.#host.native.call({
      address: message.codeAddress,
      input: message.data,
      origin: this.#host.actor,
      sender: message.sender,
      isDelegated: message.kind === 'delegatecall' || message.kind === 'callcode',
      isStatic: message.isStatic,
      balances: this.#state,
      emitLog: (entry) => {
        this.#host.addLog(entry)
        this.#state.note(settlementNoteOf(entry, this.#world.suite))
      },
      noteWork: work?.countMs,
      path: () => this.#path(),
      noteAdministration: () => (isAdministration = true),
      mayWork: (ms) => {
        this.#nativeWorkMs += ms
        const isAllowed = this.#nativeWorkMs <= NATIVE_WORK_MAX_MS
        if (isAllowed) work?.countMs(ms)
        return isAllowed
      },
    })
    const answer = outcome.type === 'done' ? outcome.output : outcome.text
    // Counts the call towards the limit on execution effort (work). This also throws the limit's
    // error again if the native contract has caught it.
    work?.countNativeCall(message.data.length + answer.length)
    if (outcome.type === 'failed') return this.#settled(refused(outcome.text), mark)
    if (outcome.gas > message.gas) return this.#settled(burnt(Status.outOfGas), mark)
    if (isAdministration && message.depth > 0)
      this.#hasAdministeredIndirectly ||= this.#state.hasChangedSince(mark)
    this.#state.note(noteOfNativeCall(message, outcome.output, this.#world))
    if (message.isStatic && this.#state.hasChangedSince(mark) && !this.#isCallerOlder()) {
      this.#state.undo(mark)
      if (!('isView' in outcome)) return refused('A native contract cannot write in a static call')
    }
    return done(message.gas - outcome.gas, outcome.output)
  }

  #isCallerOlder(): boolean {
    const caller = this.#open.at(-1)
    return caller !== undefined && this.#host.isOlder(caller.message.recipient)
  }

  #create(request: VmMessage): Activation | FrameEnd {
    const state = this.#state
    const { sender, value, gas, data } = request
    const nonce = state.nonce(sender)
    const address = newAddress(request, nonce, this.#world.suite)
    const message = { ...request, recipient: address, codeAddress: address }
    this.#world.tracer?.enter(message)
    const refusal = this.deployRefusal()
    if (refusal !== undefined) return this.#refused(gas, refusal)
    if (nonce >= NONCE_MAX) return { ...done(gas), status: Status.invalidNonce }
    state.raiseNonce(sender)
    state.warmAccount(address)
    if (state.isTaken(address)) return burnt(Status.addressAlreadyUsed)
    const mark = state.mark()
    const { origin } = this.#host.context
    const managers = [origin, ...state.managers(sender).filter((manager) => manager !== origin)]
    this.#world.work?.countContract(managers.length)
    const deployer = hasSafeRules2(this.#world.tables) ? this.#path().soleActor : undefined
    state.create(address, managers, deployer)
    state.transfer(sender, address, value)
    return this.#activate(message, { bytes: data }, mark)
  }

  #endOf(message: VmMessage, { status, gasLeft, output }: VmResult): FrameEnd {
    switch (status) {
      case 'success':
        return isCreation(message)
          ? this.#deposit(message.recipient, output, gasLeft)
          : done(gasLeft, output)
      case 'revert':
        return { status: Status.revertInstruction, gasLeft, output }
      case 'permissionDenied': {
        const text = `Account 0x${this.#host.writerOf(message.recipient)} has no permission to write to 0x${message.recipient}`
        return this.#refused(gasLeft, [Status.permissionDenied, text])
      }
      default:
        return burnt(VM_STATUS[status])
    }
  }

  #deposit(address: Address, code: Uint8Array, gas: number): FrameEnd {
    const gasLeft = gas - CODE_BYTE * code.length
    if (code[0] === RESERVED_BYTE) return burnt(Status.badInstruction)
    if (gasLeft < 0 || code.length > this.#host.block.codeBytesMax) return burnt(Status.outOfGas)
    this.#world.work?.countContract(0, code.length)
    this.#state.setCode(address, code)
    return { ...done(gasLeft, code), createdAddress: address }
  }
}

export function frozenAccount(address: Address): Refusal {
  return [Status.accountFrozen, `Frozen account:0x${address}`]
}

/** Converts the outcome of a nested call into the result that the calling contract sees. */
function nestedResult({ status, gasLeft, output, createdAddress }: FrameEnd): NestedResult {
  const isSuccess = status === Status.none
  return createdAddress === undefined
    ? { isSuccess, gasLeft, returnData: output }
    : { isSuccess, gasLeft, returnData: EMPTY_BYTES, createdAddress }
}
