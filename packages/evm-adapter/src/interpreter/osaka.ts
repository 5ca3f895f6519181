/**
 * The instructions of Osaka, as changes of those of 2.x (protocol/ethereum-execution §3).
 *
 * Gas and stack are still checked for whole basic blocks. Calls, SSTORE and invalid instructions end a block here, so that
 * they are reached exactly when a machine that checks each instruction reaches them.
 * @module
 */
import { EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { EthereumHost } from '@bcos-ts/protocol/internal/ports'
import { COPY_WORD, type GasSchedule, wordsOf } from './gas.ts'
import type { CallOpcode, Effect, EndOpcode, Frame, Opcode } from './machine.ts'
import { effect, pure1, read } from './opcode.ts'
import { opcodeTable, type OpcodeTable } from './opcodes.ts'
import * as data from './operations/data.ts'
import * as environment from './operations/environment.ts'
import { toAddress } from './operations/environment.ts'
import * as storage from './operations/storage.ts'
import { clz, fromWord, toWord, type Word } from './words.ts'

const WARM = 100
const COLD_ACCOUNT = 2600
const COLD_SLOT = 2100
const CLEAR_REFUND = 4800
const INIT_CODE_WORD = 2

export const OSAKA_GAS: GasSchedule = {
  balance: WARM,
  extcodehash: WARM,
  sload: WARM,
  sstoreSet: 20_000,
  sstoreReset: 2900,
  sstoreUnchanged: WARM,
  sstoreSentry: 2300,
  create: 32_000,
  callValue: 9000,
  callStipend: 2300,
  callNewAccount: 25_000,
  destroyNewAccount: 25_000,
}

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `EthereumMachine.start` takes no other host
const hostOf = (frame: Frame): EthereumHost => frame.host as EthereumHost

/** The operand at this distance from the top of the stack. */
const peek = ({ stack, depth }: Frame, index: number): Word => stack[depth - 1 - index]!

/** Charges the surcharge for a cold account. The price of a warm one is in the constant gas of the instruction (EIP-2929). */
function access(frame: Frame, account: Word): boolean {
  return !hostOf(frame).warmAccount(toAddress(account)) || frame.charge(COLD_ACCOUNT - WARM)
}

const ofAccount = (name: string, run: (frame: Frame, account: Word) => Word): Opcode =>
  effect(name, { gas: WARM, pops: 1, pushes: 1 }, (frame, account = 0) =>
    access(frame, account) ? run(frame, account) : 0,
  )

const extcodecopy: Effect = (frame, account = 0, ...copy) => {
  if (access(frame, account)) data.extcodecopy(frame, account, ...copy)
}

function sload(frame: Frame, slot: Word): Word {
  const isCold = hostOf(frame).warmSlot(frame.message.recipient, fromWord(slot))
  return !isCold || frame.charge(COLD_SLOT - WARM) ? storage.sload(frame, slot) : 0
}

/** SSTORE with the net prices of EIP-2200, and the amounts of EIP-2929 and EIP-3529. */
function sstore(frame: Frame, slotWord: Word, valueWord: Word): void {
  const host = hostOf(frame)
  const { recipient, isStatic } = frame.message
  if (isStatic) return frame.stop('staticViolation')
  if (!storage.passesSentry(frame)) return
  const slot = fromWord(slotWord)
  const value = fromWord(valueWord)
  const cold = host.warmSlot(recipient, slot) ? COLD_SLOT : 0
  const current = host.getStorage(recipient, slot)
  const original = host.getOriginalStorage(recipient, slot)
  const firstWrite = original === 0n ? OSAKA_GAS.sstoreSet : OSAKA_GAS.sstoreReset
  if (!frame.charge(cold + (current === original && current !== value ? firstWrite : WARM))) return
  if (!host.mayWriteStorage(recipient)) return frame.stop('permissionDenied')
  if (current === value) return
  if (original !== 0n && value === 0n) host.addRefund(CLEAR_REFUND)
  if (original !== 0n && current === 0n) host.addRefund(-CLEAR_REFUND)
  if (original === value) host.addRefund(firstWrite - WARM)
  host.setStorage(recipient, slot, value)
}

function tload(frame: Frame, slot: Word): Word {
  return toWord(hostOf(frame).getTransient(frame.message.recipient, fromWord(slot)))
}

function tstore(frame: Frame, slot: Word, value: Word): void {
  if (frame.message.isStatic) return frame.stop('staticViolation')
  hostOf(frame).setTransient(frame.message.recipient, fromWord(slot), fromWord(value))
}

function mcopy(frame: Frame, to: Word, from: Word, size: Word): void {
  if (size === 0 || !frame.expand(to, size) || !frame.expand(from, size)) return
  if (!frame.charge(COPY_WORD * wordsOf(Number(size)))) return
  frame.memory.move(Number(to), Number(from), Number(size))
}

/** Charges a call for the access to its target, and to the account to which that delegates (EIP-7702). */
function payForTarget(frame: Frame): boolean {
  const host = hostOf(frame)
  const target = toAddress(peek(frame, 1))
  frame.returnData = EMPTY_BYTES
  if (host.warmAccount(target) && !frame.charge(COLD_ACCOUNT - WARM)) return false
  const delegate = host.getDelegate(target)
  return delegate === undefined || frame.charge(host.warmAccount(delegate) ? COLD_ACCOUNT : WARM)
}

/** Charges for the size of a creation's init code, and ends the frame if it is too large (EIP-3860). */
function payForInitCode(frame: Frame): boolean {
  const size = peek(frame, 2)
  if (size <= hostOf(frame).block.initCodeBytesMax) {
    return frame.charge(INIT_CODE_WORD * wordsOf(Number(size)))
  }
  frame.stop('outOfGas')
  return false
}

function payForBeneficiary(frame: Frame): boolean {
  return !hostOf(frame).warmAccount(toAddress(peek(frame, 0))) || frame.charge(COLD_ACCOUNT)
}

export const lastOfBlock = (opcode: Opcode): Opcode => ({ ...opcode, endsBlock: true })

/** Wraps an instruction of 2.x, so that `pay` charges additional gas before it runs. */
function after(
  pay: (frame: Frame) => boolean,
  opcode: CallOpcode | EndOpcode,
  gas = opcode.gas,
): Opcode {
  const run = (frame: Frame): void => {
    if (pay(frame)) opcode.run(frame)
  }
  return lastOfBlock({ ...opcode, gas, run })
}

/** TIMESTAMP or CHAINID. Their results depend on the age of the account, so the compiler must not drop or move their reads. */
const ofAge = (name: string, get: 'getTimestamp' | 'getChainId'): Opcode =>
  effect(name, { gas: 2, pops: 0, pushes: 1, isFallible: false }, (frame) =>
    toWord(hostOf(frame)[get](frame.message.recipient)),
  )

const coinbase = (frame: Frame): Word =>
  frame.environment.addresses.word(hostOf(frame).block.coinbase)

export function osakaOpcodes(): OpcodeTable {
  const older = opcodeTable(OSAKA_GAS)
  const changed: Readonly<Record<number, Opcode>> = {
    0x1e: pure1('clz', 5, clz),
    0x31: ofAccount('balance', environment.balance),
    0x3b: ofAccount('extcodesize', environment.extcodesize),
    0x3c: effect('extcodecopy', { gas: WARM, pops: 4, pushes: 0 }, extcodecopy),
    0x3f: ofAccount('extcodehash', environment.extcodehash),
    0x41: read('coinbase', 2, coinbase),
    0x42: ofAge('timestamp', 'getTimestamp'),
    0x44: read('prevrandao', 2, (frame) => toWord(hostOf(frame).block.prevRandao)),
    0x46: ofAge('chainid', 'getChainId'),
    0x48: read('basefee', 2, (frame) => toWord(hostOf(frame).block.baseFee)),
    // No transaction has blobs.
    0x49: pure1('blobhash', 3, environment.zero),
    0x4a: read('blobbasefee', 2, (frame) => toWord(hostOf(frame).block.blobBaseFee)),
    0x54: effect('sload', { gas: WARM, pops: 1, pushes: 1 }, sload),
    0x55: lastOfBlock(effect('sstore', { gas: 0, pops: 2, pushes: 0, seesGas: true }, sstore)),
    0x5b: { ...older[0x5b]!, endsBlock: false },
    0x5c: effect('tload', { gas: WARM, pops: 1, pushes: 1, isFallible: false }, tload),
    0x5d: effect('tstore', { gas: WARM, pops: 2, pushes: 0 }, tstore),
    0x5e: effect('mcopy', { gas: 3, pops: 3, pushes: 0 }, mcopy),
    0x5f: { kind: 'push', name: 'push0', depth: 0, gas: 2, pops: 0, pushes: 1 },
  }
  return older.map((opcode, byte) => {
    if (opcode.kind === 'call') {
      return opcode.name.startsWith('create')
        ? after(payForInitCode, opcode)
        : after(payForTarget, opcode, WARM)
    }
    if (opcode.kind === 'end' && opcode.name === 'selfdestruct')
      return after(payForBeneficiary, opcode)
    return changed[byte] ?? (opcode.name === 'invalid' ? lastOfBlock(opcode) : opcode)
  })
}
