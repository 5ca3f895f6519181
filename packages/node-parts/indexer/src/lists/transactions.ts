/**
 * All transactions: `position | outcome (1) | kind (1) | selector (4) | status (4) | has undone writes (1) | value`.
 * @module
 */
import {
  bigIntToBytes,
  bytesToBigInt,
  fromHex,
  rangeToHex,
  writeHex,
} from '@bcos-ts/common/internal'
import { type Address, type Outcome, outcomeOf, Transaction } from '@bcos-ts/protocol/internal'
import type { IndexedTransaction, IndexGap } from '@bcos-ts/protocol/internal/ports'
import type { SourceBlock } from '../block-source.ts'
import { accepts, anyAddress, Filter, PERIOD } from '../filter.ts'
import type { Entries } from '../store/entries.ts'
import { type BlockTime, RecordList } from '../store/record-list.ts'
import { exactly, keyOf } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import type { Extent } from '../store/volume.ts'
import type { Contracts } from './contracts.ts'
import { gapOver, type Gaps, undoneGap } from './gaps.ts'
import {
  CONTRACT,
  CONTRACT_AT,
  contractOf,
  HASH_AT,
  momentOf,
  POSITION_BYTES,
  positionKeys,
  positionOf,
  readUint32,
  SENDER,
  SENDER_AT,
  senderOf,
  WORD_BYTES,
} from './position.ts'

const OUTCOME_AT = POSITION_BYTES
const KIND_AT = OUTCOME_AT + 1
const SELECTOR_AT = KIND_AT + 1
const STATUS_AT = SELECTOR_AT + 4
const UNDONE_AT = STATUS_AT + 4
const VALUE_AT = UNDONE_AT + 1

const OUTCOMES: readonly Outcome[] = ['success', 'failed', 'refused']
const Kind = { call: 0, withoutSelector: 1, creation: 2 } as const
const [OUTCOME, SELECTOR, HASH] = [2, 3, 4]

const CONDITIONS = ['sender', 'contract', 'address', 'method', 'outcome', 'transaction', ...PERIOD]

const keyOfHash = (bytes: Uint8Array, at: number): number => keyOf(bytes, at, at + 4)

/** The transactions of a block. Plain data, so it can go to another thread. */
export interface TransactionRecords {
  /** One after the other, without values and without marks of undone writes. */
  readonly records: DataView
  /** Those above 0, by position. */
  readonly values: ReadonlyMap<number, bigint>
  /** The recipients of calls with a selector. */
  readonly called: ReadonlySet<Address>
}

export function transactionRecords(block: SourceBlock): TransactionRecords {
  const records = new Uint8Array(VALUE_AT * block.receipts.length)
  const view = new DataView(records.buffer)
  const [values, called] = [new Map<number, bigint>(), new Set<Address>()]
  let last: Address | undefined
  for (let index = 0; index < block.receipts.length; index++) {
    const receipt = block.receipts[index]!
    const transaction = block.transactions[index]!
    const { to } = transaction
    const contract = to ?? receipt.contractAddress
    const at = VALUE_AT * index
    view.setUint32(at, index)
    if (transaction instanceof Transaction) transaction.writeHash(view, at + HASH_AT)
    else writeHex(records, at + HASH_AT, transaction.hashText)
    writeHex(records, at + SENDER_AT, block.senders[index]!)
    const before = at - VALUE_AT
    if (contract === last)
      records.copyWithin(at + CONTRACT_AT, before + CONTRACT_AT, before + POSITION_BYTES)
    else writeHex(records, at + CONTRACT_AT, (last = contract))
    records[at + OUTCOME_AT] = OUTCOMES.indexOf(outcomeOf(to, receipt))
    const selector = selectorOf(transaction)
    if (to === undefined) records[at + KIND_AT] = Kind.creation
    else if (selector === undefined) records[at + KIND_AT] = Kind.withoutSelector
    else {
      view.setUint32(at + SELECTOR_AT, selector)
      called.add(to)
    }
    view.setUint32(at + STATUS_AT, receipt.status)
    const value = block.values?.[index] ?? 0n
    if (value !== 0n) values.set(index, value)
  }
  return { records: view, values, called }
}

function selectorOf(one: SourceBlock['transactions'][number]): number | undefined {
  if (one instanceof Transaction)
    return one.dataEnd - one.dataStart < 4 ? undefined : readUint32(one.raw, one.dataStart)
  return one.data.length < 4 ? undefined : readUint32(one.data, 0)
}

export class Transactions {
  readonly list: RecordList
  readonly #withValue = new Uint8Array(VALUE_AT + WORD_BYTES)
  readonly #withoutValue = this.#withValue.subarray(0, VALUE_AT)
  readonly #view = new DataView(this.#withValue.buffer)

