/** Every short order of events for one key, with a leader that keeps all bytes, and with lost and restored journals. */
import { expect, it } from 'vitest'
import { declined } from './decisions.ts'
import { isFinished, type OperationRecord, type SentRecord } from './record.ts'
import { type OperationEvent, type Outcome, step } from './step.ts'

const [DEPTH, RESTORES_MAX] = [11, 2]
const actor = { name: 'maker', credential: '', isPerson: true }
const operation = {
  id: '1',
  group: 1,
  key: 'a',
  digest: 'd',
  kind: 'pay',
  terms: {},
  timeMs: 0,
} as const
const ending = declined('no')

interface World {
  readonly journal: OperationRecord | undefined
  readonly copy: OperationRecord | undefined
  readonly restores: number
  /** The bytes that have left the service, and whose nonce is unused. */
  readonly held: readonly SentRecord[]
  readonly chain: readonly (OperationEvent & { readonly type: 'committed' })[]
}

function after(world: World, event: OperationEvent): World {
  const next = step(world.journal, event)
  if (next === undefined) return world
  const { record, effects } = next
  const isSent =
    record.state === 'sent' &&
    effects.includes('send') &&
    world.held.every(({ raw }) => raw !== record.raw)
  return {
    ...world,
    journal: record,
    held: isSent ? [...world.held, record] : world.held,
  }
}

const knowledgeOf = ({ restores }: World) => ({
  journal: String(restores),
  signedUntil: restores > 0 ? 500 : undefined,
})

const reported = (world: World): World => after(world, { type: 'reported', ...knowledgeOf(world) })

function eventsOfService(world: World): readonly OperationEvent[] {
  const [basis, { journal }] = [world.journal, knowledgeOf(world)]
  const request = { type: 'requested', operation, actor, needsApproval: true } as const
  if (basis === undefined || isFinished(basis) || basis.state === 'sent') return [request]
  const raw = `${basis.round} ${basis.ending === undefined ? 'pay' : 'cancel'} ${journal}`
  const end = { type: 'ended', basis, ending, ...knowledgeOf(world) } as const
  if (basis.state === 'awaitingApproval')
    return [end, { type: 'approved', basis, signers: [actor, actor], hasTwoPeople: true }]
  return [
    { type: 'signed', basis, bytes: { raw, transaction: raw, journal } },
    ...(basis.ending ? [] : [end]),
  ]
}

function* blocksOf(world: World): Generator<World> {
  for (const signed of world.held) {
    const outcomes: readonly Outcome[] = signed.ending
      ? [{ is: 'cancellation', ending }]
      : [
          { is: 'success', result: undefined },
          { is: 'failure', problem: ending.problem },
        ]
    for (const outcome of outcomes) {
      const event = {
        type: 'committed',
        signed,
        outcome,
        transaction: signed.raw,
        block: 1,
      } as const
      const held = world.held.filter(({ round }) => round !== signed.round)
      yield after({ ...world, held, chain: [...world.chain, event] }, event)
    }
  }
}

function* nextWorlds(world: World): Generator<World> {
  for (const event of eventsOfService(world)) yield after(world, event)
  yield* blocksOf(world)
  yield reported(world)
  if (world.restores === RESTORES_MAX) return
  yield { ...world, copy: world.journal }
  // The scanner reads the transactions of a page at the same time, so they arrive in any order.
  for (const journal of [undefined, world.copy])
    for (const events of [world.chain, world.chain.toReversed()])
      yield {
        ...events.reduce<World>((one, event) => after(one, event), { ...world, journal }),
        restores: world.restores + 1,
      }
}

function faultIn({ journal, chain, held }: World): string | undefined {
  const paid = chain.filter(({ outcome }) => outcome.is === 'success').length
  if (paid !== Number(journal?.state === 'succeeded'))
    return `${journal?.state}, and paid ${paid} times`
  if (new Set(chain.map(({ signed }) => signed.round)).size < chain.length)
    return 'a used nonce is signed'
  const isAnswered = journal !== undefined && isFinished(journal)
  return isAnswered && held.some((one) => one.ending === undefined)
    ? 'an ended payment can still execute'
    : undefined
}

it('pays at most once, knows it, and reports no ending of a payment that can still execute', () => {
  const seen = new Set<string>()
  const [faults, states] = [new Set<string | undefined>(), new Set<string | undefined>()]
  const brief = (one: OperationRecord | undefined) =>
    one && [one.state, one.round, one.lastRound, one.ending?.as, one.journal]
  let worlds: readonly World[] = [
    { journal: undefined, copy: undefined, restores: 0, held: [], chain: [] },
  ]
  for (let depth = 0; depth < DEPTH; depth++)
    worlds = worlds.flatMap((before) =>
      [...nextWorlds(before)].filter((world) => {
        const { journal, copy, restores, held, chain } = world
        faults.add(faultIn(reported(world)))
        states.add(journal?.state)
        const key = JSON.stringify([
          [journal, copy, ...held].map(brief),
          restores,
          chain.map(({ outcome }) => outcome.is),
        ])
        return !seen.has(key) && seen.add(key)
      }),
    )
  expect([...faults]).toEqual([undefined])
  expect(states).toEqual(
    new Set([
      undefined,
      'awaitingApproval',
      'preparing',
      'sent',
      'succeeded',
      'failed',
      'declined',
      'refused',
    ]),
  )
})

it('ignores work on a record that has moved on', () => {
  const basis = step(undefined, {
    type: 'requested',
    operation,
    actor,
    needsApproval: false,
  })!.record
  const ended = step(basis, { type: 'ended', basis, ending, journal: '', signedUntil: 1 })!.record
  expect(step(ended, { type: 'signed', basis, bytes: { raw: 'pay' } })).toBeUndefined()
})
