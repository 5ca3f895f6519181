import { concatBytes, toHex } from '@bcos-ts/common'
import type { KeyPair } from '@bcos-ts/crypto'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { inlineLanes } from '@bcos-ts/fixtures/node/inline-lanes'
import { memoryChain, type MemoryChain, suite } from '@bcos-ts/fixtures/node/memory-chain'
import {
  createHiddenAsset,
  createViewingKey,
  HIDDEN_ASSET_ADDRESS,
  type HiddenAssetContract,
  HiddenWallet,
  issueHiddenAsset,
  TransferProofs,
} from '@bcos-ts/privacy'
import { decodeAbi, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import {
  genesisMark,
  type Receipt,
  type Transaction,
  withHiddenTransfers,
} from '@bcos-ts/protocol/internal'
import { parseGenesisFile } from '@bcos-ts/protocol/internal/ini'
import { createBlockTables, createMemoryStorage } from '@bcos-ts/storage-crud'
import { describe, expect, it } from 'vitest'
import { chainContracts } from '../../src/chain-crypto.ts'
import { worldOf } from '../../src/execution.ts'

const suites = await createNodeSuites()
const rules = withHiddenTransfers()
const proofs = new TransferProofs()

const owners = [1, 2, 3, 4].map((byte) => suite.keyPair(new Uint8Array(32).fill(byte)))
const addressOf = ({ publicKey }: KeyPair): string => toHex(suite.address(publicKey))

/** A chain whose lanes take payments in turn, and the number of blocks that they helped with. */
async function parallelChain(): Promise<{ chain: MemoryChain; jobs: () => number }> {
  const storage = createMemoryStorage()
  await storage.start()
  const place: { hashOf?: (number: number) => Uint8Array | undefined } = {}
  const components = {
    ...(await worldOf({ suite, rules, isFreeStorage: false }, chainContracts(suites))),
    openTables: (parentNumber: number) =>
      createBlockTables({ storage, parentNumber, hash: suite.hash, rules }),
    hashOf: (number: number) => place.hashOf?.(number),
  }
  const pool = inlineLanes(components, () => [1, 2])
  let now = 0
  const parallel = {
    pool,
    now: () => (now += 100),
    overhead: { segment: 0, transaction: 0 },
    payoff: { mayTry: () => true, note: () => {} },
    profile: {
      costOf: () => 100,
      noteCost: () => {},
      mayRunBeside: () => true,
      noteConflict: () => expect.fail('payments between different accounts do not conflict'),
    },
  }
  const chain = await memoryChain({ storage, parallel, rules })
  place.hashOf = (number) => chain.store.hashOf(number)
  return { chain, jobs: pool.jobs }
}

type Send = (transaction: Transaction) => Promise<void>

/** A client that reads one chain, and hands its transactions to `send`. */
function clientOf(chain: MemoryChain, owner: KeyPair, send: Send): HiddenAssetContract<void> {
  const address = addressOf(owner)
  const encode = (signature: string, values: Parameters<typeof encodeAbi>[1]): Uint8Array => {
    const types = signature.slice(signature.indexOf('(') + 1, -1).split(',')
    return concatBytes(selectorOf(signature, suite), encodeAbi(types, values))
  }
  return {
    account: { address },
    write: async ({ signature, values }) =>
      send(chain.transaction(HIDDEN_ASSET_ADDRESS, encode(signature, values), owner)),
    read: async ({ signature, values, outputs }) => {
      const data = encode(signature, values)
      const call = { from: address, to: HIDDEN_ASSET_ADDRESS, value: 0n, data }
      return decodeAbi(outputs, chain.executor.call(call).output)
    },
  }
}

describe('hidden transfers in a node', () => {
  it('run in lanes with the result of a serial execution', async () => {
    const serial = await memoryChain({ rules })
    const { chain: lanes, jobs } = await parallelChain()
    const mineBoth = async (...transactions: readonly Transaction[]): Promise<void> => {
      const expected = await serial.mine(...transactions)
      const actual = await lanes.mine(...transactions)
      const statuses = ({ receipts }: { receipts: readonly Receipt[] }): readonly number[] =>
        receipts.map(({ status }) => status)
      expect(statuses(expected.block)).toEqual(transactions.map(() => 0))
      expect(toHex(actual.block.header.stateRoot)).toBe(toHex(expected.block.header.stateRoot))
      expect(statuses(actual.block)).toEqual(statuses(expected.block))
    }
    const keys = owners.map(() => createViewingKey())
    const walletsWith = (send: Send): readonly HiddenWallet<void>[] =>
      owners.map((owner, i) => {
        const contract = clientOf(serial, owner, send)
        return new HiddenWallet({ contract, asset: 'coin', viewingKey: keys[i]!, proofs })
      })
    const issuer = clientOf(serial, owners[0]!, async (one) => mineBoth(one))
    await createHiddenAsset(issuer, 'coin')
    for (const [i, wallet] of walletsWith(async (one) => mineBoth(one)).entries()) {
      await wallet.open()
      await issueHiddenAsset(issuer, 'coin', { to: addressOf(owners[i]!), amount: 100n })
      await wallet.collect()
    }

    const payments: Transaction[] = []
    const [first, , third] = walletsWith(async (one) => void payments.push(one))
    await first!.pay(addressOf(owners[1]!), 30n)
    await third!.pay(addressOf(owners[3]!), 40n)
    const before = jobs()
    await mineBoth(...payments)
    expect(jobs()).toBe(before + 1)
    const balances = walletsWith(async () => {}).map(async (wallet) => wallet.balance())
    expect(await Promise.all(balances)).toEqual([
      { available: 70n, pending: 0n },
      { available: 100n, pending: 30n },
      { available: 60n, pending: 0n },
      { available: 100n, pending: 40n },
    ])
  })

  it('are a part of the genesis only where its file says so', () => {
    const usual = `[consensus]\nnode.0=${'ab'.repeat(64)}\n`
    const markOf = (text: string): string =>
      genesisMark(parseGenesisFile(text, 'group.1.genesis').genesis)
    const extended = markOf(`${usual}[extensions]\nhidden_transfers=true\n`)
    expect(extended).toBe(`${markOf(usual)}-hidden_transfers`)
    expect(markOf(`${usual}[extensions]\nhidden_transfers=false\n`)).toBe(markOf(usual))
  })
})
