/**
 * The functions and events of contracts, from their registered ABIs, the token standards and the native contracts.
 * @module
 */
import { bareHex, isBcosError, LruMap, toHex, utf8, utf8ToText } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite, LogEntry } from '@bcos-ts/protocol'
import {
  type AbiItem,
  type DecodedEvent,
  decodeEvent,
  nativeAbi,
  nativeAbiAddresses,
  signatureOf,
  TOKEN_ABIS,
} from '@bcos-ts/protocol/internal/abi'
import { SUCCESSORS_ADDRESS } from '@bcos-ts/protocol/internal/contracts'
import { InvalidFilterError } from '../errors.ts'
import type { Addresses } from '../filter.ts'
import type { Entries } from '../store/entries.ts'
import type { Moment } from './position.ts'
import type { Proxies } from './proxies.ts'
import type { Registrations } from './registrations.ts'

/** With more or longer declarations of one name, a search for it reads all records. */
const DECLARATIONS_MAX = 32
const DECLARATION_BYTES_MAX = 4096
/** Functions and events that stay in memory. */
const ITEMS_KEPT = 50_000
const ID_DIGITS = { function: 8, event: 64 } as const

const CALLED_AS: AbiItem = {
  type: 'event',
  name: 'CalledAs',
  inputs: ['account', 'successor'].map((name) => ({ name, type: 'address', indexed: true })),
}

function builtInAbi(address: Address): readonly AbiItem[] | undefined {
  const functions = nativeAbi(address)
  return address === SUCCESSORS_ADDRESS ? [...(functions ?? []), CALLED_AS] : functions
}

type Kind = keyof typeof ID_DIGITS
/** The functions and events of an ABI, by selector or first topic. */
type Items = ReadonlyMap<string, readonly AbiItem[]>

/** A decoded event with its declaration. */
export type KnownEvent = DecodedEvent & { readonly item: AbiItem }

/** The function or event that a filter names. */
export interface Wanted {
  /** Its selectors or first topics; `undefined` when there are too many. */
  readonly ids: readonly string[] | undefined
  /** Its declarations; `undefined` when not all are known. */
  readonly items: readonly AbiItem[] | undefined
  accepts(id: string | undefined, name: string | undefined): boolean
  /** Whether something that no ABI decodes can be what is wanted. */
  mayBe(id: string | undefined): boolean
}

export class Contracts {
  readonly #entries: Entries
  readonly #suite: CryptoSuite
  readonly #registrations: Registrations
  readonly #proxies: Proxies
  readonly #items = new LruMap<Address, Items>(ITEMS_KEPT, ({ size }) => size + 1)
  readonly #standard: Items

  constructor(
    entries: Entries,
    suite: CryptoSuite,
    registrations: Registrations,
    proxies: Proxies,
  ) {
    this.#proxies = proxies
    this.#entries = entries
    this.#suite = suite
    this.#registrations = registrations
    this.#standard = this.#itemsOf(Object.values(TOKEN_ABIS).flat())
  }

  /** Learns the names in an ABI that has become valid. */
  learn(address: Address, abi: readonly AbiItem[]): void {
    this.#items.delete(address)
    for (const { type, name, inputs, anonymous } of abi) {
      if ((type !== 'function' && type !== 'event') || name === undefined || anonymous === true)
        continue
      const key = keyOfName(type, name)
      const known = this.#entries.getJson<readonly AbiItem[] | null>(key)
      const text = JSON.stringify({ type, name, inputs })
      if (known === null || known?.some((one) => JSON.stringify(one) === text) === true) continue
      const all = [...(known ?? []), { type, name, inputs }]
      const isTooMuch = all.length > DECLARATIONS_MAX || text.length > DECLARATION_BYTES_MAX
      this.#entries.setJson(key, isTooMuch ? null : all)
    }
  }

  abi(address: Address): readonly AbiItem[] | undefined {
    return builtInAbi(address) ?? this.#registrations.abi(address)
  }

  /** The ABI of a proxy, followed by what its implementations add. */
  abiOfProxy(address: Address): readonly AbiItem[] {
    const all = [address, ...this.#proxies.implementations(address)].flatMap((one, at) =>
      (this.abi(one) ?? []).filter(({ type }) => at === 0 || type !== 'constructor'),
    )
    const items = new Map<string, AbiItem>()
    for (const item of all) {
      const id = `${item.type} ${signatureOf(item)}`
      if (!items.has(id)) items.set(id, item)
    }
    return [...items.values()]
  }

  methodName(address: Address, selector: string, at: Moment): string | undefined {
    return this.#declared(address, selector, at)[0]?.name
  }

