/** Contracts that take as much of one resource as the first word of their input says. */
import { fromHex } from '@bcos-ts/common'

const byte = (value: number): string => value.toString(16).padStart(2, '0')

/** The body finds its counter on the stack. */
const loop = (body: string): string => `600035 5b ${body} 60019003 80600357 00`

const PROGRAMS = {
  /** MULMOD of three large numbers. */
  arithmetic: loop('600219 600119 8219 09 50'),
  /** The second word makes the slots new ones. */
  reads: loop('80 602035 01 54 50'),
  writes: loop('80 80 602035 01 55'),
  contracts: loop('6000 6000 6000 f0 50'),
  /** Logs of 32 KiB. */
  logs: loop('618000 6000 a0'),
  /** Fills a mebibyte, and calls itself. */
  memory: '62100000 6000 6000 37 6000 6000 6000 6000 6000 30 61ffff 5a 03 f1',
} as const

export type Program = keyof typeof PROGRAMS

export function creationOf(program: Program): Uint8Array {
  const code = PROGRAMS[program].replaceAll(' ', '')
  return fromHex(`60${byte(code.length / 2)}80600b6000396000f3${code}`)
}