  constructor(entries: Entries) {
    this.list = new RecordList(entries, 'transactions', (body, keys) => {
      positionKeys(body, keys)
      // To search for the usual outcome needs no keys.
      if (body[OUTCOME_AT] !== 0) keys.add(OUTCOME, body[OUTCOME_AT]!)
      keys.add(SELECTOR, keyOf(body, SELECTOR_AT, STATUS_AT))
      keys.add(HASH, keyOfHash(body, HASH_AT))
    })
  }

  /** Returns its record, which is valid until the next call. */
  add(block: BlockTime & TransactionRecords, index: number, hasUndoneWrites: boolean): Uint8Array {
    const { records, values } = block
    const value = values.get(index)
    const body = value === undefined ? this.#withoutValue : this.#withValue
    const start = VALUE_AT * index
    for (let at = 0; at < STATUS_AT; at += 4) this.#view.setInt32(at, records.getInt32(start + at))
    this.#view.setInt32(STATUS_AT, records.getInt32(start + STATUS_AT))
    body[UNDONE_AT] = Number(hasUndoneWrites)
    if (value !== undefined) body.set(bigIntToBytes(value, WORD_BYTES), VALUE_AT)
    this.list.append(block, body)
    return body
  }

  search(
    input: unknown,
    { contracts, gaps }: { readonly contracts: Contracts; readonly gaps: Gaps },
  ): Search<IndexedTransaction> {
    const filter = new Filter(input, CONDITIONS)
    const [senders, called, parties] = ['sender', 'contract', 'address'].map((name) =>
      filter.addresses(name),
    )
    const outcome = filter.oneOf('outcome', OUTCOMES)
    const text = filter.text('method')
    const method = text === undefined ? undefined : contracts.wantedMethod(text)
    const conditions = [
      ...anyAddress(senders, SENDER),
      ...anyAddress(called, CONTRACT),
      ...anyAddress(parties, SENDER, CONTRACT),
    ]
    if (outcome !== undefined && outcome !== 'success') {
      conditions.push([exactly(OUTCOME, OUTCOMES.indexOf(outcome))])
    }
    if (method?.ids !== undefined) {
      conditions.push(method.ids.map((selector) => exactly(SELECTOR, keyOf(fromHex(selector)))))
    }
    const hash = filter.hash('transaction')
    if (hash !== undefined) conditions.push([exactly(HASH, keyOfHash(fromHex(hash), 0))])
    const scope = filter.scope()
    const undecoded = new Set<number>()
    return {
      list: this.list,
      scope,
      gaps: (items) => [
        ...gapsOf(items, gaps, hash === undefined ? scope : undefined),
        ...gapOver('undecoded', undecoded),
      ],
      plan: [conditions],
      pick: (body, record) => {
        const [sender, contract] = [senderOf(body), contractOf(body)]
        const found = OUTCOMES[body[OUTCOME_AT]!]!
        const isWanted =
          (outcome ?? found) === found &&
          (hash === undefined || hash === rangeToHex(body, HASH_AT, SENDER_AT)) &&
          accepts(senders, sender) &&
          accepts(called, contract) &&
          (accepts(parties, sender) || accepts(parties, contract))
        if (!isWanted) return []
        const selector =
          body[KIND_AT] === Kind.call ? rangeToHex(body, SELECTOR_AT, STATUS_AT) : undefined
        const name =
          selector && contracts.methodName(contract, selector, momentOf(body, record, -1))
        if (method?.accepts(selector, name) === false) {
          if (name === undefined && method.mayBe(selector)) undecoded.add(record.number)
          return []
        }
        return [itemOf(body, record, selector, name)]
      },
    }
  }
}

function itemOf(
  body: Uint8Array,
  block: BlockTime,
  selector: string | undefined,
  method: string | undefined,
): IndexedTransaction {
  // Members after a spread are slow to add.
  return Object.assign(positionOf(body, block), {
    contract: `0x${contractOf(body)}`,
    isCreation: body[KIND_AT] === Kind.creation,
    selector: selector === undefined ? null : `0x${selector}`,
    method: method ?? null,
    outcome: OUTCOMES[body[OUTCOME_AT]!]!,
    status: readUint32(body, STATUS_AT),
    value: String(bytesToBigInt(body.subarray(VALUE_AT))),
    ...(body[UNDONE_AT] === 1 && { hasUndoneWrites: true as const }),
  })
}

/** Without a period, the question is about these transactions alone. */
function gapsOf(
  items: readonly IndexedTransaction[],
  gaps: Gaps,
  period: Extent | undefined,
): readonly IndexGap[] {
  const periods = period === undefined ? items.map(periodOf) : [period]
  const marked = items.filter(({ hasUndoneWrites }) => hasUndoneWrites === true)
  return [
    ...periods.flatMap((one) => gaps.ranges(['undone'], one)),
    ...marked.map((one) => undoneGap(one.blockNumber, one.transactionHash)),
  ]
}

function periodOf({ blockNumber, time }: IndexedTransaction): Extent {
  return { fromBlock: blockNumber, toBlock: blockNumber, fromTime: time, toTime: time }
}
