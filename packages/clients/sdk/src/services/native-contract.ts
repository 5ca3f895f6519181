import { bareHex, concatBytes, toHex } from '@bcos-ts/common/internal'
import {
  type AbiValue,
  decodeAbi,
  type DecodedAbiValue,
  encodeAbi,
  selectorOf,
} from '@bcos-ts/protocol/abi'
import { type Address, resultCodeMessage, TransactionStatus } from '@bcos-ts/protocol/internal'
import { delegateIn } from '@bcos-ts/protocol/internal/ethereum'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { codeOf } from '../client/failure.ts'
import { readJson } from '../json/read.ts'
import type { TransactionReceipt } from '../receipt.ts'

export { NativeAddress, type NativeContractName } from '@bcos-ts/protocol/abi'

/** Result of a transaction to a native contract. */
export interface NativeResult {
  readonly receipt: TransactionReceipt
  /** Number of changed rows, or 0. The classes of system contracts throw a refusal, and return -54000 or -54001 for a vote
   * that needs further votes. `NativeContract` returns every code: see `ResultCode` of `@bcos-ts/protocol`. */
  readonly code: number
  /** Message of the code; `success` for 0 and above. */
  readonly message: string
}

/** A function call with its signature, such as `insert(string,string)`. */
export interface NativeCall {
  readonly signature: string
  readonly values: readonly AbiValue[]
  /** Types of the return values. */
  readonly outputs?: readonly string[]
  /** Coins that a transaction pays, in a group with the extension `ethereum`. */
  readonly value?: bigint
}

/** A transaction of a block, and the logs of its receipt. */
export interface LoggedTransaction extends Pick<TransactionReceipt, 'logs'> {
  readonly to: string
  readonly input: Uint8Array
  readonly from?: string
  readonly extraData?: Uint8Array | undefined
  readonly result: NativeResult
}

/** Client and account for native contracts. */
export interface NativeUser {
  readonly client: Client
  readonly account: SigningAccount
}

/** Calls one native contract. A refusal is returned as a code. Other failures throw. */
export class NativeContract {
  readonly client: Client
  readonly account: SigningAccount
  readonly address: Address

  static {
    // These methods get the mark `isOfSdk` because they always end. A `HiddenWallet` lets a call wait for an earlier one only if that one
    // uses a marked method. An override or a wrapper lacks the mark.
    for (const name of ['write', 'writeAndDecode'] as const)
      Object.assign(this.prototype[name], { isOfSdk: true })
  }

  constructor({ client, account }: NativeUser, at: Address) {
    this.client = client
    this.account = account
    this.address = at
  }

  /** The same client and account for another contract. */
  at(address: string): NativeContract {
    return new NativeContract(this, bareHex(address).toLowerCase())
  }

  /** Deploys the code that `codeFor` gives for the name of the chain's suite. Throws the errors of `Client.send`. */
  async deploy(codeFor: (suite: string) => Uint8Array): Promise<NativeResult> {
    const receipt = await this.client.send(this.account, { data: codeFor(this.account.suite.name) })
    return { receipt, code: 0, message: resultCodeMessage(0) }
  }

  /** Sends a call as a transaction, and waits for its result. Throws the errors of `Client.send`. */
  async write(call: NativeCall): Promise<NativeResult> {
    const { receipt, code, message } = await this.writeAndDecode(call)
    return { receipt, code, message }
  }

  /** The same as {@link write}, with the return values. */
  async writeAndDecode(
    call: NativeCall,
  ): Promise<NativeResult & { readonly values: readonly DecodedAbiValue[] }> {
    const data = this.#encode(call)
    const payer = call.value === undefined ? this.account : paying(this.account, call.value)
    const receipt = await this.client.send(payer, { to: this.address, data })
    const code = codeOf(receipt.output) ?? 0
    const values =
      call.outputs === undefined || receipt.output.length === 0
        ? []
        : decodeAbi(call.outputs, receipt.output)
    return { receipt, code, message: resultCodeMessage(code), values }
  }

  /** The return values of a function. Throws the errors of `Client.read`. */
  async read(call: NativeCall): Promise<readonly DecodedAbiValue[]> {
    return decodeAbi(call.outputs ?? [], await this.readOutput(call))
  }

  /** The returned bytes of a function. */
  readOutput(call: NativeCall): Promise<Uint8Array> {
    return this.client.read(this.account.address, this.address, this.#encode(call))
  }

  /** Why a call cannot work: the contract is missing or frozen, or lacks the function. With `undefined`, the call can still revert. */
  async whyNotCallable(call: NativeCall): Promise<string | undefined> {
    const code = toHex(await this.client.getCode(this.address))
    if (code === '') return 'no contract has this address'
    const data = this.#encode(call)
    const { status, output } = await this.client.call(this.account.address, this.address, data)
    if (status === TransactionStatus.contractFrozen) return 'the contract is frozen'
    // The code of a proxy lacks the selector, so a result or a reason from the call also shows that the function exists.
    const selector = toHex(data.subarray(0, 4)).replace(/^(?:00)+/, '')
    const isKnown = status === 0 || output.length > 0 || code.includes(selector)
    return isKnown ? undefined : `the contract has no function ${call.signature}`
  }

  /** Whether a contract is deployed at this address. The delegation of an account does not count. */
  hasCode(): Promise<boolean> {
    return isContract(this.client, this.address)
  }

  /** The transactions of a block that have a log of this contract. */
  async transactionsIn(block: number): Promise<readonly LoggedTransaction[]> {
    const { client } = this
    const found: LoggedTransaction[] = []
    const { receipts } = await client.getBatchReceiptsByBlockNumberAndRange(block)
    for (const { transactionHash, logs, to } of receipts) {
      if (!logs.some((log) => bareHex(log.address) === this.address)) continue
      const receipt = await client.getTransactionReceipt(transactionHash)
      if (receipt !== undefined)
        found.push({
          to,
          input: receipt.input,
          from: receipt.from,
          extraData: (await client.getTransactionByHash(transactionHash))?.extraData,
          logs,
          result: { receipt, code: 0, message: resultCodeMessage(0) },
        })
    }
    return found
  }

  /** The parsed JSON text that a function returns. */
  async readJson(call: Omit<NativeCall, 'outputs'>): Promise<unknown> {
    const [text] = await this.read({ ...call, outputs: ['string'] })
    return readJson(call.signature, String(text))
  }

  #encode({ signature, values }: NativeCall): Uint8Array {
    const types = typesOf(signature)
    return concatBytes(selectorOf(signature, this.account.suite), encodeAbi(types, values))
  }
}

/** Whether an address has a contract. An account with a delegation of EIP-7702 has code too, but is no contract. */
export async function isContract(client: Client, address: Address): Promise<boolean> {
  const code = await client.getCode(address)
  return code.length > 0 && delegateIn(code) === undefined
}

function paying(account: SigningAccount, value: bigint): SigningAccount {
  const { address, publicKey, suite } = account
  return { address, publicKey, suite, sign: (fields) => account.sign({ ...fields, value }) }
}

function typesOf(signature: string): string[] {
  const inner = signature.slice(signature.indexOf('(') + 1, -1)
  return inner === '' ? [] : inner.split(',')
}
