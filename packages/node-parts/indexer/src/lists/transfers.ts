/**
 * Transfers of tokens are the events that ERC-20, ERC-721 and ERC-1155 define. No registered ABI changes them.
 * Other payments have records in the form of ERC-20.
 * @module
 */
import { bytesToBigInt, equalBytes, isBcosError, rangeToHex, utf8 } from '@bcos-ts/common/internal'
import type { Address, CryptoSuite, LogEntry } from '@bcos-ts/protocol'
import { decodeAbi } from '@bcos-ts/protocol/abi'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedTransfer, TokenStandard } from '@bcos-ts/protocol/internal/ports'
import { InvalidFilterError } from '../errors.ts'
import {
  accepts,
  type Addresses,
  addressOf,
  anyAddress,
  Filter,
  PERIOD,
  UINT_MAX,
} from '../filter.ts'
import type { RecordList } from '../store/record-list.ts'
import { between, exactly, keyOf, type Plan } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import { Flag, hasFlag, logIndexOf, logOf, topicField, wordField } from './event-record.ts'
import { type GapKind, gapOver, type Gaps } from './gaps.ts'
import { detailsOf, LOG_INDEX } from './payments.ts'
import {
  CONTRACT,
  HASH_AT,
  positionOf,
  SENDER,
  SENDER_AT,
  senderOf,
  WORD_BYTES,
} from './position.ts'

export interface Transfer {
  readonly standard: TokenStandard
  readonly from: Address
  readonly to: Address
  readonly id: bigint | undefined
  readonly amount: bigint
}

const TRANSFER = 'Transfer(address,address,uint256)'
const SINGLE = 'TransferSingle(address,address,address,uint256,uint256)'
const BATCH = 'TransferBatch(address,address,address,uint256[],uint256[])'
const LIMITS_MAX = 1000
/** One for each number of decimals. */
const RANGES_MAX = 78
const PARTIES = ['token', 'from', 'to', 'party', 'sender']
const AMOUNTS = ['minAmount', 'maxAmount', 'limits']
const CONDITIONS = [...PARTIES, 'tokenId', 'transaction', ...AMOUNTS, 'fees', ...PERIOD]
/** A hidden amount can be within any limits. */
const ALL_HIDDEN: AmountRange = { tokens: new Set([HIDDEN_ASSET_ADDRESS]), min: 0n, max: UINT_MAX }
const NONE: readonly Transfer[] = []

const addressIn = (word: Uint8Array): Address => rangeToHex(word, 12, WORD_BYTES)

export class Transfers {
  readonly #transfer: Uint8Array
  readonly #single: Uint8Array
  readonly #batch: Uint8Array

  constructor(suite: CryptoSuite) {
    this.#transfer = suite.hash(utf8(TRANSFER))
    this.#single = suite.hash(utf8(SINGLE))
    this.#batch = suite.hash(utf8(BATCH))
  }

