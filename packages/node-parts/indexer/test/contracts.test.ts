import { concatBytes, EMPTY_BYTES, fromHex, utf8 } from '@bcos-ts/common/internal'
import { withAllPages } from '@bcos-ts/fixtures/indexer/all-pages'
import {
  addressOf,
  blockOf,
  deployment,
  indexOf,
  LEDGER,
  LEDGER_ABI,
  type Made,
  suite,
  TOKEN,
  topicOf,
  transferLog,
  word,
  wordOf,
} from '@bcos-ts/fixtures/indexer/made-chain'
import { type AbiItem, encodeAbi, selectorOf } from '@bcos-ts/protocol/abi'
import { ZERO_ADDRESS } from '@bcos-ts/protocol/internal'
import { expect, it, onTestFinished } from 'vitest'

const [alice, bob, mallory] = [addressOf(1), addressOf(2), addressOf(3)]
const CNS = '1004'.padStart(40, '0')

async function indexWith(...made: readonly Made[]) {
  const index = await indexOf(made.map((one, at) => blockOf(at + 1, [one])))
  onTestFinished(() => index.stop())
  return withAllPages(index)
}

function registration(
  sender: string,
  address: string,
  name: string,
  abi: unknown = LEDGER_ABI,
): Made {
  const types = ['string', 'string', 'string', 'string']
  const values = [name, '1', `0x${address}`, typeof abi === 'string' ? abi : JSON.stringify(abi)]
  const data = concatBytes(selectorOf(`insert(${types.join()})`, suite), encodeAbi(types, values))
  return { sender, to: CNS, data, output: word(1) }
}

function booking(note: string, amount: bigint): Made {
  const data = encodeAbi(['string', 'int256'], [note, amount])
  const topics = [topicOf('Booked(address,string,int256)'), wordOf(alice)]
  return { sender: bob, to: LEDGER, logs: [{ address: LEDGER, topics, data }] }
}

it('decodes earlier events with an ABI that is registered later', async () => {
  const long = '长'.repeat(3000)
  const index = await indexWith(
    booking('rent', 5n),
    booking(long, 6n),
    registration(bob, LEDGER, 'Ledger'),
  )
  const found = (name: string, equals: string) =>
    index.events({ event: 'Booked', arguments: [{ name, equals }] })
  expect((await found('note', 'rent')).items).toMatchObject([
    {
      blockNumber: 1,
      sender: `0x${bob}`,
      event: 'Booked',
      arguments: [
        { name: 'payer', type: 'address', value: `0x${alice}` },
        { value: 'rent' },
        { value: '5' },
      ],
    },
  ])
  expect((await found('note', long)).items).toMatchObject([{ blockNumber: 2 }])
})

it('finds by name what a contract without the ABI may have emitted, as a gap', async () => {
  const index = await indexWith(deployment(bob, TOKEN, 'Ledger'), booking('rent', 5n))
  for (const contract of [LEDGER, [LEDGER, TOKEN]]) {
    expect(await index.events({ contract, event: 'Booked' })).toMatchObject({
      items: [],
      gaps: [{ kind: 'undecoded', fromBlock: 2, toBlock: 2 }],
    })
  }
  await expect(index.events({ contract: LEDGER, event: 'booked' })).rejects.toThrow(
    'no registered ABI',
  )
})

it('gives every answer with a negative balance a gap', async () => {
  const index = await indexWith({ sender: alice, to: TOKEN, logs: [transferLog(alice, bob, 7)] })
  expect(await index.balances({ holder: alice })).toMatchObject({
    items: [{ amount: '-7' }],
    gaps: [{ kind: 'negative-balance', reason: expect.stringContaining('without transfers') }],
  })
  expect(await index.balances({ holder: bob })).not.toHaveProperty('gaps')
})

it('lets only the deployer replace a registration', async () => {
  const index = await indexWith(
    { sender: alice, created: LEDGER },
    registration(mallory, LEDGER, 'Gift'),
    registration(alice, LEDGER, 'Ledger'),
    registration(mallory, LEDGER, 'Gift'),
    { ...registration(alice, LEDGER, 'Refused'), output: word(-50_000) },
    registration(mallory, CNS, 'Harmless'),
    registration(mallory, TOKEN, 'Broken', '{'),
    {
      sender: mallory,
      created: bob,
      extraData: utf8('bcos-contract/1\n{"name":"A\u202EB","abi":[]}'),
    },
  )
  expect((await index.contracts()).items).toMatchObject([
    { name: 'Ledger', isByDeployer: true, blockNumber: 3 },
  ])
  expect((await index.contracts({ name: 'EDG' })).items).toHaveLength(1)
  expect(await index.address({ address: LEDGER })).toMatchObject({
    creation: { blockNumber: 1 },
    abi: LEDGER_ABI,
  })
  expect((await index.transactions({ outcome: 'refused' })).items).toMatchObject([
    { blockNumber: 5, method: 'insert' },
  ])
})

