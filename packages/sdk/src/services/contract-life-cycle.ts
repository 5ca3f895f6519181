import type { Address } from '@bcos-ts/protocol'
import { address0x } from '../client/hex.ts'
import {
  NativeAddress,
  NativeContract,
  type NativeResult,
  type NativeUser,
} from './native-contract.ts'

/** Whether a contract can be called. `notContract`: the address exists, but has no code. */
export type ContractState = 'available' | 'frozen' | 'nonexistent' | 'notContract'

/** The state of a contract, and the node's sentence from which it was read. */
export interface ContractStatus {
  readonly state: ContractState
  /** Text of the node. */
  readonly text: string
}

/** Identifies the state by words of that text (protocol/system-contracts §8). */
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
  readonly #contract: NativeContract

  constructor(user: NativeUser) {
    this.#contract = new NativeContract(user, NativeAddress.contractLifeCycle)
  }

  freeze(contract: Address): Promise<NativeResult> {
    return this.#contract.write({ signature: 'freeze(address)', values: [address0x(contract)] })
  }

  unfreeze(contract: Address): Promise<NativeResult> {
    return this.#contract.write({ signature: 'unfreeze(address)', values: [address0x(contract)] })
  }

  grantManager(contract: Address, account: Address): Promise<NativeResult> {
    const values = [address0x(contract), address0x(account)]
    return this.#contract.write({ signature: 'grantManager(address,address)', values })
  }

  revokeManager(contract: Address, account: Address): Promise<NativeResult> {
    const values = [address0x(contract), address0x(account)]
    return this.#contract.write({ signature: 'revokeManager(address,address)', values })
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

  /** `0x` text; empty when there is no contract. */
  async listManager(contract: Address): Promise<readonly string[]> {
    const [, managers] = await this.#contract.read({
      signature: 'listManager(address)',
      values: [address0x(contract)],
      outputs: ['int256', 'address[]'],
    })
    return Array.isArray(managers) ? managers.map(String) : []
  }
}
