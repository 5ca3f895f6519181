/**
 * The connection to a member's node and agent, with short-lived caches of their answers.
 * @module
 */
import {
  type Clock,
  monotonicClock,
  systemClock,
  systemTimers,
  type Timers,
} from '@bcos-ts/common/internal'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { Client } from '@bcos-ts/sdk'
import { unlockMember } from '@bcos-ts/shell/internal/secrets'
import { Cache } from '../cache.ts'
import { refuse } from '../errors.ts'
import type { HostedGroup, NamedMember, ServiceInit } from '../host.ts'
import { Keys } from '../store/keys.ts'
import { findGroup } from './group-names.ts'
import { Group } from './group.ts'
import { NodeLink } from './node-link.ts'

const VALID_MS = 2000

export class Connection {
  readonly init: ServiceInit
  readonly keys: Keys
  /** A monotonic clock for durations. */
  readonly clock: Clock
  readonly timeOfDay: Clock
  readonly timers: Timers
  readonly node: NodeLink
  readonly #members: Cache<readonly NamedMember[]>
  readonly #hosted: Cache<readonly HostedGroup[]>
  readonly #groups: Cache<Group>
  readonly #clients: Client[] = []

  /** With the kind `websocket`, the node pushes receipts, so they need not be polled. */
  constructor(init: ServiceInit, kind: 'websocket' | 'http') {
    const { time } = init.parts ?? {}
    this.init = init
    this.clock = time ?? monotonicClock
    this.timeOfDay = time ?? systemClock
    this.timers = time ?? systemTimers
    this.#members = new Cache(this.clock, VALID_MS)
    this.#hosted = new Cache(this.clock, VALID_MS)
    this.#groups = new Cache(this.clock, Infinity)
    this.keys = new Keys(init)
    this.node = new NodeLink(init, kind, this.clock)
  }

  members(): Promise<readonly NamedMember[]> {
    return this.#members.get('', () => this.init.host.members())
  }

  hostedGroups(): Promise<readonly HostedGroup[]> {
    return this.#hosted.get('', () => this.init.host.groups())
  }

  /** Drops the cached members and groups, so that the next answers come from the agent. */
  refresh(): void {
    this.#members.forget('')
    this.#hosted.forget('')
  }

  /** Finds a group by name or number. Throws `SERVICE_NOT_FOUND` if this member has no such group. */
  async groupNamed(text: string): Promise<Group> {
    const find = async () => findGroup(await this.hostedGroups(), text)
    const found = (await find()) ?? (this.refresh(), await find())
    if (found !== undefined) return this.group(found.number)
    const names = (await this.hostedGroups()).map(({ name }) => name).join(', ')
    return refuse('noSuchGroup', { name: text, names: names || 'none' })
  }

  group(groupId: number): Promise<Group> {
    return this.#groups.get(String(groupId), async () => {
      // Unlock the member's encrypted keys now, because `Group` later reads the viewing keys synchronously and cannot wait
      // for that.
      await unlockMember(this.init.folder)
      const transport = await this.node.transportOf(groupId)
      const suite = (await createNodeSuites())[(await new Client({ transport }).suite()).name]
      const client = new Client({
        transport,
        groupId,
        suite,
        clock: this.timeOfDay,
        timers: this.timers,
      })
      this.#clients.push(client)
      return new Group(this, client, suite)
    })
  }

  async close(): Promise<void> {
    await Promise.all([...this.#clients, this.node].map((one) => one.close()))
  }
}
