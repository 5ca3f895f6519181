/** One table of signature lists for every check of a block's signers. */
import { SignatureCheck } from '@bcos-ts/chain-data/internal'
import { fromHex, isBcosError, toHex } from '@bcos-ts/common'
import { checkSyncedBlock, committeeOf } from '@bcos-ts/consensus'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { proposalNamed } from '@bcos-ts/fixtures/consensus/scenario'
import { assertSealed, assertSigned } from '@bcos-ts/ledger/internal'
import { signersOf } from '@bcos-ts/light-client/internal'
import { type Block, type BlockSignature, type CryptoSuite, hashHeader } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'

type Check = (block: Block, hash: Uint8Array, suite: CryptoSuite) => boolean

function passes(check: () => void): boolean {
  try {
    check()
    return true
  } catch (error) {
    if (!isBcosError(error, 'LEDGER_CORRUPT')) throw error
    return false
  }
}

const CHECKS = {
  consensus(block, hash, suite) {
    const sealers = block.header.sealerList
    const committee = committeeOf({ sealers, workingSealers: sealers }, '')
    return (
      checkSyncedBlock(block, hash, { committee, txCountLimit: 1000, suite }).refusal === undefined
    )
  },
  snapshot: ({ header, signatures }, hash, suite) =>
    passes(() =>
      assertSigned({ number: 1, hash, by: header.sealerList, needed: 3 }, signatures, suite),
    ),
  olderBlock: (block, hash, suite) => passes(() => assertSealed(block, hash, suite)),
  lightClient: ({ header, signatures }, hash, suite) =>
    signersOf(hash, signatures, header.sealerList, suite).size >= 3,
  stored: ({ header, signatures }, hash, suite) =>
    new SignatureCheck(suite).refusal(header, hash, signatures) === undefined,
} satisfies Record<string, Check>
const ALL = Object.keys(CHECKS)
const allBut = (...names: string[]): string[] => ALL.filter((name) => !names.includes(name))

/**
 * The sealers are `a` to `d`, and `x` is a stranger who uses the index of `a`. A digit gives another index. `'` and `"` are other
 * signatures of the same sealer, `!` is one for another block, and `-` is cut short.
 */
const VECTORS: readonly (readonly [name: string, list: string, acceptedBy: readonly string[]])[] = [
  ['a quorum', 'a b c', ALL],
  ['all sealers in another order', 'd c b a', ALL],
  ['no signature', '', []],
  ['one too few', 'a b', []],
  ['a repeated signature', 'a b b', []],
  ['a repeated signature under another index', 'a b b2', []],
  ['a stranger as the third', 'x b c', []],
  ['a signature for another block', 'a b c!', []],
  ['a short signature before a quorum', 'a- a b c', ALL],
  ['six invalid signatures before three valid ones', 'x x x x x x a b c', ALL],
  ['a quorum that ends at the bound', `${'x '.repeat(13)}a b c`, ALL],
  ['a quorum beyond the bound', `${'x '.repeat(14)}a b c`, allBut('olderBlock', 'lightClient')],
  ['indices of another list', 'a1 b5 c9', allBut('consensus')],
  ['two signatures of one sealer, as C++ nodes count them', "a a' b", ['stored']],
  ['three signatures of one sealer', `a a' a"`, []],
]
const SECP256K1_ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n

const { standard, guomi } = await createNodeSuites()

describe.each([standard, guomi])('with the suite $name', (suite) => {
  const keys = [1, 2, 3, 4, 5]
    .map((seed) => suite.keyPair(new Uint8Array(32).fill(seed)))
    .toSorted((a, b) => toHex(a.publicKey).localeCompare(toHex(b.publicKey)))
  const { block } = proposalNamed('A')
  const header = {
    ...block.header,
    sealerList: keys.slice(0, 4).map(({ publicKey }) => toHex(publicKey)),
  }
  const hash = hashHeader(header, suite)
  const signatures = keys.map((pair) => suite.sign(hash, pair))

  /** ECDSA has a second form with the negated `s`. The key that an SM2 signature carries is not verified. */
  function otherForm(signature: Uint8Array, mark: string): Uint8Array {
    if (suite.name === 'guomi') return signature.slice().fill(mark.charCodeAt(0), 64)
    const negated = SECP256K1_ORDER - BigInt(`0x${toHex(signature.subarray(32, 64))}`)
    const s = fromHex(negated.toString(16).padStart(64, '0'))
    return Uint8Array.of(...signature.subarray(0, 32), ...s, signature[64]! ^ 1)
  }

  function entryOf([letter = '', mark = '']: string): BlockSignature {
    const signer = 'abcdx'.indexOf(letter)
    const [index, signature] = [/\d/.test(mark) ? Number(mark) : signer % 4, signatures[signer]!]
    if (mark === '!') return { index, signature: suite.sign(suite.hash(hash), keys[signer]!) }
    if (mark === '-') return { index, signature: signature.subarray(1) }
    return { index, signature: /['"]/.test(mark) ? otherForm(signature, mark) : signature }
  }
  const blockOf = (list: string): Block => ({
    ...block,
    header,
    signatures: (list.match(/\S+/g) ?? []).map(entryOf),
  })
  const acceptorsOf = (signed: Block): string[] =>
    Object.entries(CHECKS).flatMap(([name, check]) =>
      check(signed, hashHeader(signed.header, suite), suite) ? [name] : [],
    )

  it.each(VECTORS)('%s', (_, list, acceptedBy) => {
    expect(acceptorsOf(blockOf(list))).toEqual(acceptedBy)
  })

  it('refuses a block that lists no sealer', () => {
    expect(acceptorsOf({ ...blockOf(''), header: { ...header, sealerList: [] } })).toEqual([])
  })

  it.each([
    ['consensus', 3, 'a a b c d'],
    ['snapshot', 3, 'a b c d'],
    ['stored', 3, 'a b c d'],
    ['olderBlock', 64, 'x '.repeat(1000)],
    ['lightClient', 16, 'x '.repeat(1000)],
  ] as const)('%s stops after %d verifications', (name, expected, list) => {
    let count = 0
    CHECKS[name](blockOf(list), hash, {
      ...suite,
      verify: (...given) => (count++, suite.verify(...given)),
      recover: (...given) => (count++, suite.recover(...given)),
    })
    expect(count).toBe(expected)
  })
})
