/**
 * Executes a 2.x or Ethereum transaction in a group with the extension `ethereum`, from its checks to its receipt
 * (protocol/ethereum-execution §2).
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import {
  GROUP_MEMBERS_ADDRESS,
  type LogEntry,
  logBloom,
  TransactionStatus as Status,
  ZERO_ADDRESS,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { HEARTBEAT_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { SuccessorCall, VmMessage } from '@bcos-ts/protocol/internal/ports'
import type { ExecutableTransaction, UnrootedReceipt } from '../executable.ts'
import { logOfSuccessor, successorCallOf } from '../ownership.ts'
import { TOO_MUCH_WORK } from '../work-receipts.ts'
import { errorOutput, type Extension, type FrameEnd, type World } from '../world.ts'
import { authorize, isContract, NONCE_MAX } from './delegation.ts'
import { type Fee, feeOf, least } from './fees.ts'
import { Frames, frozenAccount, type Refusal } from './frames.ts'
import { Host } from './host.ts'
import { baseGas } from './least-gas.ts'

/** At most the used gas divided by this number is refunded (EIP-3529). */
const REFUND_DIVISOR = 5

/**
 * Failures that use all gas, and that receipts report as out of gas. When a basic block has several failures, virtual
 * machines may detect them in different order, and must still produce the same receipt.
 */
const UNORDERED: ReadonlySet<number> = new Set([
  Status.outOfStack,
  Status.stackUnderflow,
  Status.unknown,
])

const NO_FUNDS: Refusal = [Status.notEnoughCash, 'insufficient funds for gas * price + value']
const LOW_FEE: Refusal = [
  Status.notEnoughCash,
  'max fee per gas less than block base fee or max priority fee per gas',
]

/** Matches the addresses of native contracts, from 0x1000 to 0xffff. */
const NATIVE_ADDRESS = /^0{36}[1-9a-f]/

export function runTransaction(
  transaction: ExecutableTransaction,
  world: World,
  extension: Extension,
): UnrootedReceipt {
  const { isSigned, ethereum } = transaction
  const early = (ethereum === undefined ? withoutGas : ofRetiredKey)(transaction, world)
  if (early !== undefined) return early
  const fee = feeOf(transaction, world, extension.baseFee)
  if (fee === undefined) return skipped(LOW_FEE, world)
  const receipt = new TransactionRun(transaction, world, extension, fee).receipt()
  // A transaction that is exempt from fees reports 0 gas used. Otherwise clients would multiply
  // that number by the gas price, and show a fee that was not paid.
  if (isSigned && fee.price < extension.baseFee) receipt.gasUsed = 0n
  return receipt
}

/**
 * Returns the receipt of a 2.x transaction that uses no gas, or `undefined` for any other. These
 * use none: a heartbeat (which only makes an idle group produce a block), a vote for an extension,
 * and a transaction whose sender a closed group refuses.
 */
function withoutGas(
  { origin, to, data, isSigned }: ExecutableTransaction,
  world: World,
): UnrootedReceipt | undefined {
  const { gate } = world.native
  if (isSigned && to === HEARTBEAT_ADDRESS) return skipped(undefined, world)
  const refusal = isSigned ? gate?.refusalOf(origin, to) : undefined
  if (refusal !== undefined) return skipped([Status.permissionDenied, refusal], world)
  const isVote = to === GROUP_MEMBERS_ADDRESS && gate?.close(data) === true
  return isVote ? skipped(undefined, world) : undefined
}

/**
 * Returns a failed receipt if the transaction's key is retired (put out of use for good), and
 * otherwise `undefined`. Such a key pays no fee, because otherwise a leader could burn its coins by
 * proposing transactions that no pool accepts.
 */
function ofRetiredKey(
  { origin, isSigned }: ExecutableTransaction,
  world: World,
): UnrootedReceipt | undefined {
  const retirement = isSigned ? world.native.retirementOf(origin) : undefined
  return retirement === undefined
    ? undefined
    : skipped([Status.permissionDenied, retirement], world)
}

/** The receipt of a transaction that has used no gas. */
function skipped(refusal: Refusal | undefined, world: World): UnrootedReceipt {
  const output = refusal === undefined ? EMPTY_BYTES : errorOutput(refusal[1], world)
  return receiptOf({ status: refusal?.[0] ?? Status.none, output }, 0, [], world)
}

function receiptOf(
  { status, output, createdAddress }: Omit<FrameEnd, 'gasLeft'>,
  gasUsed: number,
  logs: LogEntry[],
  { suite }: World,
): UnrootedReceipt {
  return {
    stateRoot: ZERO_HASH,
    gasUsed: BigInt(gasUsed),
    contractAddress: createdAddress ?? ZERO_ADDRESS,
    logBloom: logBloom(logs, suite),
    status,
    output,
    remainGas: 0n,
    logs,
  }
}

