/**
 * The content of an index: what a block adds to it, and where each query looks.
 * @module
 */
import { rangeToHex } from '@bcos-ts/common/internal'
import { type CryptoSuite, type HashText, ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import type { ExecutionNote } from '@bcos-ts/protocol/internal/contracts'
import { BALANCES_ADDRESS } from '@bcos-ts/protocol/internal/ethereum'
import type { ByteStore, IndexedAddress } from '@bcos-ts/protocol/internal/ports'
import type { SourceGenesis } from './block-source.ts'
import { addressOf, Filter } from './filter.ts'
import { Balances } from './lists/balances.ts'
import { Contracts } from './lists/contracts.ts'
import { eventKeys, eventRecord, Flag } from './lists/event-record.ts'
import { Gaps } from './lists/gaps.ts'
import { LOG_INDEX, type Payment, paymentOfNote, Payments } from './lists/payments.ts'
import { HASH_AT, POSITION_BYTES, SENDER_AT } from './lists/position.ts'
import { Proxies } from './lists/proxies.ts'
import { Registrations } from './lists/registrations.ts'
import { Rows } from './lists/rows.ts'
import { Transactions } from './lists/transactions.ts'
import { Transfers } from './lists/transfers.ts'
import type { PreparedBlock } from './prepared-block.ts'
import type { IndexArchive } from './store/archived-volumes.ts'
import { Entries } from './store/entries.ts'
import { type BlockTime, RecordList } from './store/record-list.ts'

/** An index of another format is built again. One of the first format keeps its rows. */
export const FORMAT = 2
export const FIRST_FORMAT = 1
/** The same with volumes in an archive. A program that knows only a lower format builds the index again. */
export const ARCHIVED_FORMAT = 3

export interface Head {
  readonly format: number
  readonly block: number
  /** `undefined` before the first block. */
  readonly hash: HashText | undefined
  readonly events: number
  readonly transfers: number
  readonly rowsFrom: number
  /** The rows up to this block are those of an index of the first format. */
  readonly keptRowsTo: number
  /** Whether some payments in the coin are not known. */
  readonly lacksCoin: boolean
}

export const EMPTY_HEAD: Head = {
  format: FORMAT,
  block: 0,
  hash: undefined,
  events: 0,
  transfers: 0,
  rowsFrom: 1,
  keptRowsTo: 0,
  lacksCoin: false,
}

const TOKEN_STANDARDS = ['erc20', 'erc721', 'erc1155'] as const
const NO_NOTES: readonly ExecutionNote[] = []

export function readHead(store: ByteStore): Head {
  return new Entries(store).getJson<Head>('head') ?? EMPTY_HEAD
}

export class IndexData {
  readonly suite: CryptoSuite
  readonly transactions: Transactions
  readonly events: RecordList
  readonly transfers: Transfers
  readonly balances: Balances
  readonly registrations: Registrations
  readonly proxies: Proxies
  readonly contracts: Contracts
  readonly rows: Rows
  readonly gaps: Gaps
  readonly head: { -readonly [K in keyof Head]: Head[K] }
  readonly #entries: Entries
  readonly #payments: Payments

  constructor(store: ByteStore, suite: CryptoSuite, archive?: IndexArchive) {
    const entries = new Entries(store, archive)
    this.#entries = entries
    this.suite = suite
    // One order of fields, whichever way the head was made.
    this.head = { ...EMPTY_HEAD, ...readHead(store) }
    this.transactions = new Transactions(entries)
    this.events = new RecordList(entries, 'events', eventKeys)
    this.transfers = new Transfers(suite)
    this.gaps = new Gaps(entries)
    this.balances = new Balances(entries, (block, token) => this.gaps.noteToken(block, token))
    this.registrations = new Registrations(entries, suite)
    this.proxies = new Proxies(entries, suite)
    this.contracts = new Contracts(entries, suite, this.registrations, this.proxies)
    this.rows = new Rows(entries)
    this.#payments = new Payments(suite, this.proxies)
  }

  get pendingBytes(): number {
    return this.#entries.pendingBytes
  }

  /** The lists that grow with every transaction. Only searches read them. */
  get growingLists(): readonly RecordList[] {
    return [this.transactions.list, this.events, this.rows.list]
  }

  /** Moves the oldest volume of one of them into the archive. */
  async archiveVolume(list: RecordList): Promise<void> {
    const remove = await list.copyToArchive()
    remove()
    this.head.format = ARCHIVED_FORMAT
  }

  /** For an index without blocks. It is written with the first one. */
  addGenesis({ time, balances }: SourceGenesis = { time: 0, balances: [] }): void {
    const position = new Uint8Array(POSITION_BYTES)
    for (const [to, amount] of balances) {
      const payment = { token: BALANCES_ADDRESS, from: ZERO_ADDRESS, to, amount }
      if (amount > 0n) this.#pay({ number: 0, time }, position, LOG_INDEX.coin, payment)
    }
  }

  /** Adds the next block in memory. After an error, the object must be dropped. */
  add(block: PreparedBlock): void {
    const { head, gaps } = this
    const { lacks = [], hasCoin } = block
    const notes = new Map(block.notes)
    const isCoinKnown = hasCoin && !lacks.includes('calls')
    for (let index = 0; index < block.logs.length; index++) {
      this.#addTransaction(block, index, notes.get(index) ?? NO_NOTES, isCoinKnown)
    }
    for (const kind of ['calls', 'undone'] as const) {
      // A block in which nothing can be lacking does not divide a range.
      const isSeen = block.lacks === undefined && block.logs.length > 0
      if (isSeen || lacks.includes(kind)) gaps.note(kind, block, !isSeen)
    }
    this.#addRows(block)
    head.lacksCoin ||= hasCoin && !isCoinKnown
    head.block = block.number
    head.hash = block.hash
  }

  #addTransaction(
    block: PreparedBlock,
    index: number,
    notes: readonly ExecutionNote[],
    isCoinKnown: boolean,
  ): void {
    const logs = block.logs[index]!
    const isUndone = notes[0]?.[0] === 'undone'
    const body = this.transactions.add(block, index, isUndone)
    const registering = block.registering.get(index)
    const published = registering && this.registrations.add(block, registering, body)
    if (published !== undefined) this.contracts.learn(published.address, published.abi)
    if (isUndone) this.gaps.noteUndone(block, rangeToHex(body, HASH_AT, SENDER_AT))
    this.#addNotes(block, body, notes, 'coin')
    this.#addNotes(block, body, notes, 'hidden')
    this.head.events += logs.length
    for (let logIndex = 0; logIndex < logs.length; logIndex++) {
      const log = logs[logIndex]!
      this.events.append(
        block,
        eventRecord(body, logIndex, log, isUndone ? Flag.undone : Flag.none),
      )
      if (isUndone) continue
      for (const transfer of this.transfers.of(log)) {
        this.balances.add(block, log.address, transfer)
        this.head.transfers += 1
      }
      this.proxies.add(log, block.number, index, logIndex)
      const payment = this.#payments.ofEvent(log, logs, isCoinKnown ? notes : undefined)
      if (payment === 'uncertain')
        this.gaps.noteDeposit(block, log.address, this.balances.totals(log.address) !== undefined)
      else if (payment !== undefined) this.#pay(block, body, logIndex, payment)
    }
    this.#addNotes(block, body, notes, 'fee')
  }

  #addNotes(
    block: BlockTime,
    transaction: Uint8Array,
    notes: readonly ExecutionNote[],
    kind: keyof typeof LOG_INDEX,
  ): void {
    for (let at = 0; at < notes.length; at++) {
      const note = notes[at]!
      if (note[0] === kind) this.#pay(block, transaction, LOG_INDEX[kind], paymentOfNote(note))
    }
  }

  #pay(block: BlockTime, transaction: Uint8Array, logIndex: number, payment: Payment): void {
    const { token, from, to, amount, hidden } = payment
    const log = this.#payments.logOf(payment)
    this.events.append(block, eventRecord(transaction, logIndex, log, Flag.paymentOnly))
    this.head.transfers += 1
    if (logIndex === LOG_INDEX.fee) this.gaps.note('fees', block)
    if (hidden === undefined) {
      const standard = token === BALANCES_ADDRESS ? 'coin' : 'erc20'
      this.balances.add(block, token, { standard, from, to, id: undefined, amount })
    } else {
      this.balances.addHidden(block, hidden[0], payment)
      this.gaps.note('hidden-amounts', block)
    }
  }

  #addRows(block: PreparedBlock): void {
    const { head } = this
    const isKept = block.number <= head.keptRowsTo
    const isLacking = isKept ? block.number < head.rowsFrom : block.rows === undefined
    if (block.logs.length > 0) this.gaps.note('rows', block, isLacking)
    if (isKept) return
    this.rows.add(block, block.rows ?? [])
    if (isLacking) head.rowsFrom = block.number + 1
  }

  /** Writes all added blocks in one atomic batch. */
  flush(): Promise<void> {
    const { transactions, events, balances, registrations, rows, gaps } = this
    for (const part of [transactions.list, events, balances, registrations.list, rows.list, gaps])
      part.save()
    this.#entries.setJson('head', this.head)
    return this.#entries.flush()
  }

  address(input: unknown): IndexedAddress {
    const address = addressOf('address', new Filter(input, ['address']).text('address') ?? '')
    const totals = this.balances.totals(address)
    const standard = TOKEN_STANDARDS.find((one) => one === totals?.standard)
    const [implementation] = this.proxies.implementations(address)
    const implementationSince = this.proxies.usedSince(address)
    return {
      address: `0x${address}`,
      creation: this.registrations.creation(address) ?? null,
      registration: this.registrations.valid(address) ?? null,
      abi: this.contracts.abi(address) ?? null,
      token: totals && standard ? { ...totals, standard } : null,
      ...(implementation !== undefined && {
        proxy: { implementation: `0x${implementation}`, abi: this.contracts.abiOfProxy(address) },
      }),
      ...(implementationSince !== undefined && { implementationSince }),
    }
  }
}
