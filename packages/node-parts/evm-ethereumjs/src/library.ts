/**
 * Runs single frames in `@ethereumjs/evm`. The executor makes the calls and keeps the state, so the library's own state,
 * journal and calls are replaced by questions to the host.
 * @module
 */
import {
  assert,
  bigIntToBytes,
  bytesToBigInt,
  EMPTY_BYTES,
  fromHex,
  toHex,
} from '@bcos-ts/common/internal'
import { type Address, ZERO_HASH } from '@bcos-ts/protocol/internal'
import { delegationCode } from '@bcos-ts/protocol/internal/ethereum'
import type { VmMessage, VmStatus } from '@bcos-ts/protocol/ports'
import { Common, Hardfork, Mainnet } from '@ethereumjs/common'
import {
  createEVM,
  type EVM,
  EVMError,
  type EVMResult,
  type EVMRunCallOpts,
  type EVMRunCodeOpts,
  type ExecResult,
  paramsEVM,
} from '@ethereumjs/evm'
import { Account, Address as LibraryAddress, bigIntToUnpaddedBytes } from '@ethereumjs/util'
import { Frame, SLOT } from './frame.ts'
import { connectedOpcodes } from './instructions.ts'
import type { FrameRequest, Remote } from './messages.ts'

const STIPEND = 2300
const { errorMessages } = EVMError

/** Every other error is out of gas. */
const STATUSES: readonly (readonly [start: string, VmStatus])[] = [
  [errorMessages.REVERT, 'revert'],
  [errorMessages.INVALID_OPCODE, 'badInstruction'],
  [errorMessages.INVALID_JUMP, 'badJump'],
  [errorMessages.STACK_OVERFLOW, 'stackOverflow'],
  [errorMessages.STACK_UNDERFLOW, 'stackUnderflow'],
  [errorMessages.STATIC_STATE_CHANGE, 'staticViolation'],
]

const theirs = (address: Address): LibraryAddress => new LibraryAddress(fromHex(address))
const ours = ({ bytes }: LibraryAddress): Address => toHex(bytes)

export async function openLibrary(): Promise<Remote> {
  /** By depth. A transaction that the host has abandoned leaves its frames until others replace them. */
  const frames: Frame[] = []
  const current = (): Frame => {
    const frame = frames.at(-1)
    assert(frame !== undefined, 'the library runs only for a frame')
    return frame
  }
  const common = new Common({ chain: Mainnet, hardfork: Hardfork.Osaka, params: paramsEVM })
  const customOpcodes = connectedOpcodes(common, current)
  const evm = await createEVM({ common, customOpcodes, allowUnlimitedInitCodeSize: true })
  connect(evm, current)
  return {
    start(request) {
      const frame = new Frame(request)
      frames.length = request.message.depth
      frames.push(frame)
      const step = frame.nextStep()
      evm.runCode(optionsOf(request)).then(
        (result) => end(frame, result),
        (error: unknown) => frame.fail(error),
      )
      return step
    },
    proceed(depth, answer) {
      frames.length = depth + 1
      const step = current().nextStep()
      current().answer(answer)
      return step
    },
  }
}

function connect(evm: EVM, current: () => Frame): void {
  const cold = (): Set<string> => current().facts.cold
  Object.assign(evm.journal, {
    isWarmedAddress: (address: Uint8Array) => !cold().has(toHex(address)),
    addWarmedAddress: (address: Uint8Array) => cold().delete(toHex(address)),
    isWarmedStorage: () => !cold().has(SLOT),
    addWarmedStorage: () => cold().delete(SLOT),
    putAccount: () => {},
  })
  Object.assign(evm.stateManager, {
    getAccount: (address: LibraryAddress) =>
      new Account(ours(address) === current().facts.empty ? 0n : 1n),
    // Only the price of a call reads code, to find a delegation.
    getCode: () => {
      const { delegate } = current().facts
      return delegate === undefined ? EMPTY_BYTES : delegationCode(delegate)
    },
    getStorage: () => bigIntToUnpaddedBytes(current().facts.current ?? 0n),
    originalStorageCache: { get: () => bigIntToUnpaddedBytes(current().facts.original ?? 0n) },
  })
  evm.blockchain.getBlock = async (number) => {
    const [hash = ZERO_HASH] = await current().ask(['getBlockHash', number])
    return { hash: () => hash }
  }
  evm.runCall = (options) => callHost(current(), options)
}

function optionsOf({ code, message, context, block }: FrameRequest): EVMRunCodeOpts {
  const header = {
    number: BigInt(context.blockNumber),
    coinbase: theirs(block.coinbase),
    timestamp: 0n,
    difficulty: 0n,
    prevRandao: bigIntToBytes(block.prevRandao, 32),
    gasLimit: context.gasLimit,
    baseFeePerGas: block.baseFee,
    getBlobGasPrice: () => block.blobBaseFee,
  }
  return {
    code,
    data: message.kind === 'create' || message.kind === 'create2' ? EMPTY_BYTES : message.data,
    gasLimit: BigInt(message.gas),
    to: theirs(message.recipient),
    caller: theirs(message.sender),
    value: message.value,
    depth: message.depth,
    isStatic: message.isStatic,
    origin: theirs(context.origin),
    gasPrice: context.gasPrice,
    block: { header },
  }
}

async function callHost(
  frame: Frame,
  { message: theirMessage }: EVMRunCallOpts,
): Promise<EVMResult> {
  assert(theirMessage !== undefined && frame.calling !== undefined, 'an instruction makes the call')
  const { to, caller, value, salt, data, depth, isStatic, gasLimit } = theirMessage
  const { kind, gas } = frame.calling
  const message: VmMessage = {
    kind,
    isStatic,
    depth,
    gas: Number(gasLimit),
    sender: ours(caller),
    recipient: to === undefined ? frame.address : ours(to),
    codeAddress: to === undefined ? frame.address : ours(theirMessage.codeAddress),
    value,
    data: new Uint8Array(data),
    ...(salt !== undefined && { salt: bytesToBigInt(salt) }),
  }
  const stipend = value !== 0n && (kind === 'call' || kind === 'callcode') ? STIPEND : 0
  const result = await frame.call(message, Number(gas()), stipend)
  const execResult: ExecResult = {
    executionGasUsed: gasLimit - BigInt(result.gasLeft),
    returnValue: result.returnData,
    // Only with this error does the library pass on data, such as the text of a refusal.
    ...(!result.isSuccess && { exceptionError: new EVMError(errorMessages.REVERT) }),
  }
  const { createdAddress } = result
  return {
    execResult,
    ...(createdAddress !== undefined && { createdAddress: theirs(createdAddress) }),
  }
}

function end(frame: Frame, { exceptionError, gas = 0n, returnValue }: ExecResult): void {
  const status = frame.isRefused ? 'permissionDenied' : statusOf(exceptionError)
  const keepsGas = status === 'success' || status === 'revert' || status === 'permissionDenied'
  frame.end({ status, gasLeft: keepsGas ? Number(gas) : 0, output: returnValue }, Number(gas))
}

function statusOf(error: EVMError | undefined): VmStatus {
  if (error === undefined) return 'success'
  return STATUSES.find(([start]) => error.error.startsWith(start))?.[1] ?? 'outOfGas'
}
