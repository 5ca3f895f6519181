/** Chains that a light client meets, honest and not. The contract `LightClient` passes the same cases. */
import { fromHex, toHex, utf8 } from '@bcos-ts/common'
import {
  type BlockHeader,
  type BlockSignature,
  type CryptoSuite,
  encodeHeader,
  encodeReceipt,
  hashHeader,
  type KeyPair,
  merkleLeaf,
  type MerkleLevel,
  merkleProof,
  merkleRoot,
  type Receipt,
} from '@bcos-ts/protocol/internal'
import * as fc from 'fast-check'

/** Everything in bytes is hex text. */
export interface Update {
  /** Encoded headers. */
  readonly headers: readonly string[]
  /** Signatures of the last header. */
  readonly signatures: readonly { readonly index: number; readonly signature: string }[]
  /** Code of the error; `null` for an accepted update. */
  readonly refused: string | null
}

export interface ReceiptClaim {
  readonly block: number
  readonly index: number
  readonly receipt: string
  readonly proof: readonly { readonly left: readonly string[]; readonly right: readonly string[] }[]
  readonly isIncluded: boolean
}

export interface LightCase {
  readonly name: string
  readonly trusted: {
    readonly number: number
    readonly hash: string
    readonly sealers: readonly string[]
  }
  readonly updates: readonly Update[]
  readonly receipts: readonly ReceiptClaim[]
}

interface Sealer {
  readonly id: string
  readonly keys: KeyPair
}

interface Next {
  readonly sealers?: readonly Sealer[]
  readonly change?: Partial<BlockHeader>
}

/** Builds chains of headers, whose sealers are known by letters. */
class Maker {
  readonly #suite: CryptoSuite
  readonly #sealers = new Map<string, Sealer>()

  constructor(suite: CryptoSuite) {
    this.#suite = suite
  }

  /** Sealers in the order of headers. */
  sealers(letters: string): readonly Sealer[] {
    return Array.from(letters, (letter) => this.#sealer(letter)).toSorted((a, b) =>
      a.id < b.id ? -1 : 1,
    )
  }

