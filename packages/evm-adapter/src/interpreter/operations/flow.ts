/**
 * Control flow instructions and instructions that end a frame.
 * @module
 */
import type { VmStatus } from '@bcos-ts/protocol/ports'
import type { Frame } from '../machine.ts'
import type { Word } from '../words.ts'
import { toAddress } from './environment.ts'

export const stop = (frame: Frame): void => frame.stop('success')
export const invalid = (frame: Frame): void => frame.stop('badInstruction')

/** Continues at a JUMPDEST, or ends the frame for an invalid target. */
export function jumpTo(frame: Frame, target: Word): void {
  const segment = frame.program.target(target)
  if (segment < 0) frame.stop('badJump')
  else frame.segment = segment
}

const end =
  (status: VmStatus) =>
  (frame: Frame): void => {
    const offset = frame.pop()
    const size = frame.pop()
    if (!frame.expand(offset, size)) return
    frame.output = frame.memory.copy(Number(offset), Number(size))
    frame.stop(status)
  }

/** RETURN: ends the frame with success. */
export const finish: (frame: Frame) => void = end('success')
export const revert: (frame: Frame) => void = end('revert')

export function selfdestruct(frame: Frame): void {
  const { message, host, environment } = frame
  if (message.isStatic) return frame.stop('staticViolation')
  const beneficiary = toAddress(frame.pop())
  const ownsSomething = host.getBalance(message.recipient) !== 0n
  if (ownsSomething && host.getCodeHash(beneficiary) === undefined) {
    if (!frame.charge(environment.schedule.destroyNewAccount)) return
  }
  host.selfDestruct(message.recipient, beneficiary)
  frame.stop('success')
}
