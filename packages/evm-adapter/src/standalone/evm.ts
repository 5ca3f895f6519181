import { bytesArgument, concatBytes, EMPTY_BYTES } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol/internal'
import {
  type ArgumentsAnd,
  type ConstructorArguments,
  encodeArguments,
  type EventOf,
  type LooseAbi,
} from '@bcos-ts/protocol/internal/abi'
import type { StandaloneContract } from '@bcos-ts/protocol/internal/parts'
import { EvmCallFailedError } from '../errors.ts'
import type { OsakaCrypto } from '../ethereum-contract.ts'
import {
  assertNames,
  type Hardfork,
  refuse,
  toAddress,
  toBytes,
  toHardfork,
  toUnsigned,
} from './arguments.ts'
import { type AbiOf, constructorCode, type EvmArtifact, type GivenAbi } from './artifact.ts'
import {
  CALL_OPTIONS,
  type CallOptions,
  type EvmCall,
  type EvmEvent,
  type EvmResult,
} from './calls.ts'
import { EvmContract, toList } from './contract.ts'
import { defaultSuite } from './cryptography.ts'
import { type Accounts, BALANCE_BITS, type MemoryAccounts, NONCE_BITS } from './memory-accounts.ts'
import { abiOfVersions, assertContracts, versionsByAddress } from './native-contracts.ts'
import { assembleParts, CHAIN_ID } from './parts.ts'
import {
  BLOCK_NUMBER_BITS,
  DEFAULT_SENDER,
  GAS_BITS,
  type Request,
  Runner,
  TIMESTAMP_BITS,
} from './runner.ts'
import { type Block, decodeState, encodeState } from './saved-state.ts'
import { FetchedState, isPromise, type Rounds, type StateSource } from './state-source.ts'

/** The settings of an EVM. Replicas of one state need the same settings. */
export interface EvmOptions<TNative extends StandaloneContract = StandaloneContract> {
  /** @default 'osaka' */
  readonly hardfork?: Hardfork | undefined
  /** The gas limit of a call that names none. @default 300_000_000 */
  readonly gas?: bigint | number | undefined
  /** `block.chainid` under the rules of Osaka. Under those of 2.x it is always 0. @default 1337 */
  readonly chainId?: bigint | number | undefined
  /** A suite of `@bcos-ts/crypto`, such as `guomiSuite` for code of a national chain. @default the standard suite */
  readonly suite?: CryptoSuite | undefined
  /** The curves of the precompiled contracts for KZG, BLS12-381 and P-256. @default loaded by Node.js at their first use */
  readonly curves?: OsakaCrypto | undefined
  /** Contracts in TypeScript, each as `forEvm(contract)` of `@bcos-ts/precompiled`. Among versions, the block number chooses. @default none */
  readonly contracts?: readonly TNative[] | undefined
  /** Supplies the accounts and slots that this EVM has not written. @default an empty state */
  readonly state?: StateSource | undefined
}

/** The options of a call, and the addresses of the libraries that the code needs. */
export interface DeployOptions extends CallOptions {
  /** The addresses of libraries by full name, such as `contracts/Fee.sol:Fee`, or by a name that only one library of the code has. */
  readonly libraries?: Readonly<Record<string, string>> | undefined
  /** The name in traces and errors. @default `contractName` of the artifact */
  readonly name?: string | undefined
}

/** A state to which `restore` returns. Its memory is freed when nothing refers to it. */
export interface EvmSnapshot {
  readonly [Symbol.toStringTag]: 'EvmSnapshot'
}

/** The ABI of those native contracts whose name matches `TName`. */
type AbiOfNative<TNative extends StandaloneContract, TName> = TNative extends unknown
  ? [TName & TNative['name']] extends [never]
    ? never
    : TNative['abi']
  : never

/** The name of a native contract. A name that the compiler knows must be that of a contract. Any other is checked at run time. */
type NativeName<TNative extends StandaloneContract, TName extends string> = string extends TName
  ? TName
  : TName extends TNative['name']
    ? TName
    : TNative['name']