  of({ topics, data }: LogEntry): readonly Transfer[] {
    const [name, first, second, third] = topics
    if (name === undefined || first === undefined || second === undefined) return NONE
    if (equalBytes(name, this.#transfer)) {
      if (third === undefined && data.length < WORD_BYTES) return NONE
      const [from, to] = [addressIn(first), addressIn(second)]
      return third === undefined
        ? [
            {
              standard: 'erc20',
              from,
              to,
              id: undefined,
              amount: bytesToBigInt(data, 0, WORD_BYTES),
            },
          ]
        : [{ standard: 'erc721', from, to, id: bytesToBigInt(third), amount: 1n }]
    }
    const isSingle = equalBytes(name, this.#single)
    if (third === undefined || !(isSingle || equalBytes(name, this.#batch))) return NONE
    const [from, to] = [addressIn(second), addressIn(third)]
    const [ids = [], amounts = []] = listsOf(data, isSingle ? 'uint256' : 'uint256[]')
    if (ids.length !== amounts.length) return NONE
    return ids.map((id, at) => ({ standard: 'erc1155', from, to, id, amount: amounts[at]! }))
  }

  search(input: unknown, list: RecordList, gaps: Gaps): Search<IndexedTransfer> {
    const filter = new Filter(input, CONDITIONS)
    const wanted = wantedOf(filter)
    const { tokens, senders, ranges } = wanted
    const hash = filter.hash('transaction')
    const hasFees = filter.oneOf('fees', ['true', 'false']) === 'true'
    const fees = !hasFees && accepts(tokens, BALANCES_ADDRESS) ? (['fees'] as const) : []
    const scope = filter.scope()
    return {
      list,
      scope,
      gaps: (items) => [
        ...gaps.ranges([...gapKindsOf(tokens), ...fees], scope),
        ...gaps.undone(scope, hash),
        ...gaps.deposits(tokens, scope),
        ...gapOver(
          'hidden-amounts',
          items.filter((one) => one.isAmountHidden === true).map((one) => one.blockNumber),
        ),
      ],
      plan: [...ranges, ALL_HIDDEN].flatMap((range) => this.#planOf(wanted, range)),
      pick: (body, record) => {
        if (hash !== undefined && hash !== rangeToHex(body, HASH_AT, SENDER_AT)) return []
        const [log, logIndex] = [logOf(body), logIndexOf(body)]
        if (hasFlag(body, Flag.undone) || (logIndex === LOG_INDEX.fee && !hasFees)) return []
        if (!accepts(tokens, log.address) || !accepts(senders, senderOf(body))) return []
        const all = this.of(log)
        const details = hasFlag(body, Flag.paymentOnly) ? detailsOf(log, logIndex, all[0]!) : {}
        const itemOf = (one: Transfer): IndexedTransfer => ({
          ...positionOf(body, record),
          logIndex,
          token: `0x${log.address}`,
          standard: one.standard,
          tokenId: one.id === undefined ? null : String(one.id),
          from: `0x${one.from}`,
          to: `0x${one.to}`,
          amount: String(one.amount),
          ...details,
        })
        return all
          .filter((one) => isWanted(wanted, senderOf(body), one))
          .filter((one) => details.isAmountHidden === true || isInRange(ranges, log.address, one))
          .map(itemOf)
      },
    }
  }

  #planOf(wanted: Wanted, { tokens: limited, min, max }: AmountRange): Plan {
    const { tokens, payers, receivers, parties, senders, id } = wanted
    const ofEvent = (name: Uint8Array, payer: number) => [
      [exactly(topicField(0), keyOf(name))],
      ...anyAddress(tokens, CONTRACT),
      ...anyAddress(senders, SENDER),
      ...anyAddress(limited, CONTRACT),
      ...anyAddress(payers, topicField(payer)),
      ...anyAddress(receivers, topicField(payer + 1)),
      ...anyAddress(parties, SENDER, topicField(payer), topicField(payer + 1)),
    ]
    const amountIn = (field: number) =>
      min > 0n || max < UINT_MAX ? [[between(field, min, max)]] : []
    const idIn = (field: number) => [between(field, id ?? 0n, id ?? UINT_MAX)]
    return [
      ...(id === undefined ? [[...ofEvent(this.#transfer, 1), ...amountIn(wordField(0))]] : []),
      ...(min <= 1n && max >= 1n ? [[...ofEvent(this.#transfer, 1), idIn(topicField(3))]] : []),
      [...ofEvent(this.#single, 2), idIn(wordField(0)), ...amountIn(wordField(1))],
      ofEvent(this.#batch, 2),
    ]
  }
}

type Wanted = ReturnType<typeof wantedOf>

function wantedOf(filter: Filter) {
  const [tokens, payers, receivers, parties, senders] = PARTIES.map((name) =>
    filter.addresses(name),
  )
  const id = filter.amount('tokenId')
  return { tokens, payers, receivers, parties, senders, id, ranges: amountRanges(filter) }
}

const isWanted = ({ id, payers, receivers, parties }: Wanted, sender: Address, one: Transfer) =>
  (id ?? one.id) === one.id &&
  accepts(payers, one.from) &&
  accepts(receivers, one.to) &&
  [one.from, one.to, sender].some((party) => accepts(parties, party))

const isInRange = (ranges: readonly AmountRange[], token: Address, { amount }: Transfer) =>
  ranges.some(({ tokens, min, max }) => accepts(tokens, token) && amount >= min && amount <= max)

/** The ranges of blocks that can concern the payments and balances of these tokens. */
export function gapKindsOf(tokens: Addresses): readonly GapKind[] {
  const hasNative = accepts(tokens, BALANCES_ADDRESS) || accepts(tokens, HIDDEN_ASSET_ADDRESS)
  return hasNative ? ['undone', 'calls'] : ['undone']
}

interface AmountRange {
  readonly tokens: Set<Address> | undefined
  readonly min: bigint
  readonly max: bigint
}

/** Tokens with the same limits are searched together. */
function amountRanges(filter: Filter): readonly AmountRange[] {
  const [least, most] = [filter.amount('minAmount') ?? 0n, filter.amount('maxAmount') ?? UINT_MAX]
  const limits = filter.list('limits', LIMITS_MAX)
  if (limits === undefined) return [{ tokens: undefined, min: least, max: most }]
  const ranges = new Map<string, AmountRange>()
  for (const one of limits.map((limit) => new Filter(limit, ['token', 'min', 'max']))) {
    const [min, max] = [one.amount('min') ?? least, one.amount('max') ?? most]
    const range = ranges.get(`${min} ${max}`) ?? { tokens: new Set(), min, max }
    range.tokens?.add(addressOf('token', one.text('token') ?? ''))
    ranges.set(`${min} ${max}`, range)
  }
  if (ranges.size > RANGES_MAX)
    throw new InvalidFilterError('limits', `takes at most ${RANGES_MAX} different ranges`)
  return [...ranges.values()]
}

/** The ids and the amounts of an event of ERC-1155; nothing for other data. */
function listsOf(data: Uint8Array, type: string): readonly (readonly bigint[])[] {
  try {
    return decodeAbi([type, type], data).map((values) =>
      (typeof values === 'object' ? values : [values]).filter((value) => typeof value === 'bigint'),
    )
  } catch (error) {
    if (isBcosError(error)) return []
    throw error
  }
}
