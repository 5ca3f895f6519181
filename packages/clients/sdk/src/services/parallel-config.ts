import type { Address } from '@bcos-ts/protocol'
import { address0x } from '../client/hex.ts'
import { NativeAddress, type NativeResult, type NativeUser } from './native-contract.ts'
import { SystemContract } from './system-contract.ts'

/** Declares contract functions that can run in parallel: `ParallelConfig` (protocol/system-contracts §7). */
export class ParallelConfig {
  readonly #contract: SystemContract

  constructor(user: NativeUser) {
    this.#contract = new SystemContract(user, NativeAddress.parallelConfig)
  }

  /** Declares a function as parallel. Its first `criticalSize` arguments are the conflict keys. Effective from the next block on. */
  registerParallelFunction(
    contract: Address,
    signature: string,
    criticalSize: number,
  ): Promise<NativeResult> {
    return this.#contract.write({
      signature: 'registerParallelFunctionInternal(address,string,uint256)',
      values: [address0x(contract), signature, criticalSize],
    })
  }

  unregisterParallelFunction(contract: Address, signature: string): Promise<NativeResult> {
    return this.#contract.write({
      signature: 'unregisterParallelFunctionInternal(address,string)',
      values: [address0x(contract), signature],
    })
  }
}
