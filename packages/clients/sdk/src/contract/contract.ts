import { bareHex, isBcosError } from '@bcos-ts/common/internal'
import { guomiSuite, standardSuite } from '@bcos-ts/crypto'
import type { AbiItem } from '@bcos-ts/protocol/abi'
import {
  type Address,
  type CryptoSuite,
  type Transaction,
  ZERO_ADDRESS,
} from '@bcos-ts/protocol/internal'
import {
  type Abi,
  type ArgumentsAnd,
  asAnyAbi,
  type ConstructorArguments,
  type ContractError,
  decodeContractError,
  type FunctionArguments,
  type FunctionName,
  type FunctionResult,
  type FunctionResults,
  type GivenArguments,
  type LooseAbi,
  type ViewsOf,
} from '@bcos-ts/protocol/internal/abi'
import type { SigningAccount } from '../account.ts'
import type { Client } from '../client/client.ts'
import { type CallFailedError, NoAccountError, type TransactionFailedError } from '../errors.ts'
import type { ReceiptLog, TransactionReceipt } from '../receipt.ts'
import type { Subscription } from '../subscriptions/subscription.ts'
import type { Artifact } from './artifact.ts'
import { assertChecksum } from './checksum.ts'
import { type DecodedInput, decodeInput } from './decode-input.ts'
import { type Deployment, prepareDeployment } from './deployment.ts'
import { prepareCall } from './encode-input.ts'
import { EventDecoder } from './event-decoder.ts'
import { type EventSource, searchContract, watchContract } from './event-stream.ts'
import type {
  ContractEvent,
  ContractEventsOptions,
  EventArgumentsOption,
  EventChoice,
  PastEventsOptions,
  ResumableEvent,
} from './event-types.ts'
import { functionCalledBy } from './find-item.ts'
import { areDated, formsAt, type NativeDefinition, nativePlaceOf } from './native.ts'
import { blockNumberOf, readAtBlock } from './read-at-block.ts'
import type { DeployOptions } from './registration.ts'
import { type ContractResult, type Results, resultsOf, withResults } from './results.ts'
import type { UndecodedLogError } from './undecoded-log.ts'
import { isUpgradeable } from './upgradeable.ts'

/** What a contract needs besides its address. `account` signs its transactions and is the caller of its calls. */
export interface ContractInit<TAbi extends LooseAbi = Abi> {
  readonly client: Client
  readonly account: SigningAccount
  readonly abi: TAbi
}

/** The same as {@link ContractInit}. Without an account, calls come from the zero address, and nothing can be sent. */
export interface ReadingContractInit<TAbi extends LooseAbi = Abi> extends Omit<
  ContractInit<TAbi>,
  'account'
> {
  readonly account?: SigningAccount | undefined
}

type DeployArguments<TAbi extends LooseAbi> = ArgumentsAnd<
  ConstructorArguments<TAbi>,
  DeployOptions
>

/** A deployed contract. With an ABI declared `as const`, the compiler checks names, arguments and results. */
export class Contract<const TAbi extends LooseAbi = Abi> {
  /** The contract's address: 40 digits without `0x`. Answers contain the form of {@link address0x}. */
  readonly address: Address
  readonly #init: ReadingContractInit<TAbi>
  /**
   * The suites with which input and logs are decoded. Without an account both are tried, because the methods that decode cannot wait for
   * the node.
   */
  readonly #suites: readonly CryptoSuite[]
  #decoder: EventDecoder | undefined
  #isUpgradeable: boolean | undefined
  /** The block after which calls read the state. Only `at` sets it, on a contract that it does not hand out. */
  #block: number | undefined

