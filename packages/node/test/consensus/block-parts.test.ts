/** Single transactions, receipts and headers of stored blocks, against the decoded blocks. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, toHex } from '@bcos-ts/common'
import { createEntryCipher } from '@bcos-ts/crypto/entry-cipher'
import { deployer, memoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import { openBlockStore } from '@bcos-ts/ledger'
import { type Block, hashReceipt, merkleProof, verifyMerkleProof } from '@bcos-ts/protocol'
import { merkleProofOfDigests, partsOfBlock } from '@bcos-ts/protocol/internal/codecs'
import type { BlockStore, EngineStorage } from '@bcos-ts/protocol/ports'
import { createLevelStorage, type LevelStorageInit } from '@bcos-ts/storage-crud/internal/level'
import { describe, expect, it, onTestFinished } from 'vitest'

/** Logs its input. */
const LOGGER = '366000600037366000a000'
/** The sizes of the inputs in each block: around a mark of 32 receipts, and one that spans several pieces. */
const BLOCKS = [
  [0],
  Array(32).fill(900),
  Array(33).fill(900),
  [5, 100_000, 0, ...Array(300).keys()],
]

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'bcos-ts-block-parts-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  return path
}

async function write(init: LevelStorageInit): Promise<void> {
  const storage = createLevelStorage(init)
  const chain = await memoryChain({ storage })
  const { contractAddress: to } = await chain.send(undefined, deployer(LOGGER))
  for (const sizes of BLOCKS)
    await chain.mine(
      ...sizes.map((size, at) => chain.transaction(to, new Uint8Array(size).fill(at))),
    )
  // The latest block is always in memory.
  await chain.send(to, new Uint8Array())
  await storage.stop()
}

/** Two stores without a cached block: one for whole blocks, and one for parts. */
async function open(
  init: LevelStorageInit,
  hasPieces = true,
): Promise<readonly [BlockStore, BlockStore]> {
  const storage: EngineStorage = createLevelStorage(init)
  await storage.start()
  onTestFinished(() => storage.stop())
  const openBlock = hasPieces ? storage.openBlock?.bind(storage) : undefined
  return [openBlockStore({ storage, suite }), openBlockStore({ storage, suite, openBlock })]
}

function expectParts(
  store: BlockStore,
  { header, signatures, transactions, receipts }: Block,
): void {
  const { number } = header
  expect([store.header(number), store.signatures(number)]).toEqual([header, signatures])
  expect(store.numberOf(toHex(store.hashOf(number)!))).toBe(number)
  for (const [index, { hashText, raw }] of transactions.entries()) {
    const mined = store.receipt(hashText)!
    expect([mined.blockNumber, mined.index, toHex(mined.transaction.raw)]).toEqual([
      number,
      index,
      toHex(raw),
    ])
    expect(hashReceipt(mined.receipt, suite)).toEqual(hashReceipt(receipts[index]!, suite))
  }
  const parts = store.parts(number)!
  const totals = { gas: 0, logs: 0 }
  for (const [index, { gasUsed, logs }] of number === store.height() ? [] : receipts.entries()) {
    expect(parts.totalsBefore(index)).toEqual(totals)
    totals.gas += Number(gasUsed)
    totals.logs += logs.length
  }
  for (const outside of [-1, 0.5, transactions.length])
    expect([parts.transaction(outside), parts.receipt(outside)]).toEqual([undefined, undefined])
  expect(toHex(parts.transactionHashes())).toBe(transactions.map((one) => one.hashText).join(''))
  const whole = partsOfBlock({ header, signatures, transactions, receipts }, suite)
  expect(parts.transactionBytes()).toBe(whole.transactionBytes())
  expect(parts.logBloom()).toEqual(whole.logBloom())
  const hashes = receipts.map((one) => hashReceipt(one, suite))
  expect(toHex(parts.receiptHashes())).toBe(toHex(concatBytes(...hashes)))
  for (const index of [0, 15, 16, 256, hashes.length - 1].filter((at) => at in hashes)) {
    const proof = merkleProofOfDigests(parts.receiptHashes(), index, suite)
    expect(proof).toEqual(merkleProof(hashes, index, suite))
    expect(
      verifyMerkleProof({ index, hash: hashes[index]!, proof, root: header.receiptsRoot }, suite),
    ).toBe(true)
  }
}

function expectAllParts([whole, store]: readonly [BlockStore, BlockStore]): void {
  expect(store.height()).toBe(BLOCKS.length + 2)
  for (let number = 0; number <= store.height(); number++) expectParts(store, whole.block(number)!)
  expect(store.parts(store.height() + 1)).toBeUndefined()
}

describe('the parts of stored blocks', () => {
  it.each([true, false])('are those of the whole blocks, read in pieces: %s', async (hasPieces) => {
    const init = { path: folder() }
    await write(init)
    expectAllParts(await open(init, hasPieces))
  })

  it('are the same in an encrypted database', async () => {
    const init = { path: folder(), cipher: createEntryCipher(suite, new Uint8Array(32).fill(1)) }
    await write(init)
    expectAllParts(await open(init))
  })

  it('are read from a database of format 6', async () => {
    const path = folder()
    cpSync(join(import.meta.dirname, '..', '..', 'vectors', 'database-6'), path, {
      recursive: true,
    })
    expectAllParts(await open({ path }))
  })

  it('need only their own pieces, so damage affects no others', async () => {
    const init = { path: folder() }
    await write(init)
    const [whole, store] = await open(init)
    const hashes = whole.block(5)!.transactions.map(({ hashText }) => hashText)
    const file = join(init.path, '000001.blocks')
    const bytes = readFileSync(file)
    writeFileSync(file, bytes.with(bytes.length - 5, bytes.at(-5)! ^ 1))
    expect(store.receipt(hashes[0]!)?.receipt.logs[0]?.data).toHaveLength(5)
    expect(() => store.receipt(hashes.at(-1)!)).toThrow(
      expect.objectContaining({ code: 'STORAGE_CORRUPT' }),
    )
    expect(() => store.block(5)).toThrow(expect.objectContaining({ code: 'STORAGE_CORRUPT' }))
  })
})
