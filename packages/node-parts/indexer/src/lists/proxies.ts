/**
 * What the code of contracts shows: the implementations of proxies (EIP-1967) and clones (EIP-1167) over time, and which
 * contracts can be wrapped coins.
 * @module
 */
import { Buffer } from 'node:buffer'
import { equalBytes, LruMap, rangeToHex, toHex, utf8 } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite, LogEntry } from '@bcos-ts/protocol'
import type { BlockSource } from '../block-source.ts'
import type { Entries } from '../store/entries.ts'
import { type Moment, WORD_BYTES } from './position.ts'

const LATEST: Moment = [Infinity, 0, 0]

interface Upgrade {
  readonly at: Moment
  readonly target: Address
  readonly isBeacon: boolean
}

const SLOT = '360894a13ba1a3210667c828492db98dca3e2076cc3735a920a3ca505d382bbc'
/** Where the beacons of OpenZeppelin 4, which emit no event at their creation, have their implementation. */
const BEACON_SLOT = 1n
/** `PUSH20 address, GAS, DELEGATECALL` at the start of the code: EIP-1167, ERC-7511 and their variants. */
const CLONE = /^(?:\w\w)*?73(\w{40})5af4/
const CLONE_BYTES = 64
const WRAPPED_EVENTS = [
  'Transfer(address,address,uint256)',
  'Deposit(address,uint256)',
  'Withdrawal(address,uint256)',
]
/** Addresses up to 2^32 are those of native contracts. */
const NATIVE = /^0{32}/
const SEEN_KEPT = 50_000
const READS_AT_ONCE = 32
/** Implementations whose ABIs the answer about an address has. */
const IMPLEMENTATIONS_MAX = 8

/** Where a block shows the contracts that it uses. */
interface BlockUses {
  readonly number: number
  readonly called: ReadonlySet<Address>
  readonly logs: readonly (readonly LogEntry[])[]
}

export class Proxies {
  readonly #entries: Entries
  readonly #upgraded: Uint8Array
  readonly #beaconUpgraded: Uint8Array
  readonly #wrappedTopics: readonly Buffer[]
  readonly #seen = new LruMap<Address, true>(SEEN_KEPT)

  constructor(entries: Entries, suite: CryptoSuite) {
    this.#entries = entries
    this.#upgraded = suite.hash(utf8('Upgraded(address)'))
    this.#beaconUpgraded = suite.hash(utf8('BeaconUpgraded(address)'))
    this.#wrappedTopics = WRAPPED_EVENTS.map((event) => Buffer.from(suite.hash(utf8(event))))
  }

