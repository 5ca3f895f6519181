import { bareHex, concatBytes, fromHex, to0x, utf8 } from '@bcos-ts/common'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import {
  type AbiItem,
  decodeEvent,
  decodeResult,
  encodeAbi,
  encodeCall,
  signatureOf,
} from '@bcos-ts/protocol/abi'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import type { ReceiptLog, TransactionReceipt } from '../receipt.ts'
import type { EventLog, WatchedLogs } from '../subscriptions/log-filter.ts'
import type { Subscription, WatchOptions } from '../subscriptions/subscription.ts'
import {
  type Abi,
  type AbiArgument,
  type AnyAbi,
  type ConstructorArguments,
  type EventArguments,
  type EventName,
  type FunctionArguments,
  type FunctionName,
  type FunctionResults,
  itemsOf,
} from './abi-types.ts'
import { type ContractError, decodeContractError } from './contract-error.ts'
import { type DecodedInput, decodeInput } from './decode-input.ts'
import { eventNamed, functionNamed } from './find-item.ts'
import { toAbiValues } from './values.ts'

/** What a contract needs besides its address. `account` signs its transactions and is the caller of its calls. */
export interface ContractInit<TAbi extends AnyAbi = Abi> {
  readonly client: Client
  readonly account: SigningAccount
  readonly abi: TAbi
}

/** An event of a contract. */
export interface ContractEvent<TAbi extends AnyAbi = Abi, TName extends string = string> {
  readonly name: TName
  /**
   * By name. Values without a name are stored by position. For an indexed value of dynamic size only its hash is
   * available, as `0x` text.
   */
  readonly args: EventArguments<TAbi, TName>
}

/** An event with its position in the chain. */
export interface WatchedEvent<
  TAbi extends AnyAbi = Abi,
  TName extends string = string,
> extends ContractEvent<TAbi, TName> {
  readonly log: EventLog
}

/** Result of a transaction to a contract. */
export interface ContractResult<TAbi extends AnyAbi = Abi, TName extends string = string> {
  readonly receipt: TransactionReceipt
  /** Return values of the function. */
  readonly values: FunctionResults<TAbi, TName>
  /** Events of this ABI. */
  readonly events: readonly ContractEvent<TAbi, EventName<TAbi>>[]
}

/** Narrows a subscription to a range of blocks and to indexed values. */
export interface ContractEventsOptions extends WatchOptions, Pick<WatchedLogs, 'from' | 'to'> {
  /** Filters for indexed values, in order: a topic of 32 bytes as `0x` text, several, or `null` for any. */
  readonly topics?: readonly (string | readonly string[] | null)[]
}

/** A deployed contract. With an ABI declared `as const`, the compiler checks names, arguments and results. */
export class Contract<const TAbi extends AnyAbi = Abi> {
  /** 40 digits without `0x`. */
  readonly address: Address
  readonly #init: ContractInit<TAbi>

  constructor(address: Address, init: ContractInit<TAbi>) {
    this.address = bareHex(address)
    this.#init = init
  }

  /**
   * Deploys byte code, as bytes or hex text, with the arguments of the constructor. Throws the errors of `Client.send`.
   */
  static async deploy<const TAbi extends AnyAbi>(
    init: ContractInit<TAbi>,
    code: Uint8Array | string,
    args?: ConstructorArguments<TAbi>,
  ): Promise<Contract<TAbi>> {
    const constructor = itemsOf(init.abi).find(({ type }) => type === 'constructor')
    const inputs = constructor?.inputs ?? []
    const data = concatBytes(
      typeof code === 'string' ? fromHex(code) : code,
      encodeAbi(inputs, toAbiValues(inputs, listOf(args))),
    )
    const receipt = await init.client.send(init.account, { data }, init.abi)
    return new Contract(receipt.contractAddress, init)
  }

