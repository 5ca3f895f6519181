/** An Ethereum chain as contracts see it: the EVM of another project, with the rules of the main network. */
import { concatBytes, fromUtf8 } from '@bcos-ts/common/internal'
import { standardSuite } from '@bcos-ts/crypto'
import {
  type AbiItem,
  type AbiValue,
  decodeResult,
  encodeAbi,
  encodeCall,
} from '@bcos-ts/protocol/abi'
import { Common, Hardfork, Mainnet } from '@ethereumjs/common'
import { createEVM, type EVM } from '@ethereumjs/evm'
import { createAddressFromString } from '@ethereumjs/util'

const CALLER = createAddressFromString(`0x${'ca'.repeat(20)}`)
/** What the limit of a transaction leaves after its data. */
const GAS = 16_000_000n

interface Compiled {
  readonly abi: readonly AbiItem[]
  readonly code: Uint8Array
}

export interface OtherContract {
  /** `0x` text. */
  readonly address: string
  /** The reason of a failure, or `undefined` for a success. */
  readonly send: (name: string, ...args: readonly AbiValue[]) => Promise<string | undefined>
  readonly call: (name: string, ...args: readonly AbiValue[]) => Promise<readonly unknown[]>
}

export class OtherChain {
  readonly #evm: Promise<EVM> = createEVM({
    common: new Common({ chain: Mainnet, hardfork: Hardfork.Prague }),
  })

  async deploy({ abi, code }: Compiled, args: readonly AbiValue[] = []): Promise<OtherContract> {
    const evm = await this.#evm
    const sender = { caller: CALLER, origin: CALLER, gasLimit: GAS }
    const inputs = abi.find(({ type }) => type === 'constructor')?.inputs ?? []
    const created = await evm.runCall({
      ...sender,
      data: concatBytes(code, encodeAbi(inputs, args)),
    })
    const to = created.createdAddress
    if (to === undefined || created.execResult.exceptionError !== undefined) {
      throw new Error(`not deployed: ${created.execResult.exceptionError?.error}`)
    }
    const run = async (name: string, values: readonly AbiValue[]) => {
      const item = abi.find((one) => one.name === name)
      if (item === undefined) throw new Error(`no function ${name}`)
      const data = encodeCall(item, values, standardSuite)
      return { item, result: (await evm.runCall({ ...sender, to, data })).execResult }
    }
    return {
      address: to.toString(),
      send: async (name, ...values) => {
        const { exceptionError, returnValue } = (await run(name, values)).result
        return exceptionError === undefined ? undefined : reasonOf(returnValue)
      },
      call: async (name, ...values) => {
        const { item, result } = await run(name, values)
        return decodeResult(item, result.returnValue)
      },
    }
  }
}

/** The text of `Error(string)`. */
function reasonOf(output: Uint8Array): string {
  const length = output[67] ?? 0
  return fromUtf8(output.subarray(68, 68 + length))
}
