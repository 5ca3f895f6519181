/**
 * Orderers in the simulator. Their application keeps a hash of all values, so two members have the same state only if
 * they have the same values in the same order.
 * @module
 */
import {
  concatBytes,
  EMPTY_BYTES,
  equalBytes,
  fromUtf8,
  silentLogger,
  toHex,
  utf8,
} from '@bcos-ts/common/internal'
import {
  createSimulatedSuite,
  type NodeEnvironment,
  type Prng,
  SimulatedCluster,
  type Site,
} from '@bcos-ts/testing/simulator'
import {
  createOrderer,
  type OrdererInit,
  type OrdererOptions,
  type OrdererStore,
} from '../../src/index.ts'
import { encodeMessage } from '../../src/ordering/messages.ts'

export { typeOf } from '../../src/ordering/messages.ts'

const suite = createSimulatedSuite()
const KEYS = Array.from({ length: 9 }, (_, i) => suite.keyPair(new Uint8Array(32).fill(i + 1)))
export const keyOf = (member: number): Uint8Array => KEYS[member]!.publicKey
export const memberOf = (key: Uint8Array): number =>
  KEYS.findIndex(({ publicKey }) => equalBytes(publicKey, key))

/** A message of the same log as `sample`. */
export const messageLike = (sample: Uint8Array, type: number, payload: Uint8Array): Uint8Array =>
  encodeMessage(type, sample.subarray(1), payload)

/** Tests take its functions apart. */
export type Init = Omit<Plain, 'store'> & { readonly store: OrdererStore }
type Plain = {
  readonly [TName in keyof OrdererInit<Uint8Array>]: OrdererInit<Uint8Array>[TName]
}
/** The same with the further arguments of `deliver`, `save` and `load`. */
export type Options = OrdererOptions<Uint8Array, unknown>
export type Disk = Map<string, Uint8Array>

export interface GroupOptions {
  readonly protocol?: 'pbft' | 'raft'
  readonly seed?: number
  readonly founders?: number
  /** The number of machines. Only the founders start by themselves. */
  readonly size?: number
  readonly every?: number
  /** Whether the members lack the option `snapshots`. */
  readonly isPlain?: boolean
  /** The size of a snapshot beside the state. */
  readonly padding?: number
  /** The machine after the last one runs a second copy of this member, with its own disk. */
  readonly twinOf?: number
  /** What the stores of the machines hold at first. */
  readonly disks?: readonly Disk[]
  /** @default fast disks, and links without a rate that reorder messages */
  readonly site?: Site
  /** Another release for some machines. */
  readonly create?: (machine: number) => typeof createOrderer | undefined
  readonly change?: (init: Init, machine: number) => Partial<Options>
}

/** The simulated disk gives each write its time, and ends none after a crash. */
function storeOf(disk: Disk, environment: NodeEnvironment<Uint8Array>): OrdererStore {
  const write = (change: () => unknown): Promise<void> =>
    environment.disk.write('turn', EMPTY_BYTES).then(() => void change())
  return {
    get: (key) => disk.get(key)?.slice(),
    put: (key, value) => write(() => disk.set(key, value.slice())),
    remove: (keys) => write(() => keys.forEach((key) => disk.delete(key))),
  }
}

export class Group {
  readonly cluster: SimulatedCluster<Uint8Array, Machine>
  readonly disks: Disk[]
  /** The start of the value that the first member has delivered at each position. */
  readonly log: string[] = []
  /** Every broken promise that the application has seen. */
  readonly violations: string[] = []
  readonly failures: Error[] = []
  readonly options: GroupOptions
  /** The state after each number of values. */
  readonly #states = new Map<number, string>()

  constructor(options: GroupOptions = {}) {
    const { seed = 1, founders = 4, size = founders, twinOf, site } = options
    const machines = twinOf === undefined ? size : size + 1
    this.options = options
    this.disks = Array.from({ length: machines }, (_, i): Disk => new Map(options.disks?.[i]))
    this.cluster = new SimulatedCluster({
      seed,
      size: machines,
      ...(site && { disks: site.disks, links: { ...site, bytesOf: ({ length }) => length } }),
      createNode: (environment: NodeEnvironment<Uint8Array>) => new Machine(this, environment),
    })
    for (let member = 0; member < founders; member++) this.cluster.start(member)
  }

  machine(index: number): Machine {
    return this.cluster.node(index)!
  }

  pass(ms: number): Promise<void> {
    return this.cluster.world.pass(ms)
  }

  /** The result of the call, or its error, or `undefined` if it has none within the time. */
  async outcome(call: Promise<unknown>, limitMs = 20_000): Promise<unknown> {
    const results: unknown[] = []
    const note = (result: unknown): number => results.push(result)
    call.then(note, note)
    for (let ms = 0; ms < limitMs && results.length === 0; ms += 50) await this.pass(50)
    return results[0]
  }

