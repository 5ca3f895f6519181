/** Keeps the blocks of a C++ node in the form that `bcos-ts replay` reads. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { fromHex, to0x } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { type Block, encodeBlock } from '@bcos-ts/protocol'
import type { Mirror } from './mirror.ts'
import type { ReferenceNode, ToldBlock } from './reference-node.ts'

export class Recorder {
  readonly #lines: string[] = []
  readonly #node: ReferenceNode
  readonly #suite: CryptoSuite

  /** Begins with the genesis block. */
  constructor(node: ReferenceNode, { suite, chain: { store } }: Mirror) {
    this.#node = node
    this.#suite = suite
    const blockRlp = to0x(store.encodedBlock(0) ?? new Uint8Array())
    this.#write({ number: 0, hash: to0x(store.genesisHash()), transactions: [], blockRlp })
  }

  /** A block that is the same on both: what is encoded here is what the node keeps. */
  async add(told: ToldBlock, block: Block, labels: ReadonlyMap<string, string>): Promise<void> {
    const signatures = await this.#node.signatures(Number(told.number))
    const whole: Block = {
      ...block,
      signatures: signatures.map(({ index, signature }) => ({
        index: Number(index),
        signature: fromHex(signature),
      })),
    }
    this.#write({
      number: Number(told.number),
      hash: told.hash,
      transactions: told.transactions.map((hash) => ({ hash, label: labels.get(hash) ?? '' })),
      blockRlp: to0x(encodeBlock(whole, this.#suite)),
    })
  }

  save(folder: string): void {
    const genesis = join(folder, 'genesis')
    mkdirSync(genesis, { recursive: true })
    const { folder: from } = this.#node
    cpSync(join(from, 'config.ini'), join(genesis, 'node0.config.ini'))
    cpSync(join(from, 'conf', 'group.1.genesis'), join(genesis, 'group.1.genesis'))
    writeFileSync(
      join(folder, 'blocks.jsonl.gz'),
      gzipSync(`${this.#lines.join('\n')}\n`, { level: 9 }),
    )
  }

  #write(line: object): void {
    this.#lines.push(JSON.stringify(line))
  }
}