/** A native contract in an EVM. It calls no other contract, so all events of a call are its own, and `name` narrows their `args`. */
type NativeContract<TAbi extends LooseAbi, TEvent = EventOf<TAbi, '*'>> = EvmContract<
  TAbi,
  [TEvent] extends [never] ? EvmEvent : TEvent & Omit<EvmEvent, 'name' | 'args'>
>

const EVM_OPTIONS = ['hardfork', 'gas', 'chainId', 'suite', 'curves', 'contracts', 'state']
const DEPLOY_OPTIONS = [...CALL_OPTIONS, 'libraries', 'name']
const CALL_FIELDS = ['to', 'data', ...CALL_OPTIONS]

/** Creates an EVM with its state in memory. Throws `PROTOCOL_INVALID_OPTION`. */
export function createEvm<TNative extends StandaloneContract = StandaloneContract>(
  options: EvmOptions<TNative> = {},
): Evm<TNative> {
  return new Evm(options)
}

/** Contracts and their state in memory. Every method is synchronous, and depends only on its arguments and the state. */
export class Evm<TNative extends StandaloneContract = StandaloneContract> {
  /** The sender of a call without `from`. */
  readonly defaultSender: `0x${string}` = DEFAULT_SENDER
  readonly hardfork: Hardfork
  readonly #suite: CryptoSuite
  readonly #runner: Runner
  readonly #contracts: readonly StandaloneContract[]
  readonly #fetched: FetchedState | undefined
  readonly #snapshots = new WeakMap<EvmSnapshot, { accounts: Accounts; block: Block }>()

  constructor(options: EvmOptions<TNative>) {
    assertNames('the options of an EVM', options, EVM_OPTIONS)
    const {
      hardfork = 'osaka',
      gas = TX_GAS_LIMIT_DEFAULT,
      suite = defaultSuite(),
      curves,
      contracts = [],
      state,
    } = options
    this.hardfork = toHardfork(hardfork)
    assertCryptography(suite, curves)
    if (hardfork === '2.x' && options.chainId !== undefined)
      refuse('chainId', 'none, because contracts of 2.x always see 0', options.chainId)
    const chainId = toUnsigned('chainId', options.chainId ?? CHAIN_ID, 256)
    const standard = suite.name === 'standard' ? suite : defaultSuite()
    assertContracts(contracts)
    const local = contracts.map(({ address }) => address)
    const fetched = state === undefined ? undefined : new FetchedState(state, suite.hash, local)
    const parts = assembleParts({ hardfork, suite, standard, chainId, curves, contracts, fetched })
    this.#suite = suite
    this.#contracts = [...contracts]
    this.#fetched = fetched
    this.#runner = new Runner(parts, hardfork, toUnsigned('gas', gas, GAS_BITS))
    const { known } = this.#runner
    for (const [address, versions] of versionsByAddress(contracts))
      known.bind(address, known.learn(abiOfVersions(versions)), versions.at(-1)!.name)
  }

