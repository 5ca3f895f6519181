// @module-tag system
/** Chains that C++ nodes have made, with their signatures. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import { folderOf } from '@bcos-ts/fixtures/packages'
import type { SignedHeader } from '@bcos-ts/light-client'
import { encodeReceipt, merkleProof } from '@bcos-ts/protocol'
import { chainHeaderOf, chainReceiptOf, Client, type Transport } from '@bcos-ts/sdk'
import { expect, it } from 'vitest'
import {
  compiledContract,
  encodeHeaders,
  encodeProof,
  encodeSealers,
  encodeSigners,
} from '../src/index.ts'
import { OtherChain } from './other-evm.ts'

interface RecordedBlock {
  readonly number: number
  readonly hash: string
  readonly getBlockByNumber: object
  readonly getBlockHeaderByNumber: object
  readonly transactions: readonly { readonly hash: string; readonly receipt: object }[]
}

function blocksOf(name: string): readonly RecordedBlock[] {
  const folder = join(folderOf('node'), 'vectors/recordings', name)
  const text = gunzipSync(readFileSync(join(folder, 'blocks.jsonl.gz'))).toString()
  return text.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line)))
}

/** A node that answers with what was recorded. */
function transportOf(blocks: readonly RecordedBlock[], supportedVersion: string): Transport {
  const receipts = new Map(
    blocks.flatMap(({ transactions }) => transactions.map(({ hash, receipt }) => [hash, receipt])),
  )
  const answers: Readonly<Record<string, (name: string) => unknown>> = {
    getClientVersion: () => ({
      'FISCO-BCOS Version': '2.9.1',
      'Supported Version': supportedVersion,
      'Chain Id': '1',
    }),
    getBlockNumber: () => `0x${(blocks.length - 1).toString(16)}`,
    getBlockHeaderByNumber: (name) => blocks[Number(name)]?.getBlockHeaderByNumber,
    getBlockByNumber: (name) => blocks[Number(name)]?.getBlockByNumber,
    getTransactionReceipt: (name) => receipts.get(name),
  }
  return {
    request: (method, params) =>
      Promise.resolve(answers[method]?.(String(params[method === 'getClientVersion' ? 0 : 1]))),
    close: () => Promise.resolve(),
  }
}

it.each([
  ['chain4', '2.9.0', 'standard', 0],
  ['2.8.0', '2.8.0', 'standard', 0],
  ['guomi', '2.9.0', 'guomi', 0],
  // Its genesis block does not name the first committee.
  ['rpbft4', '2.9.0', 'standard', 1],
] as const)('a client verifies every block of %s', async (...chain) => {
  const [name, version, suiteName, first] = chain
  const blocks = blocksOf(name)
  const client = new Client({
    transport: transportOf(blocks, version),
    suite: suiteName === 'guomi' ? guomiSuite : standardSuite,
    chainId: 1,
    // C++ nodes have no commit proof for the last block of a recording.
    verify: { trusted: { number: first, hash: blocks[first]?.hash ?? '' }, isFinal: false },
  })
  for (const { number, hash, transactions } of blocks) {
    expect((await client.getBlockHeaderByNumber(number)).hash).toBe(hash)
    // The sender of each transaction is verified too, which takes longer.
    if (number % 20 !== 0) continue
    expect((await client.getFullBlock(number)).transactions).toHaveLength(transactions.length)
  }
})

it('the contract LightClient follows a group of four C++ nodes, and verifies its receipts', async () => {
  const blocks = blocksOf('chain4')
  const client = new Client({ transport: transportOf(blocks, '2.9.0'), suite: standardSuite })
  const headers: SignedHeader[] = []
  for (const { number } of blocks) {
    const view = await client.getBlockHeaderByNumber(number, true)
    headers.push({ header: chainHeaderOf(view), signatures: view.signatures ?? [] })
  }
  const first = headers[1]?.header
  const contract = await new OtherChain().deploy(await compiledContract('LightClient'), [
    1,
    blocks[1]?.hash ?? '',
    encodeSealers(first?.sealerList ?? []),
    false,
  ])
  for (let at = 2; at < headers.length - 1; at += 49) {
    const run = headers.slice(at, at + 50)
    const signers = encodeSigners(run.at(-1)!, standardSuite)
    expect(
      await contract.send('update', encodeHeaders(run.map(({ header }) => header)), signers),
    ).toBe(undefined)
  }
  expect(await contract.call('height')).toEqual([BigInt(headers.length - 2)])

  const largest = blocks.toSorted((a, b) => b.transactions.length - a.transactions.length)
  for (const { number, transactions } of largest.slice(0, 3)) {
    const encoded: Uint8Array[] = []
    for (const { hash } of transactions) {
      const receipt = await client.getTransactionReceipt(hash)
      if (receipt !== undefined) encoded.push(encodeReceipt(chainReceiptOf(receipt)))
    }
    const hashes = encoded.map((one) => standardSuite.hash(one))
    for (const index of [0, encoded.length - 1]) {
      const proof = encodeProof(index, merkleProof(hashes, index, standardSuite))
      const claim = [number, index, encoded[index] ?? new Uint8Array(), proof]
      expect(await contract.call('isReceipt', ...claim), toHex(hashes[index]!)).toEqual([true])
    }
  }
})
