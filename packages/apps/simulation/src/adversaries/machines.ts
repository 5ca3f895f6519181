/**
 * Honest machines with a wrong clock, or with a key that another machine uses too.
 * @module
 */
import type { AdversaryKind } from './adversary.ts'

const HOUR_MS = 3_600_000

export const hourAhead: AdversaryKind = {
  name: 'hour-ahead',
  idea: 'has a clock that is an hour fast',
  does: 'An honest node; its blocks get votes only when it has learned the time of the group.',
  offsetMs: HOUR_MS,
  behave: () => ({}),
}

export const hourBehind: AdversaryKind = {
  name: 'hour-behind',
  idea: 'has a clock that is an hour slow',
  does: 'An honest node; it refuses the blocks of the others until it has learned the time of the group.',
  offsetMs: -HOUR_MS,
  behave: () => ({}),
}

export const twin: AdversaryKind = {
  name: 'twin',
  idea: 'runs twice, as when a node was copied with its key',
  does: 'Two machines go by one node id. Half of the group has its session with one of them, half with the other; both run the honest engine, each with a disk of its own, and so both lead, and both vote.',
  isTwin: true,
  behave: () => ({}),
}
