/**
 * Creates instruction descriptions.
 * @module
 */
import type { Effect, EffectOpcode, Frame, PureOpcode, ReadOpcode, TestOpcode } from './machine.ts'
import type { Word } from './words.ts'

export function pure1(name: string, gas: number, compute: (a: Word) => Word): PureOpcode {
  return { kind: 'pure', name, gas, pops: 1, pushes: 1, compute }
}

export function pure2(name: string, gas: number, compute: (a: Word, b: Word) => Word): PureOpcode {
  return { kind: 'pure', name, gas, pops: 2, pushes: 1, compute }
}

export function pure3(
  name: string,
  gas: number,
  compute: (a: Word, b: Word, c: Word) => Word,
): PureOpcode {
  return { kind: 'pure', name, gas, pops: 3, pushes: 1, compute }
}

export function test2(name: string, gas: number, test: (a: Word, b: Word) => boolean): TestOpcode {
  return { kind: 'test', name, gas, pops: 2, pushes: 1, test }
}

export function test1(name: string, gas: number, test: (a: Word) => boolean): TestOpcode {
  return { kind: 'test', name, gas, pops: 1, pushes: 1, test }
}

export function read(name: string, gas: number, readWord: (frame: Frame) => Word): ReadOpcode {
  return { kind: 'read', name, gas, pops: 0, pushes: 1, read: readWord }
}

export function readAt(
  name: string,
  gas: number,
  readWord: (frame: Frame, place: Word) => Word,
): ReadOpcode {
  return { kind: 'read', name, gas, pops: 1, pushes: 1, read: readWord }
}

interface Shape {
  readonly gas: number
  readonly pops: number
  readonly pushes: 0 | 1
  readonly isFallible?: boolean
  readonly seesGas?: boolean
}

export function effect(name: string, shape: Shape, run: Effect): EffectOpcode {
  const { gas, pops, pushes, isFallible = true, seesGas = false } = shape
  return { kind: 'effect', name, gas, pops, pushes, effect: run, isFallible, seesGas }
}