it('shows transfers and parties whatever ABI the deployer has published', async () => {
  const inputs = ['address', 'address', 'uint256'].map((type, at) => ({
    name: `x${at}`,
    type,
    indexed: at > 0,
  }))
  const odd = [
    { type: 'event', name: 'Transfer', inputs },
    { type: 'event', name: 'Odd', inputs: [{ name: '', type: 'uint7[' }] },
  ] as const
  const index = await indexWith(deployment(mallory, TOKEN, 'Token', odd), {
    sender: mallory,
    to: TOKEN,
    logs: [
      transferLog(alice, bob, 2n ** 200n),
      { address: TOKEN, topics: [topicOf('Odd(uint7[)')], data: EMPTY_BYTES },
    ],
  })
  expect((await index.transfers({ minAmount: String(2n ** 199n) })).items).toMatchObject([
    { from: `0x${alice}`, to: `0x${bob}` },
  ])
  expect((await index.events({ party: bob })).items).toHaveLength(1)
  expect((await index.events()).items).toMatchObject([{ event: null, arguments: null }, {}])
})

it('still finds an event after many others with its name were registered', async () => {
  const flood = Array.from({ length: 40 }, (_, at): AbiItem => ({
    type: 'event',
    name: 'Booked',
    inputs: [{ name: `n${at}`, type: 'bool' }],
  }))
  const index = await indexWith(
    deployment(mallory, TOKEN, 'Flood', flood),
    deployment(alice, LEDGER, 'Ledger'),
    booking('rent', 5n),
    booking('fee', 1n),
  )
  const { items } = await index.events({
    event: 'Booked',
    arguments: [{ name: 'amount', min: '2' }],
  })
  expect(items).toMatchObject([{ blockNumber: 3 }])
})

it('keeps the balances of ERC-721 and ERC-1155', async () => {
  const nft = (from: string, to: string, id: number) => {
    const { topics } = transferLog(from, to, 0)
    return { address: TOKEN, topics: [...topics, word(id)], data: EMPTY_BYTES }
  }
  const multi = (name: string, from: string, to: string, data: Uint8Array) => {
    return {
      address: LEDGER,
      topics: [topicOf(name), wordOf(mallory), wordOf(from), wordOf(to)],
      data,
    }
  }
  const batch = 'TransferBatch(address,address,address,uint256[],uint256[])'
  const index = await indexWith({
    sender: mallory,
    to: TOKEN,
    logs: [
      nft(ZERO_ADDRESS, alice, 0),
      nft(ZERO_ADDRESS, alice, 8),
      nft(alice, bob, 8),
      multi(
        batch,
        ZERO_ADDRESS,
        alice,
        encodeAbi(
          ['uint256[]', 'uint256[]'],
          [
            [1n, 2n],
            [10n, 20n],
          ],
        ),
      ),
      multi(
        'TransferSingle(address,address,address,uint256,uint256)',
        alice,
        bob,
        concatBytes(word(2), word(20)),
      ),
      multi(batch, alice, bob, fromHex('ff')),
    ],
  })
  const held = async (holder: string) =>
    (await index.balances({ holder, order: 'oldest' })).items.map(
      ({ standard, tokenId, amount }) => `${standard} ${tokenId} ${amount}`,
    )
  expect(await held(alice)).toEqual(['erc721 0 1', 'erc1155 1 10'])
  expect(await held(bob)).toEqual(['erc721 8 1', 'erc1155 2 20'])
  expect((await index.transfers({ tokenId: '8' })).items).toHaveLength(2)
  expect((await index.transfers({ minAmount: '11' })).items).toMatchObject([
    { logIndex: 4 },
    { logIndex: 3, tokenId: '2' },
  ])
  expect((await index.address({ address: LEDGER })).token).toEqual({
    standard: 'erc1155',
    transfers: 3,
    balances: 2,
    supply: '30',
  })
})

it('lets no deployer remove or rename the events of the past', async () => {
  const renamed = JSON.parse(JSON.stringify(LEDGER_ABI).replace('amount', 'fee'))
  const index = await indexWith(
    deployment(bob, LEDGER, 'Ledger'),
    booking('rent', 5n),
    registration(bob, LEDGER, 'Ledger', []),
    registration(bob, LEDGER, 'Renamed', renamed),
  )
  const filter = { contract: LEDGER, event: 'Booked', arguments: [{ name: 'amount', min: '5' }] }
  expect((await index.events(filter)).items).toHaveLength(1)
  expect(await index.address({ address: LEDGER })).toMatchObject({
    abi: LEDGER_ABI,
    registration: { name: 'Renamed' },
  })
})

it('finds a payment with odd topics or data, and one that a bank made through its contract', async () => {
  const odd = transferLog(`${'f'.repeat(24)}${alice}`, bob, 7)
  const index = await indexWith(
    { sender: mallory, to: TOKEN, logs: [{ ...odd, data: concatBytes(odd.data, fromHex('00')) }] },
    { sender: alice, to: LEDGER, logs: [transferLog(LEDGER, bob, 8)] },
  )
  expect((await index.transfers({ from: alice })).items).toMatchObject([{ amount: '7' }])
  expect((await index.transfers({ party: alice })).items).toHaveLength(2)
  expect((await index.events({ party: alice })).items).toHaveLength(2)
})
