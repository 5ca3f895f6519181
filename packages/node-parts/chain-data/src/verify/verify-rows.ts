/**
 * The checks of `bcos-ts verify`. Restore and move use `ChainCheck` alone, so that they accept all that a node can open.
 * @module
 */
import { fromHex, toHex } from '@bcos-ts/common'
import type { CryptoSuite } from '@bcos-ts/crypto'
import { ChainCheck, CorruptChainError } from '@bcos-ts/ledger/internal'
import {
  type DecodedBlock,
  DEFAULT_RULES,
  type GenesisParameters,
} from '@bcos-ts/protocol/internal'
import type { RowsOfKey } from '@bcos-ts/protocol/ports'
import { IndexCheck } from './index-check.ts'
import { SignatureCheck, signsBlocks } from './signature-check.ts'

/** All rows of a group after one block. */
export interface VerifyRowsInit {
  readonly genesis: GenesisParameters
  readonly suite: CryptoSuite
  /** The newest block, with its hash in hexadecimal digits. */
  readonly header: { readonly height: number; readonly hash: string }
  readonly rows: AsyncIterable<RowsOfKey>
  /** Reads the rows again. Called only when the places of transactions seem wrong. */
  readonly reopen: () => Promise<AsyncIterable<RowsOfKey>>
  /** Called with the number of blocks that have been read. */
  readonly progress?: (blocks: number) => void
}

/** What {@link verifyRows} has checked. */
export interface VerifiedRows {
  /** Above 0 while the node downloads older blocks. */
  readonly first: number
  readonly transactions: number
  /** False for Raft, for an own engine, and when no block has any signature. */
  readonly areSignaturesChecked: boolean
}

/** Checks all blocks, their signatures, and the rows that index them. Throws `LEDGER_CORRUPT`. */
export async function verifyRows(init: VerifyRowsInit): Promise<VerifiedRows> {
  const { genesis, suite, header, reopen } = init
  const { height } = header
  const [indexes, signed] = [new IndexCheck(suite), new SignatureCheck(suite)]
  let [hasSignatures, blocks] = [false, 0]
  let refusal: string | undefined
  const onBlock = (decoded: DecodedBlock): void => {
    const { block, hash } = decoded
    indexes.addBlock(decoded)
    init.progress?.(++blocks)
    if (block.header.number === 0 || !signsBlocks(genesis)) return
    // A program can give a PBFT group an engine that signs nothing.
    hasSignatures ||= block.signatures.length > 0
    refusal ??= signed.refusal(block.header, hash, block.signatures)
  }
  const chain = new ChainCheck({ suite, rules: genesis.rules ?? DEFAULT_RULES }, onBlock)
  for await (const one of init.rows) {
    chain.add(one)
    indexes.add(one)
  }
  chain.finish(height, fromHex(header.hash))
  if (hasSignatures && refusal !== undefined) throw new CorruptChainError(refusal)
  const range = { first: chain.first > 1 ? chain.first : 0, height, reopen }
  await indexes.finish(range, (number) => toHex(chain.hashOf(number)!))
  const first = Math.min(range.first, height)
  return { first, transactions: chain.transactions, areSignaturesChecked: hasSignatures }
}
