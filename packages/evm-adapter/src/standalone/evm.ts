import { concatBytes, EMPTY_BYTES } from '@bcos-ts/common'
import { bytesArgument } from '@bcos-ts/common/internal'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { TX_GAS_LIMIT_DEFAULT } from '@bcos-ts/protocol'
import { parseAbi } from '@bcos-ts/protocol/abi'
import {
  type AnyAbi,
  type ConstructorArguments,
  encodeArguments,
  itemsOf,
} from '@bcos-ts/protocol/internal/abi'
import { EvmCallFailedError } from '../errors.ts'
import type { OsakaCrypto } from '../ethereum-contract.ts'
import { AbiIndex } from './abi-index.ts'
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
import { CALL_OPTIONS, type CallOptions, type EvmCall, type EvmResult } from './calls.ts'
import { type ArgumentsAnd, EvmContract, toList } from './contract.ts'
import { defaultSuite } from './cryptography.ts'
import type { Accounts, MemoryAccounts } from './memory-accounts.ts'
import { assembleParts, CHAIN_ID } from './parts.ts'
import { DEFAULT_SENDER, GAS_BITS, Runner } from './runner.ts'
import { decodeState, encodeState } from './saved-state.ts'

/** The settings of an EVM. Replicas of one state need the same. */
export interface EvmOptions {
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
}

/** The options of a call, and the addresses of the libraries that the code needs. */
export interface DeployOptions extends CallOptions {
  /** By name. */
  readonly libraries?: Readonly<Record<string, string>> | undefined
}

/** A state to which `restore` returns. Its memory is freed when nothing refers to it. */
export interface EvmSnapshot {
  readonly [Symbol.toStringTag]: 'EvmSnapshot'
}

const EVM_OPTIONS = ['hardfork', 'gas', 'chainId', 'suite', 'curves']
const DEPLOY_OPTIONS = [...CALL_OPTIONS, 'libraries']
const CALL_FIELDS = ['to', 'data', ...CALL_OPTIONS]
/** No sum of such balances overflows a word. */
const BALANCE_BITS = 192

/** Creates an EVM with an empty state in memory. Throws `PROTOCOL_INVALID_OPTION`. */
export function createEvm(options: EvmOptions = {}): Evm {
  return new Evm(options)
}

/** Contracts and their state in memory. Every method is synchronous, and depends only on its arguments and the state. */
export class Evm {
  /** The sender of a call without `from`. */
  readonly defaultSender: `0x${string}` = DEFAULT_SENDER
  readonly hardfork: Hardfork
  readonly #suite: CryptoSuite
  readonly #runner: Runner
  readonly #accounts: MemoryAccounts
  readonly #snapshots = new WeakMap<EvmSnapshot, Accounts>()

