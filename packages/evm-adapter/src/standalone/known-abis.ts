/**
 * Finds the ABI of the code at an address, so that no event, call or error is read with that of another contract.
 * @module
 */
import { bytesToText } from '@bcos-ts/common'
import type { Address, CryptoSuite } from '@bcos-ts/protocol'
import { parseAbi } from '@bcos-ts/protocol/abi'
import { type ContractError, fitsAnyContract } from '@bcos-ts/protocol/internal/abi'
import { delegateIn } from '@bcos-ts/protocol/internal/ethereum'
import type { VmCode } from '@bcos-ts/protocol/ports'
import { AbiIndex, type EventReading } from './abi-index.ts'
import { refuse } from './arguments.ts'
import type { GivenAbi } from './artifact.ts'
import type { EvmEvent, EvmLog } from './calls.ts'

/** What has been declared for an address, or for a piece of code. */
interface Declared {
  /** The declared ABIs, the latest first. */
  abis: readonly AbiIndex[]
  name: string | undefined
}

const NOTHING: Readonly<Declared> = { abis: [], name: undefined }
/** Matches the start of the CBOR map at the end of solc's code, if its first key is that of the hash of the contract's metadata. */
const METADATA = /^[\u00A1-\u00A4](?:dipfs|ebzzr[01])X/

export class KnownAbis {
  readonly #suite: CryptoSuite
  readonly #codeAt: (address: Address) => VmCode
  readonly #byText = new Map<string, AbiIndex>()
  /**
   * What has been declared for each address. `source` is missing if the address had no code yet. After a `restore`, an address can get
   * other code.
   */
  readonly #byAddress = new Map<Address, Declared & { readonly source: string | undefined }>()
  readonly #bySource = new Map<string, Declared>()
  /** The ABIs that were given for an address without code. They may be those of any contract. */
  readonly #unbound = new Set<AbiIndex>()
  readonly #sources = new WeakMap<VmCode, string>()

  /** `codeAt` must not ask a source of state, because decoding happens after a call has made its writes final. */
  constructor(suite: CryptoSuite, codeAt: (address: Address) => VmCode) {
    this.#suite = suite
    this.#codeAt = codeAt
  }

  /** Indexes an ABI. Takes a copy, so that later changes of the ABI have no effect. */
  learn(abi: GivenAbi): AbiIndex {
    if (!Array.isArray(abi) || typeof abi[0] === 'string')
      refuse('abi', 'a list of objects, such as "abi" of an artifact', abi)
    const text = JSON.stringify(abi)
    const index = this.#byText.get(text) ?? new AbiIndex(parseAbi(text), this.#suite)
    this.#byText.delete(text)
    this.#byText.set(text, index)
    return index
  }

  /** Declares the ABI of an address, and of all contracts with the same source. With `isUnbound`, an address without code stands for any contract. */
  bind(address: Address, abi: AbiIndex, name: string | undefined, isUnbound = false): void {
    const source = this.#sourceAt(address)
    this.#byAddress.set(address, { ...withAbi(this.#declaredAt(address), abi, name), source })
    if (source !== undefined)
      this.#bySource.set(source, withAbi(this.#bySource.get(source) ?? NOTHING, abi, name))
    else if (isUnbound) this.#unbound.add(abi)
  }

  /** The ABIs of the code at an address, the most exact one first. */
  of(address: Address): readonly AbiIndex[] {
    return [...this.#declaredAt(address).abis, ...this.#declaredFor(address).abis]
  }

  nameOf(address: Address): string | undefined {
    return this.#declaredAt(address).name ?? this.#declaredFor(address).name
  }

  /** Every ABI, the latest first. */
  get all(): readonly AbiIndex[] {
    return [...this.#byText.values()].toReversed()
  }

  /** Reads an output with the `preferred` ABIs, and then with all others: a selector fixes the types and their order. */
  error(output: Uint8Array, preferred: readonly AbiIndex[]): ContractError | undefined {
    return AbiIndex.error(output, new Set([...preferred, ...this.all]), this.#suite)
  }

  /**
   * Decodes a log. `lender` is the contract whose code has emitted it in a delegated call, such as the implementation of a proxy. `own` is
   * the ABI through which the program has called the address of the log.
   */
  event(log: EvmLog, lender?: Address, own?: AbiIndex): EvmEvent | undefined {
    const called = own?.event(log)
    if (called !== undefined && lender === undefined) return called.event
    const ofAddress = called ?? readings(this.of(log.address.slice(2)), log)[0]
    const [ofCode] = lender === undefined ? [] : readings(this.of(lender), log)
    // The code decides which values are indexed. The ABI of the address may give them other names.
    const exact = ofCode === undefined || ofCode.layout === ofAddress?.layout ? ofAddress : ofCode
    return exact?.event ?? this.#guess(log)
  }

  /** Decodes a log of code without an ABI. A value gets a name only if no known declaration gives that name to another value. */
  #guess(log: EvmLog): EvmEvent | undefined {
    const all = this.all.flatMap((abi) => abi.readings(log))
    if (all.length === 0) return undefined
    const sure = all.filter(({ item, abi }) => fitsAnyContract(item) || this.#unbound.has(abi))
    const places = new Map<string, Set<string>>()
    for (const { layout, item } of all) {
      for (const [at, { name }] of (item.inputs ?? []).entries()) {
        const key = name || String(at)
        places.set(key, (places.get(key) ?? new Set<string>()).add(`${layout} ${at}`))
      }
    }
    const named = sure.flatMap(({ event }) => Object.entries(event.args))
    const args = Object.fromEntries(named.filter(([name]) => places.get(name)?.size === 1))
    const event = { ...all[0]!.event, args }
    if (Object.keys(args).length === places.size) return event
    const forms = new Map(all.map((one) => [[one.layout, Object.keys(one.event.args)].join(), one]))
    return { ...event, candidates: Array.from(forms.values(), (one) => one.event.args) }
  }

  #declaredAt(address: Address): Declared {
    const declared = this.#byAddress.get(address)
    if (declared?.source === undefined) return declared ?? NOTHING
    // An address that has lost its code keeps its ABIs, because a destroyed contract may have emitted events in its last call.
    return (this.#sourceAt(address) ?? declared.source) === declared.source ? declared : NOTHING
  }

  #declaredFor(address: Address): Declared {
    const delegate = delegateIn(this.#codeAt(address).bytes)
    return this.#bySource.get(this.#sourceAt(delegate ?? address) ?? '') ?? NOTHING
  }

  /**
   * What identifies the source of the code at an address. Contracts of one source differ in their immutable values and their libraries, but
   * not in their metadata.
   */
  #sourceAt(address: Address): string | undefined {
    const code = this.#codeAt(address)
    const { bytes, hash } = code
    if (hash === undefined) return undefined
    if (!this.#sources.has(code)) {
      const length = 256 * (bytes.at(-2) ?? 0) + (bytes.at(-1) ?? 0)
      const end = bytesToText(bytes.subarray(-length - 2))
      this.#sources.set(code, METADATA.test(end) ? end : hash)
    }
    return this.#sources.get(code)
  }
}

const readings = (abis: readonly AbiIndex[], log: EvmLog): EventReading[] =>
  abis.flatMap((abi) => abi.event(log) ?? [])

const withAbi = (declared: Declared, abi: AbiIndex, name: string | undefined): Declared => ({
  abis: [abi, ...declared.abis.filter((one) => one !== abi)],
  name: name ?? declared.name,
})