  /** Orders values one after the other, so that each has a batch of its own. */
  async order(member: number, count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      const result = await this.outcome(
        this.machine(member).orderer.order(utf8(`v${this.log.length}`)),
      )
      if (typeof result !== 'number') throw new Error('a value was not ordered', { cause: result })
    }
  }

  vote(
    voter: number,
    change: 'addMember' | 'addLearner' | 'removeMember',
    member: number,
  ): Promise<unknown> {
    return this.outcome(this.machine(voter).orderer[change](keyOf(member)))
  }

  membersAt(machine: number): number[] {
    const { members } = this.machine(machine).orderer.status()
    return members.map(({ publicKey }) => memberOf(publicKey))
  }

  rolesAt(machine: number): Record<number, string> {
    const { members } = this.machine(machine).orderer.status()
    return Object.fromEntries(members.map(({ publicKey, role }) => [memberOf(publicKey), role]))
  }

  /** The number of values in the state of each running machine. */
  counts(): number[] {
    return this.cluster.nodes().map(({ count }) => count)
  }

  keysOn(machine: number, prefix: string): string[] {
    return [...this.disks[machine]!.keys()].filter((key) => key.startsWith(prefix))
  }

  noteState(machine: number, count: number, state: Uint8Array): void {
    const first = this.#states.get(count) ?? toHex(state)
    this.#states.set(count, first)
    if (first !== toHex(state)) this.violations.push(`machine ${machine} differs at ${count}`)
  }
}

export class Machine {
  readonly orderer
  count = 0
  /** How many values and snapshots the application has received since its start. */
  delivered = 0
  loaded = 0
  /** Until then, the member drops all messages. */
  hasStarted = false
  #state: Uint8Array = new Uint8Array(32)

  constructor(group: Group, environment: NodeEnvironment<Uint8Array>) {
    const { index, clock, timers, prng, network } = environment
    const { protocol = 'pbft', founders = 4, every = 5, padding = 0, twinOf } = group.options
    const twin = twinOf === undefined ? -1 : group.disks.length - 1
    const memberAt = (machine: number): number => (machine === twin ? twinOf! : machine)
    const init: Init = {
      members: KEYS.slice(0, founders).map(({ publicKey }) => publicKey),
      self: keyOf(memberAt(index)),
      protocol,
      hash: suite.hash,
      sign: (digest) => suite.sign(digest, KEYS[memberAt(index)]!),
      verify: (...claim) => suite.verify(...claim),
      send(to, message) {
        for (const machine of group.disks.keys()) {
          if (memberAt(machine) === memberOf(to)) network.send(machine, message)
        }
      },
      deliver: (value, position) => {
        if (position !== this.count) group.violations.push(`machine ${index} skips to ${position}`)
        group.log[position] ??= fromUtf8(value.subarray(0, 64))
        this.delivered++
        this.#state = suite.hash(concatBytes(this.#state, value))
        group.noteState(index, ++this.count, this.#state)
      },
      snapshots: {
        every,
        save: () => {
          const count = utf8(String(this.count).padStart(8))
          return concatBytes(count, new Uint8Array(padding).fill(this.count), this.#state)
        },
        load: (snapshot) => {
          this.loaded++
          this.count = Number(fromUtf8(snapshot.subarray(0, 8)))
          this.#state = snapshot.slice(-32)
          group.noteState(index, this.count, this.#state)
        },
      },
      store: storeOf(group.disks[index]!, environment),
      clock,
      timers,
      random: prng,
      logger: silentLogger,
      onFailure: (error) => group.failures.push(error),
    }
    const create = group.options.create?.(index) ?? createOrderer
    const { snapshots, ...options } = { ...init, ...group.options.change?.(init, index) }
    this.orderer = create({ ...options, ...(snapshots && !group.options.isPlain && { snapshots }) })
    this.start = () =>
      this.orderer.start().then(
        () => void (this.hasStarted = true),
        (error: Error) => void group.failures.push(error),
      )
    network.onMessage((message, from) => this.orderer.receive(message, keyOf(memberAt(from))))
  }

  readonly start: () => Promise<void>
}

/** One of the items, which must not be empty. */
export const oneOf = <T>(prng: Prng, items: readonly T[]): T => items[prng.below(items.length)]!

/** The seeds of a range such as `1-500`. */
export function seedsOf(range: string): number[] {
  const [first = 1, last = first] = range.split('-').map(Number)
  return Array.from({ length: last - first + 1 }, (_, i) => first + i)
}