  #sealer(letter: string): Sealer {
    const known = this.#sealers.get(letter)
    if (known !== undefined) return known
    const keys = this.#suite.keyPair(this.#suite.hash(utf8(`sealer ${letter}`)))
    const sealer = { id: toHex(keys.publicKey), keys }
    this.#sealers.set(letter, sealer)
    return sealer
  }

  /** Block 10. */
  first(letters: string, change: Partial<BlockHeader> = {}): BlockHeader {
    const root = (name: string): Uint8Array => this.#suite.hash(utf8(name))
    return {
      parentHash: root('parent'),
      stateRoot: root('state'),
      transactionsRoot: root('transactions'),
      receiptsRoot: root('receipts'),
      dbHash: root('state'),
      logBloom: new Uint8Array(256),
      number: 10,
      gasLimit: 0n,
      gasUsed: 0n,
      timestamp: 1_795_327_204_000n,
      extraData: [],
      sealer: 0n,
      sealerList: this.sealers(letters).map(({ id }) => id),
      ...change,
    }
  }

  next(parent: BlockHeader, { sealers, change = {} }: Next = {}): BlockHeader {
    return {
      ...parent,
      parentHash: hashHeader(parent, this.#suite),
      number: parent.number + 1,
      timestamp: parent.timestamp + 1000n,
      ...(sealers !== undefined && { sealerList: sealers.map(({ id }) => id) }),
      ...change,
    }
  }

  /** Headers after `parent`, one for each list of sealers. */
  run(parent: BlockHeader, ...lists: readonly string[]): readonly BlockHeader[] {
    const headers: BlockHeader[] = []
    for (const letters of lists) {
      headers.push(this.next(headers.at(-1) ?? parent, { sealers: this.sealers(letters) }))
    }
    return headers
  }

  trust(header: BlockHeader): LightCase['trusted'] {
    const { number, sealerList: sealers } = header
    return { number, hash: toHex(hashHeader(header, this.#suite)), sealers }
  }

  /** The last header is signed by `letters`. */
  update(
    headers: readonly BlockHeader[],
    letters: string,
    refused: string | null = null,
  ): Update & { readonly refused: string | null } {
    const last = headers.at(-1)
    if (last === undefined) throw new Error('no header')
    const hash = hashHeader(last, this.#suite)
    const signatures = Array.from(letters, (letter) => {
      const { id, keys } = this.#sealer(letter)
      const signature = toHex(this.#suite.sign(hash, keys))
      return { index: Math.max(0, last.sealerList.indexOf(id)), signature }
    })
    return { headers: headers.map((one) => toHex(encodeHeader(one))), signatures, refused }
  }
}

const TOO_FEW = 'LIGHT_TOO_FEW_SIGNATURES'
const REPLACED = 'LIGHT_SEALERS_REPLACED'
const NOT_LINKED = 'LIGHT_NOT_LINKED'
const OLD = 'LIGHT_OLD_HEADER'

export function lightCases(suite: CryptoSuite): readonly LightCase[] {
  return [...honestCases(suite), ...dishonestCases(suite), ...receiptCases(suite)]
}

/** All sealers sign a run of headers, in which one of them is replaced. */
export function largeCase(suite: CryptoSuite, sealers: number, headers: number): LightCase {
  const maker = new Maker(suite)
  const letters = 'abcdefghijklmnopqrstuvwxyz'.slice(0, sealers + 1)
  const [start, later] = [maker.first(letters.slice(0, -1)), letters.slice(1)]
  const run = maker.run(start, ...Array.from({ length: headers }, () => later))
  return {
    name: `${sealers} sealers`,
    trusted: maker.trust(start),
    updates: [maker.update(run, later)],
    receipts: [],
  }
}

function honestCases(suite: CryptoSuite): readonly LightCase[] {
  const maker = new Maker(suite)
  const start = maker.first('abcd')
  const trusted = maker.trust(start)
  const steady = maker.run(start, 'abcd', 'abcd', 'abcd', 'abcd')
  const turning = maker.run(start, 'bcde', 'cdef', 'defg', 'efgh')
  const growing = maker.run(start, 'abcd', 'abcdefg', 'abcdefg')
  const one = maker.first('a')
  const working = maker.next(start, { sealers: maker.sealers('abce'), change: { sealer: 9n } })
  const second = maker.next(working, { change: { sealer: 8n } })
  const withIndices = maker.update([working, second], 'ace')
  return [
    {
      name: 'a quorum signs the next blocks, one by one and together',
      trusted,
      updates: [
        maker.update(steady.slice(0, 1), 'abc'),
        maker.update(steady.slice(0, 2), 'dcb'),
        maker.update(steady.slice(1), 'abcd'),
      ],
      receipts: [],
    },
    {
      name: 'blocks between prove a committee that was replaced step by step',
      trusted,
      updates: [
        maker.update(turning, 'efgh', REPLACED),
        maker.update(turning.slice(0, 2), 'cdef'),
        maker.update(turning.slice(1), 'efgh'),
      ],
      receipts: [],
    },
    {
      name: 'a group grows from four to seven sealers',
      trusted,
      updates: [maker.update(growing, 'cdefg'), maker.update(growing.slice(2), 'abcde')],
      receipts: [],
    },
    {
      name: 'a group has one sealer',
      trusted: maker.trust(one),
      updates: [maker.update(maker.run(one, 'a', 'a'), 'a')],
      receipts: [],
    },
    {
      name: 'a header names no leader',
      trusted: maker.trust(one),
      updates: [maker.update([maker.next(one, { change: { sealer: 2n ** 256n - 1n } })], 'a')],
      receipts: [],
    },
    {
      name: 'indices of rPBFT belong to the list of all sealers',
      trusted,
      updates: [
        {
          ...withIndices,
          signatures: withIndices.signatures.map(({ index, signature }) => ({
            index: index + 7,
            signature,
          })),
        },
      ],
      receipts: [],
    },
  ]
}

function dishonestCases(suite: CryptoSuite): readonly LightCase[] {
  const maker = new Maker(suite)
  const start = maker.first('abcd')
  const trusted = maker.trust(start)
  const steady = maker.run(start, 'abcd', 'abcd', 'abcd')
  const [next = start, last = start] = steady
  const signed = maker.update(steady.slice(0, 2), 'abc')
  const otherGroup = maker.run(maker.first('abcd', { timestamp: 1n }), 'abcd', 'abcd')
  const changed = maker.next(next, { change: { stateRoot: suite.hash(utf8('other')) } })
  const moved = maker.run(start, 'bcde', 'cdef', 'defg', 'efgh')
  const former = maker.run(moved[2] ?? start, 'abcd', 'abcd')
  const refuse = (name: string, ...updates: readonly Update[]): LightCase => ({
    name,
    trusted,
    updates,
    receipts: [],
  })
  return [
    refuse('too few sealers sign', maker.update(steady, 'ab', TOO_FEW)),
    refuse('a sealer signs several times', maker.update(steady, 'aabbab', TOO_FEW)),
    refuse(
      'a sealer lists itself several times',
      maker.update(maker.run(start, 'aaaa', 'aaaa'), 'aaaa', TOO_FEW),
    ),
    refuse('others sign', maker.update(steady, 'abxyz', TOO_FEW)),
    refuse('the signatures belong to another header', {
      ...signed,
      headers: maker.update([next, changed], '').headers,
      refused: TOO_FEW,
    }),
    refuse(
      'another group has the same sealers',
      maker.update(otherGroup, 'abcd', NOT_LINKED),
      maker.update(otherGroup.slice(1), 'abcd', NOT_LINKED),
    ),
    refuse('a header is missing', maker.update([next, steady[2] ?? last], 'abcd', NOT_LINKED)),
    refuse('a header between was changed', {
      ...maker.update([{ ...next, timestamp: 5n }, last], 'abcd', NOT_LINKED),
    }),
    refuse('headers are sent again', signed, { ...signed, refused: OLD }),
    refuse('the trusted header is sent again', maker.update([start], 'abcd', OLD)),
    refuse(
      'former sealers continue a chain of their own',
      maker.update(moved.slice(0, 2), 'cdef'),
      maker.update(moved.slice(1), 'efgh'),
      maker.update(former, 'abcd', REPLACED),
    ),
    refuse(
      'a committee is replaced in one step',
      maker.update(maker.run(start, 'efgh'), 'efgh', REPLACED),
      maker.update(maker.run(start, 'abcd', 'defg'), 'defg', REPLACED),
    ),
    refuse(
      'a list of no sealers needs no signatures',
      maker.update(maker.run(start, ''), '', REPLACED),
    ),
    ...['abc', 'abcdef'].map((letters) => thirdCase(maker, letters)),
  ]
}

/** A third of the sealers is refused. With one more, the new list is accepted. */
function thirdCase(maker: Maker, letters: string): LightCase {
  const start = maker.first(letters)
  const [third, more] = [0, 1].map((plus) => letters.slice(0, letters.length / 3 + plus))
  const update = (signers = '', refused: string | null = null): Update =>
    maker.update(maker.run(start, signers, signers), signers, refused)
  return {
    name: `a third of ${letters.length} sealers replaces the others`,
    trusted: maker.trust(start),
    updates: [update(third, REPLACED), update(more)],
    receipts: [],
  }
}

const LETTERS = Array.from('abcdefghij')
const someOf = (letters: readonly string[], minLength: number) =>
  fc.subarray([...letters], { minLength }).map((chosen) => chosen.join(''))
const faultyOf = ({ length }: string): number => Math.floor((length - 1) / 3)

const STORY = fc.record({
  first: someOf(LETTERS, 1),
  turns: fc.array(
    fc.record({
      sealers: fc.option(someOf(LETTERS, 1), { freq: 3 }),
      silent: fc.subarray(LETTERS, { maxLength: 4 }),
      isOtherChain: fc.nat(5).map((number) => number === 0),
      count: fc.integer({ min: 1, max: 40 }),
      position: fc.nat(),
    }),
    { minLength: 3, maxLength: 5 },
  ),
})

/** What the rules say about a header of the sealers `listed`. */
function verdictOf(known: string, listed: string, signers: readonly string[]): string | null {
  const valid = signers.filter((letter) => listed.includes(letter))
  if (valid.length < listed.length - faultyOf(listed)) return TOO_FEW
  const remaining = valid.filter((letter) => known.includes(letter))
  return 3 * remaining.length > known.length ? null : REPLACED
}

/**
 * Random changes of sealers, signatures of some of them and of former ones, other chains, replays and changed proofs. The
 * seed gives the package and the contract the same cases.
 */
export async function randomCases(
  suite: CryptoSuite,
  numRuns = 20,
  seed = 1,
): Promise<readonly LightCase[]> {
  const maker = new Maker(suite)
  return (await fc.sample(fc.noBias(STORY), { numRuns, seed })).map(({ first, turns }, number) => {
    let known = first
    let parent = maker.first(first)
    const trusted = maker.trust(parent)
    const updates: Update[] = []
    const receipts: ReceiptClaim[] = []
    for (const { sealers, silent, isOtherChain, count, position } of turns) {
      const listed = sealers ?? known
      const all = Array.from({ length: count }, (_, at) =>
        encodeReceipt(receiptOf(100 * updates.length + at)),
      )
      const hashes = all.map((receipt) => suite.hash(receipt))
      const change = { receiptsRoot: merkleRoot(hashes, suite) }
      const block = maker.next(isOtherChain ? { ...parent, timestamp: 1n } : parent, { change })
      const signers = [...new Set(listed + first)].filter((letter) => !silent.includes(letter))
      const refused = isOtherChain ? NOT_LINKED : verdictOf(known, listed, signers)
      const update = maker.update([block, ...maker.run(block, listed)], signers.join(''), refused)
      const index = position % count
      const claim = {
        block: block.number,
        index,
        receipt: toHex(all[index]!),
        proof: merkleProof(hashes, index, suite).map(textOf),
        isIncluded: refused === null,
      }
      updates.push(update)
      receipts.push(claim)
      if (refused !== null) continue
      updates.push({ ...update, refused: OLD })
      receipts.push(...changedClaims(claim))
      known = listed
      parent = block
    }
    return { name: `random case ${number} of seed ${seed}`, trusted, updates, receipts }
  })
}

const LEAVES = 300

function receiptCases(suite: CryptoSuite): readonly LightCase[] {
  const maker = new Maker(suite)
  const counts = [1, 2, 16, 17, LEAVES]
  return counts.map((count) => {
    const receipts = Array.from({ length: count }, (_, index) => receiptOf(index))
    const hashes = receipts.map((receipt) => suite.hash(encodeReceipt(receipt)))
    const start = maker.first('abcd')
    const block = maker.next(start, { change: { receiptsRoot: merkleRoot(hashes, suite) } })
    const claim = (index: number, proof = merkleProof(hashes, index, suite)): ReceiptClaim => ({
      block: block.number,
      index,
      receipt: toHex(encodeReceipt(receipts[index] ?? receiptOf(0))),
      proof: proof.map(textOf),
      isIncluded: true,
    })
    const genuine = [...new Set([0, count >> 1, count - 1])].map((index) => claim(index))
    return {
      name: `a block has ${count} receipts`,
      trusted: maker.trust(start),
      updates: [maker.update([block, maker.next(block)], 'abd')],
      receipts: [
        ...genuine,
        ...genuine.flatMap(changedClaims),
        ...(count === LEAVES ? [movedClaim(claim(257), hashes)] : []),
      ],
    }
  })
}

function receiptOf(index: number): Receipt {
  const contract = '5a'.repeat(20)
  return {
    stateRoot: new Uint8Array(32).fill(7),
    gasUsed: BigInt(21_000 + index),
    contractAddress: '00'.repeat(20),
    logBloom: new Uint8Array(256),
    status: 0,
    output: new Uint8Array(index % 3),
    remainGas: 0n,
    logs: index % 2 === 0 ? [] : [{ address: contract, topics: [], data: utf8(`log ${index}`) }],
  }
}

function textOf({ left, right }: MerkleLevel): ReceiptClaim['proof'][number] {
  return { left: left.map(toHex), right: right.map(toHex) }
}

/** The same claim with one thing changed. */
function changedClaims(claim: ReceiptClaim): readonly ReceiptClaim[] {
  const { receipt, index, proof } = claim
  const flipped = receipt.slice(0, -1) + (receipt.endsWith('0') ? '1' : '0')
  const [first = { left: [], right: [] }, ...others] = proof
  const padded = { left: first.left, right: [...first.right, '00'.repeat(33)] }
  const wrong = { ...claim, isIncluded: false }
  return [
    { ...wrong, receipt: flipped },
    { ...wrong, index: index + 1 },
    { ...wrong, index: index + 16 },
    { ...wrong, block: claim.block + 1 },
    { ...wrong, proof: [padded, ...others] },
    { ...wrong, proof: [...proof, { left: [], right: [] }] },
  ]
}

/** The leaf of position 257 ends with the leaf of position 1. */
function movedClaim(claim: ReceiptClaim, hashes: readonly Uint8Array[]): ReceiptClaim {
  const [first = { left: [], right: [] }, ...others] = claim.proof
  const leaf = toHex(merkleLeaf(claim.index, hashes[claim.index] ?? fromHex('')))
  const left = [...first.left, leaf.slice(0, 4)]
  return { ...claim, index: 1, proof: [{ ...first, left }, ...others], isIncluded: false }
}

export function signaturesOf({ signatures }: Update): readonly BlockSignature[] {
  return signatures.map(({ index, signature }) => ({ index, signature: fromHex(signature) }))
}
