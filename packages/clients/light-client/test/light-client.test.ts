import { fromHex, toHex } from '@bcos-ts/common'
import { guomiSuite, standardSuite } from '@bcos-ts/fixtures/crypto/fast-suites'
import {
  type LightCase,
  lightCases,
  randomCases,
  signaturesOf,
} from '@bcos-ts/fixtures/light-client/cases'
import vectors from '@bcos-ts/fixtures/light-client/vectors/light-client.json' with { type: 'json' }
import {
  type BlockHeader,
  type BlockSignature,
  type CryptoSuite,
  decodeHeader,
  decodeList,
  genesisHeader,
  GENESIS_DEFAULTS,
  hashHeader,
  verifyMerkleProof,
} from '@bcos-ts/protocol/internal'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  ChainFollower,
  isIncluded,
  type LightClientState,
  type SignedHeader,
  step,
  trustedBlock,
} from '../src/index.ts'

type ChangeOf<T> = T extends fc.Arbitrary<infer TValue> ? TValue : never

function headerOf(text: string): BlockHeader {
  return decodeHeader(decodeList(fromHex(text)))
}

function runCase({ trusted, updates, receipts }: LightCase, suite: CryptoSuite): void {
  let state: LightClientState = {
    config: { suite },
    trusted: { ...trusted, hash: fromHex(trusted.hash) },
  }
  const roots = new Map<number, Uint8Array>()
  for (const update of updates) {
    const event = {
      type: 'headers',
      headers: update.headers.map(headerOf),
      signatures: signaturesOf(update),
    } as const
    const { state: next, effects } = step(state, event)
    const refused = effects.flatMap((effect) =>
      effect.type === 'refused' ? effect.error.code : [],
    )
    expect(refused).toEqual(update.refused === null ? [] : [update.refused])
    if (update.refused !== null) expect(next).toBe(state)
    for (const effect of effects) {
      if (effect.type === 'final') roots.set(effect.header.number, effect.header.receiptsRoot)
    }
    state = next
  }
  for (const { block, index, receipt, proof, isIncluded: expected } of receipts) {
    const claim = {
      index,
      hash: suite.hash(fromHex(receipt)),
      proof: proof.map(({ left, right }) => ({
        left: left.map(fromHex),
        right: right.map(fromHex),
      })),
      root: roots.get(block) ?? new Uint8Array(32),
    }
    expect(isIncluded(claim, suite), `position ${index}`).toBe(expected)
  }
}

describe('step', () => {
  it.each(vectors.map((one) => [one.name, one] as const))('%s', (_, one) => {
    runCase(one, standardSuite)
  })

  it.each(lightCases(guomiSuite).map((one) => [one.name, one] as const))(
    'national cryptography: %s',
    (_, one) => runCase(one, guomiSuite),
  )

  it('follows the rules in random cases, which contain every refusal', async () => {
    const cases = await randomCases(standardSuite)
    for (const one of cases) runCase(one, standardSuite)
    const verdicts = cases.flatMap(({ updates }) => updates.map(({ refused }) => refused))
    expect(new Set(verdicts).size).toBe(5)
  })

  it('has the vectors that their program writes', () => {
    expect(lightCases(standardSuite)).toEqual(vectors)
  })

  it('refuses a moved proof that the tree alone would accept', () => {
    const large = vectors.at(-1)
    const moved = large?.receipts.at(-1)
    const header = headerOf(large?.updates[0]?.headers[0] ?? '')
    const claim = {
      index: moved?.index ?? 0,
      hash: standardSuite.hash(fromHex(moved?.receipt ?? '')),
      proof: (moved?.proof ?? []).map(({ left, right }) => ({
        left: left.map(fromHex),
        right: right.map(fromHex),
      })),
      root: header.receiptsRoot,
    }
    expect(verifyMerkleProof(claim, standardSuite)).toBe(false)
    expect(isIncluded(claim, standardSuite)).toBe(false)
  })

  it('makes no other block final, whatever is changed', async () => {
    const updates = vectors[0]?.updates ?? []
    const honest = new Set<string>()
    const trusted = { ...vectors[0]!.trusted, hash: fromHex(vectors[0]!.trusted.hash) }
    const start = { config: { suite: standardSuite }, trusted }
    const finalOf = (headers: readonly BlockHeader[], signatures: readonly BlockSignature[]) =>
      step(start, { type: 'headers', headers, signatures }).effects.flatMap((effect) =>
        effect.type === 'final' ? toHex(effect.hash) : [],
      )
    const [, two] = updates
    const all = [...(two?.headers ?? []), ...(updates[2]?.headers ?? []).slice(1)]
    const signatures = signaturesOf(updates[2]!)
    for (const hash of finalOf(all.map(headerOf), signatures)) honest.add(hash)
    expect(honest.size).toBe(3)
    const changes = fc.record({
      order: fc.shuffledSubarray([0, 1, 2, 3]),
      header: fc.nat(3),
      at: fc.nat(),
      by: fc.integer({ min: 0, max: 255 }),
      signers: fc.array(fc.nat(3)),
    })
    const survive = ({ order, header, at, by, signers }: ChangeOf<typeof changes>) => {
      const bytes = all.map(fromHex)
      const changed = bytes[header] ?? new Uint8Array(1)
      changed[at % changed.length] = (changed[at % changed.length] ?? 0) ^ by
      let headers: BlockHeader[]
      try {
        headers = order.map((index) => decodeHeader(decodeList(bytes[index] ?? changed)))
      } catch {
        return
      }
      const chosen = signers.flatMap((index) => signatures[index] ?? [])
      for (const hash of finalOf(headers, chosen)) expect(honest).toContain(hash)
    }
    await fc.assert(fc.property(changes, survive), { numRuns: 500 })
  })

  it('needs a quorum of the known sealers for a new list, on request', () => {
    const { trusted, updates } = vectors.find(({ name }) => name.startsWith('a group grows'))!
    const [update] = updates
    const config = { suite: standardSuite, trustLevel: 'quorum' } as const
    const { effects } = step(
      { config, trusted: { ...trusted, hash: fromHex(trusted.hash) } },
      {
        type: 'headers',
        headers: update!.headers.map(headerOf),
        signatures: signaturesOf(update!),
      },
    )
    expect(effects).toMatchObject([
      { error: { code: 'LIGHT_SEALERS_REPLACED', details: { found: 2, needed: 3 } } },
    ])
  })

  it('skips headers only on request', () => {
    const [steady] = vectors
    const update = steady?.updates[2]
    const event = {
      type: 'headers',
      headers: (update?.headers ?? []).slice(-1).map(headerOf),
      signatures: update === undefined ? [] : signaturesOf(update),
    } as const
    const trusted = { ...vectors[0]?.trusted, number: 10, hash: new Uint8Array(32) }
    const sealers = vectors[0]?.trusted.sealers ?? []
    const start = (canSkip: boolean): LightClientState => ({
      config: { suite: standardSuite, canSkip },
      trusted: { ...trusted, sealers },
    })
    expect(step(start(true), event).state.trusted.number).toBe(13)
    expect(step(start(false), event).effects).toMatchObject([
      { type: 'refused', error: { code: 'LIGHT_NOT_LINKED' } },
    ])
  })
})