  /** The same contract for another account. */
  as(account: SigningAccount): Contract<TAbi> {
    return new Contract(this.address, { ...this.#init, account })
  }

  /**
   * Sends a transaction and waits for its receipt. Throws the errors of `Client.send`, with the decoded error of the
   * contract.
   */
  async send<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<ContractResult<TAbi, TName>> {
    const { client, account, abi } = this.#init
    const { item, data } = this.#encode(name, listOf(args))
    const receipt = await client.send(account, { to: this.address, data }, abi)
    return {
      receipt,
      values: resultsOf<FunctionResults<TAbi, TName>>(decodeResult(item, receipt.output)),
      events: this.decodeEvents(receipt.logs),
    }
  }

  /** The same as {@link send}, but returns the receipt of a failure too. */
  transact<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<TransactionReceipt> {
    const { client, account } = this.#init
    const { data } = this.#encode(name, listOf(args))
    return client.transact(account, { to: this.address, data })
  }

  /**
   * Calls a function without a transaction. Returns its results as a list. Throws `SDK_CALL_FAILED`. 2.x has no proofs of
   * the state, so the results are not verified.
   */
  async call<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<FunctionResults<TAbi, TName>> {
    const { client, account, abi } = this.#init
    const { item, data } = this.#encode(name, listOf(args))
    const output = await client.read(account.address, this.address, data, abi)
    return resultsOf<FunctionResults<TAbi, TName>>(decodeResult(item, output))
  }

  /** Decodes the input of a transaction to this contract; `undefined` for an unknown function. */
  decodeInput(input: Uint8Array): DecodedInput | undefined {
    return decodeInput(this.#init.abi, input, this.#init.account.suite)
  }

  /** Decodes the error in the output of a receipt; `undefined` when there is none. */
  decodeError(output: Uint8Array): ContractError | undefined {
    return decodeContractError(this.#init.abi, output, this.#init.account.suite)
  }

  /** Decodes the events of the ABI in a list of logs. */
  decodeEvents(logs: readonly ReceiptLog[]): ContractEvent<TAbi, EventName<TAbi>>[] {
    return logs.flatMap((log) => this.#decode<EventName<TAbi>>(log) ?? [])
  }

  /** Reports every event of one type of this contract once, in order. Waits for the promise of a listener. */
  events<TName extends EventName<TAbi>>(
    name: TName,
    listener: (event: WatchedEvent<TAbi, TName>) => void | Promise<void>,
    { topics = [], from, to, onError }: ContractEventsOptions = {},
  ): Subscription {
    const { abi, account, client } = this.#init
    const first = topicOf(eventNamed(abi, name), account.suite)
    return client.watchEvents(
      {
        addresses: [this.address],
        topics: [first, ...topics],
        ...(from !== undefined && { from }),
        ...(to !== undefined && { to }),
      },
      async (logs) => {
        for (const log of logs) {
          const event = this.#decode<TName>(log)
          if (event !== undefined) await listener({ ...event, log })
        }
      },
      { ...(onError !== undefined && { onError }) },
    )
  }

  #encode(name: string, args: readonly AbiArgument[]): { item: AbiItem; data: Uint8Array } {
    const { abi, account } = this.#init
    const item = functionNamed(abi, name, args.length)
    return { item, data: encodeCall(item, toAbiValues(item.inputs ?? [], args), account.suite) }
  }

  #decode<TName extends string>(log: ReceiptLog): ContractEvent<TAbi, TName> | undefined {
    const { abi, account } = this.#init
    const event = decodeEvent(itemsOf(abi), log, account.suite)
    if (event === undefined) return undefined
    const args = Object.fromEntries(
      event.values.map(({ name, value }, index) => [name || String(index), value]),
    )
    return eventOf<ContractEvent<TAbi, TName>>({ name: event.name, args })
  }
}

/** The first topic of an event. */
function topicOf(item: AbiItem, suite: CryptoSuite): string {
  return to0x(suite.hash(utf8(signatureOf(item))))
}

function listOf(args: unknown): readonly AbiArgument[] {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- arguments of any ABI are a list of arguments
  return (args ?? []) as readonly AbiArgument[]
}

function resultsOf<T>(values: unknown): T {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the codec gives what the ABI says
  return values as T
}

function eventOf<T>(event: unknown): T {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the codec gives what the ABI says
  return event as T
}
