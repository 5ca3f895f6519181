import { bareHex, bytesArgument, concatBytes, fromHex, isBcosError } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import {
  type AbiItem,
  type DecodedAbiValue,
  type DecodedEvent,
  decodeResult,
  signatureOf,
} from '@bcos-ts/protocol/abi'
import {
  type Address,
  type CryptoSuite,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import {
  type Abi,
  type AbiArgument,
  type AnyAbi,
  type ConstructorArguments,
  type ContractError,
  decodeContractError,
  encodeArguments,
  type EventArguments,
  type EventFilter,
  type EventName,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  type FunctionResults,
  decodeEventAs,
  eventItemOf,
  fitsAnyContract,
  itemsOf,
  nameStructs,
  withNames,
} from '@bcos-ts/protocol/internal/abi'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { InvalidArtifactError, NoAccountError } from '../errors.ts'
import type { ReceiptLog, TransactionReceipt } from '../receipt.ts'
import type { EventLog, WatchedLogs } from '../subscriptions/log-filter.ts'
import { positionOf } from '../subscriptions/position.ts'
import type { Subscription, WatchOptions } from '../subscriptions/subscription.ts'
import { type Artifact, artifactCode } from './artifact.ts'
import { type DecodedInput, decodeInput } from './decode-input.ts'
import { prepareCall } from './encode-input.ts'
import { topicsOf } from './event-filter.ts'
import { eventNamed } from './find-item.ts'
import { assertBlockNumber, readAtBlock } from './read-at-block.ts'
import { type DeployOptions, publishedData } from './registration.ts'
import { assertTimeUnitsFit, timeMarkOf } from './time-units.ts'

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
  /** Only if another contract than this one has emitted the event: the address of that contract. */
  readonly emitter?: string
}

/** An event with its position in the chain. */
export interface WatchedEvent<
  TAbi extends AnyAbi = Abi,
  TName extends string = string,
> extends ContractEvent<TAbi, TName> {
  readonly log: EventLog
}

/** An event from which a subscription can resume. */
export interface ResumableEvent<
  TAbi extends AnyAbi = Abi,
  TName extends string = string,
> extends WatchedEvent<TAbi, TName> {
  /** Store it with the event, and pass it as `after` to resume. Positions of a group sort as text. */
  readonly position: string
}

/** Result of a transaction to a contract. */
export interface ContractResult<TAbi extends AnyAbi = Abi, TName extends string = string> {
  readonly receipt: TransactionReceipt
  /** Return values of the function. */
  readonly values: FunctionResults<TAbi, TName>
  /**
   * Events of this ABI. Those of other contracts have `emitter`, and are left out if this ABI could swap their values. Decode
   * them from `receipt.logs` with `decodeEvents` of their own contract.
   */
  readonly events: readonly ContractEvent<TAbi, EventName<TAbi>>[]
}

/** Narrows a subscription to a range of blocks and to indexed values. */
export interface ContractEventsOptions
  extends WatchOptions, Pick<WatchedLogs, 'from' | 'to' | 'after'> {
  /** Filters for indexed values, in order: a topic of 32 bytes as `0x` text, several, or `null` for any. */
  readonly topics?: readonly (string | readonly string[] | null)[]
}

/** Narrows events by the names of their indexed values. */
export interface EventArgumentsOption<TAbi extends AnyAbi, TName extends string> {
  readonly args?: EventFilter<TAbi, TName>
}

/** Narrows a search for past events. */
export interface PastEventsOptions<TAbi extends AnyAbi, TName extends string>
  extends EventArgumentsOption<TAbi, TName>, Pick<ContractEventsOptions, 'topics' | 'after'> {
  /** First block. @default 0 */
  readonly from?: number
  /** Last block. @default the latest */
  readonly to?: number
}

/** The same as {@link ContractInit}. Without an account, calls come from the zero address, and nothing can be sent. */
export interface ReadingContractInit<TAbi extends AnyAbi = Abi> extends Omit<
  ContractInit<TAbi>,
  'account'
> {
  readonly account?: SigningAccount | undefined
}

