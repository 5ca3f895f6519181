import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract } from './system-contract.ts'

/** Settings of a group (protocol/permissions §1). */
export type SystemConfigKey =
  | 'tx_count_limit'
  | 'tx_gas_limit'
  | 'rpbft_epoch_sealer_num'
  | 'rpbft_epoch_block_num'
  | 'consensus_timeout'
  | 'enable_charge_mgr'

/** Settings of a group: `SystemConfig` (protocol/system-contracts §1). Read values with `client.getSystemConfigByKey`. */
export class SystemConfig {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.systemConfig)
  }

  /** Changes a setting of the group. Codes: -50000 no permission, -51300 unknown setting or invalid value. */
  setValueByKey(key: SystemConfigKey | (string & {}), value: string): Promise<NativeResult> {
    return this.#contract.write({ signature: 'setValueByKey(string,string)', values: [key, value] })
  }

  /** The stored value of a setting; empty when it was never set. */
  getValueByKey(key: SystemConfigKey | (string & {})): Promise<string> {
    return this.#contract.client.getSystemConfigByKey(key)
  }
}
