import { readList, readNumber, readText } from '../json/read.ts'
import {
  type ClientVersion,
  type ManagementAnswer,
  type NodeInfo,
  readClientVersion,
  readManagement,
  readNodeInfo,
} from '../json/status.ts'
import { GroupManagement } from '../services/group-management.ts'
import { type OwnMethodCalls, ownMethodCalls } from './own-methods.ts'

/** The group passed to methods about the node. Nodes ignore it, but some require one. */
const ANY_GROUP = 1

/** Requests about the node itself: version, neighbours, groups (protocol/json-rpc §7, §15). */
export class NodeApi extends GroupManagement {
  /** The methods about the node that a module of parts adds: `client.node.methods<typeof parts>().getAnswer()`. */
  methods<TParts>(): OwnMethodCalls<TParts, false> {
    return ownMethodCalls((method, params) => this.transport.request(method, params))
  }

  async getClientVersion(): Promise<ClientVersion> {
    const method = 'getClientVersion'
    return readClientVersion(method, await this.transport.request(method, []))
  }

  async getNodeInfo(): Promise<NodeInfo> {
    const method = 'getNodeInfo'
    return readNodeInfo(method, await this.transport.request(method, []))
  }

  /** Nodes connected to this one. */
  async getPeers(): Promise<readonly NodeInfo[]> {
    const method = 'getPeers'
    return readList(method, await this.transport.request(method, [ANY_GROUP]), readNodeInfo)
  }

  /** This node, then the nodes connected to it. */
  async getNodeIDList(): Promise<readonly string[]> {
    const method = 'getNodeIDList'
    return readList(method, await this.transport.request(method, [ANY_GROUP]), readText)
  }

  /** Running groups with this node as sealer or observer. */
  async getGroupList(): Promise<readonly number[]> {
    const method = 'getGroupList'
    return readList(method, await this.transport.request(method, []), readNumber)
  }

  /** Addresses that this node dials, `host:port`. */
  async queryPeers(): Promise<readonly string[]> {
    const method = 'queryPeers'
    return readList(method, await this.transport.request(method, []), readText)
  }

  /** Adds addresses that the node dials. A refusal is returned as a code with a message. */
  addPeers(endpoints: readonly string[]): Promise<ManagementAnswer> {
    return this.#change('addPeers', endpoints)
  }

  /** Removes addresses that the node dials. Existing connections stay open. */
  erasePeers(endpoints: readonly string[]): Promise<ManagementAnswer> {
    return this.#change('erasePeers', endpoints)
  }

  async #change(method: string, endpoints: readonly string[]): Promise<ManagementAnswer> {
    return readManagement(method, await this.transport.request(method, [endpoints]))
  }
}