  /** Runs the constructor of a compiled contract. Throws `EVM_CALL_FAILED`. */
  deploy<const TAbi extends GivenAbi>(
    artifact: EvmArtifact<TAbi>,
    ...rest: ArgumentsAnd<ConstructorArguments<AbiOf<TAbi>>, DeployOptions>
  ): EvmContract<AbiOf<TAbi>>
  deploy(
    artifact: EvmArtifact<GivenAbi>,
    args: unknown = [],
    options: DeployOptions = {},
  ): unknown {
    assertNames('the options of a deployment', options, DEPLOY_OPTIONS)
    const code = constructorCode(artifact, this.#suite.name, options.libraries ?? {})
    const abi = this.#runner.known.learn(artifact.abi)
    const data = concatBytes(code, encodeArguments(abi.constructorItem, toList(args)))
    const contractName = toName(options.name) ?? artifact.contractName
    const result = this.#runner.run(
      { to: undefined, data, isKept: true, abi, contractName },
      options,
    )
    if (result.status !== 'success')
      throw new EvmCallFailedError(`the deployment of ${contractName ?? 'the contract'}`, result)
    return new EvmContract(toAddress('address', result.createdAddress), abi, this.#runner, result)
  }

  /** The contract at an address, such as one that another has created, or one of a loaded state. `name` appears in traces. */
  at<const TAbi extends GivenAbi>(
    abi: TAbi,
    address: string,
    name?: string,
  ): EvmContract<AbiOf<TAbi>> {
    const { known } = this.#runner
    const index = known.learn(abi)
    const to = toAddress('address', address)
    known.bind(to, index, toName(name), this.#fetched === undefined)
    return new EvmContract(to, index, this.#runner)
  }

  /** The contract with this name among those of the option `contracts`. It has the functions and events of all its versions. */
  native<TName extends string>(
    name: NativeName<TNative, TName>,
  ): NativeContract<readonly AbiOfNative<TNative, TName>[number][]>
  native(name: string): unknown {
    const named = this.#contracts.filter((one) => one.name === name)
    const [address, other] = new Set(named.map((one) => one.address))
    const names = [...new Set(this.#contracts.map((one) => one.name))].join(', ') || 'none'
    if (address === undefined || other !== undefined)
      refuse(
        'name',
        `that of exactly one contract in the option "contracts", which has ${names}`,
        name,
      )
    const abi = abiOfVersions(versionsByAddress(this.#contracts).get(address)!)
    return new EvmContract(address, this.#runner.known.learn(abi), this.#runner)
  }

  /** Runs a call or creation with encoded data, and keeps its writes. A failure is a `status`. */
  send(call: EvmCall): EvmResult {
    return this.#runner.run(requestOf(call, true), call)
  }

  /** The same as {@link send}, but the state stays as it was. */
  simulate(call: EvmCall): EvmResult {
    return this.#runner.run(requestOf(call, false), call)
  }

  /** The lowest `gas` with which {@link send} does the same as with all gas. Throws `EVM_CALL_FAILED`. */
  estimateGas(call: EvmCall): number {
    return this.#runner.estimateGas('the call', requestOf(call, false), call)
  }

  /**
   * Runs a synchronous function that uses this EVM, for a `state` that answers with promises. Whenever a call misses answers, it
   * reverts what the function has changed in the EVM, waits, and runs the function again. Throws `EVM_STATE_SOURCE_FAILED`.
   */
  async fetching<T>(run: () => T): Promise<T> {
    const expected = 'a function without await, such as () => token.read("totalSupply")'
    if (typeof run !== 'function') refuse('run', expected, run)
    const rounds: Rounds = new Map()
    const once = () => attempt(run)
    for (;;) {
      const before = this.snapshot()
      // The function may have caught the error of a missing answer.
      const { outcome, pending } = this.#fetched?.attempt(rounds, once) ?? {
        outcome: once(),
        pending: undefined,
      }
      const isAsync = 'result' in outcome && isPromise(outcome.result)
      if (pending !== undefined || isAsync) this.restore(before)
      if (isAsync) {
        Promise.resolve(outcome.result).catch(() => {})
        refuse('run', expected, outcome.result)
      }
      if (pending !== undefined) await pending
      else if ('result' in outcome) return outcome.result
      else throw outcome.error
    }
  }

  /** The block that a call sees unless it names another. */
  get block(): { readonly blockNumber: bigint; readonly timestamp: bigint } {
    return { ...this.#runner.block }
  }

  /** Sets the number or the time for all later calls. Snapshots and saved states include them. */
  setBlock(block: Pick<CallOptions, 'blockNumber' | 'timestamp'>): void {
    assertNames('a block', block, ['blockNumber', 'timestamp'])
    const { blockNumber = this.block.blockNumber, timestamp = this.block.timestamp } = block
    this.#runner.block = {
      blockNumber: toUnsigned('blockNumber', blockNumber, BLOCK_NUMBER_BITS),
      timestamp: toUnsigned('timestamp', timestamp, TIMESTAMP_BITS),
    }
  }

  /** Remembers the state. It copies the list of accounts now, and the slots of a contract at its next write. */
  snapshot(): EvmSnapshot {
    const snapshot: EvmSnapshot = { [Symbol.toStringTag]: 'EvmSnapshot' }
    this.#snapshots.set(snapshot, { accounts: this.#accounts.snapshot(), block: this.block })
    return snapshot
  }

  /** Returns to a snapshot of this EVM. All snapshots stay valid. */
  restore(snapshot: EvmSnapshot): void {
    const expected = 'a result of snapshot() of this EVM. For bytes, use load()'
    const { accounts, block } =
      this.#snapshots.get(snapshot) ?? refuse('snapshot', expected, snapshot)
    this.#accounts.restore(accounts)
    this.#runner.block = block
  }

  /** The whole state as bytes. Equal states give equal bytes, whatever led to them. */
  save(): Uint8Array<ArrayBuffer> {
    return encodeState(this.#accounts.all, this.#rules, this.block)
  }

  /** Replaces the whole state with one that {@link save} has written. Throws `EVM_INVALID_STATE`, and then changes nothing. */
  load(bytes: Uint8Array): void {
    const saved = decodeState(bytesArgument(bytes, 'bytes'), this.#rules, this.#suite.hash)
    this.#accounts.restore(saved.accounts)
    this.#runner.block = saved.block ?? this.block
  }

  getBalance(address: string): bigint {
    return this.#accounts.balance(toAddress('address', address))
  }

  /** Sets the balance of an account. It must be less than 2^192. */
  setBalance(address: string, balance: bigint | number): void {
    const amount = toUnsigned('balance', balance, BALANCE_BITS)
    this.#accounts.setBalance(toAddress('address', address), amount)
    this.#accounts.commit()
  }

  /** The nonce of an account. Under the rules of Osaka it counts the calls of a sender, also failed ones. Under those of 2.x it counts creations. */
  getNonce(address: string): bigint {
    return this.#accounts.nonce(toAddress('address', address))
  }

  /** Sets the nonce of an account, which must be less than 2^64. The address of the next contract that the account creates follows from it. */
  setNonce(address: string, nonce: bigint | number): void {
    const count = toUnsigned('nonce', nonce, NONCE_BITS)
    this.#accounts.setNonce(toAddress('address', address), count)
    this.#accounts.commit()
  }

  getCode(address: string): Uint8Array {
    return new Uint8Array(this.#accounts.code(toAddress('address', address)).bytes)
  }

  /** Sets the deployed code, as bytes or hexadecimal text. No constructor runs. */
  setCode(address: string, code: Uint8Array | string): void {
    this.#accounts.setCode(toAddress('address', address), toBytes('code', code))
    this.#accounts.commit()
  }

  getStorage(address: string, slot: bigint | number): bigint {
    return this.#accounts.storage(toAddress('address', address), toUnsigned('slot', slot, 256))
  }

  setStorage(address: string, slot: bigint | number, value: bigint | number): void {
    const word = toUnsigned('value', value, 256)
    this.#accounts.setStorage(toAddress('address', address), toUnsigned('slot', slot, 256), word)
    this.#accounts.commit()
  }

  get #accounts(): MemoryAccounts {
    this.#runner.assertIdle()
    return this.#runner.parts.accounts
  }

  /** The name of the rules in saved bytes. */
  get #rules(): string {
    if (this.#fetched !== undefined) {
      const expected =
        'none for save and load, because the EVM holds only a part of that state. Use snapshot and restore'
      refuse('state', expected, 'a source')
    }
    return `${this.hardfork} ${this.#suite.name}`
  }
}

function assertCryptography(suite: CryptoSuite, curves: OsakaCrypto | undefined): void {
  if (typeof suite?.hash !== 'function') refuse('suite', 'a suite of @bcos-ts/crypto', suite)
  if (curves !== undefined && typeof curves?.verifyP256 !== 'function')
    refuse('curves', 'the result of osakaCurves()', curves)
}

function requestOf(call: EvmCall, isKept: boolean): Request {
  assertNames('a call', call, CALL_FIELDS)
  // A receiver that is `undefined` by mistake must not run the data as a constructor.
  const to = 'to' in call ? toAddress('to', call.to) : undefined
  return { to, data: toBytes('data', call.data ?? EMPTY_BYTES), isKept }
}

const toName = (name: string | undefined): string | undefined =>
  name === undefined || typeof name === 'string' ? name : refuse('name', 'a text', name)

function attempt<T>(run: () => T): { readonly result: T } | { readonly error: unknown } {
  try {
    return { result: run() }
  } catch (error) {
    return { error }
  }
}
