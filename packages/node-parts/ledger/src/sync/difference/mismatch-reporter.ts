import { type Clock, equalBytes, type Logger, type Timers } from '@bcos-ts/common'
import type { CryptoSuite, NodeId, VersionRules } from '@bcos-ts/protocol'
import type { BlockExecutor, ExecutionDifference } from '@bcos-ts/protocol/internal/ports'
import type { DifferingBlock } from '../blocks/import-block.ts'
import type { SyncPacket } from '../packet.ts'
import { compareRows } from './compare-rows.ts'
import { type Described, describeDifference } from './describe.ts'
import { RowAsker, type RowsFound } from './row-asker.ts'

/**
 * Saves the report on a block whose execution result differs on this node. Returns the report as
 * saved: with its location, and merged with earlier findings.
 */
export type KeepDifference = (difference: ExecutionDifference) => ExecutionDifference

export interface MismatchReporterComponents {
  readonly suite: CryptoSuite
  readonly executor: Pick<BlockExecutor, 'trace'>
  readonly rules?: VersionRules | undefined
  readonly stateHash?: ((message: Uint8Array) => Uint8Array) | undefined
  readonly clock: Clock
  readonly timers: Timers
  readonly logger: Logger
  readonly send: (to: NodeId, packet: SyncPacket) => void
  readonly bcosTsPeers: () => readonly NodeId[]
  readonly keep: KeepDifference
}

const EQUAL_ROOTS = 'not compared: the state roots are equal, and so are the rows'
const UNABLE = 'not compared: the tables of this node cannot list their rows'
const ASKING = 'requesting the written rows from nodes of this implementation'
const NOBODY =
  'none: no node of this implementation with the written rows was available; ' +
  'compare with the data folder of another node (bcos-ts difference --with)'

/** Creates the report on a block whose result differs on this node, and completes it with the rows that a peer wrote. */
export class MismatchReporter {
  readonly #components: MismatchReporterComponents
  readonly #asker: RowAsker
  #current: ExecutionDifference | undefined

  constructor(components: MismatchReporterComponents) {
    this.#components = components
    this.#asker = new RowAsker(components)
  }

  get current(): ExecutionDifference | undefined {
    return this.#current
  }

  open(found: DifferingBlock, from: NodeId): void {
    const { suite, executor, rules, clock } = this.#components
    const atMs = clock.nowMs()
    const described = describeDifference(found, { suite, executor, rules, from, atMs })
    const { block, own } = found
    const isEqual = equalBytes(block.header.stateRoot, own.block.header.stateRoot)
    const isAble = own.tables.hashedRows !== undefined
    const rows = isEqual ? EQUAL_ROOTS : isAble ? ASKING : UNABLE
    this.#keep({ ...described.difference, rows })
    if (isEqual || !isAble) return
    const { height: number, expectedHash: hash } = described.difference
    const { stateRoot } = block.header
    this.#asker.ask({ number, hash, stateRoot }, (answer) =>
      this.#conclude(described, found, answer),
    )
  }

  onRows(from: NodeId, piece: Extract<SyncPacket, { readonly type: 'rows' }>): void {
    this.#asker.onRows(from, piece)
  }

  close(): void {
    this.stop()
    this.#current = undefined
  }

  stop(): void {
    this.#asker.stop()
  }

  #conclude(
    { difference, ...context }: Described,
    { own }: DifferingBlock,
    found: RowsFound,
  ): void {
    if (found.type === 'none') {
      const lied = found.liars.map((id) => `${id.slice(0, 8)}…`).join(', ')
      const liars =
        lied === '' ? '' : `; rows of ${lied} do not hash to the state root of the block`
      return this.#keep({ ...difference, rows: `${NOBODY}${liars}` })
    }
    const { suite, logger } = this.#components
    const sides = { expected: found.tables, own: own.tables.hashedRows?.() ?? [] }
    const { first, count } = compareRows(sides, { ...context, suite })
    const rows = `compared with node ${found.peer.slice(0, 8)}…, whose rows hash to the state root of the block`
    this.#keep({ ...difference, row: first, differingRows: count, rows })
    logger.error('the first row that differs is known', {
      number: difference.height,
      table: first?.table,
      key: first?.key,
      field: first?.fields[0]?.field,
    })
  }

  #keep(difference: ExecutionDifference): void {
    this.#current = this.#components.keep(difference)
  }
}
