import { isBcosError } from '@bcos-ts/common'
import { ResultCode, resultCodeMessage } from '@bcos-ts/protocol/internal'
import type { RpcError } from '../errors.ts'
import type { TransactionReceipt } from '../receipt.ts'
import { NativeAddress, type NativeUser } from './native-contract.ts'
import { SystemContract, SystemContractError } from './system-contract.ts'

/** Result of the contract: one member was removed. */
const REMOVED = 1
/** Error of JSON-RPC from a node outside the group. */
const NOT_A_MEMBER = -40_009

/**
 * Result of a membership change. There is no receipt when the requested node has left the group with this change: it then
 * answers no queries.
 */
export interface ConsensusResult {
  readonly receipt: TransactionReceipt | undefined
  readonly code: number
  readonly message: string
}

/**
 * Membership of the group: `Consensus` (protocol/system-contracts §4). The client checks a change before it sends the transaction.
 * Nodes accept unknown node ids, and the group may then wait for such a node forever.
 */
export class Consensus {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.consensus)
  }

  /**
   * Makes a node a sealer. Codes: -50000, -51100, -51102 not reachable from the requested node. For a sealer it returns -51104, and sends
   * nothing.
   */
  async addSealer(nodeId: string): Promise<ConsensusResult> {
    const { client } = this.#contract
    const id = nodeId.toLowerCase()
    if (!isNodeId(id)) throw refusal(ResultCode.invalidNodeId)
    if ((await client.getSealerList()).includes(id)) return withoutReceipt(ResultCode.alreadySealer)
    if (!(await this.#isInReach(id))) throw refusal(ResultCode.nodeUnreachable)
    return this.#contract.write({ signature: 'addSealer(string)', values: [id] })
  }

  /** Makes a node an observer. Codes: -50000, -51100, -51101 the last sealer, -51102. For an observer it returns -51105, and sends nothing. */
  async addObserver(nodeId: string): Promise<ConsensusResult> {
    const { client } = this.#contract
    const id = nodeId.toLowerCase()
    if (!isNodeId(id)) throw refusal(ResultCode.invalidNodeId)
    if ((await client.getObserverList()).includes(id))
      return withoutReceipt(ResultCode.alreadyObserver)
    if (!(await this.#isInReach(id))) throw refusal(ResultCode.nodeUnreachable)
    return this.#contract.write({ signature: 'addObserver(string)', values: [id] })
  }

  /** Removes a node from the group. Codes: -50000, -51100, -51101 the last sealer, -51103 not a member of the group. */
  async removeNode(nodeId: string): Promise<ConsensusResult> {
    const { client } = this.#contract
    const id = nodeId.toLowerCase()
    if (!isNodeId(id)) throw refusal(ResultCode.invalidNodeId)
    if (!(await client.getGroupPeers()).includes(id)) throw refusal(ResultCode.notGroupPeer)
    try {
      return await this.#contract.write({ signature: 'remove(string)', values: [id] })
    } catch (error) {
      if (hasLeft(error)) return withoutReceipt(REMOVED)
      throw error
    }
  }

  async #isInReach(nodeId: string): Promise<boolean> {
    return (await this.#contract.client.node.getNodeIDList()).includes(nodeId)
  }
}

/** Whether the node accepted the transaction and is outside the group now. */
function hasLeft(error: unknown): boolean {
  if (!isBcosError<RpcError>(error, 'SDK_RPC_ERROR')) return false
  const { method, rpcCode } = error.details
  return method === 'getTransactionReceipt' && rpcCode === NOT_A_MEMBER
}

function isNodeId(text: string): boolean {
  return /^[0-9a-f]{128}$/.test(text)
}

function withoutReceipt(code: number): ConsensusResult {
  return { receipt: undefined, code, message: resultCodeMessage(code) }
}

function refusal(code: number): SystemContractError {
  return new SystemContractError('the change of the node', {
    code,
    message: resultCodeMessage(code),
  })
}
