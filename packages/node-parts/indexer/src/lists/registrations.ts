/**
 * Who has created each contract, and the names and ABIs that transactions have published.
 * @module
 */
import { bareHex, equalBytes, isBcosError, utf8 } from '@bcos-ts/common/internal'
import { type Address, type CryptoSuite, outcomeOf, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import {
  type AbiItem,
  type ContractDescription,
  decodeAbi,
  decodeDescription,
  describedBy,
  selectorOf,
  signatureOf,
} from '@bcos-ts/protocol/internal/abi'
import { addressOfNative } from '@bcos-ts/protocol/internal/contracts'
import type { ChainPosition, ContractRegistration } from '@bcos-ts/protocol/internal/ports'
import type { SourceBlock } from '../block-source.ts'
import { Filter, PERIOD } from '../filter.ts'
import { type Entries, jsonOf } from '../store/entries.ts'
import { type BlockTime, RecordList } from '../store/record-list.ts'
import type { Search } from '../store/search.ts'
import { positionOf } from './position.ts'

const CNS = addressOfNative('cns')
/** Addresses up to 2^32 are those of native contracts. */
const REGISTRABLE = /^(?:0x)?(?!0{32})[0-9a-f]{40}$/i

/** Characters of all ABIs that a deployer has registered for one contract. */
const ABI_LENGTH_MAX = 1_048_576

type Published = ContractDescription & { readonly address: Address }

/** A successful creation, or call of the name service. */
export interface Registering extends Omit<SourceBlock['transactions'][number], 'hashText'> {
  readonly contractAddress: Address
}

/** By position. The bytes are copies, because a view would take all its memory to another thread. */
export function registeringOf({ transactions, receipts }: SourceBlock): Map<number, Registering> {
  const found = new Map<number, Registering>()
  receipts.forEach((receipt, index) => {
    const transaction = transactions[index]!
    const { to } = transaction
    if ((to !== undefined && to !== CNS) || outcomeOf(to, receipt) !== 'success') return
    found.set(index, {
      to,
      data: new Uint8Array(to === CNS ? transaction.data : []),
      extraData: new Uint8Array(transaction.extraData),
      contractAddress: receipt.contractAddress,
    })
  })
  return found
}

export class Registrations {
  readonly list: RecordList
  readonly #entries: Entries
  readonly #insert: Uint8Array

  constructor(entries: Entries, suite: CryptoSuite) {
    this.#entries = entries
    this.#insert = selectorOf('insert(string,string,string,string)', suite)
    this.list = new RecordList(entries, 'registrations', () => {})
  }

  /** Returns the description that has become valid by a transaction, if any. `body` is its record. */
  add(block: BlockTime, transaction: Registering, body: Uint8Array): Published | undefined {
    const position = positionOf(body, block)
    const described = decodeDescription(transaction.extraData)
    if (transaction.to === CNS)
      return this.#register(position, this.#inserted(transaction.data, described))
    const address = transaction.contractAddress
    if (address === ZERO_ADDRESS) return undefined
    this.#entries.setJson(`creation/${address}`, position)
    return this.#register(position, described && { ...described, address })
  }

  creation(address: Address): ChainPosition | undefined {
    return this.#entries.getJson<ChainPosition>(`creation/${address}`)
  }

  valid(address: Address): ContractRegistration | undefined {
    return this.#entries.getJson<ContractRegistration>(`registration/${address}`)
  }

  abi(address: Address): readonly AbiItem[] | undefined {
    return this.#entries.getJson<readonly AbiItem[]>(`abi/${address}`)
  }

  /** What somebody else had registered before the deployer did. It decodes what the valid ABI does not. */
  formerAbi(address: Address): readonly AbiItem[] {
    return this.#entries.getJson<readonly AbiItem[]>(`former/${address}`) ?? []
  }

  search(input: unknown): Search<ContractRegistration> {
    const filter = new Filter(input, ['name', ...PERIOD])
    const part = folded(filter.text('name') ?? '')
    return {
      list: this.list,
      scope: filter.scope(),
      plan: [[]],
      pick: (body) => {
        const one = jsonOf<ContractRegistration>(body)
        const isWanted =
          folded(one.name).includes(part) &&
          this.valid(bareHex(one.address))?.transactionHash === one.transactionHash
        return isWanted ? [one] : []
      },
    }
  }

  /** The deployer can correct a registration. Others can only fill a gap, so nobody replaces what is there. */
  #register(position: ChainPosition, published: Published | undefined): Published | undefined {
    if (published === undefined) return undefined
    const { address, name, abi, source } = published
    const isByDeployer = this.creation(address)?.sender === position.sender
    const earlier = this.valid(address)
    if (!isByDeployer && earlier !== undefined) return undefined
    const former = this.abi(address) ?? []
    if (earlier?.isByDeployer === false) this.#entries.setJson(`former/${address}`, former)
    const merged = earlier?.isByDeployer === true ? withEarlier(abi, former) : abi
    if (JSON.stringify(merged).length > ABI_LENGTH_MAX) return undefined
    const hasSource = source !== undefined
    const registration = { ...position, address: `0x${address}`, name, isByDeployer, hasSource }
    this.#entries.setJson(`registration/${address}`, registration)
    this.#entries.setJson(`abi/${address}`, merged)
    const block = { number: position.blockNumber, time: position.time }
    this.list.append(block, utf8(JSON.stringify(registration)))
    return published
  }

  #inserted(data: Uint8Array, described: ContractDescription | undefined): Published | undefined {
    if (!equalBytes(data.subarray(0, 4), this.#insert)) return undefined
    try {
      const texts = decodeAbi(['string', 'string', 'string', 'string'], data.subarray(4))
      const [name = '', , address = '', abi = ''] = texts.map(String)
      if (!REGISTRABLE.test(address)) return undefined
      return { ...(described ?? describedBy(name, abi || '[]')), address: bareHex(address) }
    } catch (error) {
      if (isBcosError(error)) return undefined
      throw error
    }
  }
}

const idOf = (item: AbiItem): string =>
  `${item.type} ${signatureOf(item)} ${item.inputs?.filter(({ indexed }) => indexed === true).length}`

/** A deployer can add to its ABI and correct a function. It cannot remove anything or rename the arguments of an event. */
function withEarlier(abi: readonly AbiItem[], earlier: readonly AbiItem[]): readonly AbiItem[] {
  const events = earlier.filter(({ type }) => type === 'event')
  return [...new Map([...earlier, ...abi, ...events].map((item) => [idOf(item), item])).values()]
}

const folded = (text: string): string => text.normalize('NFKC').toLowerCase()
