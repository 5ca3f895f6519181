import type { Address } from '@bcos-ts/protocol'
import { address0x } from '../client/hex.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract } from './system-contract.ts'

/** Result of a change to an account's gas. */
export interface GasChargeResult extends NativeResult {
  /** Remaining gas of the account. */
  readonly remainGas: bigint
}

/** Account gas: `GasChargeManage` (protocol/system-contracts §10). Codes: -52009 a contract, -52011 frozen, -53000 to -53007. */
export class GasCharge {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.gasChargeManage)
  }

  charge(account: Address, gas: bigint | number): Promise<GasChargeResult> {
    return this.#change('charge(address,uint256)', account, gas)
  }

  deduct(account: Address, gas: bigint | number): Promise<GasChargeResult> {
    return this.#change('deduct(address,uint256)', account, gas)
  }

  /** The remaining gas of an account; `undefined` for unknown accounts, contracts and frozen accounts. */
  async queryRemainGas(account: Address): Promise<bigint | undefined> {
    const [code, gas] = await this.#contract.read({
      signature: 'queryRemainGas(address)',
      values: [address0x(account)],
      outputs: ['int256', 'uint256'],
    })
    return code === 0n && typeof gas === 'bigint' ? gas : undefined
  }

  /** Lets an account charge gas. Takes effect with the next block. */
  grantCharger(account: Address): Promise<NativeResult> {
    const values = [address0x(account)]
    return this.#contract.write({ signature: 'grantCharger(address)', values })
  }

  revokeCharger(account: Address): Promise<NativeResult> {
    const values = [address0x(account)]
    return this.#contract.write({ signature: 'revokeCharger(address)', values })
  }

  /** The accounts that may charge gas, as `0x` text. */
  async listChargers(): Promise<readonly string[]> {
    const [chargers] = await this.#contract.read({
      signature: 'listChargers()',
      values: [],
      outputs: ['address[]'],
    })
    return Array.isArray(chargers) ? chargers.map(String) : []
  }

  async #change(
    signature: string,
    account: Address,
    gas: bigint | number,
  ): Promise<GasChargeResult> {
    const { values, ...result } = await this.#contract.writeAndDecode({
      signature,
      values: [address0x(account), gas],
      outputs: ['int256', 'uint256'],
    })
    const remainGas = values[1]
    return { ...result, remainGas: typeof remainGas === 'bigint' ? remainGas : 0n }
  }
}
