/**
 * The adversaries that replay signed bytes, as a member of an orderer with PBFT. `ORDERER_SEEDS=1-200` runs other seeds.
 */
import { concatBytes, toHex, utf8 } from '@bcos-ts/common'
import { createOrderer } from '@bcos-ts/consensus/orderer'
import {
  Group,
  keyOf,
  memberOf,
  type Options,
  seedsOf,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import { P2pModule, protocolIdOf } from '@bcos-ts/protocol/ports'
import {
  createSimulatedSuite,
  injectFaults,
  MIXED_FAULTS,
  type NodeEnvironment,
  type Prng,
} from '@bcos-ts/testing/internal/simulator'
import { expect, it } from 'vitest'
import type { AdversaryKind } from '../src/adversaries/adversary.ts'
import { ByzantineNode } from '../src/adversaries/byzantine-node.ts'
import { Recordings } from '../src/adversaries/recordings.ts'
import { alteredReplays, hoardedLock, oldViews } from '../src/adversaries/replays.ts'
import type { ModelMessage } from '../src/model/message.ts'

const CHEATER = 3
const HONEST = [0, 1, 2]
const KINDS = [alteredReplays, hoardedLock, oldViews]
/** A message of an orderer begins with its type and 8 bytes of the id of its log. */
const PREFIX_BYTES = 9
const TYPE_BITS = 0x3f
const FAULTS = { untilMs: 30_000, profile: { ...MIXED_FAULTS, everyMs: 10_000, blackout: 0 } }
/** Ten seconds for a connected quorum, and a timeout of the dishonest leader. */
const PROGRESS_MS = 15_000

const suite = createSimulatedSuite()
const identities = [...HONEST, CHEATER].map((member) => {
  const keys = suite.keyPair(new Uint8Array(32).fill(member + 1))
  return { keys, nodeId: toHex(keys.publicKey) }
})

function frameOf(message: Uint8Array): ModelMessage {
  const protocolId = protocolIdOf(1, P2pModule.pbft)
  const payload = message.subarray(PREFIX_BYTES)
  return { kind: 'p2p', protocolId, packetType: typeOf(message), payload }
}

/** A member whose messages pass through an adversary, which keeps its recordings across restarts. */
class Cheater {
  node: ByzantineNode | undefined
  readonly #kind: AdversaryKind
  readonly #recordings = new Recordings()
  #prefix = new Uint8Array(PREFIX_BYTES)

  constructor(kind: AdversaryKind) {
    this.#kind = kind
  }

  readonly create = ((options: Options) => {
    let hear = (_message: ModelMessage, _from: number): void => {}
    const network = {
      send: (to: number, frame: ModelMessage) => options.send(keyOf(to), this.#bytesOf(frame)),
      onMessage: (listener: typeof hear) => void (hear = listener),
    }
    const { clock, timers, random } = options
    const parts = { index: CHEATER, clock, timers, prng: random as Prng, isAlive: () => true }
    const environment = { ...parts, network } as unknown as NodeEnvironment<ModelMessage>
    const init = { environment, identities, suite, groupId: 1, recordings: this.#recordings }
    const node = (this.node = new ByzantineNode([this.#kind], init))
    const orderer = createOrderer({
      ...options,
      send: (to, message) => {
        this.#prefix = message.slice(0, PREFIX_BYTES)
        node.environment.network.send(memberOf(to), frameOf(message))
      },
      onFailure: () => {},
    })
    node.environment.network.onMessage((frame, from) =>
      orderer.receive(this.#bytesOf(frame), keyOf(from)),
    )
    node.attach()
    return {
      start: () => orderer.start(),
      order: (value: Uint8Array) => orderer.order(value),
      receive: (message: Uint8Array, from: Uint8Array) => hear(frameOf(message), memberOf(from)),
    }
  }) as unknown as typeof createOrderer

  #bytesOf(frame: ModelMessage): Uint8Array {
    if (frame.kind !== 'p2p') throw new Error('an orderer sends only frames')
    const type = (this.#prefix[0]! & ~TYPE_BITS) | frame.packetType
    return concatBytes(this.#prefix.with(0, type), frame.payload)
  }
}

async function orderUnderFaults(group: Group, cheater: Cheater): Promise<void> {
  const { cluster } = group
  injectFaults(cluster, { ...FAULTS, prng: cluster.prng.fork() })
  cluster.network.drop(
    ({ from, to, message }) => cheater.node?.intercepts(from, to, frameOf(message)) === true,
  )
  for (let round = 0; cluster.world.nowMs() < FAULTS.untilMs; round++) {
    for (const member of cluster.up())
      group
        .machine(member)
        .orderer.order(utf8(`${member}:${round}`))
        .catch(() => {})
    await group.pass(700)
  }
  await group.pass(20_000)
}

async function restartAfterIdleTime(group: Group): Promise<void> {
  const { cluster } = group
  await group.pass(cluster.prng.between(30_000, 120_000))
  for (const member of HONEST) cluster.crash(member)
  cluster.startAll()
  await group.pass(100)
}

async function simulate(seed: number): Promise<void> {
  const cheater = new Cheater(KINDS[seed % KINDS.length]!)
  const create = (machine: number) => (machine === CHEATER ? cheater.create : undefined)
  const group = new Group({ seed, every: 1000, create })
  await orderUnderFaults(group, cheater)
  if (group.cluster.prng.chance(0.5)) await restartAfterIdleTime(group)
  const last = await group.outcome(group.machine(0).orderer.order(utf8('last')), PROGRESS_MS)
  expect([group.violations, group.failures]).toEqual([[], []])
  expect(last).toBe(group.log.length - 1)
}

it.each(seedsOf(process.env['ORDERER_SEEDS'] ?? '1-3'))(
  'a member that replays signed bytes neither forks nor stops an orderer, seed %i',
  simulate,
)

it.each(seedsOf('4-40'))('the same, seed %i', { tags: 'long' }, simulate)
