/**
 * No change of signed bytes that alters what a receiver uses still verifies, and no bytes of another log do.
 * `ORDERER_SEEDS=1-500` runs other seeds.
 */
import { concatBytes, utf8 } from '@bcos-ts/common'
import {
  type Init,
  keyOf,
  type Options,
  seedsOf,
  typeOf,
} from '@bcos-ts/fixtures/consensus/orderer/group'
import {
  decodeList,
  decodeTransaction,
  encodeBytes,
  encodeInteger,
  encodeList,
} from '@bcos-ts/protocol/internal'
import { Prng } from '@bcos-ts/testing/simulator'
import { beforeAll, describe, expect, it } from 'vitest'
import { originOf } from '../../src/ordering/backup.ts'
import { BatchLog } from '../../src/ordering/batch-log.ts'
import { Bundles } from '../../src/ordering/bundle.ts'
import { Checkpoints } from '../../src/ordering/checkpoints.ts'
import { type Context, contextOf } from '../../src/ordering/context.ts'
import type { Links } from '../../src/ordering/links.ts'
import { firstState } from '../../src/ordering/log-state.ts'
import { MemberHistory } from '../../src/ordering/member-history.ts'
import { OrdererMessage } from '../../src/ordering/messages.ts'
import { decodeSignedManifest, verifyCertificate } from '../../src/ordering/snapshot.ts'
import { ValuePool } from '../../src/ordering/value-pool.ts'
import { alter, unlessRefused } from './alter.ts'
import { Ledgers } from './ledger.ts'

const CHANGES = 2000
/** The type and the tag of a message. */
const HEAD_BYTES = 9

/** What a receiver uses of the bytes, or `undefined` if it refuses them. */
type Receiver = (bytes: Uint8Array, context: Context) => unknown

const RECEIVERS = {
  bundle(bytes, context) {
    const { keyring } = context
    const bundles = new Bundles(context)
    const state = () => firstState(context)
    const pool = new ValuePool({
      keyring,
      bundles,
      state,
      isValid: () => true,
      isHeld: () => false,
    })
    const transaction = decodeTransaction(bytes, keyring.suite)
    // Any member may submit any plain value, and a plain value has no author.
    if (transaction.blockLimit !== 1n || pool.checkProposal([transaction]) !== undefined)
      return undefined
    return { ...bundles.read(transaction), signature: undefined }
  },
  batch(bytes, context) {
    const history = new MemberHistory(context)
    const log = new BatchLog({ context, bundles: new Bundles(context), history, onBatch() {} })
    const batch = log.verify(bytes)
    if (batch === undefined || !log.isContinuedBy(batch)) return undefined
    const { transactions, ...block } = batch.block
    return [batch.hash, block, transactions.map(({ raw }) => raw)]
  },
  change: (bytes, context) =>
    new MemberHistory(context).isNext(bytes) ? decodeList(bytes).raw(0) : undefined,
  certificate(bytes, context) {
    const founders = context.keyring.founders.map(({ id }) => id)
    return verifyCertificate(decodeSignedManifest(bytes, context), founders, context)?.bytes
  },
} satisfies Record<string, Receiver>