  /** Reads the code of the contracts that the next block is the first to use. It can be repeated after an error. */
  async prepare(
    block: BlockUses,
    source: Pick<BlockSource, 'codeOf' | 'storageOf'>,
  ): Promise<void> {
    if (source.codeOf === undefined) return
    const [unseen, announced, beacons] = [
      new Set<Address>(),
      new Set<Address>(),
      new Set<Address>(),
    ]
    const use = (address: Address): void => {
      if (this.#seen.get(address) === undefined) unseen.add(address)
    }
    for (const address of block.called) use(address)
    for (const logs of block.logs) {
      for (const log of logs) {
        use(log.address)
        const upgrade = this.#upgradeIn(log)
        if (upgrade === undefined) continue
        announced.add(log.address)
        use(upgrade.target)
        if (upgrade.isBeacon) beacons.add(upgrade.target)
      }
    }
    const at: Moment = [block.number, -1, -1]
    const readSlot = async (address: Address, slot: bigint): Promise<Address | undefined> => {
      if (announced.has(address) || this.#count(address) > 0) return undefined
      const value = BigInt.asUintN(160, (await source.storageOf?.(address, slot)) ?? 0n)
      return value === 0n ? undefined : value.toString(16).padStart(40, '0')
    }
    // The set grows by the implementations that are found.
    const waiting = [...unseen]
    while (waiting.length > 0) {
      const reads = waiting.splice(0, READS_AT_ONCE).map(async (address) => {
        const isKnown = NATIVE.test(address) || this.#entries.get(`code/${address}`) !== undefined
        if (isKnown) return this.#seen.set(address, true)
        const code = Buffer.from((await source.codeOf?.(address)) ?? [])
        if (code.length === 0) return undefined
        const clone = CLONE.exec(toHex(code.subarray(0, CLONE_BYTES)))
        let target = clone?.[1]
        if (beacons.has(address)) target = await readSlot(address, BEACON_SLOT)
        else if (code.includes(SLOT, 0, 'hex'))
          target ??= await readSlot(address, BigInt(`0x${SLOT}`))
        return {
          address,
          target,
          isWrapped: this.#wrappedTopics.every((one) => code.includes(one)),
        }
      })
      for (const found of await Promise.all(reads)) {
        if (found === undefined) continue
        const { address, target, isWrapped } = found
        this.#entries.setJson(`code/${address}`, { isWrapped })
        this.#seen.set(address, true)
        if (target === undefined) continue
        this.#append(address, { at, target, isBeacon: false })
        if (!unseen.has(target)) waiting.push(target)
        unseen.add(target)
      }
    }
  }

  /** Any contract can claim an implementation. That only adds names to what it does. */
  add(log: LogEntry, block: number, transaction: number, logIndex: number): void {
    const upgrade = this.#upgradeIn(log)
    if (upgrade !== undefined)
      this.#append(log.address, { at: [block, transaction, logIndex], ...upgrade })
  }

  isProxy(address: Address): boolean {
    return this.#count(address) > 0
  }

  implementationAt(address: Address, at: Moment): Address | undefined {
    const upgrade = this.#before(address, at)
    return upgrade?.isBeacon === true ? this.#before(upgrade.target, at)?.target : upgrade?.target
  }

  /** The latest ones, latest first. */
  implementations(address: Address): readonly Address[] {
    const latest = (proxy: Address): Upgrade[] => {
      const count = this.#count(proxy)
      const length = Math.min(count, IMPLEMENTATIONS_MAX)
      return Array.from({ length }, (_, back) => this.#upgrade(proxy, count - 1 - back))
    }
    const all = latest(address).flatMap((one) => (one.isBeacon ? latest(one.target) : [one]))
    return [...new Set(all.map(({ target }) => target))].slice(0, IMPLEMENTATIONS_MAX)
  }

  /** The first block in which a proxy named this contract. */
  usedSince(address: Address): number | undefined {
    return this.#entries.getJson<number>(`implementation/${address}`)
  }

  /** Whether its code has the events of a token, `Deposit` and `Withdrawal`. */
  mayWrap(address: Address): boolean {
    return [address, this.implementationAt(address, LATEST)].some(
      (one) => this.#entries.getJson<{ isWrapped: boolean }>(`code/${one}`)?.isWrapped === true,
    )
  }

  /** Early proxies have the address in the data. */
  #upgradeIn({ topics, data }: LogEntry): Omit<Upgrade, 'at'> | undefined {
    if (topics.length === 0 || topics.length > 2) return undefined
    const [name, word = data] = topics
    const isBeacon = equalBytes(name!, this.#beaconUpgraded)
    if (word.length !== WORD_BYTES || !(isBeacon || equalBytes(name!, this.#upgraded)))
      return undefined
    return { target: rangeToHex(word, 12, WORD_BYTES), isBeacon }
  }

  #append(proxy: Address, upgrade: Upgrade): void {
    const count = this.#count(proxy)
    this.#entries.setJson(`proxy/${proxy}/${count}`, upgrade)
    this.#entries.setJson(`proxy/${proxy}`, count + 1)
    if (this.usedSince(upgrade.target) === undefined)
      this.#entries.setJson(`implementation/${upgrade.target}`, upgrade.at[0])
  }

  #count(proxy: Address): number {
    return this.#entries.getJson<number>(`proxy/${proxy}`) ?? 0
  }

  #upgrade(proxy: Address, position: number): Upgrade {
    return this.#entries.getJson<Upgrade>(`proxy/${proxy}/${position}`)!
  }

  #before(proxy: Address, moment: Moment): Upgrade | undefined {
    let [low, high] = [0, this.#count(proxy)]
    let found: Upgrade | undefined
    while (low < high) {
      const middle = Math.floor((low + high) / 2)
      const upgrade = this.#upgrade(proxy, middle)
      const [block, transaction, log] = upgrade.at
      if ((block - moment[0] || transaction - moment[1] || log - moment[2]) < 0)
        [found, low] = [upgrade, middle + 1]
      else high = middle
    }
    return found
  }
}
