// @module-tag system
/** What a client with `verify` accepts as the newest block of a real group. */
import { fromHex, to0x, toHex } from '@bcos-ts/common'
import { encodeCommitProof } from '@bcos-ts/consensus/internal'
import { decodeBody, encodeSignedFields, type SignedBody } from '@bcos-ts/consensus/internal/pbft'
import { uncoveredAlterations } from '@bcos-ts/fixtures/common/alterations'
import { Cluster, type ClusterNode, suites } from '@bcos-ts/fixtures/node/cluster'
import { type CryptoSuite, hashHeader } from '@bcos-ts/protocol'
import { boundTimestamp, unwrap, voteBinding } from '@bcos-ts/protocol/internal/quorum'
import {
  Client,
  type ClientInit,
  DagTransfer,
  generateAccount,
  isOutcomeUnknown,
  type Transport,
} from '@bcos-ts/sdk'
import { readAnswer, RpcError, type TrustedPoint } from '@bcos-ts/sdk/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'

type Request = Transport['request']

const SECRET_KEYS = [1, 2, 3, 4].map((byte) => new Uint8Array(32).fill(byte))
const METHOD_NOT_FOUND = -32_601

function requestOf(node: ClusterNode): Request {
  return async (method, params) =>
    readAnswer(method, JSON.stringify(await node.ask(method, ...params)))
}

function clientOf(request: Request, init: Partial<ClientInit> = {}): Client {
  return new Client({ transport: { request, close: async () => {} }, ...init })
}

function pointOf(node: ClusterNode, number: number): TrustedPoint {
  return { number, hash: `0x${node.hashAt(1, number)}` }
}

/** Resolves with the receipt of a new transaction, which has a block of its own. */
async function pay(client: Client) {
  const account = generateAccount(await client.suite())
  return (await new DagTransfer({ client, account }).userAdd(account.address, 5)).receipt
}

/** A node with another answer to `getCommitProof`. */
function withProof(request: Request, proof: () => unknown): Request {
  return async (method, params) => (method === 'getCommitProof' ? proof() : request(method, params))
}

