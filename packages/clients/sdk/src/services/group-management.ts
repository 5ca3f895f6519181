import { JsonReader, readText } from '../json/read.ts'
import { type ManagementAnswer, readManagement } from '../json/status.ts'
import type { Transport } from '../transport.ts'

/** Settings of a new group (protocol/json-rpc §15). */
export interface NewGroupInit {
  /** Node ids of 128 digits. Each must be connected to the requested node. */
  readonly sealers: readonly string[]
  /** The time of the genesis block, in milliseconds since the Unix epoch. All nodes of the group need the same value. */
  readonly timestamp: number | bigint
  /**
   * Whether the group has low gas prices for storage.
   * @default false
   */
  readonly isFreeStorage?: boolean
}

/** The life cycle of a group on one node, in the words of `queryGroupStatus`. */
export type GroupState = 'INEXISTENT' | 'STOPPING' | 'RUNNING' | 'STOPPED' | 'DELETED' | 'UNKNOWN'

/** The answer to `queryGroupStatus`. It is about the asked node only. */
export interface GroupStatusAnswer extends ManagementAnswer {
  readonly status: GroupState
}

const STATES: ReadonlySet<string> = new Set<GroupState>([
  'INEXISTENT',
  'STOPPING',
  'RUNNING',
  'STOPPED',
  'DELETED',
])

function isGroupState(text: string): text is GroupState {
  return STATES.has(text)
}

/**
 * Manages the groups of one node (protocol/json-rpc §15). A refusal is returned as a code with a message. A node that forbids
 * management throws `SDK_RPC_ERROR` with -100001. Each node of a group needs its own request, so use a transport to one
 * node only.
 */
export class GroupManagement {
  readonly transport: Transport

  constructor({ transport }: { readonly transport: Transport }) {
    this.transport = transport
  }

  /** Creates the files of a new group. */
  generateGroup(groupId: number, init: NewGroupInit): Promise<ManagementAnswer> {
    const { timestamp, sealers, isFreeStorage = false } = init
    return this.#manage('generateGroup', groupId, {
      timestamp: String(timestamp),
      sealers,
      enable_free_storage: isFreeStorage,
    })
  }

  startGroup(groupId: number): Promise<ManagementAnswer> {
    return this.#manage('startGroup', groupId)
  }

  stopGroup(groupId: number): Promise<ManagementAnswer> {
    return this.#manage('stopGroup', groupId)
  }

  /** Removes a stopped group. {@link recoverGroup} restores it. */
  removeGroup(groupId: number): Promise<ManagementAnswer> {
    return this.#manage('removeGroup', groupId)
  }

  recoverGroup(groupId: number): Promise<ManagementAnswer> {
    return this.#manage('recoverGroup', groupId)
  }

  async queryGroupStatus(groupId: number): Promise<GroupStatusAnswer> {
    const method = 'queryGroupStatus'
    const answer = await this.transport.request(method, [groupId])
    const status = readText(method, new JsonReader(method, answer).raw('status'))
    return {
      ...readManagement(method, answer),
      status: isGroupState(status) ? status : 'UNKNOWN',
    }
  }

  async #manage(method: string, ...params: readonly unknown[]): Promise<ManagementAnswer> {
    return readManagement(method, await this.transport.request(method, params))
  }
}