/** A deployed contract. With an ABI declared `as const`, the compiler checks names, arguments and results. */
export class Contract<const TAbi extends AnyAbi = Abi> {
  /** 40 digits without `0x`. Answers contain the form of {@link address0x}. */
  readonly address: Address
  readonly #init: ReadingContractInit<TAbi>
  /** Without an account both are tried, because the methods that decode cannot wait for the node. */
  readonly #suites: readonly CryptoSuite[]
  /** Only `at` sets it, on a contract that it does not hand out. */
  #block: number | undefined

  constructor(address: Address, init: ReadingContractInit<TAbi>)
  constructor(address: Address, init: ContractInit<TAbi>)
  constructor(address: Address, init: ReadingContractInit<TAbi>) {
    this.address = bareHex(address)
    this.#init = init
    this.#suites = init.account === undefined ? [standardSuite, guomiSuite] : [init.account.suite]
  }

  /** The address as in every answer: `0x` and 40 lower-case digits. */
  get address0x(): `0x${string}` {
    return `0x${this.address}`
  }

  /**
   * Deploys an artifact of `bcos-ts compile`, Hardhat or Foundry, with the arguments of the constructor. Throws
   * `SDK_INVALID_ARTIFACT`, `SDK_TIME_UNIT` and the errors of `Client.send`.
   */
  static deploy<const TAbi extends AnyAbi>(
    init: Omit<ContractInit, 'abi'>,
    artifact: Artifact<TAbi>,
    args?: ConstructorArguments<TAbi>,
    options?: DeployOptions,
  ): Promise<Contract<TAbi>>
  /**
   * Deploys byte code, as bytes or hex text, with the arguments of the constructor. Throws `SDK_TIME_UNIT` and the errors
   * of `Client.send`.
   */
  static deploy<const TAbi extends AnyAbi>(
    init: ContractInit<TAbi>,
    code: Uint8Array | string,
    args?: ConstructorArguments<TAbi>,
    options?: DeployOptions,
  ): Promise<Contract<TAbi>>
  static async deploy(
    init: Omit<ContractInit, 'abi'> & { readonly abi?: AnyAbi },
    given: Artifact<AnyAbi> | Uint8Array | string,
    args?: unknown,
    { publish, countsMilliseconds }: DeployOptions = {},
  ): Promise<Contract<AnyAbi>> {
    const { client, account } = init
    if (account === undefined) throw new NoAccountError('deploy')
    const isArtifact = typeof given === 'object' && given !== null && 'abi' in given
    const abi = init.abi ?? (isArtifact ? given.abi : [])
    const found = isArtifact ? deployableCode(given, account.suite) : given
    const code = typeof found === 'string' ? fromHex(found) : bytesArgument(found, 'code')
    const constructor = itemsOf(abi).find(({ type }) => type === 'constructor')
    const data = concatBytes(
      code,
      encodeArguments(constructor ?? { type: 'constructor' }, listOf(args)),
    )
    const timed = isArtifact ? { ...given, name: given.contractName, code } : { code }
    const contract = { ...timed, ...(countsMilliseconds === true && { countsMilliseconds }) }
    await assertTimeUnitsFit(client, contract)
    const extraData = publish ? publishedData(publish, abi) : timeMarkOf(contract)
    const receipt = await client.send(account, { data, extraData }, abi)
    return new Contract(receipt.contractAddress, { client, account, abi })
  }