  /** `undefined` when the event fits no known declaration. */
  decode(log: LogEntry, at: Moment): KnownEvent | undefined {
    const [topic] = log.topics
    if (topic === undefined) return undefined
    // The declarations were found by this hash.
    const suite = { ...this.#suite, hash: () => topic }
    for (const item of this.#declared(log.address, toHex(topic), at)) {
      const topics = 1 + (item.inputs ?? []).filter(({ indexed }) => indexed === true).length
      try {
        const event = topics === log.topics.length ? decodeEvent([item], log, suite) : undefined
        if (event !== undefined) return { ...event, item }
      } catch (error) {
        if (!isBcosError(error)) throw error
      }
    }
    return undefined
  }

  wantedMethod(text: string): Wanted {
    return this.#wanted('function', text, undefined)
  }

  wantedEvent(text: string, emitters: Addresses): Wanted {
    return this.#wanted('event', text, emitters)
  }

  #wanted(kind: Kind, given: string, contracts: Addresses): Wanted {
    const text = given.replaceAll(/\s/g, '').replaceAll(/(?<=[(,]u?int)\b/g, '256')
    const isId = new RegExp(`^0x[0-9a-f]{${ID_DIGITS[kind]}}$`, 'i').test(text)
    if (isId) return withId(bareHex(text), undefined)
    const [name = ''] = text.split('(')
    const items = this.#named(kind, name, contracts)
    if (name !== text) {
      const wanted = this.#idOf(kind, text)
      const fitting = items?.filter((item) => signatureOf(item) === text)
      return withId(wanted, fitting)
    }
    if (items?.length === 0) {
      const condition = kind === 'event' ? 'event' : 'method'
      const reason = `names ${JSON.stringify(name.slice(0, 64))}, which no registered ABI has; check the letter case, or give its signature`
      throw new InvalidFilterError(condition, reason)
    }
    const ids = items?.map((item) => this.#idOf(kind, signatureOf(item)))
    return {
      ids: ids && [...new Set(ids)],
      items,
      accepts: (_, found) => found === name,
      mayBe: (id) => id !== undefined && ids?.includes(id) !== false,
    }
  }

  #named(kind: Kind, name: string, contracts: Addresses): readonly AbiItem[] | undefined {
    const isNamed = (item: AbiItem): boolean => item.type === kind && item.name === name
    const few = contracts !== undefined && contracts.size <= DECLARATIONS_MAX ? [...contracts] : []
    const own = few.map((address) =>
      this.#proxies.isProxy(address) ? [] : [...this.#of(address).values()].flat().filter(isNamed),
    )
    // A contract without the name can be an unknown proxy of any contract that has it.
    const registered =
      own.length > 0 && own.every(({ length }) => length > 0)
        ? own.flat()
        : this.#entries.getJson<readonly AbiItem[] | null>(keyOfName(kind, name))
    if (registered === null) return undefined
    const all = [
      ...(registered ?? []),
      ...this.#standard.values(),
      ...nativeAbiAddresses().map((one) => builtInAbi(one) ?? []),
    ].flat()
    const items = all.filter(isNamed)
    return items.length > 2 * DECLARATIONS_MAX ? undefined : items
  }

  /** A proxy has its own declarations, and then those of its implementation at that time. */
  #declared(address: Address, id: string, at: Moment): readonly AbiItem[] {
    const implementation = this.#proxies.implementationAt(address, at)
    const behind = implementation === undefined ? [] : [this.#of(implementation)]
    return [this.#of(address), ...behind, this.#standard].flatMap((items) => items.get(id) ?? [])
  }

  #of(address: Address): Items {
    const items =
      this.#items.get(address) ??
      this.#itemsOf([...(this.abi(address) ?? []), ...this.#registrations.formerAbi(address)])
    this.#items.set(address, items)
    return items
  }

  #itemsOf(abi: readonly AbiItem[]): Items {
    const items = new Map<string, AbiItem[]>()
    for (const item of abi) {
      if ((item.type !== 'function' && item.type !== 'event') || item.anonymous === true) continue
      const id = this.#idOf(item.type, signatureOf(item))
      const same = items.get(id) ?? []
      // ERC-20 and ERC-721 differ only in which arguments are topics. More declarations would only cost time.
      if (same.length < 4) items.set(id, [...same, item])
    }
    return items
  }

  #idOf(kind: Kind, signature: string): string {
    return toHex(this.#suite.hash(utf8(signature))).slice(0, ID_DIGITS[kind])
  }
}

function withId(wanted: string, items: Wanted['items']): Wanted {
  const isWanted = (id: string | undefined): boolean => id === wanted
  return { ids: [wanted], items, accepts: isWanted, mayBe: isWanted }
}

const keyOfName = (kind: Kind, name: string): string => `${kind}/${utf8ToText(name.slice(0, 256))}`
