/**
 * The prices and the limit of work of defined contracts. They are part of the chain: never change a released one.
 * @module
 */
import type { NativeFrame } from '../framework/declaration.ts'
import { refuse } from '../framework/refusal.ts'

export const GAS = { readByte: 1, writtenByte: 50, log: 375, topic: 375, loggedByte: 8 } as const

/** Estimates of time, in ms. They are powers of two, so that their sums are exact. */
const WORK_MS = { step: 2 ** -5, byte: 2 ** -12, gas: 2 ** -18 } as const
/** The most work of one call: about as many writes, or as much computation, as the default gas limit pays for. */
const CALL_MS_MAX = 1024

/**
 * The frame with a limit of work for this call. A native contract pays its gas only after it has run, and not at all when it fails. So this
 * limit is what ends a loop whose length the caller has chosen.
 */
export function withWorkLimit(frame: NativeFrame): NativeFrame {
  let usedMs = 0
  const mayWork = (ms: number): boolean => (usedMs += ms) <= CALL_MS_MAX && frame.mayWork(ms)
  return { ...frame, mayWork }
}

/** Counts a read, a write or an event that handles so many bytes. */
export function countStep(frame: NativeFrame, bytes: number): void {
  countMs(frame, WORK_MS.step + bytes * WORK_MS.byte)
}

export function countBytes(frame: NativeFrame, bytes: number): void {
  countMs(frame, bytes * WORK_MS.byte)
}

/** Charges gas for the contract's own computation. */
export function chargeGas(frame: NativeFrame, gas: number): void {
  frame.gas.add(gas)
  countMs(frame, gas * WORK_MS.gas)
}

function countMs(frame: NativeFrame, ms: number): void {
  if (!frame.mayWork(ms)) refuse('too much work for one transaction: split it into several')
}
