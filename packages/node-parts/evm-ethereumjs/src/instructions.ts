/**
 * Connects the instructions of the library to the host. Prices, arithmetic, memory and control flow stay those of the
 * library. Accounts are the host's, so instructions that only read or change one ask it directly.
 * @module
 */
import { bigIntToBytes, bytesToBigInt, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { Address } from '@bcos-ts/protocol'
import type { CallKind } from '@bcos-ts/protocol/ports'
import type { Common } from '@ethereumjs/common'
import { EVMError, type EVMOpts, getOpcodesForHF } from '@ethereumjs/evm'
import { type Frame, SLOT } from './frame.ts'

type Added = Extract<NonNullable<EVMOpts['customOpcodes']>[number], { logicFunction: unknown }>
type State = Parameters<Added['logicFunction']>[0]

interface Change {
  /** Runs before the library computes the price. */
  readonly prepare?: (frame: Frame, state: State) => Promise<void>
  /** Replaces the instruction. */
  readonly run?: (frame: Frame, state: State) => Promise<void> | void
}

/** The library counts refunds by frame and refuses a negative sum, so each SSTORE starts from this one. */
const REFUND_BASE = 1_000_000n

const addressOf = (word: bigint): Address =>
  BigInt.asUintN(160, word).toString(16).padStart(40, '0')
const operand = ({ stack }: State, index: number): bigint => stack.peek(index + 1)[index]!
const coldOf = (key: string, isCold: boolean): Set<string> => new Set(isCold ? [key] : [])

/** Ends the frame. */
function trap(reason: 'OUT_OF_GAS' | 'STATIC_STATE_CHANGE' | 'INITCODE_SIZE_VIOLATION'): never {
  // oxlint-disable-next-line typescript/only-throw-error -- the library catches only this type
  throw new EVMError(EVMError.errorMessages[reason])
}

async function warmAccount(frame: Frame, state: State): Promise<void> {
  const address = addressOf(operand(state, 0))
  const [isCold] = await frame.ask(['warmAccount', address])
  frame.facts = { cold: coldOf(address, isCold) }
}

/** Pushes what the host knows of the account on the stack. */
const ofAccount = (name: 'getBalance' | 'getCodeSize' | 'getCodeHash'): Change => ({
  prepare: warmAccount,
  async run(frame, { stack }) {
    const [value = 0n] = await frame.ask([name, addressOf(stack.pop())])
    stack.push(value instanceof Uint8Array ? bytesToBigInt(value) : BigInt(value))
  },
})

const ofSelf = (name: 'getBalance' | 'getTimestamp' | 'getChainId'): Change => ({
  async run(frame, { stack }) {
    stack.push((await frame.ask([name, frame.address]))[0])
  },
})

const extcodecopy: Change = {
  prepare: warmAccount,
  async run(frame, { stack, memory }) {
    const [account = 0n, to = 0n, from = 0n, size = 0n] = stack.popN(4)
    const [code] = await frame.ask(['getCode', addressOf(account)])
    const bytes = new Uint8Array(Number(size))
    bytes.set(code.subarray(Number(from), Number(from + size)))
    memory.write(Number(to), bytes.length, bytes)
  },
}

const sload: Change = {
  async prepare(frame, state) {
    const place = [frame.address, operand(state, 0)] as const
    const [isCold, current] = await frame.ask(['warmSlot', ...place], ['getStorage', ...place])
    frame.facts = { cold: coldOf(SLOT, isCold), current }
  },
}

const sstore: Change = {
  async prepare(frame, state) {
    const place = [frame.address, operand(state, 0)] as const
    const [isCold, current, original] = await frame.ask(
      ['warmSlot', ...place],
      ['getStorage', ...place],
      ['getOriginalStorage', ...place],
    )
    frame.facts = { cold: coldOf(SLOT, isCold), current, original }
    state.gasRefund = REFUND_BASE
  },
  async run(frame, { stack, gasRefund, interpreter }) {
    const [slot = 0n, value = 0n] = stack.popN(2)
    const [mayWrite] = await frame.ask(['mayWriteStorage', frame.address])
    frame.isRefused = !mayWrite
    if (!mayWrite) return interpreter.finish(EMPTY_BYTES)
    if (gasRefund !== REFUND_BASE) frame.tell(['addRefund', Number(gasRefund - REFUND_BASE)])
    if (value !== frame.facts.current) frame.tell(['setStorage', frame.address, slot, value])
  },
}

const tload: Change = {
  async run(frame, { stack }) {
    stack.push((await frame.ask(['getTransient', frame.address, stack.pop()]))[0])
  },
}

const tstore: Change = {
  run(frame, { stack, interpreter }) {
    if (interpreter.isStatic()) trap('STATIC_STATE_CHANGE')
    frame.tell(['setTransient', frame.address, stack.pop(), stack.pop()])
  },
}

const log: Change = {
  run(frame, { stack, memory, opCode }) {
    const [offset, size, ...topics] = stack.popN(2 + opCode - 0xa0)
    const data = size === 0n ? EMPTY_BYTES : memory.read(Number(offset), Number(size))
    const words = topics.map((topic) => bigIntToBytes(topic, 32))
    frame.tell(['emitLog', { address: frame.address, topics: words, data }])
  },
}

async function loadBalance(frame: Frame, state: State): Promise<bigint> {
  const [balance] = await frame.ask(['getBalance', frame.address])
  return (state.env.contract.balance = balance)
}

async function emptyOrNot(frame: Frame, address: Address): Promise<Address | undefined> {
  return (await frame.ask(['getCodeHash', address]))[0] === undefined ? address : undefined
}

const call = (kind: CallKind): Change => ({
  async prepare(frame, state) {
    const target = addressOf(operand(state, 1))
    const hasValue = (kind === 'call' || kind === 'callcode') && operand(state, 2) !== 0n
    const [isCold, delegate] = await frame.ask(['warmAccount', target], ['getDelegate', target])
    const cold = coldOf(target, isCold)
    if (delegate !== undefined && (await frame.ask(['warmAccount', delegate]))[0])
      cold.add(delegate)
    const empty = hasValue && kind === 'call' ? await emptyOrNot(frame, target) : undefined
    if (hasValue) await loadBalance(frame, state)
    frame.facts = { cold, empty, delegate }
    frame.calling = { kind, gas: () => state.gasLeft }
  },
})

/** The instruction of the library skips init code that starts with 0xef00, although Osaka has no such format. */
const create = (kind: 'create' | 'create2'): Change => ({
  async run(frame, state) {
    const { stack, memory, interpreter, messageGasLimit = 0n } = state
    const [value = 0n, offset = 0n, size = 0n] = stack.popN(3)
    const salt = kind === 'create2' ? bigIntToBytes(stack.pop(), 32) : undefined
    if (size > frame.request.block.initCodeBytesMax) {
      trap('INITCODE_SIZE_VIOLATION')
    }
    if (value !== 0n) await loadBalance(frame, state)
    frame.calling = { kind, gas: () => state.gasLeft }
    const code = size === 0n ? EMPTY_BYTES : memory.read(Number(offset), Number(size))
    stack.push(await interpreter.create(messageGasLimit, value, code, salt))
  },
})

const selfdestruct: Change = {
  async prepare(frame, state) {
    await warmAccount(frame, state)
    if ((await loadBalance(frame, state)) === 0n) return
    frame.facts = { ...frame.facts, empty: await emptyOrNot(frame, addressOf(operand(state, 0))) }
  },
  run(frame, { stack, interpreter }) {
    frame.tell(['selfDestruct', frame.address, addressOf(stack.pop())])
    interpreter.finish(EMPTY_BYTES)
  },
}

const CHANGES: Readonly<Record<string, Change>> = {
  BALANCE: ofAccount('getBalance'),
  EXTCODESIZE: ofAccount('getCodeSize'),
  EXTCODEHASH: ofAccount('getCodeHash'),
  EXTCODECOPY: extcodecopy,
  TIMESTAMP: ofSelf('getTimestamp'),
  CHAINID: ofSelf('getChainId'),
  SELFBALANCE: ofSelf('getBalance'),
  SLOAD: sload,
  SSTORE: sstore,
  TLOAD: tload,
  TSTORE: tstore,
  LOG: log,
  JUMPDEST: { run: (frame, { gasLeft }) => frame.pause(Number(gasLeft)) },
  CALL: call('call'),
  CALLCODE: call('callcode'),
  DELEGATECALL: call('delegatecall'),
  STATICCALL: call('staticcall'),
  CREATE: create('create'),
  CREATE2: create('create2'),
  SELFDESTRUCT: selfdestruct,
}

/** The changed instructions, and all with a variable price. `current` returns the frame that runs. */
export function connectedOpcodes(common: Common, current: () => Frame): Added[] {
  const { opcodes, handlers, dynamicGasHandlers } = getOpcodesForHF(common)
  return [...opcodes].flatMap(([opcode, { name, fee, dynamicGas }]): Added[] => {
    const { prepare, run } = CHANGES[name] ?? {}
    const priceOf = dynamicGas ? dynamicGasHandlers.get(opcode) : undefined
    const usual = handlers.get(opcode)
    if (usual === undefined || (run === undefined && priceOf === undefined)) return []
    const gasFunction = async (state: State, gas: bigint): Promise<bigint> => {
      await prepare?.(current(), state)
      const price = (await priceOf?.(state, gas, common)) ?? gas
      // The library would take all gas, which then counted as work. Memory that is refused is none.
      if (price > state.gasLeft) trap('OUT_OF_GAS')
      return price
    }
    const logicFunction = run === undefined ? usual : (state: State) => run(current(), state)
    return [{ opcode, opcodeName: name, baseFee: fee, gasFunction, logicFunction }]
  })
}