  /** Throws `PROTOCOL_INVALID_ABI` for an address in mixed case with a wrong checksum. */
  constructor(address: Address, init: ReadingContractInit<TAbi>)
  constructor(address: Address, init: ContractInit<TAbi>)
  constructor(address: Address, init: ReadingContractInit<TAbi>) {
    assertChecksum(address)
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
  static deploy<const TAbi extends LooseAbi>(
    init: Omit<ContractInit, 'abi'>,
    artifact: Artifact<TAbi>,
    ...rest: DeployArguments<TAbi>
  ): Promise<Contract<TAbi>>
  /**
   * Deploys byte code, as bytes or hex text, with the arguments of the constructor. Throws `SDK_TIME_UNIT` and the errors
   * of `Client.send`.
   */
  static deploy<const TAbi extends LooseAbi>(
    init: ContractInit<TAbi>,
    code: Uint8Array | string,
    ...rest: DeployArguments<TAbi>
  ): Promise<Contract<TAbi>>
  static async deploy(...deployment: Deployment): Promise<Contract<LooseAbi>> {
    const [{ client, account }] = deployment
    const { abi, transaction } = await prepareDeployment(...deployment)
    const receipt = await client.send(account, transaction, abi)
    return new Contract(receipt.contractAddress, { client, account, abi })
  }

  /** Signs the transaction of {@link deploy} for an artifact, after the same checks, and sends nothing. */
  static signDeployment<const TAbi extends LooseAbi>(
    init: Omit<ContractInit, 'abi'>,
    artifact: Artifact<TAbi>,
    ...rest: DeployArguments<TAbi>
  ): Promise<Transaction>
  /** Signs the transaction of {@link deploy} for byte code, after the same checks, and sends nothing. */
  static signDeployment<const TAbi extends LooseAbi>(
    init: ContractInit<TAbi>,
    code: Uint8Array | string,
    ...rest: DeployArguments<TAbi>
  ): Promise<Transaction>
  static async signDeployment(...deployment: Deployment): Promise<Transaction> {
    const [{ client, account }] = deployment
    return client.sign(account, (await prepareDeployment(...deployment)).transaction)
  }

  /** A native contract of `defineContract`, with the types of its definition. Pass all its versions: each block is read with its own. */
  static native<const TDefinition extends NativeDefinition>(
    contract: TDefinition | readonly TDefinition[],
    init: Omit<ReadingContractInit, 'abi'>,
  ): Contract<readonly TDefinition['abi'][number][]> {
    const { address, abi } = nativePlaceOf(contract)
    return new Contract(address, { ...init, abi })
  }

  /** The same contract for another account. */
  as(account: SigningAccount): Contract<TAbi> {
    return new Contract(this.address, { ...this.#init, account })
  }

  /** Reads the state after an earlier block. Its methods throw `SDK_NO_HISTORY` if the node lacks that state. */
  at({ block }: { readonly block: number | bigint }): Pick<Contract<TAbi>, 'read' | 'call'> {
    const past = new Contract(this.address, this.#init)
    past.#block = blockNumberOf(block)
    return { read: past.read.bind(past), call: past.call.bind(past) }
  }

  /** The input of a call, with the selector of the chain's suite. */
  async encode<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<Uint8Array> {
    const { client, abi } = this.#init
    return prepareCall(abi, name, args).dataFor(await client.suite())
  }

  /** Signs the transaction of {@link send}, and sends nothing. Store its `raw`, and pass that to `client.resend`. */
  async sign<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<Transaction> {
    const { account, transaction } = this.#prepare(name, args)
    return this.#init.client.sign(account, transaction)
  }

  /**
   * Sends a transaction and waits for its receipt. Throws the errors of `Client.send`, with the decoded error of the
   * contract. Once the transaction has succeeded, it throws nothing.
   */
  async send<
    TName extends FunctionName<TAbi>,
    const TArgs extends FunctionArguments<TAbi, TName> = FunctionArguments<TAbi, TName>,
  >(
    name: TName,
    ...args: GivenArguments<TAbi, TName, TArgs>
  ): Promise<ContractResult<TAbi, TName, TArgs>> {
    const { client, abi } = this.#init
    const { account, transaction, forms } = this.#prepare(name, args)
    const decode = this.#receiptDecoder(forms)
    return typed(decode(await client.send(account, transaction, asAnyAbi(abi))))
  }

  /** What {@link send} returns or throws, for the receipt of a transaction that was sent in another way. */
  async resultOf<TName extends FunctionName<TAbi>>(
    name: TName,
    receipt: TransactionReceipt,
  ): Promise<ContractResult<TAbi, TName>> {
    const { client, abi } = this.#init
    const forms = functionCalledBy(abi, name, receipt, {
      to: this.address,
      suite: await client.suite(),
    })
    return typed(this.#receiptDecoder(forms)(await client.requireSuccess(receipt, asAnyAbi(abi))))
  }

  /** The same as {@link send}, but returns the receipt of a failure too. */
  transact<TName extends FunctionName<TAbi>>(
    name: TName,
    ...args: FunctionArguments<TAbi, TName>
  ): Promise<TransactionReceipt> {
    const { account, transaction } = this.#prepare(name, args)
    return this.#init.client.transact(account, transaction)
  }

  /**
   * Calls any function without a transaction, and discards its writes. Returns its results as a list, in which structs are
   * lists too. Throws `SDK_CALL_FAILED`. 2.x has no proofs of the state, so the results are not verified.
   */
  async call<
    TName extends FunctionName<TAbi>,
    const TArgs extends FunctionArguments<TAbi, TName> = FunctionArguments<TAbi, TName>,
  >(
    name: TName,
    ...args: GivenArguments<TAbi, TName, TArgs>
  ): Promise<FunctionResults<TAbi, TName, TArgs>> {
    return typed((await this.#call(name, args)).values)
  }

  /**
   * The same as {@link call} for a function that does not write. A single result is not in a list. Structs, and several
   * results, are plain objects if all their values have names.
   */
  async read<
    TName extends FunctionName<ViewsOf<TAbi>>,
    const TArgs extends FunctionArguments<ViewsOf<TAbi>, TName> = FunctionArguments<
      ViewsOf<TAbi>,
      TName
    >,
  >(
    name: TName,
    ...args: GivenArguments<ViewsOf<TAbi>, TName, TArgs>
  ): Promise<FunctionResult<ViewsOf<TAbi>, TName, TArgs>> {
    return typed((await this.#call(name, args)).result)
  }

  /** Decodes the input of a transaction to this contract; `undefined` for an unknown function. */
  decodeInput(input: Uint8Array): DecodedInput<TAbi> | undefined {
    return this.#withSuite((suite) => decodeInput(this.#init.abi, input, suite))
  }

  /** Decodes the error in the output of a receipt; `undefined` when there is none. */
  decodeError(output: Uint8Array): ContractError<TAbi> | undefined {
    return this.#withSuite((suite) => decodeContractError(this.#init.abi, output, suite))
  }

  /** The error of the contract in anything that was caught; `undefined` if that is no revert with an error of this ABI. */
  errorOf(error: unknown): ContractError<TAbi> | undefined {
    if (isBcosError<TransactionFailedError>(error, 'SDK_TRANSACTION_FAILED'))
      return this.decodeError(error.receipt.output)
    const output = isBcosError<CallFailedError>(error, 'SDK_CALL_FAILED') && error.output
    return output ? this.decodeError(output) : undefined
  }

  /**
   * Decodes the events of the ABI in a list of logs. Those of other contracts have `emitter`, and are only right if they have
   * this ABI too. Throws `SDK_UNDECODED_LOG` for a log of this contract that does not fit its event. `onUndecoded` gets that
   * error instead, and also one for each log of this contract whose event the ABI lacks.
   */
  decodeEvents(
    logs: readonly ReceiptLog[],
    { onUndecoded }: { readonly onUndecoded?: (error: UndecodedLogError) => void } = {},
  ): ContractEvent<TAbi>[] {
    const { events, undecoded } = this.#source().decoder.readAll(logs, this.address, false)
    for (const error of undecoded) {
      if (onUndecoded !== undefined) onUndecoded(error)
      else if (error.details.reason !== 'unknown') throw error
    }
    return typed(events)
  }

  /**
   * Reports every event of this contract with one of these names once, in order. Waits for the promise of a listener. Without
   * `from` and `after`, it begins with the events of the latest block. A log that the ABI cannot decode ends it with
   * `SDK_UNDECODED_LOG`.
   */
  events<TName extends EventChoice<TAbi>>(
    names: TName | readonly TName[],
    listener: (event: ResumableEvent<TAbi, TName>) => void | Promise<void>,
    options: ContractEventsOptions & EventArgumentsOption<TAbi, TName> = {},
  ): Subscription {
    return watchContract(this.#source(), names, typed(listener), typed(options))
  }

  /** The events with these names in existing blocks, in order. Throws `SDK_UNDECODED_LOG`, and `SDK_EVENT_REFUSED` if the node lacks block `to`. */
  async pastEvents<TName extends EventChoice<TAbi>>(
    names: TName | readonly TName[],
    options: PastEventsOptions<TAbi, TName> = {},
  ): Promise<ResumableEvent<TAbi, TName>[]> {
    return typed(await searchContract(this.#source(), names, typed(options)))
  }

  #source(): EventSource {
    const { client, abi } = this.#init
    this.#decoder ??= new EventDecoder(abi, this.#suites)
    return {
      client,
      address: this.address,
      decoder: this.#decoder,
      suites: this.#suites,
      isUpgradeable: async () =>
        (this.#isUpgradeable ??= await isUpgradeable(client, this.address)),
    }
  }

  #prepare(name: string, args: unknown) {
    const { account, abi } = this.#init
    if (account === undefined) throw new NoAccountError(name)
    const { forms, dataFor } = prepareCall(abi, name, args)
    return { account, forms, transaction: { to: this.address, data: dataFor(account.suite) } }
  }

  /** Returns the function that decodes the receipt of a call. A malformed ABI throws here, before anything is sent. */
  #receiptDecoder(forms: readonly AbiItem[]): (receipt: TransactionReceipt) => ContractResult {
    const { decoder, address } = this.#source()
    return (receipt) => {
      const { logs, output, blockNumber } = receipt
      return withResults({ receipt, ...decoder.readAll(logs, address, true, blockNumber) }, () =>
        resultsOf(formsAt(forms, blockNumber), output, address),
      )
    }
  }

  async #call(name: string, args: unknown): Promise<Results> {
    const { client, account } = this.#init
    const abi = asAnyAbi(this.#init.abi)
    const { forms, dataFor } = prepareCall(abi, name, args)
    const data = dataFor(account?.suite ?? (await client.suite()))
    const [from, to, block] = [account?.address ?? ZERO_ADDRESS, this.address, this.#block]
    if (block !== undefined) {
      const output = await readAtBlock(client, { from, to, data, block }, abi)
      return resultsOf(formsAt(forms, block), output, to)
    }
    const formsNow = async () =>
      areDated(forms) ? formsAt(forms, await client.getBlockNumber()) : forms
    // The answer to a call does not name its block, so the call is repeated if another version of the native contract has taken effect
    // meanwhile.
    for (;;) {
      const before = await formsNow()
      const output = await client.read(from, to, data, abi)
      if (before[0] === (await formsNow())[0]) return resultsOf(before, output, to)
    }
  }

  #withSuite<T>(decode: (suite: CryptoSuite) => T | undefined): T | undefined {
    return this.#suites.reduce<T | undefined>((found, suite) => found ?? decode(suite), undefined)
  }
}

function typed<T>(value: unknown): T {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the codec gives what the ABI says
  return value as T
}