describe.each(['standard', 'guomi'] as const)('four sealers with %s cryptography', (name) => {
  const suite: CryptoSuite = suites[name]
  let cluster: Cluster
  let node: ClusterNode
  let honest: Request
  let trusted: TrustedPoint

  beforeAll(async () => {
    const groups = { 1: [0, 1, 2, 3] }
    cluster = new Cluster({ groups, size: 4, suite: suites[name], secretKeys: SECRET_KEYS })
    await cluster.start()
    node = cluster.nodes[0]!
    honest = requestOf(node)
    trusted = pointOf(node, 0)
  })
  afterAll(() => cluster.stop())

  const verifying = (request: Request, init: Partial<ClientInit> = {}): Client =>
    clientOf(request, { verify: { trusted }, ...init })

  /** The receipt of a new transaction, and the commit proof of its block. */
  async function payWithProof() {
    const receipt = await pay(verifying(honest))
    const bytes = fromHex(String(await honest('getCommitProof', [1, receipt.blockHash])))
    const list = unwrap(bytes)
    const bodies = list.list(1)
    const commits = bodies.items.map((_, at) => decodeBody(bodies.bytes(at)))
    return { receipt, bytes, proof: { proposalHash: toHex(list.bytes(0)), commits } }
  }

  it('give a verifying client its receipt without a further block', async () => {
    for (const one of cluster.nodes) {
      const receipt = await pay(verifying(requestOf(one)))
      expect(receipt).toMatchObject({ status: 0, blockNumber: one.heightOf(1) })
      await cluster.allReach(1, receipt.blockNumber)
    }
  })

  it('have a commit proof only for the newest block', async () => {
    await pay(clientOf(honest))
    for (const hash of [trusted.hash, `0x${'12'.repeat(32)}`])
      expect(await honest('getCommitProof', [1, hash])).toBeNull()
  })

  it('cannot show a receipt of a block that a quorum has signed but not committed', async () => {
    const { receipt, bytes, proof } = await payWithProof()
    const { blockNumber: height, blockHash, transactionHash } = receipt
    const committed = node.blockAt(1, height)!.header
    const header = { ...committed, timestamp: committed.timestamp + 1n }
    const hash = hashHeader(header, suite)
    const sealers = SECRET_KEYS.map((key) => suite.keyPair(key)).toSorted((a, b) =>
      toHex(a.publicKey).localeCompare(toHex(b.publicKey)),
    )
    const vote = (kind: 'sign' | 'commit' | undefined, index: number): SignedBody => {
      const hashes = { proposal: proof.proposalHash, executed: toHex(hash) }
      const timestamp = boundTimestamp(1, kind && voteBinding(kind, hashes, suite))
      const fields = { height, view: 0, index, timestamp }
      const signature2 = suite.sign(suite.hash(encodeSignedFields(fields)), sealers[index]!)
      return {
        ...fields,
        hash: toHex(hash),
        signature: suite.sign(hash, sealers[index]!),
        signature2,
      }
    }
    const quorum = [0, 1, 2]
    const signs = quorum.map((index) => vote('sign', index))
    const signatureList = signs.map(({ index, signature }) => ({
      index: `0x${index}`,
      signature: to0x(signature),
    }))
    const cheater: Request = async (method, params) => {
      const text = JSON.stringify(await honest(method, params))
      const answer = JSON.parse(text.replaceAll(blockHash, to0x(hash)))
      const isAbandoned = method === 'getBlockHeaderByNumber' && answer.number === height
      const timestamp = `0x${header.timestamp.toString(16)}`
      return isAbandoned ? { ...answer, timestamp, signatureList } : answer
    }
    const proofOf = (commits: readonly SignedBody[]): string =>
      to0x(encodeCommitProof({ ...proof, commits }))
    const own = vote('commit', 0)
    const attempts = {
      'no proof': null,
      'the proof of the committed block': to0x(bytes),
      'sign votes': proofOf(signs),
      'votes without a binding': proofOf(quorum.map((index) => vote(undefined, index))),
      'its own commit vote beside sign votes': proofOf(signs.with(0, own)),
      'its own commit vote three times': proofOf([own, own, own]),
      'too few commit votes': proofOf([own, vote('commit', 1)]),
    }
    for (const [attempt, answer] of Object.entries(attempts)) {
      const client = verifying(withProof(cheater, () => answer))
      expect([attempt, await client.getTransactionReceipt(transactionHash)]).toEqual([
        attempt,
        undefined,
      ])
    }
    const abandoned = { blockHash: to0x(hash) }
    const unsafe = clientOf(cheater, { verify: { trusted, isFinal: false } })
    expect(await unsafe.getTransactionReceipt(transactionHash)).toMatchObject(abandoned)
    // Only the commit votes are missing: with them, the same answers pass.
    const whole = proofOf(quorum.map((index) => vote('commit', index)))
    const convinced = verifying(withProof(cheater, () => whole))
    expect(await convinced.getTransactionReceipt(transactionHash)).toMatchObject(abandoned)

    let request = cheater
    const moving = verifying((method, params) => request(method, params))
    expect(await moving.getTransactionReceipt(transactionHash)).toBeUndefined()
    request = honest
    expect(await moving.getTransactionReceipt(transactionHash)).toEqual(receipt)
  })

  it('convince no client with an altered commit proof', async () => {
    const { receipt, proof } = await payWithProof()
    const verify = { trusted: pointOf(node, receipt.blockNumber - 1) }
    const receive = async (message: typeof proof): Promise<unknown> => {
      let bytes: Uint8Array
      try {
        bytes = encodeCommitProof(message)
      } catch {
        // No node can send an alteration that has no encoding.
        return undefined
      }
      const client = clientOf(
        withProof(honest, () => to0x(bytes)),
        { verify },
      )
      await client.getBlockHashByNumber(receipt.blockNumber)
      // The order of the votes means nothing.
      return toHex(bytes.toSorted())
    }
    // No reader of a commit proof relies on the key at the end of an SM2 signature.
    const isTried = (change: string): boolean =>
      name !== 'guomi' || Number(/in byte (\d+)/.exec(change)?.[1] ?? 0) < 64
    expect(await uncoveredAlterations({ message: proof, receive, isTried })).toEqual([])
  })

  it('are believed when the next block arrives before the request for the proof', async () => {
    const receipt = await pay(clientOf(honest))
    const late: Request = async (method, params) => {
      if (method === 'getCommitProof') await pay(clientOf(honest))
      return honest(method, params)
    }
    expect(await verifying(late).getTransactionReceipt(receipt.transactionHash)).toEqual(receipt)
  })

  it('let a client of a node without the method wait for the next block, and say why', async () => {
    let raw = new Uint8Array()
    const receipt = await pay(
      clientOf((method, params) => {
        if (method === 'sendRawTransaction') raw = new Uint8Array(fromHex(String(params[1])))
        return honest(method, params)
      }),
    )
    const older = withProof(honest, () => {
      throw new RpcError('getCommitProof', METHOD_NOT_FOUND, 'METHOD_NOT_FOUND')
    })
    const client = verifying(older, { receiptTimeoutMs: 1 })
    const message = expect.stringMatching(/no valid proof of its commit; ask another node/)
    await expect(client.getBlockHeaderByNumber(receipt.blockNumber)).rejects.toMatchObject({
      code: 'SDK_UNVERIFIED',
      message,
    })
    for (const wait of [
      () => client.waitForReceipt(receipt.transactionHash),
      () => client.transactRaw(raw),
    ]) {
      const error: unknown = await wait().catch((thrown: unknown) => thrown)
      expect(error).toMatchObject({ code: 'SDK_RECEIPT_TIMEOUT', message })
      expect(isOutcomeUnknown(error)).toBe(true)
    }
    await pay(clientOf(honest))
    expect(await client.getTransactionReceipt(receipt.transactionHash)).toEqual(receipt)
  })
})

it('proves the newest block of rPBFT, also from a group on its own thread and from a resting sealer', async () => {
  const cluster = new Cluster({
    groups: { 1: [0, 1, 2, 3, 4] },
    size: 5,
    ownThreads: [0],
    alterGenesis: (text) =>
      text
        .replace('consensus_type=pbft', 'consensus_type=rpbft')
        .replace('epoch_sealer_num=5', 'epoch_sealer_num=4')
        .replace('epoch_block_num=1000', 'epoch_block_num=2'),
  })
  await cluster.start()
  try {
    const first = cluster.nodes[1]!
    await pay(clientOf(requestOf(first)))
    const verify = { trusted: pointOf(first, 1) }
    for (let turn = 0; turn < 4; turn++) {
      const receipt = await pay(clientOf(requestOf(first), { verify }))
      expect(first.blockAt(1, receipt.blockNumber)?.header.sealerList).toHaveLength(4)
      for (const node of cluster.nodes) {
        const client = clientOf(requestOf(node), { verify })
        expect(await client.waitForReceipt(receipt.transactionHash)).toEqual(receipt)
        // After the last block of an epoch, a leader makes a block for the rotation by itself.
        const rotations = receipt.blockNumber % 2 === 0 ? 1 : 0
        expect(node.heightOf(1)).toBeLessThanOrEqual(receipt.blockNumber + rotations)
      }
    }
  } finally {
    await cluster.stop()
  }
})
