/**
 * The node and the agent of a member, with what they have said a moment ago.
 * @module
 */
import { type Clock, monotonicClock } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { Client, httpTransport, type Transport } from '@bcos-ts/sdk'
import { foldedName } from '@bcos-ts/sdk/audit'
import { webSocketTransport } from '@bcos-ts/sdk/websocket'
import { localTokenOf } from '@bcos-ts/shell/internal'
import { Cache } from '../cache.ts'
import { fail } from '../errors.ts'
import type { HostedGroup, NamedMember, ServiceInit } from '../host.ts'
import { Keys } from '../store/keys.ts'
import { Group } from './group.ts'

const VALID_MS = 2000

export class Connection {
  readonly init: ServiceInit
  readonly keys: Keys
  readonly clock: Clock = monotonicClock
  readonly #transport: Transport
  readonly #members = new Cache<readonly NamedMember[]>(this.clock, VALID_MS)
  readonly #hosted = new Cache<readonly HostedGroup[]>(this.clock, VALID_MS)
  readonly #groups = new Cache<Group>(this.clock, Infinity)
  readonly #clients: Client[] = []

  /** Over a WebSocket, the node pushes the receipts. */
  constructor(init: ServiceInit, kind: 'websocket' | 'http') {
    const [url, getToken] = [init.nodeUrl, localTokenOf(init.nodeFolder)]
    this.init = init
    this.keys = new Keys(init)
    this.#transport =
      kind === 'http'
        ? httpTransport({ url, getToken })
        : webSocketTransport({ url: url.replace(/^http/, 'ws'), getToken })
  }

  members(): Promise<readonly NamedMember[]> {
    return this.#members.get('', () => this.init.host.members())
  }

  hostedGroups(): Promise<readonly HostedGroup[]> {
    return this.#hosted.get('', () => this.init.host.groups())
  }

  /** The next answers come from the agent. */
  refresh(): void {
    this.#members.forget('')
    this.#hosted.forget('')
  }

  /** By name or number. Throws `SERVICE_NOT_FOUND`. */
  async groupNamed(text: string): Promise<Group> {
    const find = async () =>
      (await this.hostedGroups()).findLast(({ name, number }) =>
        [foldedName(name), String(number)].includes(foldedName(text)),
      )
    const found = (await find()) ?? (this.refresh(), await find())
    if (found !== undefined) return this.group(found.number)
    const names = (await this.hostedGroups()).map(({ name }) => name).join(', ')
    return fail(
      'SERVICE_NOT_FOUND',
      `this member has no group "${text}"; it has ${names || 'none'}`,
    )
  }

  group(groupId: number): Promise<Group> {
    return this.#groups.get(String(groupId), async () => {
      const transport = this.#transport
      const suite = (await createNodeSuites())[(await new Client({ transport }).suite()).name]
      const client = new Client({ transport, groupId, suite })
      this.#clients.push(client)
      return new Group(this, client, suite)
    })
  }

  async close(): Promise<void> {
    await Promise.all([...this.#clients, this.#transport].map((one) => one.close()))
  }
}