  constructor(options: EvmOptions) {
    assertNames('the options of an EVM', options, EVM_OPTIONS)
    const {
      hardfork = 'osaka',
      gas = TX_GAS_LIMIT_DEFAULT,
      suite = defaultSuite(),
      curves,
    } = options
    this.hardfork = toHardfork(hardfork)
    if (typeof suite?.hash !== 'function') refuse('suite', 'a suite of @bcos-ts/crypto', suite)
    if (curves !== undefined && typeof curves?.verifyP256 !== 'function')
      refuse('curves', 'the result of osakaCurves()', curves)
    if (hardfork === '2.x' && options.chainId !== undefined)
      refuse('chainId', 'none, because contracts of 2.x always see 0', options.chainId)
    const chainId = toUnsigned('chainId', options.chainId ?? CHAIN_ID, 256)
    const standard = suite.name === 'standard' ? suite : defaultSuite()
    const parts = assembleParts({ hardfork, suite, standard, chainId, curves })
    this.#suite = suite
    this.#accounts = parts.accounts
    this.#runner = new Runner(parts, hardfork, toUnsigned('gas', gas, GAS_BITS))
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
    const items = checkedAbi(artifact.abi)
    const constructor = itemsOf(items).find(({ type }) => type === 'constructor')
    const encoded = encodeArguments(constructor ?? { type: 'constructor' }, toList(args))
    const abi = this.#learn(items)
    const request = { to: undefined, data: concatBytes(code, encoded), isKept: true, abi }
    const result = this.#runner.run(request, options)
    if (result.status !== 'success')
      throw new EvmCallFailedError(
        `the deployment of ${artifact.contractName ?? 'the contract'}`,
        result,
      )
    return new EvmContract(toAddress('address', result.createdAddress), abi, this.#runner, result)
  }

  /** The contract at an address, such as one that another has created, or one of a loaded state. */
  at<const TAbi extends GivenAbi>(abi: TAbi, address: string): EvmContract<AbiOf<TAbi>> {
    const index = this.#learn(checkedAbi(abi))
    return new EvmContract(toAddress('address', address), index, this.#runner)
  }

  /** Runs a call or creation with encoded data, and keeps its writes. A failure is a `status`. */
  send(call: EvmCall): EvmResult {
    return this.#run(call, true)
  }

  /** The same as {@link send}, but the state stays as it was. */
  simulate(call: EvmCall): EvmResult {
    return this.#run(call, false)
  }

  /** Remembers the state. It copies the list of accounts now, and the slots of a contract at its next write. */
  snapshot(): EvmSnapshot {
    const snapshot: EvmSnapshot = { [Symbol.toStringTag]: 'EvmSnapshot' }
    this.#snapshots.set(snapshot, this.#accounts.snapshot())
    return snapshot
  }

  /** Returns to a snapshot of this EVM. All snapshots stay valid. */
  restore(snapshot: EvmSnapshot): void {
    const expected = 'a result of snapshot() of this EVM. For bytes, use load()'
    const accounts = this.#snapshots.get(snapshot) ?? refuse('snapshot', expected, snapshot)
    this.#accounts.restore(accounts)
  }

  /** The whole state as bytes. Equal states give equal bytes, whatever led to them. */
  save(): Uint8Array<ArrayBuffer> {
    return encodeState(this.#accounts.all, this.#rules)
  }

  /** Replaces the whole state with one that {@link save} has written. Throws `EVM_INVALID_STATE`, and then changes nothing. */
  load(bytes: Uint8Array): void {
    const accounts = decodeState(bytesArgument(bytes, 'bytes'), this.#rules, this.#suite.hash)
    this.#accounts.restore(accounts)
  }

  getBalance(address: string): bigint {
    return this.#accounts.balance(toAddress('address', address))
  }

  /** The balance is less than 2^192. */
  setBalance(address: string, balance: bigint | number): void {
    const amount = toUnsigned('balance', balance, BALANCE_BITS)
    this.#accounts.setBalance(toAddress('address', address), amount)
    this.#accounts.commit()
  }

  /** Under the rules of Osaka it counts the calls of a sender, also failed ones. Under those of 2.x it counts creations. */
  getNonce(address: string): bigint {
    return this.#accounts.nonce(toAddress('address', address))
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

  get #rules(): string {
    return `${this.hardfork} ${this.#suite.name}`
  }

  #run(call: EvmCall, isKept: boolean): EvmResult {
    assertNames('a call', call, CALL_FIELDS)
    // A receiver that is `undefined` by mistake must not run the data as a constructor.
    const to = 'to' in call ? toAddress('to', call.to) : undefined
    return this.#runner.run({ to, data: toBytes('data', call.data ?? EMPTY_BYTES), isKept }, call)
  }

  #learn(abi: AnyAbi): AbiIndex {
    const index = new AbiIndex(abi, this.#suite)
    this.#runner.known.learn(index)
    return index
  }
}

/** Returns a copy, so that later changes of the ABI have no effect. */
function checkedAbi(abi: GivenAbi): AnyAbi {
  if (!Array.isArray(abi) || typeof abi[0] === 'string')
    refuse('abi', 'a list of objects, such as "abi" of an artifact', abi)
  return parseAbi(JSON.stringify(abi))
}