describe('a trusted block', () => {
  const sealers = ['0b', '0a', '0c'].map((two) => two.repeat(64))
  const genesis = { ...GENESIS_DEFAULTS, groupId: 1, sealers, epochSealerCount: 3 }

  it('may be a genesis block', () => {
    const trusted = trustedBlock(genesisHeader(genesis), standardSuite)
    expect(trusted.sealers).toEqual(sealers.toSorted())
    const all = genesisHeader({ ...genesis, consensusType: 'rpbft' })
    expect(trustedBlock(all, standardSuite).sealers).toEqual(sealers.toSorted())
  })

  it.each([
    ['of Raft', { consensusType: 'raft' as const }],
    [
      'of a committee that is not known yet',
      { consensusType: 'rpbft' as const, epochSealerCount: 2 },
    ],
  ])('is not a genesis block %s', (_, change) => {
    expect(() => trustedBlock(genesisHeader({ ...genesis, ...change }), standardSuite)).toThrow(
      expect.objectContaining({ code: 'LIGHT_INVALID_TRUST' }),
    )
  })
})

/** The chain of a case, as a node serves it. */
function sourceOf(blocks: readonly SignedHeader[]): {
  height: () => Promise<number>
  header: (number: number) => Promise<SignedHeader>
} {
  return {
    height: () => Promise.resolve(blocks.at(-1)?.header.number ?? 0),
    header: (number) => {
      const found = blocks.find(({ header }) => header.number === number)
      return found === undefined ? Promise.reject(new Error('no block')) : Promise.resolve(found)
    },
  }
}

describe('ChainFollower', () => {
  const turning = vectors.find(({ name }) => name.startsWith('blocks between'))
  const [all, some] = turning?.updates ?? []
  const headers = (all?.headers ?? []).map(headerOf)
  const signatures = [all, some].flatMap((update) => (update ? [signaturesOf(update)] : []))
  // Blocks 12 and 14 are signed.
  const blocks = headers.map((header, index) => ({
    header,
    signatures: (index === 3 ? signatures[0] : index === 1 ? signatures[1] : []) ?? [],
  }))
  const trusted = { ...turning!.trusted, hash: fromHex(turning!.trusted.hash) }

  it('verifies blocks between when the committee was replaced', async () => {
    const source = sourceOf(blocks)
    const follower = new ChainFollower({ suite: standardSuite, trusted, source })
    const [last, third, second] = await Promise.all([
      follower.header(14, { isFinal: false }),
      follower.header(13, { isFinal: true }),
      follower.header(12),
    ])
    expect([last.number, third.number, second.number]).toEqual([14, 13, 12])
    expect(toHex(follower.trusted.hash)).toBe(toHex(hashHeader(third, standardSuite)))
    for (const wish of [{}, { isFinal: true }])
      await expect(follower.header(14, wish)).rejects.toMatchObject({ code: 'LIGHT_NOT_FINAL' })
  })

  it('finds older blocks by their hashes, and refuses changed ones', async () => {
    const [, second, third, last] = blocks
    const later = trustedBlock(third!.header, standardSuite)
    const honest = new ChainFollower({
      suite: standardSuite,
      trusted: later,
      source: sourceOf(blocks),
    })
    expect((await honest.header(11)).number).toBe(11)
    const changed = { header: { ...blocks[0]!.header, timestamp: 1n }, signatures: [] }
    const lying = new ChainFollower({
      suite: standardSuite,
      trusted: later,
      source: sourceOf([changed, second!, third!, last!]),
    })
    await expect(lying.header(11)).rejects.toMatchObject({ code: 'LIGHT_NOT_LINKED' })
    expect((await lying.header(12)).number).toBe(12)
  })

  it('ends when no block between helps', async () => {
    const unsigned = blocks.map(({ header }) => ({ header, signatures: [] }))
    const follower = new ChainFollower({
      suite: standardSuite,
      trusted,
      source: sourceOf([...unsigned.slice(0, 3), blocks[3]!]),
    })
    await expect(follower.header(14)).rejects.toMatchObject({ code: 'LIGHT_TOO_FEW_SIGNATURES' })
  })
})
