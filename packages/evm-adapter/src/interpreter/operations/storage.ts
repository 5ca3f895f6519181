import { SSTORE_CLEAR_REFUND } from '../gas.ts'
import type { Frame } from '../machine.ts'
import { fromWord, toWord, type Word } from '../words.ts'

export function sload(frame: Frame, slot: Word): Word {
  return toWord(frame.host.getStorage(frame.message.recipient, fromWord(slot)))
}

/** SSTORE needs more gas than a call's stipend, whatever it costs (EIP-2200). Returns `false` and ends the frame without it. */
export function passesSentry(frame: Frame): boolean {
  const spare = frame.gasHere() - frame.environment.schedule.sstoreSentry - 1
  if (spare < 0) frame.stop('outOfGas')
  else frame.host.tracer?.spares?.(spare)
  return spare >= 0
}

/** SSTORE without net metering: the price depends only on the current value (protocol/execution §5). The write comes before the charge. */
export function sstore(frame: Frame, slot: Word, value: Word): void {
  const { host, message, environment } = frame
  if (message.isStatic) return frame.stop('staticViolation')
  if (!passesSentry(frame)) return
  if (!host.mayWriteStorage(message.recipient)) return frame.stop('permissionDenied')
  const place = fromWord(slot)
  const old = toWord(host.getStorage(message.recipient, place))
  if (old === value) return void frame.charge(environment.schedule.sstoreUnchanged)
  if (old !== 0 && value === 0) host.addRefund(SSTORE_CLEAR_REFUND)
  host.setStorage(message.recipient, place, fromWord(value))
  frame.chargeWrite(old === 0 ? environment.schedule.sstoreSet : environment.schedule.sstoreReset)
}
