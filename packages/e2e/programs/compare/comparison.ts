/** One scene on a fresh C++ node and on ours. */
import { writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { to0x } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { RUNNER } from '@bcos-ts/fixtures/node/call-runner'
import { type Address, type Receipt, signTransaction, type Transaction } from '@bcos-ts/protocol'
import { describeOurs, describeTheirs, Mirror, type MirroredBlock } from './mirror.ts'
import { Recorder } from './recorder.ts'
import { BLOCK_SIZE, ReferenceFailure, ReferenceNode, type ToldBlock } from './reference-node.ts'
import type { PlannedTransaction } from './scene.ts'
import type { SceneKind } from './scenes.ts'
import type { Plan } from './shrink.ts'

export interface ComparisonInit {
  readonly program: string
  readonly name: string
  readonly scene: SceneKind
  readonly seed: number
  readonly write: (line: string) => void
  /** Where to keep the blocks, for `bcos-ts replay`. */
  readonly record?: string | undefined
}

export interface ComparisonResult {
  readonly blocks: number
  readonly transactions: number
  /** `ended`: the C++ node did not live to see the end. */
  readonly outcome: 'equal' | 'different' | 'ended'
  /** All blocks that were sent, to do it again. */
  readonly plan: Plan
}

const SHOWN = 5
/** A transaction that does nothing, to fill a block. */
const FILLER: PlannedTransaction = {
  label: 'filler',
  to: '4'.padStart(40, '0'),
  data: new Uint8Array(4),
}
const FILLERS = Array.from({ length: BLOCK_SIZE }, () => FILLER)
const GAS = 300_000_000n
const BLOCK_LIMIT = 500

interface Place {
  readonly node: ReferenceNode
  readonly mirror: Mirror
  readonly keys: KeyPair
  readonly recorder: Recorder
}

export class Comparison {
  readonly #init: ComparisonInit
  readonly #known = new Map<string, Transaction>()
  readonly #labels = new Map<string, string>()
  readonly #history: string[] = []
  readonly #plan: (readonly PlannedTransaction[])[] = []
  readonly #statuses = new Map<number, number>()
  #nonce = 0n
  #blocks = 0
  /** Without those that only fill a block. */
  #planned = 0

  constructor(init: ComparisonInit) {
    this.#init = init
  }

  async run(): Promise<ComparisonResult> {
    const { program, scene, name, seed, write } = this.#init
    const node = await ReferenceNode.start(program, scene.chain)
    try {
      const mirror = await Mirror.open(node.folder, scene.chain)
      const keys = mirror.suite.keyPair(new Uint8Array(32).fill(7))
      const recorder = new Recorder(node, mirror)
      const place = { node, mirror, keys, recorder }
      const runner = await this.#deploy(place)
      const [nodeId = ''] = mirror.chain.store.head().sealerList
      const open = scene.open({ seed, suite: mirror.suite, runner, nodeId })
      let receipts: readonly Receipt[] | undefined = []
      for (let plan = open.next([]); plan !== undefined; plan = open.next(receipts)) {
        this.#plan.push(plan)
        receipts = await this.#block(plan, place)
        if (receipts === undefined) break
      }
      const isEqual = receipts !== undefined
      if (isEqual && this.#init.record !== undefined) recorder.save(this.#init.record)
      write(
        `${name} ${seed}: ${this.#planned} transactions, ${this.#blocks} blocks${isEqual ? '' : ' DIFFERENT'}; statuses ${this.#seenStatuses()}`,
      )
      return this.#result(isEqual ? 'equal' : 'different')
    } catch (error) {
      if (!(error instanceof ReferenceFailure)) throw error
      // The blocks that it did not make are those of the last calls.
      this.#history.push('…', ...[...this.#labels.values()].slice(-BLOCK_SIZE))
      write(`${name} ${seed}: ${error.message}; ${this.#keepHistory()} has all calls`)
      return this.#result('ended')
    } finally {
      if (process.env['KEEP'] === undefined) await node.dispose()
    }
  }

  #result(outcome: ComparisonResult['outcome']): ComparisonResult {
    return { blocks: this.#blocks, transactions: this.#planned, outcome, plan: this.#plan }
  }

  #keepHistory(): string {
    const file = join(tmpdir(), `comparison-${this.#init.name}-${this.#init.seed}.txt`)
    writeFileSync(file, this.#history.join('\n'))
    return file
  }

  #seenStatuses(): string {
    return [...this.#statuses]
      .toSorted(([a], [b]) => a - b)
      .map(([status, count]) => `${status}×${count}`)
      .join(' ')
  }

  async #deploy(place: Place): Promise<Address> {
    const plan = [{ label: 'the contract that makes calls', to: undefined, data: RUNNER }]
    const receipts = await this.#block(plan, place)
    if (receipts === undefined) {
      throw new ReferenceFailure('the first contract already gives another block')
    }
    return receipts[0]?.contractAddress ?? ''
  }

  /** The receipts of a plan, or `undefined` where a block differs. */
  async #block(
    plan: readonly PlannedTransaction[],
    { node, mirror, keys, recorder }: Place,
  ): Promise<readonly Receipt[] | undefined> {
    const receipts: Receipt[] = []
    this.#planned += plan.length
    for (const told of await node.mine(this.#sign(plan, mirror, keys))) {
      this.#blocks += 1
      for (const [index, hash] of told.transactions.entries()) {
        this.#history.push(`${Number(told.number)}.${index} ${this.#labels.get(hash) ?? ''}`)
      }
      const ours = await mirror.execute(told, this.#known)
      receipts.push(...ours.block.receipts)
      for (const { status } of ours.block.receipts) {
        this.#statuses.set(status, (this.#statuses.get(status) ?? 0) + 1)
      }
      if (ours.isEqual) {
        if (this.#init.record !== undefined) await recorder.add(told, ours.block, this.#labels)
        continue
      }
      await this.#explain(node, told, ours)
      return undefined
    }
    return receipts
  }

  #sign(
    plan: readonly PlannedTransaction[],
    mirror: Mirror,
    keys: KeyPair,
  ): readonly Transaction[] {
    const { suite, chain } = mirror
    return [...plan, ...FILLERS.slice(plan.length)].map(
      ({ label, to, data, signer = keys, value = 0n, gas = GAS }) => {
        this.#nonce += 1n
        const fields = {
          nonce: this.#nonce,
          gasPrice: 1n,
          gas,
          blockLimit: BigInt(chain.store.height() + BLOCK_LIMIT),
          to,
          value,
          data,
          chainId: 1n,
          groupId: 1n,
          extraData: new Uint8Array(0),
        }
        const transaction = signTransaction(fields, signer, suite)
        const hash = to0x(transaction.hash)
        this.#known.set(hash, transaction)
        this.#labels.set(hash, label)
        return transaction
      },
    )
  }

  async #explain(node: ReferenceNode, told: ToldBlock, ours: MirroredBlock): Promise<void> {
    const { write, name, seed } = this.#init
    const file = this.#keepHistory()
    write(`${name} ${seed}: block ${Number(told.number)} differs; ${file} has all calls`)
    write(`  state root ${told.stateRoot}, ours ${ours.stateRoot}`)
    const receipts = await node.receipts(told.transactions)
    let shown = 0
    for (const [index, hash] of told.transactions.entries()) {
      const [theirs, mine] = [receipts[index], ours.block.receipts[index]]
      if (theirs === undefined || mine === undefined) continue
      const [left, right] = [describeTheirs(theirs), describeOurs(mine)]
      const fields = Object.keys(left).filter(
        (field) => JSON.stringify(left[field]) !== JSON.stringify(right[field]),
      )
      if (fields.length === 0 || shown === SHOWN) continue
      shown += 1
      write(`  transaction ${index}: ${this.#labels.get(hash) ?? ''}`)
      for (const field of fields) {
        write(
          `    ${field}\n      theirs ${JSON.stringify(left[field])}\n      ours   ${JSON.stringify(right[field])}`,
        )
      }
    }
  }
}
