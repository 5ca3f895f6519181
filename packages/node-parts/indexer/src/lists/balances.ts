/**
 * Balances are the sums of transfers. A list has one record for each holding, written at its first transfer:
 * `token | holder | standard (1) | id`, with the id in decimal digits. Hidden assets have only totals.
 * @module
 */
import {
  bytesToText,
  fromHex,
  rangeToHex,
  textToBytes,
  toHex,
  writeHex,
} from '@bcos-ts/common/internal'
import { type Address, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import { HIDDEN_ASSET_ADDRESS } from '@bcos-ts/protocol/internal/hidden'
import type { IndexedToken, TokenBalance, TokenStandard } from '@bcos-ts/protocol/internal/ports'
import { accepts, anyAddress, Filter } from '../filter.ts'
import type { Entries } from '../store/entries.ts'
import { type BlockTime, RecordList } from '../store/record-list.ts'
import { keyOf } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import { gapOf, type Gaps } from './gaps.ts'
import { assetName, type Payment } from './payments.ts'
import { gapKindsOf, type Transfer } from './transfers.ts'

type Totals = Omit<IndexedToken, 'address' | 'asset'>

const STANDARDS: readonly TokenStandard[] = ['erc20', 'erc721', 'erc1155', 'coin']
const [HOLDER_AT, STANDARD_AT, ID_AT] = [20, 40, 41]
const [TOKEN, HOLDER] = [0, 1]
/** Balances that stay in memory after they were saved. */
const KEPT_MAX = 50_000

interface Holding {
  readonly key: string
  amount: bigint
  isChanged: boolean
}

interface Token {
  readonly standard: TokenStandard
  transfers: number
  balances: number
  supply: bigint
  isChanged: boolean
  /** By holder, and for tokens with ids also by standard and id. */
  readonly holdings: Map<string, Holding>
}

export class Balances {
  readonly list: RecordList
  readonly #tokenList: RecordList
  readonly #entries: Entries
  readonly #onToken: (block: BlockTime, token: Address) => void
  readonly #tokens = new Map<Address, Token>()
  #changed: Holding[] = []
  #kept = 0

  /** `onToken` is called at the first transfer of each token. */
  constructor(entries: Entries, onToken: (block: BlockTime, token: Address) => void) {
    this.#onToken = onToken
    this.#entries = entries
    this.#tokenList = new RecordList(entries, 'tokens', (body, keys) =>
      keys.add(TOKEN, keyOf(body, 0, HOLDER_AT)),
    )
    this.list = new RecordList(entries, 'holdings', (body, keys) => {
      keys.add(TOKEN, keyOf(body, 0, HOLDER_AT))
      keys.add(HOLDER, keyOf(body, HOLDER_AT, STANDARD_AT))
    })
  }

  add(block: BlockTime, address: Address, transfer: Transfer): void {
    const { standard, from, to, id, amount } = transfer
    const token = this.#tokens.get(address) ?? this.#loadToken(address, standard)
    if (token.transfers === 0) {
      this.#tokenList.append(block, fromHex(address))
      this.#onToken(block, address)
    }
    token.transfers += 1
    token.isChanged = true
    for (let side = 0; side < 2; side++) {
      const [holder, by] = side === 0 ? [from, -amount] : [to, amount]
      if (holder === ZERO_ADDRESS) {
        token.supply -= by
        continue
      }
      const name = id === undefined ? holder : `${holder}${standard}${id}`
      let holding = token.holdings.get(name)
      if (holding === undefined) {
        holding = this.#load(block, recordOf(address, holder, transfer))
        token.holdings.set(name, holding)
      }
      const wasEmpty = holding.amount === 0n
      holding.amount += by
      token.balances += Number(wasEmpty) - Number(holding.amount === 0n)
      if (!holding.isChanged) this.#changed.push(holding)
      holding.isChanged = true
    }
  }

  /** The name of the asset follows the address in the list of tokens. */
  addHidden(block: BlockTime, asset: string, { token: address, from, to, amount }: Payment): void {
    const token = this.#tokens.get(address + asset) ?? this.#loadToken(address + asset, 'hidden')
    if (token.transfers === 0) this.#tokenList.append(block, fromHex(address + asset))
    token.transfers += 1
    token.isChanged = true
    if (from === ZERO_ADDRESS) token.supply += amount
    if (to === ZERO_ADDRESS) token.supply -= amount
  }

  /** Passes what is only in memory to the entries. */
  save(): void {
    for (const holding of this.#changed) {
      this.#entries.set(holding.key, textToBytes(String(holding.amount)))
      holding.isChanged = false
    }
    this.#changed = []
    for (const [address, token] of this.#tokens) {
      if (token.isChanged) this.#entries.setJson(`token/${address}`, totalsOf(token))
      token.isChanged = false
    }
    if (this.#kept + this.#tokens.size > KEPT_MAX) {
      this.#tokens.clear()
      this.#kept = 0
    }
    this.list.save()
    this.#tokenList.save()
  }

  totals(address: Address): Totals | undefined {
    const token = this.#tokens.get(address)
    return token ? totalsOf(token) : this.#entries.getJson<Totals>(`token/${address}`)
  }

  /** Sums of some of the coin's payments would be false balances, so those are left out. */
  search(
    input: unknown,
    gaps: Gaps,
    head: { readonly block: number; readonly lacksCoin: boolean },
  ): Search<TokenBalance> {
    const filter = new Filter(input, ['token', 'holder'])
    const [tokens, holders] = [filter.addresses('token'), filter.addresses('holder')]
    const scope = filter.scope()
    const hidden = accepts(tokens, HIDDEN_ASSET_ADDRESS) ? (['hidden-amounts'] as const) : []
    return {
      list: this.list,
      scope,
      gaps: (items) => [
        ...gaps.ranges([...gapKindsOf(tokens), ...hidden], scope),
        ...gaps.undone(scope),
        ...gaps.deposits(tokens, scope),
        ...(items.some(({ amount }) => amount.startsWith('-'))
          ? [gapOf('negative-balance', 0, head.block)]
          : []),
      ],
      plan: [[...anyAddress(tokens, TOKEN), ...anyAddress(holders, HOLDER)]],
      pick: (body) => {
        const token = rangeToHex(body, 0, HOLDER_AT)
        const holder = rangeToHex(body, HOLDER_AT, STANDARD_AT)
        if (!accepts(tokens, token) || !accepts(holders, holder)) return []
        if (head.lacksCoin && token === BALANCES_ADDRESS) return []
        const standard = STANDARDS[body[STANDARD_AT]!]!
        const tokenId = bytesToText(body.subarray(ID_AT)) || null
        const name = tokenId === null ? holder : `${holder}${standard}${tokenId}`
        const kept = this.#tokens.get(token)?.holdings.get(name)?.amount
        const amount = String(kept ?? this.#stored(keyOfBalance(body)))
        if (amount === '0') return []
        return [{ token: `0x${token}`, standard, tokenId, holder: `0x${holder}`, amount }]
      },
    }
  }

  searchTokens(input: unknown, gaps: Gaps): Search<IndexedToken> {
    const filter = new Filter(input, ['token'])
    const tokens = filter.addresses('token')
    const scope = filter.scope()
    return {
      list: this.#tokenList,
      scope,
      gaps: () => [
        ...gaps.ranges(gapKindsOf(tokens), scope),
        ...gaps.undone(scope),
        ...gaps.deposits(tokens, scope),
      ],
      plan: [anyAddress(tokens, TOKEN)],
      pick: (body) => {
        const token = rangeToHex(body, 0, HOLDER_AT)
        if (!accepts(tokens, token)) return []
        const asset = body.length > HOLDER_AT && { asset: assetName(body.subarray(HOLDER_AT)) }
        return [{ address: `0x${token}`, ...this.totals(toHex(body))!, ...asset }]
      },
    }
  }

  #loadToken(address: Address, first: TokenStandard): Token {
    const { standard = first, transfers = 0, balances = 0, supply = 0 } = this.totals(address) ?? {}
    const totals = { standard, transfers, balances, supply: BigInt(supply) }
    const token: Token = { ...totals, isChanged: false, holdings: new Map() }
    this.#tokens.set(address, token)
    return token
  }

  #load(block: BlockTime, body: Uint8Array): Holding {
    const key = keyOfBalance(body)
    const amount = this.#stored(key)
    if (amount === undefined) this.list.append(block, body)
    this.#kept += 1
    return { key, amount: amount ?? 0n, isChanged: false }
  }

  #stored(key: string): bigint | undefined {
    const bytes = this.#entries.get(key)
    return bytes && BigInt(bytesToText(bytes))
  }
}

const keyOfBalance = (body: Uint8Array): string => `balance/${bytesToText(body)}`

function recordOf(token: Address, holder: Address, { standard, id }: Transfer): Uint8Array {
  const digits = id === undefined ? '' : String(id)
  const body = new Uint8Array(ID_AT + digits.length)
  writeHex(body, 0, token)
  writeHex(body, HOLDER_AT, holder)
  body[STANDARD_AT] = STANDARDS.indexOf(standard)
  if (digits !== '') body.set(textToBytes(digits), ID_AT)
  return body
}

function totalsOf({ standard, transfers, balances, supply }: Token): Totals {
  return { standard, transfers, balances, supply: String(supply) }
}