class TransactionRun {
  readonly #transaction: ExecutableTransaction
  readonly #world: World
  readonly #fee: Fee
  readonly #host: Host
  readonly #frames: Frames
  readonly #successorCall: SuccessorCall | undefined
  readonly #intrinsic: number
  readonly #floor: number

  constructor(transaction: ExecutableTransaction, world: World, extension: Extension, fee: Fee) {
    this.#transaction = transaction
    this.#world = world
    this.#fee = fee
    this.#successorCall = successorCallOf(transaction, world)
    this.#host = new Host(world, extension, {
      origin: this.#successorCall?.account ?? transaction.origin,
      gasPrice: fee.price,
      blockNumber: world.header.number,
      timestamp: world.header.timestamp,
      gasLimit: world.txGasLimit,
    })
    this.#frames = new Frames(this.#host)
    const { intrinsic, floor } = baseGas(transaction)
    this.#intrinsic = intrinsic
    this.#floor = floor
  }

  receipt(): UnrootedReceipt {
    const gas = this.#gasLimit()
    const flaw = this.#signedFlaw() ?? this.#gasFlaw(gas)
    if (flaw !== undefined) return skipped(flaw, this.#world)
    const refusal = this.#refusal()
    if (refusal !== undefined) return this.#refuse(refusal, this.#leastGas)
    return this.#transaction.isOverWorkLimit === true
      ? this.#refuse([Status.gasOverflow, TOO_MUCH_WORK], Number(gas))
      : this.#run(Number(gas))
  }

  /** The gas limit of the transaction. A 2.x transaction gets the limit of the group, or as much as its sender can afford. */
  #gasLimit(): bigint {
    const { origin, value, gas, isSigned, ethereum } = this.#transaction
    const { gasMax } = this.#host.block
    if (ethereum !== undefined) return isSigned ? gas : least(gas, gasMax)
    const { price } = this.#fee
    return price === 0n ? gasMax : least(gasMax, (this.#host.state.balance(origin) - value) / price)
  }

  /** Why a signed transaction is invalid in the current state: its chain id, its nonce, or a sender with code. */
  #signedFlaw(): Refusal | undefined {
    const { origin, to, value, isSigned, ethereum } = this.#transaction
    if (!isSigned) return undefined
    const { state, block } = this.#host
    if (ethereum !== undefined) {
      const mayBeUnprotected = block.takesUnprotected || (to === undefined && value === 0n)
      if (ethereum.chainId === undefined ? !mayBeUnprotected : ethereum.chainId !== block.chainId) {
        return [Status.invalidChainId, 'invalid chain id']
      }
      const { nonce = 0n } = ethereum
      const expected = state.nonce(origin)
      if (nonce < expected) return [Status.invalidNonce, 'nonce too low']
      if (nonce > expected || nonce >= NONCE_MAX) return [Status.invalidNonce, 'nonce too high']
    }
    return isContract(state.code(origin).bytes) && block.takesSendersWithCode !== true
      ? [Status.transactionRefused, 'sender not an eoa']
      : undefined
  }

  #gasFlaw(gas: bigint): Refusal | undefined {
    const { origin, to, value, data, ethereum } = this.#transaction
    const { state, block } = this.#host
    if (to === undefined && data.length > block.initCodeBytesMax) {
      return [Status.invalidFormat, 'max initcode size exceeded']
    }
    if (gas > block.gasMax) return [Status.blockGasLimitReached, 'exceeds block gas limit']
    if (gas < this.#leastGas) {
      const isUnaffordable = ethereum === undefined && gas < block.gasMax
      return isUnaffordable ? NO_FUNDS : [Status.outOfGasIntrinsic, 'intrinsic gas too low']
    }
    const needed = gas * this.#fee.offered + value
    return needed > 0n && state.balance(origin) < needed ? NO_FUNDS : undefined
  }

  get #leastGas(): number {
    return Math.max(this.#intrinsic, this.#floor)
  }

  /** Why the group's permissions forbid the transaction, or `undefined` if they allow it. */
  #refusal(): Refusal | undefined {
    const { origin, to, isSigned, ethereum } = this.#transaction
    const { native, accounts } = this.#world
    const closed =
      isSigned && ethereum !== undefined ? native.gate?.refusalOf(origin, to) : undefined
    if (closed !== undefined) return [Status.permissionDenied, closed]
    if (accounts.isFrozen(origin)) return frozenAccount(origin)
    const ofOwners = this.#refusalByOwnership()
    if (ofOwners !== undefined) return ofOwners
    if (this.#callsMissingContract()) return [Status.callAddressError, `Error address:${to}`]
    const delegates = ethereum?.authorizations.some(({ address }) => address !== ZERO_ADDRESS)
    return to === undefined || delegates === true ? this.#frames.deployRefusal() : undefined
  }

  /**
   * Applies the rules for retired accounts, whose keys are out of use. Refuses a payment to one.
   * Also refuses a call that a successor account makes in the name of a retired one, if that one is
   * frozen or cannot pay the value.
   */
  #refusalByOwnership(): Refusal | undefined {
    const { native, accounts } = this.#world
    const { to, value } = this.#successorCall ?? this.#transaction
    const retired = value === 0n || to === undefined ? undefined : native.retirementOf(to)
    if (retired !== undefined) return [Status.permissionDenied, retired]
    const account = this.#successorCall?.account
    if (account === undefined) return undefined
    if (accounts.isFrozen(account)) return frozenAccount(account)
    return this.#host.state.balance(account) < value ? NO_FUNDS : undefined
  }

  /** Whether a 2.x transaction calls a native address without a contract. Programs of 2.x detect missing contracts by this failure. */
  #callsMissingContract(): boolean {
    const { to = '', ethereum } = this.#transaction
    return ethereum === undefined && NATIVE_ADDRESS.test(to) && this.#host.getCodeSize(to) === 0
  }

  /**
   * Fails the transaction without running it, and burns the base fee. No tip is paid, because a frozen account could
   * pass its balance to a sealer that way.
   */
  #refuse([status, text]: Refusal, gasUsed: number): UnrootedReceipt {
    const { origin, ethereum } = this.#transaction
    const { state } = this.#host
    const { price, tip } = this.#fee
    const end = { status, gasLeft: 0, output: errorOutput(text, this.#world) }
    this.#world.tracer?.enter(this.#message(0))
    this.#world.tracer?.exit(end)
    if (ethereum !== undefined) state.raiseNonce(origin)
    state.addBalance(origin, -BigInt(gasUsed) * (price - tip))
    state.commit()
    return this.#noted(receiptOf(end, gasUsed, [], this.#world), 0n)
  }

  #run(gas: number): UnrootedReceipt {
    const { origin } = this.#transaction
    const { state, block } = this.#host
    const { price, tip } = this.#fee
    state.addBalance(origin, -BigInt(gas) * price)
    this.#prepare()
    const end = this.#frames.execute(this.#message(gas - this.#intrinsic))
    if (this.#successorCall !== undefined && end.status === Status.none)
      state.logs.push(logOfSuccessor(this.#successorCall, origin, this.#world))
    this.#world.work?.discount(state.idleGas)
    const spent = gas - end.gasLeft
    const refund = Math.min(state.refund, Math.floor(spent / REFUND_DIVISOR))
    const used = Math.max(spent - refund, this.#floor)
    state.addBalance(origin, BigInt(gas - used) * price)
    state.commitWithTip(block.coinbase, BigInt(used) * tip)
    this.#world.tracer?.accessed?.(
      state.accessed().filter(({ address }) => !this.#host.isBuiltIn(address)),
    )
    return this.#noted(receiptOf(this.#shown(end), used, state.logs, this.#world), tip)
  }

  #noted(receipt: UnrootedReceipt, paidTip: bigint): UnrootedReceipt {
    const { origin } = this.#transaction
    const { state, block } = this.#host
    const { price, tip } = this.#fee
    if (price > 0n) {
      state.notePayment('fee', [origin, ZERO_ADDRESS], receipt.gasUsed * (price - tip))
      state.notePayment('fee', [origin, block.coinbase], receipt.gasUsed * paidTip)
    }
    if (state.notes.length > 0) receipt.notes = state.notes
    return receipt
  }

  /**
   * Raises the nonce, warms the access list and applies the authorizations. These changes stay even if the call fails.
   * A creation raises the nonce later, in its frame.
   */
  #prepare(): void {
    const { origin, to, ethereum } = this.#transaction
    const { state, block } = this.#host
    state.warmAccount(origin)
    if (ethereum !== undefined) {
      if (to !== undefined) state.raiseNonce(origin)
      for (const { address, slots } of ethereum.accessList) {
        this.#world.work?.countListed(1 + slots.length)
        state.warmAccount(address)
        for (const slot of slots) state.warmSlot(address, slot)
      }
      for (const one of ethereum.authorizations) {
        authorize(one, state, { world: this.#world, extension: block })
      }
    }
    if (to === undefined) return
    state.warmAccount(to)
    const delegate = this.#host.getDelegate(to)
    if (delegate !== undefined) state.warmAccount(delegate)
  }

  #message(gas: number): VmMessage {
    const { to, value, data } = this.#successorCall ?? this.#transaction
    return {
      kind: to === undefined ? 'create' : 'call',
      isStatic: false,
      depth: 0,
      gas,
      sender: this.#host.context.origin,
      recipient: to ?? ZERO_ADDRESS,
      codeAddress: to ?? ZERO_ADDRESS,
      value,
      data,
    }
  }

  /**
   * Adjusts the outermost call's result for the receipt. A signed transaction shows no deployed
   * code, and shows the failures in `UNORDERED` as out of gas. A simulation keeps both.
   */
  #shown(end: FrameEnd): FrameEnd {
    if (!this.#transaction.isSigned) return end
    if (end.createdAddress !== undefined) return { ...end, output: EMPTY_BYTES }
    return UNORDERED.has(end.status) ? { ...end, status: Status.outOfGas } : end
  }
}