  /** The same contract for another account. */
  as(account: SigningAccount): Contract<TAbi> {
    return new Contract(this.address, { ...this.#init, account })
  }

  /** Reads the state after an earlier block. Its methods throw `SDK_NO_HISTORY` if the node lacks that state. */
  at({ block }: { readonly block: number }): Pick<Contract<TAbi>, 'read' | 'call'> {
    assertBlockNumber(block)
    const past = new Contract(this.address, this.#init)
    past.#block = block
    return { read: past.read.bind(past), call: past.call.bind(past) }
  }

  /** The input of a call, with the selector of the chain's suite. */
  async encode<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<Uint8Array> {
    const { client, abi } = this.#init
    return prepareCall(abi, name, listOf(args)).dataFor(await client.suite())
  }

  /** Signs the transaction of {@link send}, and sends nothing. Store its `raw`, and pass that to `client.resend`. */
  async sign<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<Transaction> {
    const account = this.#accountFor(name)
    const { data } = this.#encode(name, listOf(args), account.suite)
    return this.#init.client.sign(account, { to: this.address, data })
  }

  /**
   * Sends a transaction and waits for its receipt. Throws the errors of `Client.send`, with the decoded error of the
   * contract.
   */
  async send<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<ContractResult<TAbi, TName>> {
    const { client, abi } = this.#init
    const account = this.#accountFor(name)
    const { item, data } = this.#encode(name, listOf(args), account.suite)
    const receipt = await client.send(account, { to: this.address, data }, abi)
    return {
      receipt,
      values: resultsOf<FunctionResults<TAbi, TName>>(this.#results(item, receipt.output)),
      events: receipt.logs.flatMap(
        (log) => this.#decode<EventName<TAbi>>(log, fitsAnyContract) ?? [],
      ),
    }
  }

  /** The same as {@link send}, but returns the receipt of a failure too. */
  transact<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<TransactionReceipt> {
    const account = this.#accountFor(name)
    const { data } = this.#encode(name, listOf(args), account.suite)
    return this.#init.client.transact(account, { to: this.address, data })
  }

  /**
   * Calls a function without a transaction. Returns its results as a list. Throws `SDK_CALL_FAILED`. 2.x has no proofs of
   * the state, so the results are not verified.
   */
  async call<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<FunctionResults<TAbi, TName>> {
    return resultsOf<FunctionResults<TAbi, TName>>(await this.#call(name, listOf(args)))
  }

  /** The same as {@link call}, but a single result is not in a list, and the types of structs have their names. */
  async read<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<FunctionResult<TAbi, TName>> {
    const values = await this.#call(name, listOf(args))
    return resultsOf<FunctionResult<TAbi, TName>>(values.length > 1 ? values : values[0])
  }

  /** Decodes the input of a transaction to this contract; `undefined` for an unknown function. */
  decodeInput(input: Uint8Array): DecodedInput | undefined {
    return this.#withSuite((suite) => decodeInput(this.#init.abi, input, suite))
  }

  /** Decodes the error in the output of a receipt; `undefined` when there is none. */
  decodeError(output: Uint8Array): ContractError | undefined {
    return this.#withSuite((suite) => decodeContractError(this.#init.abi, output, suite))
  }

  /** Decodes the events of the ABI in a list of logs. Those of other contracts have `emitter`, and are only right if they have this ABI too. */
  decodeEvents(logs: readonly ReceiptLog[]): ContractEvent<TAbi, EventName<TAbi>>[] {
    return logs.flatMap((log) => this.#decode<EventName<TAbi>>(log) ?? [])
  }

  /** The same, narrowed by the names of indexed values: `{ args: { to: account.address } }`. */
  events<TName extends EventName<TAbi>>(
    name: TName,
    listener: (event: ResumableEvent<TAbi, TName>) => void | Promise<void>,
    options: ContractEventsOptions & EventArgumentsOption<TAbi, TName>,
  ): Subscription
  /** Reports every event of one type of this contract once, in order. Waits for the promise of a listener. */
  events<TName extends EventName<TAbi>>(
    name: TName,
    listener: (event: ResumableEvent<TAbi, TName>) => void | Promise<void>,
    options?: ContractEventsOptions,
  ): Subscription
  events<TName extends EventName<TAbi>>(
    name: TName,
    listener: (event: ResumableEvent<TAbi, TName>) => void | Promise<void>,
    options: ContractEventsOptions & EventArgumentsOption<TAbi, TName> = {},
  ): Subscription {
    const { abi, client } = this.#init
    const { from, to, after, onError } = options
    return client.watchEvents(
      {
        addresses: [this.address],
        topics: topicsOf(eventNamed(abi, name), options, this.#suites),
        ...(from !== undefined && { from }),
        ...(to !== undefined && { to }),
        after,
      },
      async (logs) => {
        for (const log of logs) {
          const event = this.#decode<TName>(log)
          if (event !== undefined) await listener({ ...event, log, position: positionOf(log) })
        }
      },
      { isOneByOne: true, ...(onError !== undefined && { onError }) },
    )
  }

  /** The events of one type in existing blocks, in order. Over HTTP it reads the receipts of each block in the range. */
  async pastEvents<TName extends EventName<TAbi>>(
    name: TName,
    options: PastEventsOptions<TAbi, TName> = {},
  ): Promise<ResumableEvent<TAbi, TName>[]> {
    const { client } = this.#init
    const { from = 0 } = options
    const to = Math.min(options.to ?? Infinity, await client.getBlockNumber())
    const found: ResumableEvent<TAbi, TName>[] = []
    if (from > to && options.after === undefined) return found
    let failure: Error | undefined
    const onError = (error: Error): void => {
      failure ??= error
      search.stop()
    }
    const search = this.events(name, (one) => void found.push(one), {
      ...options,
      from,
      to,
      onError,
    })
    await search.ended
    if (failure !== undefined) throw failure
    // A closed client ends the search early, and refuses this request.
    await client.getBlockNumber()
    return found
  }

  #accountFor(name: string): SigningAccount {
    const { account } = this.#init
    if (account === undefined) throw new NoAccountError(name)
    return account
  }

  async #call(name: string, args: readonly AbiArgument[]): Promise<readonly DecodedAbiValue[]> {
    const { client, account, abi } = this.#init
    const { item, dataFor } = prepareCall(abi, name, args)
    const data = dataFor(account?.suite ?? (await client.suite()))
    const [from, to, block] = [account?.address ?? ZERO_ADDRESS, this.address, this.#block]
    const output = await (block === undefined
      ? client.read(from, to, data, abi)
      : readAtBlock(client, { from, to, data, block }, abi))
    return this.#results(item, output)
  }

  #encode(name: string, args: readonly AbiArgument[], suite: CryptoSuite) {
    const { item, dataFor } = prepareCall(this.#init.abi, name, args)
    return { item, data: dataFor(suite) }
  }

  #results(item: AbiItem, output: Uint8Array): readonly DecodedAbiValue[] {
    try {
      return withNames(item.outputs ?? [], decodeResult(item, output))
    } catch (error) {
      if (!isBcosError(error, 'PROTOCOL_INVALID_ABI')) throw error
      const doubt = `is the contract of this ABI at 0x${this.address}?`
      error.message = `the result of ${signatureOf(item)}: ${error.message}; ${doubt}`
      throw error
    }
  }

  #withSuite<T>(decode: (suite: CryptoSuite) => T | undefined): T | undefined {
    return this.#suites.reduce<T | undefined>((found, suite) => found ?? decode(suite), undefined)
  }

  /** `accepts` chooses the declarations that may read the log of another contract. */
  #decode<TName extends string>(
    log: ReceiptLog,
    accepts: (item: AbiItem) => boolean = () => true,
  ): ContractEvent<TAbi, TName> | undefined {
    const item = this.#withSuite((suite) => eventItemOf(itemsOf(this.#init.abi), log, suite))
    // Programs in JavaScript may pass logs without an address.
    const isOwn = bareHex(log.address ?? this.address) === this.address
    const event = item && (isOwn || accepts(item)) ? eventIfFitting(item, log) : undefined
    if (event === undefined) return undefined
    const args = Object.fromEntries(
      event.values.map(({ name, value }, index) => [name || String(index), value]),
    )
    const emitter = !isOwn && { emitter: log.address }
    return eventOf<ContractEvent<TAbi, TName>>({ name: event.name, args, ...emitter })
  }
}

/** Any contract of a transaction can emit an event with a known topic and other data. */
function eventIfFitting(item: AbiItem, log: ReceiptLog): DecodedEvent | undefined {
  try {
    const event = decodeEventAs(item, log)
    item.inputs?.forEach((input, at) => nameStructs(input, event.values[at]?.value))
    return event
  } catch (error) {
    if (isBcosError(error, 'PROTOCOL_INVALID_ABI')) return undefined
    throw error
  }
}

function deployableCode(artifact: Artifact<AnyAbi>, { name }: CryptoSuite): Uint8Array {
  const code = artifactCode(artifact, { suite: name })
  if (code.length > 0) return code
  const reason = 'it has functions without a body and cannot be deployed'
  throw new InvalidArtifactError(artifact.contractName ?? 'the artifact', reason)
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
