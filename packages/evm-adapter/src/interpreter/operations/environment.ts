/**
 * Instructions that read the message, the block and other accounts.
 * @module
 */
import type { Address } from '@bcos-ts/protocol'
import { addressOfNumber } from '@bcos-ts/protocol/internal/contracts'
import type { Frame } from '../machine.ts'
import { fromWord, toWord, type Word, wordOfBytes } from '../words.ts'

/** The last word that was converted to an address. Solidity asks for the size of a contract's code before each call, so the same word comes twice. */
let lastWord: Word | undefined
let lastAddress: Address = ''

/** The address in the low 160 bits. */
export function toAddress(word: Word): Address {
  if (word === lastWord) return lastAddress
  lastWord = word
  if (typeof word === 'number') return (lastAddress = addressOfNumber(word))
  return (lastAddress = BigInt.asUintN(160, word).toString(16).padStart(40, '0'))
}

function fromHash(hash: Uint8Array | undefined): Word {
  return hash === undefined ? 0 : wordOfBytes(hash, 0)
}

export const address = (frame: Frame): Word =>
  frame.environment.addresses.word(frame.message.recipient)
export const origin = (frame: Frame): Word =>
  frame.environment.addresses.word(frame.host.context.origin)
export const caller = (frame: Frame): Word => frame.environment.addresses.word(frame.message.sender)
export const callvalue = (frame: Frame): Word => toWord(frame.message.value)
export const gasprice = (frame: Frame): Word => toWord(frame.host.context.gasPrice)
export const timestamp = (frame: Frame): Word => toWord(frame.host.context.timestamp)
export const number = (frame: Frame): Word => frame.host.context.blockNumber
export const gaslimit = (frame: Frame): Word => toWord(frame.host.context.gasLimit)
export const calldatasize = (frame: Frame): Word => frame.callData.length
export const codesize = (frame: Frame): Word => frame.program.code.length
/** The result of COINBASE, DIFFICULTY and CHAINID, which is always 0 (protocol/execution §6). */
export const zero = (): Word => 0

export function balance(frame: Frame, account: Word): Word {
  return toWord(frame.host.getBalance(toAddress(account)))
}

export function selfbalance(frame: Frame): Word {
  return toWord(frame.host.getBalance(frame.message.recipient))
}

export function extcodesize(frame: Frame, account: Word): Word {
  return frame.host.getCodeSize(toAddress(account))
}

export function extcodehash(frame: Frame, account: Word): Word {
  return fromHash(frame.host.getCodeHash(toAddress(account)))
}

export function blockhash(frame: Frame, wanted: Word): Word {
  const { blockNumber } = frame.host.context
  const isRecent = wanted < blockNumber && wanted >= blockNumber - 256
  return isRecent ? fromHash(frame.host.getBlockHash(Number(fromWord(wanted)))) : 0
}

export const gasLeft = (frame: Frame): Word =>
  frame.spareGas === 0n ? frame.gasHere() : toWord(frame.spareGas + BigInt(frame.gasHere()))
export const msize = (frame: Frame): Word => frame.memory.size
export const returndatasize = (frame: Frame): Word => frame.returnData.length
