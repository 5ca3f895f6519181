import { type Address, ResultCode } from '@bcos-ts/protocol/internal'
import { address0x } from '../client/hex.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract, SystemContractError } from './system-contract.ts'

/** Whether a contract can be called. `notContract`: the address exists, but has no code. */
export type ContractState = 'available' | 'frozen' | 'nonexistent' | 'notContract'

/** The state of a contract, and the node's sentence from which it was read. */
export interface ContractStatus {
  readonly state: ContractState
  /** Text of the node. */
  readonly text: string
}

/** The words in the node's sentence that identify each state of a contract (protocol/system-contracts §8). */
const WORDS: readonly (readonly [string, ContractState])[] = [
  ['frozen', 'frozen'],
  ['nonexistent', 'nonexistent'],
  ['not a contract', 'notContract'],
]

/**
 * Freezes contracts: `ContractLifeCycle` (protocol/system-contracts §8). Codes: -51900 already frozen, -51901 not frozen, -51902
 * already a manager, -51903 not a contract, -51904 no account, -51905 not a manager, -51906, -51907 the last manager.
 */
export class ContractLifeCycle {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.contractLifeCycle)
  }

  freeze(contract: Address): Promise<NativeResult> {
    return this.#manage('freeze(address)', contract)
  }

  unfreeze(contract: Address): Promise<NativeResult> {
    return this.#manage('unfreeze(address)', contract)
  }

  grantManager(contract: Address, account: Address): Promise<NativeResult> {
    return this.#manage('grantManager(address,address)', contract, account)
  }

  revokeManager(contract: Address, account: Address): Promise<NativeResult> {
    return this.#manage('revokeManager(address,address)', contract, account)
  }

  async getStatus(contract: Address): Promise<ContractStatus> {
    const [, sentence] = await this.#contract.read({
      signature: 'getStatus(address)',
      values: [address0x(contract)],
      outputs: ['int256', 'string'],
    })
    const text = String(sentence)
    return { state: WORDS.find(([word]) => text.includes(word))?.[1] ?? 'available', text }
  }

  /** The managers of a contract, as `0x` text; empty when there is no contract. */
  async listManager(contract: Address): Promise<readonly string[]> {
    const [, managers] = await this.#contract.read({
      signature: 'listManager(address)',
      values: [address0x(contract)],
      outputs: ['int256', 'address[]'],
    })
    return Array.isArray(managers) ? managers.map(String) : []
  }

  /** Sends a write that only a manager of the contract may make. The refusal of 2.x is only a code, so the client adds who manages the contract. */
  async #manage(signature: string, contract: Address, ...more: Address[]): Promise<NativeResult> {
    try {
      return await this.#contract.write({ signature, values: [contract, ...more].map(address0x) })
    } catch (error) {
      if (!(error instanceof SystemContractError)) throw error
      const { name, nativeCode: code, reason } = error.details
      const managers = code === ResultCode.notManager ? await this.listManager(contract) : []
      if (managers.length === 0) throw error
      const message = `${reason}; its managers are ${managers.join(', ')}`
      const { receipt, advice } = error
      throw new SystemContractError(name, { code, message, receipt, advice })
    }
  }
}