describe.each(['pbft', 'raft'] as const)('with %s', (protocol) => {
  const samples = new Map<string, Uint8Array>()
  const inits: Init[] = []
  const contextAt = (name: string, machine = 1): Context =>
    contextOf({
      ...inits[machine]!,
      name,
      store: { get: () => undefined, put: async () => {}, remove: async () => {} },
    })

  beforeAll(async () => {
    const change = (init: Init, machine: number): Partial<Options> => {
      inits[machine] = init
      return {
        send(to, message) {
          const isFirst = typeOf(message) === OrdererMessage.value && !samples.has('bundle')
          if (isFirst) samples.set('bundle', message.slice(HEAD_BYTES))
          return init.send(to, message)
        },
      }
    }
    const ledgers = new Ledgers({ protocol, change, every: 3 })
    const { group } = ledgers
    const disk = group.disks[0]!
    await group.pass(3000)
    for (const one of [0, 1, 2, 3]) void ledgers.at(one).call(utf8('pay'), { key: `${one}` })
    await group.cluster.world.runUntil(() => disk.has('batch/1'), 20_000)
    samples.set('batch', disk.get('batch/1')!)
    for (const voter of [0, 1, 2]) await group.vote(voter, 'addLearner', 4)
    await group.pass(2000)
    samples.set('change', disk.get('members/1')!)
    samples.set('certificate', decodeList(disk.get('snapshot')!).raw(1))
    samples.set('backup', (await group.outcome(ledgers.at(0).backup())) as Uint8Array)
  })

  const seeds = seedsOf(process.env['ORDERER_SEEDS'] ?? '1')
  const expectCovered = (bytes: Uint8Array, receive: (bytes: Uint8Array) => unknown): void => {
    const original = receive(bytes)
    expect(original).toBeDefined()
    for (const prng of seeds.map((seed) => new Prng(seed))) {
      for (let i = 0; i < CHANGES; i++) {
        const altered = alter(bytes, prng)
        const used = unlessRefused(() => receive(altered))
        if (used !== undefined) expect(used).toEqual(original)
      }
    }
  }

  // With Raft, a batch has no signature, and counts only from a voter.
  const formats = Object.entries(RECEIVERS).filter(
    ([name]) => protocol === 'pbft' || name !== 'batch',
  )
  it.each(formats)('a %s is used only as it was signed, and in its log', (name, receiver) => {
    const [bytes, context] = [samples.get(name)!, contextAt('')]
    expectCovered(bytes, (altered) => receiver(altered, context))
    expect(receiver(bytes, contextAt('other'))).toBeUndefined()
  })

  it('a backup is used only as it was made', () => {
    const context = contextAt('restored')
    expectCovered(samples.get('backup')!, (bytes) => originOf(bytes, context))
  })

  it('a vote for a snapshot counts only as it was signed, for its signer and in its log', async () => {
    const propose = async (context: Context) => {
      const sent: Uint8Array[] = []
      const certified: unknown[] = []
      const links = { post: (_: unknown, __: unknown, vote: Uint8Array) => sent.push(vote) }
      const checkpoints = new Checkpoints({
        context,
        links: links as unknown as Links,
        every: 1,
        onCertified: ({ signatures }) => certified.push(signatures),
        onFailure: (error) => certified.push(error),
      })
      const header = { ...context.firstHeader, number: 7 }
      await checkpoints.propose({ data: utf8('state'), callsSize: 0 }, header, firstState(context))
      return { checkpoints, certified, vote: sent[0]!, id: context.self }
    }
    const members = await Promise.all([0, 1, 2].map((one) => propose(contextAt('', one))))
    const [receiver, second, last] = [members[0]!, members[1]!, members[2]!]
    const receive = (vote: Uint8Array, id = last.id) =>
      unlessRefused(() => receiver.checkpoints.onVote(vote, id))
    receive(second.vote, second.id)
    receive(second.vote)
    receive((await propose(contextAt('other', 2))).vote)
    for (const prng of seeds.map((seed) => new Prng(seed))) {
      for (let i = 0; i < CHANGES; i++) {
        const altered = alter(last.vote, prng)
        if (altered.join() !== last.vote.join()) receive(altered)
      }
    }
    expect(receiver.certified).toEqual([])
    receive(last.vote)
    expect(receiver.certified).toEqual([expect.objectContaining({ size: 3 })])
  })

  it('a change with a padded proof is refused, because a member would keep it for good', () => {
    const record = decodeList(samples.get('change')!)
    const proof = decodeList(record.bytes(1))
    const padded = encodeList([proof.raw(0), proof.raw(1), encodeBytes(new Uint8Array(1000))])
    const bytes = encodeList([record.raw(0), encodeBytes(padded)])
    expect(unlessRefused(() => RECEIVERS.change(bytes, contextAt('')))).toBeUndefined()
  })

  it('the members in an offered snapshot cost no work until a quorum has signed them', async () => {
    let hashes = 0
    const change = ({ hash }: Init): Partial<Options> => ({
      hash: (bytes) => (hashes++, hash(bytes)),
    })
    const victim = new Ledgers({ protocol, change })
    await victim.group.pass(1000)
    const manifest = decodeList(samples.get('certificate')!).list(0)
    const zeros = [0, 0, 0, 0].map(encodeInteger)
    const rows = Array.from({ length: 1000 }, (_, i) =>
      encodeList([encodeInteger(i), ...zeros, encodeList([])]),
    )
    const items = manifest.items.map((_, i) => manifest.raw(i))
    const offer = encodeList([
      encodeList(items.with(2, encodeList([...zeros, encodeList(rows)]))),
      encodeList([]),
    ])
    const head = concatBytes(
      Uint8Array.of(0xc0 | OrdererMessage.snapshotOffer),
      contextAt('').logId.subarray(0, 8),
    )
    hashes = 0
    victim.at(0).receive(concatBytes(head, offer), keyOf(3))
    expect([hashes > 0, hashes < 10]).toEqual([true, true])
  })
})
