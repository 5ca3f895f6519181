import { deepStrictEqual } from 'node:assert'
import { setTimeout as sleep } from 'node:timers/promises'
import { SeededRandom } from '../../chaos/seeded-random.ts'
import type { Cluster } from './cluster.ts'
import { History } from './history.ts'
import type { Entry, Input } from './messages.ts'

const CLIENTS = 8
/** Clients share this number of keys, and move on to new ones. That keeps the history of each key short. */
const KEYS_IN_USE = 3
const OPERATIONS_FOR_NEW_KEYS = 300
/** A client then asks another member too. It still takes the earlier answer, so a slow machine only adds retries. */
const RETRY_AFTER_MS = 400
const PAUSE_MS = 15
const KINDS = ['get', 'get', 'get', 'put', 'cas', 'append', 'append'] as const

/** Clients that repeat each operation at random members until it has a result. So no outcome stays unknown. */
export class Clients {
  readonly history = new History()
  readonly counts = { writes: 0, retries: 0, repeatedResults: 0, swaps: 0, learnerReads: 0 }
  readonly #cluster: Cluster
  readonly #texts = new Map<string, string>()
  #begun = 0
  #attempts = 0
  #working = CLIENTS
  #isStopping = false

  constructor(cluster: Cluster, seed: number) {
    this.#cluster = cluster
    for (let client = 0; client < CLIENTS; client++) {
      this.#work(new SeededRandom(seed, `client ${client}`)).catch(cluster.noteError)
    }
  }

  /** Waits for further confirmed writes. Those that are already under way do not count. */
  untilWrites(count: number): Promise<void> {
    const goal = this.counts.writes + CLIENTS + count
    return this.#cluster.until(`${count} writes are confirmed`, () => this.counts.writes >= goal)
  }

  /** Waits for further requests, which clients also send while the group has no quorum. */
  untilAttempts(count: number): Promise<void> {
    const goal = this.#attempts + count
    return this.#cluster.until(`${count} requests are sent`, () => this.#attempts >= goal)
  }

  /** Ends the load. Then each member reads each key, which shows a write that was lost or repeated late. */
  async finish(): Promise<void> {
    this.#isStopping = true
    await this.#cluster.until('each operation has a result', () => this.#working === 0)
    const reads = [...this.#cluster.running.keys()].flatMap((member) =>
      [...this.#texts.keys()].map((key) =>
        this.#cluster.until(`member ${member} reads`, () =>
          this.#get({ kind: 'get', key }, member).then(
            () => true,
            (error: Error) => this.#cluster.noteError(error) ?? false,
          ),
        ),
      ),
    )
    await Promise.all(reads)
  }

  async #work(random: SeededRandom): Promise<void> {
    while (!this.#isStopping && !this.#cluster.isClosed) {
      const id = this.#begun++
      const key = `${Math.floor(id / OPERATIONS_FOR_NEW_KEYS)}/${random.below(KEYS_IN_USE)}`
      const kind = random.pick(KINDS)
      if (kind === 'get') await this.#repeat(random, (member) => this.#get({ kind, key }, member))
      else {
        const expected = kind === 'cas' && { expected: this.#texts.get(key) ?? '' }
        await this.#write({ kind, key, text: `${id},`, ...expected }, random)
      }
      await sleep(PAUSE_MS)
    }
    this.#working--
  }

  /** Each answer enters the history, also a late one of a member that was paused or cut off. */
  async #get(input: Input, member: number): Promise<void> {
    const isLearner = this.#cluster.learners.has(member)
    const end = this.history.begin(input)
    const entry = await this.#cluster.running.get(member)!.ask('get', input.key)
    end(entry)
    this.#texts.set(input.key, entry.text)
    if (isLearner) this.counts.learnerReads++
  }

  /** The first answer enters the history, and all later ones must equal it. */
  async #write(input: Input, random: SeededRandom): Promise<void> {
    const end = this.history.begin(input)
    const bytes = random.pick([0, 0, 0, 0, 20_000])
    let first: Entry | undefined
    const attempt = async (member: number): Promise<void> => {
      // Some calls time out while their value is under way.
      const options = { key: input.text!, bytes, ...(random.below(8) === 0 && { timeoutMs: 5 }) }
      const entry = await this.#cluster.running.get(member)!.ask('write', input, options)
      if (first !== undefined) {
        this.counts.repeatedResults++
        return deepStrictEqual(entry, first)
      }
      end((first = entry))
      this.#texts.set(input.key, entry.text)
      this.counts.writes++
      if (input.kind === 'cas' && entry.text === input.text) this.counts.swaps++
    }
    await this.#repeat(random, attempt)
    // Some clients behave as if the answer was lost.
    if (random.below(8) === 0) await this.#repeat(random, attempt)
  }

  async #repeat(random: SeededRandom, attempt: (member: number) => Promise<void>): Promise<void> {
    const outcome = { isDone: false, wake: (): void => {} }
    const succeed = (): void => {
      outcome.isDone = true
      outcome.wake()
    }
    for (let tries = 0; !outcome.isDone && !this.#cluster.isClosed; tries++) {
      if (tries > 0) await sleep(PAUSE_MS)
      const members = [...this.#cluster.running.keys()]
      if (outcome.isDone || members.length === 0) continue
      this.#attempts++
      if (tries > 0) this.counts.retries++
      await new Promise<void>((resolve) => {
        outcome.wake = resolve
        // The delay grows, so that retries cannot swamp a slow machine.
        setTimeout(resolve, RETRY_AFTER_MS + 20 * tries)
        void attempt(random.pick(members)).then(succeed, this.#cluster.noteError).then(resolve)
      })
    }
  }
}
