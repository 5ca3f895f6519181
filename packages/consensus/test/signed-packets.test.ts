/**
 * Alters each field of each signed packet of PBFT in its bytes. What the reader accepts must give the protocol the same
 * event. Sealer 3 forwards the packets to sealer 1, which has executed the proposal of sealer 0.
 */
import { concatBytes, toHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { headerOf } from '@bcos-ts/fixtures/consensus/header'
import {
  decodeList,
  decodeSequence,
  encodeBytes,
  encodeInteger,
  encodeList,
  type RlpList,
  signTransaction,
} from '@bcos-ts/protocol/internal'
import type { CryptoSuite } from '@bcos-ts/protocol/ports'
import { createSimulatedSuite } from '@bcos-ts/testing/simulator'
import { describe, expect, it } from 'vitest'
import { committeeOf } from '../src/committee.ts'
import { readPacket } from '../src/driver/incoming.ts'
import { Signer } from '../src/driver/signatures.ts'
import { prepareBinding, viewChangeBinding, voteBinding } from '../src/pbft/binding.ts'
import { encodeBody, encodeEnvelope, encodeLockProof, encodePrepare } from '../src/pbft/codec.ts'
import { encodeCommitProof, provesCommit } from '../src/pbft/commit-proof.ts'
import { PacketId, type VoteKind } from '../src/pbft/messages.ts'
import {
  completeProposal,
  encodeHashedProposal,
  encodeWholeProposal,
} from '../src/pbft/proposal.ts'
import type { PbftEvent, PbftState } from '../src/pbft/state.ts'
import { startPbft, step } from '../src/pbft/step.ts'
import { proposalBlock } from '../src/sealer/proposal-block.ts'

/** RLP as values. `sequence` is a byte string that consists of further items. */
type Tree = Uint8Array | bigint | readonly Tree[] | { readonly sequence: readonly Tree[] }

const NUMBER_BYTES_MAX = 8
/** Hashes, signatures and node ids have no items. */
const OPAQUE_BYTES = new Set([20, 32, 64, 65, 128, 256])

function treesOf(list: RlpList): Tree[] {
  return list.items.map((_, i) => {
    if (list.isList(i)) return treesOf(list.list(i))
    const bytes = list.bytes(i)
    if (bytes.length <= NUMBER_BYTES_MAX && bytes[0] !== 0) return list.bigint(i)
    if (bytes.length <= NUMBER_BYTES_MAX || OPAQUE_BYTES.has(bytes.length)) return bytes
    try {
      const sequence = treesOf(decodeSequence(bytes))
      return toHex(concatBytes(...sequence.map(bytesOf))) === toHex(bytes) ? { sequence } : bytes
    } catch {
      return bytes
    }
  })
}

function bytesOf(tree: Tree): Uint8Array {
  if (typeof tree === 'bigint') return encodeInteger(tree)
  if (tree instanceof Uint8Array) return encodeBytes(tree)
  if (Array.isArray(tree)) return encodeList(tree.map(bytesOf))
  const { sequence = [] } = tree as { readonly sequence?: readonly Tree[] }
  return encodeBytes(concatBytes(...sequence.map(bytesOf)))
}

/** The order of the votes in a proof, and the state of a transaction's caches, mean nothing. */
function textOf(event: PbftEvent): string {
  return JSON.stringify(event, (key, value: unknown) => {
    if (key === 'signs') return (value as { index: number }[]).toSorted((a, b) => a.index - b.index)
    if (key === 'transactions') return (value as { raw: Uint8Array }[]).map(({ raw }) => toHex(raw))
    if (value instanceof Uint8Array) return toHex(value)
    return typeof value === 'bigint' ? `${value}` : value
  })
}

function groupOf(suite: CryptoSuite) {
  const keys = [1, 2, 3, 4].map((byte) => suite.keyPair(new Uint8Array(32).fill(byte)))
  const sealers = keys.map(({ publicKey }) => toHex(publicKey))
  const committeeAt = (index: number) =>
    committeeOf({ sealers, workingSealers: sealers }, sealers[index]!)
  const sign = (
    index: number,
    statement: { height: number; hash: string; bond: string; view?: number },
  ) =>
    new Signer({ suite, keys: keys[index]!, clock: { nowMs: () => 5 }, isVoteBound: true }).sign({
      view: 0,
      ...statement,
      index,
    })
  const fields = { gasPrice: 1n, gas: 1n, blockLimit: 9n, to: '11'.repeat(20), value: 0n }
  const rest = { data: Uint8Array.of(1), chainId: 1n, groupId: 1n, extraData: new Uint8Array() }
  const transactions = [1n, 2n].map((nonce) =>
    signTransaction({ ...fields, ...rest, nonce }, keys[0]!, suite),
  )
  const head = { number: 4, hash: '44'.repeat(32) }
  const parent = { parent: headerOf(4, sealers), parentHash: new Uint8Array(32).fill(0x44) }
  const parts = { ...parent, transactions, committee: committeeAt(0), nowMs: 5 }
  const proposal = completeProposal(proposalBlock(parts, suite), suite)
  const hashes = { proposal: proposal.hash, executed: 'ee'.repeat(32) }
  const bonds = {
    sign: voteBinding('sign', hashes, suite),
    commit: voteBinding('commit', hashes, suite),
  }
  const vote = (kind: VoteKind, index: number) =>
    sign(index, { height: 5, hash: hashes.executed, bond: bonds[kind] })
  const committee = committeeAt(1)
  const waiting = startPbft({
    committee,
    head,
    consensusTimeoutMs: 3000,
    nowMs: 0,
    restored: undefined,
  }).state
  const prepare = { height: 5, view: 0, index: 0, signer: sealers[0]!, proposal }
  const execution = { hash: hashes.executed, sign: { ...vote('sign', 1), bond: bonds.sign }, bonds }
  const executing = step(waiting, { type: 'prepare', prepare, nowMs: 0, deferUpTo: -1 }).state
  const executed = step(executing, {
    type: 'executed',
    proposalHash: proposal.hash,
    view: 0,
    execution,
    nowMs: 0,
  }).state
  return { sign, vote, head, proposal, hashes, committee, waiting, executed }
}

const SUITES = { simulated: createSimulatedSuite(), ...(await createNodeSuites()) }

describe.each(['simulated', 'standard', 'guomi'] as const)('with the %s suite', (name) => {
  const suite = SUITES[name]
  const { sign, vote, head, proposal, hashes, committee, waiting, executed } = groupOf(suite)
  const [whole, hashed] = [
    encodeWholeProposal(proposal.block, suite),
    encodeHashedProposal(proposal),
  ]
  const prepare = sign(0, {
    height: 5,
    hash: proposal.hash,
    bond: prepareBinding(proposal.hash, suite),
  })
  const request = sign(2, {
    height: 4,
    view: 1,
    hash: head.hash,
    bond: viewChangeBinding(head.hash, suite),
  })
  const signs = [0, 2, 3].map((index) => vote('sign', index))
  const lock = { height: 5, view: 0, executedHash: hashes.executed, signs }
  const packets: readonly (readonly [string, number, Uint8Array, PbftState])[] = [
    ['a whole proposal', PacketId.prepare, encodePrepare({ ...prepare, block: whole }), waiting],
    [
      'a proposal by hashes',
      PacketId.prepare,
      encodePrepare({ ...prepare, block: hashed }),
      waiting,
    ],
    ['a sign vote', PacketId.sign, encodeBody(vote('sign', 2)), executed],
    ['a commit vote', PacketId.commit, encodeBody(vote('commit', 2)), executed],
    ['a view change', PacketId.viewChange, encodeBody(request), executed],
    ['a whole lock proof', PacketId.lockProof, encodeLockProof({ ...lock, block: whole }), waiting],
    [
      'a lock proof by hashes',
      PacketId.lockProofByHashes,
      encodeLockProof({ ...lock, block: hashed }),
      waiting,
    ],
  ]

  function read(packetId: number, data: Uint8Array, state: PbftState): string | undefined {
    const context = {
      state,
      suite,
      nowMs: 0,
      txCountLimit: 1000,
      rules: undefined,
      deferUpTo: -1,
      faulty: new Set<number>(),
      isPrepareRelayed: false,
      isConnected: () => false,
      known: (hash: string) => proposal.block.transactions.find((one) => one.hashText === hash),
    }
    const payload = encodeEnvelope({ packetId, data, ttl: 1, isEmptyBlock: false, forward: [] })
    const reading = readPacket(context, payload, 3)
    if ('lock' in reading) return 'a lock that waits for transactions'
    return 'event' in reading ? textOf(reading.event) : undefined
  }

  it.each(packets)('no altered field of %s is used', async (_, packetId, data, state) => {
    const message = treesOf(decodeList(data))
    const receive = (trees: Tree[]) => read(packetId, bytesOf(trees), state)
    expect(await uncoveredAlterations({ message, receive })).toEqual([])
  })

  it.each(packets)('%s does not pass as another kind', (_, packetId, data, state) => {
    const events = Object.values(PacketId).map((other) => read(other, data, state))
    expect(new Set(events)).toEqual(new Set([undefined, read(packetId, data, state)]))
  })

  it('no altered vote passes in a commit proof', async () => {
    const commits = [0, 2, 3].map((index) => vote('commit', index))
    const message = treesOf(decodeList(encodeCommitProof({ proposalHash: proposal.hash, commits })))
    const receive = (trees: Tree[]): string | undefined => {
      const bytes = bytesOf(trees)
      const isProven = provesCommit(
        bytes,
        { height: 5, hash: hashes.executed },
        { committee, suite },
      )
      // The receiver stores the proof, with its votes in any order.
      return isProven ? toHex(bytes.toSorted()) : undefined
    }
    // No reader of a commit proof uses the key at the end of an SM2 signature.
    const isTried = (change: string) =>
      Number(/in byte (\d+)/.exec(change)?.[1] ?? 0) < 64 || name !== 'guomi'
    expect(await uncoveredAlterations({ message, receive, isTried })).toEqual([])
  })
})
