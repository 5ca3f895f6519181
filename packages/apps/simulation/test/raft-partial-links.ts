import { raftQuorum } from '@bcos-ts/consensus/internal'
/**
 * One seed: a Raft group has many elections, and perhaps a calm time. Then its leader loses links or its disk, and the
 * connected quorum must commit within the usual bound.
 * @module
 */
import { drawSite, Prng, progressBoundMs } from '@bcos-ts/testing/simulator'
import { RaftGroup } from './raft-group.ts'

const BOUND_MS = 10_000
/** Time for a node to forget a stall of its disk. */
const AFTER_STALLS_MS = 5000

type IsLost = (from: number, to: number) => boolean

/** Throws when the group is too slow. */
export async function checkPartialLinks(seed: number): Promise<void> {
  const prng = new Prng(seed)
  const size = prng.pick([3, 4, 4, 5, 7])
  const site = prng.chance(0.3) ? drawSite(size, prng) : undefined
  const group = new RaftGroup({ size, seed, site })
  const { network } = group.cluster
  const isSilent = prng.chance(0.5)
  const lose = (isLost: IsLost): void =>
    isSilent ? network.drop(({ from, to }) => isLost(from, to)) : network.partition(isLost)
  const isBusy = prng.chance(0.3)
  const elections = prng.pick([0, 3, 10, 20])
  const cause = prng.pick(['links', 'links', 'disk'])
  const betweenMs = prng.pick([0, 3000])
  const calmMs = prng.pick([0, 0, 2000, 60_000]) + (cause === 'disk' ? AFTER_STALLS_MS : 0)

  await group.commitMs(await group.leader())
  for (let round = 0; round < elections; round++) {
    const away = await group.leader()
    if (cause === 'links') lose((from, to) => from === away || to === away)
    else group.cluster.disk(away).stall(10_000)
    if (cause === 'disk' || isBusy) group.send(away)
    await group.pass(cause === 'links' ? prng.pick([3500, 7000]) : 10_000)
    lose(() => false)
    await group.pass(betweenMs)
  }
  await group.pass(calmMs)

  const old = await group.leader()
  const others = prng.shuffled(group.machines.filter((machine) => machine !== old))
  // With these followers, the leader is one node short of a majority.
  const bridges = new Set([old, ...others.slice(0, raftQuorum(size) - 2)])
  const isBridge = (machine: number): boolean => bridges.has(machine)
  const faults = {
    'few links': () => lose((from, to) => [from, to].includes(old) && ![from, to].every(isBridge)),
    'hears few': () => lose((from, to) => to === old && !isBridge(from)),
    'reaches few': () => lose((from, to) => from === old && !isBridge(to)),
    'hears nobody': () => lose((_, to) => to === old),
    'stalled disk': () => group.cluster.disk(old).stall(3_600_000),
  }
  const [name, begin] = prng.shuffled(Object.entries(faults))[0]!
  begin()
  if (isBusy) group.send(old)
  const tookMs = await group.commitMs(others[prng.below(others.length)]!)

  const boundMs = site === undefined ? BOUND_MS : progressBoundMs(site, 0)
  if (tookMs > boundMs) group.faults.push(`progress: a block after ${Math.round(tookMs)} ms`)
  if (group.faults.length === 0) return
  const story = { size, boundMs, isSilent, isBusy, elections, cause, betweenMs, calmMs, name }
  throw new Error(`${group.faults.join('; ')} ${JSON.stringify(story)}`)
}
