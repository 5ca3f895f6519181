/**
 * All transactions: `position | outcome (1) | kind (1) | selector (4) | status (4)`.
 * @module
 */
import { fromHex, rangeToHex, writeHex } from '@bcos-ts/common'
import { type Outcome, outcomeOf } from '@bcos-ts/protocol'
import type { IndexedTransaction } from '@bcos-ts/protocol/ports'
import type { SourceBlock } from '../block-source.ts'
import { accepts, anyAddress, Filter, PERIOD } from '../filter.ts'
import type { Entries } from '../store/entries.ts'
import { RecordList } from '../store/record-list.ts'
import { exactly, keyOf } from '../store/search-keys.ts'
import type { Search } from '../store/search.ts'
import type { Contracts } from './contracts.ts'
import {
  CONTRACT,
  CONTRACT_AT,
  contractOf,
  HASH_AT,
  POSITION_BYTES,
  positionKeys,
  positionOf,
  readUint32,
  SENDER,
  SENDER_AT,
  senderOf,
  writeUint32,
} from './position.ts'

const OUTCOME_AT = POSITION_BYTES
const KIND_AT = OUTCOME_AT + 1
const SELECTOR_AT = KIND_AT + 1
const STATUS_AT = SELECTOR_AT + 4

const OUTCOMES: readonly Outcome[] = ['success', 'failed', 'refused']
const Kind = { call: 0, withoutSelector: 1, creation: 2 } as const
const [OUTCOME, SELECTOR] = [2, 3]

export class Transactions {
  readonly list: RecordList
  readonly #body = new Uint8Array(STATUS_AT + 4)

  constructor(entries: Entries) {
    this.list = new RecordList(entries, 'transactions', (body, keys) => {
      positionKeys(body, keys)
      // To search for the usual outcome needs no keys.
      if (body[OUTCOME_AT] !== 0) keys.add(OUTCOME, body[OUTCOME_AT]!)
      keys.add(SELECTOR, keyOf(body, SELECTOR_AT, STATUS_AT))
    })
  }

  /** Returns its record, which is valid until the next call. */
  add(block: SourceBlock, index: number): Uint8Array {
    const { hashText, to, data } = block.transactions[index]!
    const receipt = block.receipts[index]!
    const body = this.#body
    const kind =
      to === undefined ? Kind.creation : data.length < 4 ? Kind.withoutSelector : Kind.call
    writeUint32(body, 0, index)
    writeHex(body, HASH_AT, hashText)
    writeHex(body, SENDER_AT, block.senders[index]!)
    writeHex(body, CONTRACT_AT, to ?? receipt.contractAddress)
    body[OUTCOME_AT] = OUTCOMES.indexOf(outcomeOf(to, receipt))
    body[KIND_AT] = kind
    writeUint32(body, SELECTOR_AT, kind === Kind.call ? readUint32(data, 0) : 0)
    writeUint32(body, STATUS_AT, receipt.status)
    this.list.append(block, body)
    return body
  }

  search(input: unknown, contracts: Contracts): Search<IndexedTransaction> {
    const filter = new Filter(input, [
      'sender',
      'contract',
      'address',
      'method',
      'outcome',
      ...PERIOD,
    ])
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
    return {
      list: this.list,
      scope: filter.scope(),
      plan: [conditions],
      pick: (body, record) => {
        const [sender, contract] = [senderOf(body), contractOf(body)]
        const found = OUTCOMES[body[OUTCOME_AT]!]!
        const isWanted =
          (outcome ?? found) === found &&
          accepts(senders, sender) &&
          accepts(called, contract) &&
          (accepts(parties, sender) || accepts(parties, contract))
        if (!isWanted) return []
        const selector =
          body[KIND_AT] === Kind.call ? rangeToHex(body, SELECTOR_AT, STATUS_AT) : undefined
        const name = selector && contracts.methodName(contract, selector)
        if (method?.accepts(selector, name) === false) return []
        return [
          {
            ...positionOf(body, record),
            contract: `0x${contract}`,
            isCreation: body[KIND_AT] === Kind.creation,
            selector: selector === undefined ? null : `0x${selector}`,
            method: name ?? null,
            outcome: found,
            status: readUint32(body, STATUS_AT),
          },
        ]
      },
    }
  }
}
