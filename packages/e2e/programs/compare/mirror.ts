/** Our own execution of the blocks that a C++ node has made. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fromHex, to0x } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { type Chain, chainContracts, openChain } from '@bcos-ts/node'
import {
  type Block,
  type Receipt,
  SUPPORTED_VERSION_DEFAULT,
  type Transaction,
  versionRules,
  ZERO_HASH,
} from '@bcos-ts/protocol/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { createMemoryStorage } from '@bcos-ts/storage-crud'
import type { ChainKind, ToldBlock, ToldReceipt } from './reference-node.ts'

export interface MirroredBlock {
  readonly block: Block
  readonly isEqual: boolean
  readonly stateRoot: string
}

const suites = await createNodeSuites()

export class Mirror {
  readonly suite: CryptoSuite
  readonly chain: Chain

  private constructor(suite: CryptoSuite, chain: Chain) {
    this.suite = suite
    this.chain = chain
  }

  /** On the genesis block of a node. */
  static async open(folder: string, kind: ChainKind = {}): Promise<Mirror> {
    const rules = versionRules(kind.supportedVersion ?? SUPPORTED_VERSION_DEFAULT)
    const conf = join(folder, 'conf')
    const name = readdirSync(conf).find((file) => file.endsWith('.genesis')) ?? ''
    const { genesis } = parseGenesisFile(readFileSync(join(conf, name), 'utf8'), name, rules)
    const suite = suites[kind.isGuomi === true ? 'guomi' : 'standard']
    const storage = createMemoryStorage()
    await storage.start()
    const chain = await openChain({ suite, storage, genesis, ...chainContracts(suites) })
    return new Mirror(suite, chain)
  }

  /** Executes a block of the node; whether it is the same one here, to the last byte of its header. */
  async execute(told: ToldBlock, known: ReadonlyMap<string, Transaction>): Promise<MirroredBlock> {
    const transactions = told.transactions.map((hash) => {
      const transaction = known.get(hash.toLowerCase())
      if (transaction === undefined) throw new Error(`nobody sent ${hash}`)
      return transaction
    })
    const executed = this.chain.executor.execute({
      header: {
        number: Number(told.number),
        parentHash: fromHex(told.parentHash),
        transactionsRoot: fromHex(told.transactionsRoot),
        stateRoot: ZERO_HASH,
        dbHash: ZERO_HASH,
        receiptsRoot: ZERO_HASH,
        logBloom: new Uint8Array(256),
        gasLimit: BigInt(told.gasLimit),
        gasUsed: BigInt(told.gasUsed),
        timestamp: BigInt(told.timestamp),
        extraData: [],
        sealer: BigInt(told.sealer),
        sealerList: told.sealerList,
      },
      transactions,
      receipts: [],
      signatures: [],
    })
    await this.chain.store.commit(executed, [])
    const { block, hash } = executed
    return {
      block,
      isEqual: to0x(hash) === told.hash.toLowerCase(),
      stateRoot: to0x(block.header.stateRoot),
    }
  }
}

/** What a receipt says, in one form for both. */
export function describeOurs(receipt: Receipt): Readonly<Record<string, unknown>> {
  return {
    status: receipt.status,
    gasUsed: Number(receipt.gasUsed),
    output: to0x(receipt.output),
    contractAddress: `0x${receipt.contractAddress}`,
    remainGas: Number(receipt.remainGas),
    logs: receipt.logs.map(({ address, topics, data }) => ({
      address: `0x${address}`,
      topics: topics.map(to0x),
      data: to0x(data),
    })),
  }
}

export function describeTheirs(receipt: ToldReceipt): Readonly<Record<string, unknown>> {
  return {
    status: Number(receipt.status),
    gasUsed: Number(receipt.gasUsed),
    output: receipt.output,
    contractAddress: receipt.contractAddress,
    remainGas: Number(receipt.remainGas ?? 0),
    logs: receipt.logs.map(({ address, topics, data }) => ({ address, topics, data })),
  }
}
