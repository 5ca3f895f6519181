import { to0x } from '@bcos-ts/common'
import { eventually } from '@bcos-ts/common/internal/testing'
import { inlineSignatureBatches, type SignatureBatches } from '@bcos-ts/crypto/internal'
import { recordedBlocks } from '@bcos-ts/fixtures/rpc/recorded-chain'
import { suite, TestService } from '@bcos-ts/fixtures/rpc/service'
import { readVectors } from '@bcos-ts/fixtures/rpc/vectors'
import { ChannelType } from '@bcos-ts/protocol/channel'
import { encodeSigned, signTransaction, type Transaction } from '@bcos-ts/protocol/internal'
import { type JsonObject, styledJson } from '@bcos-ts/protocol/internal/json'
import { mirrored } from '@bcos-ts/testing/internal/arbitraries'
import { describe, expect, it } from 'vitest'
import { answerRawBody } from '../src/dispatch/raw-submissions.ts'
import { RpcError } from '../src/errors.ts'
import { dispatchPartsOf } from '../src/json-rpc.ts'
import type { RpcCaller } from '../src/method.ts'
import { receiptText } from '../src/views/receipt-bytes.ts'
import { receiptView } from '../src/views/receipt.ts'
import { channelNodes } from './channel.ts'
import { ask, rpcOf } from './rpc.ts'

interface Refusal {
  readonly label: string
  readonly raw: string
  readonly hash: string
  readonly message: string
}

const refusals = readVectors<Refusal>('refusals.json')
const atPool = refusals.filter(({ message }) => message.includes('txHash='))
const atDecoding = refusals.filter(({ message }) => !message.includes('txHash='))

function submitter(refusal: RpcCaller['refusals']) {
  const service = new TestService()
  const receipts: JsonObject[] = []
  const caller: RpcCaller = { refusals: refusal, onReceipt: (one) => void receipts.push(one) }
  return { service, receipts, rpc: rpcOf(service), caller }
}

describe('a transaction that is refused', () => {
  it.each(atPool)('$label: an error with the words of the reference', async (refusal) => {
    const { service, rpc, caller, receipts } = submitter('now')
    const [, words = ''] = /\] = (.*)\n$/.exec(refusal.message) ?? []
    service.pool.result = { status: 15, reason: /^\w+/.exec(words)?.[0] ?? '' }
    const answer = await ask(rpc, 'sendRawTransaction', [1, refusal.raw], caller)
    expect(answer.error).toEqual({
      code: -32_603,
      data: null,
      message: `INTERNAL_ERROR: ${words}`,
    })
    expect(receipts).toEqual([])
  })

  it.each(atPool)(
    '$label: its hash and an empty receipt, where refusals come later',
    async (one) => {
      const { service, rpc, caller, receipts } = submitter('later')
      service.pool.result = { status: 16, reason: 'BlockLimitCheckFailed' }
      const answer = await ask(rpc, 'sendRawTransaction', [1, one.raw], caller)
      expect(answer.result).toBe(one.hash)
      expect(receipts).toMatchObject([{ status: '0x10', statusMsg: 'BlockLimitCheckFail' }])
      expect(receipts[0]).toMatchObject({ transactionHash: `0x${'0'.repeat(64)}`, logs: [] })
    },
  )

  it('the other one of two good signatures: always an error', async () => {
    const mirroring = {
      ...suite,
      sign: (...args: Parameters<typeof suite.sign>) => mirrored(suite.sign(...args)),
    }
    const one = signed(7, mirroring)
    expect(one.sender(suite)).toBeDefined()
    for (const kind of ['now', 'later'] as const) {
      const { rpc, caller, service } = submitter(kind)
      const answer = await ask(rpc, 'sendRawTransaction', [1, to0x(one.raw)], caller)
      expect(answer).toMatchObject({ error: { code: -32_603 } })
      expect(service.pool.submitted).toEqual([])
    }
  })

  it.each(atDecoding)('$label: always an error', async ({ raw }) => {
    for (const kind of ['now', 'later'] as const) {
      const { rpc, caller, service } = submitter(kind)
      const answer = await ask(rpc, 'sendRawTransaction', [1, raw], caller)
      expect(answer).toMatchObject({ error: { code: -32_603 } })
      expect(service.pool.submitted).toEqual([])
    }
  })

  it('because the node lags or is no member says so, now or later', async () => {
    const raw = refusals[0]?.raw ?? ''
    const now = submitter('now')
    now.service.isFarBehind = true
    expect(await ask(now.rpc, 'sendRawTransaction', [1, raw], now.caller)).toMatchObject({
      error: { message: 'INTERNAL_ERROR: ImportResult::NodeIsSyncing' },
    })
    const later = submitter('later')
    later.service.isFarBehind = true
    await ask(later.rpc, 'sendRawTransaction', [1, raw], later.caller)
    later.service.role = 'free'
    await ask(later.rpc, 'sendRawTransaction', [1, raw], later.caller)
    expect(later.receipts.map((one) => one['status'])).toEqual(['0x1d', '0x2714'])
    expect(later.service.pool.submitted).toEqual([])
  })
})

describe('a transaction that is accepted', () => {
  const recorded = recordedBlocks('blocks-standard.json').find(({ number }) => number === 407)
  const [proof] = recorded?.proofs ?? []

  async function mine(method: string) {
    const { service, rpc, caller, receipts } = submitter('later')
    const mined = service.chain.transaction((proof?.hash ?? '').slice(2))
    const block = service.chain.block(407)
    if (mined === undefined || block === undefined) throw new Error('not recorded')
    const { transaction, blockHash, index } = mined
    const receipt = block.receipts[index]
    if (receipt === undefined) throw new Error('not recorded')
    const answer = await ask(rpc, method, [1, to0x(transaction.raw)], caller)
    expect(answer.result).toBe(proof?.hash)
    expect(receipts).toEqual([])
    const outcome = service.pool.outcomes.get(transaction.hashText)
    outcome?.({ type: 'mined', transaction, receipt, block, blockHash, index })
    return { receipts, outcome }
  }

  it('brings its receipt as queries show it', async () => {
    const { receipts } = await mine('sendRawTransaction')
    expect(receipts).toEqual([proof?.receipt.transactionReceipt])
  })

  it('brings the proofs as well when they were asked for', async () => {
    const { receipts } = await mine('sendRawTransactionAndGetProof')
    expect(receipts).toEqual([
      {
        ...proof?.receipt.transactionReceipt,
        receiptProof: proof?.receipt.receiptProof,
        txProof: proof?.transaction.txProof,
      },
    ])
  })

  it('has the same text from the direct writer, with logs and without', () => {
    const { chain } = new TestService()
    const all = recordedBlocks('blocks-standard.json')
      .flatMap(({ number }) => chain.block(number)?.transactions ?? [])
      .map(({ hashText }) => chain.receipt(hashText)!)
    const first = all[0]!
    const topic = new Uint8Array(32).fill(0x1f)
    const logs = [[], [topic], [topic, topic]].map((topics) => ({
      address: first.sender,
      data: topic,
      topics,
    }))
    const most = 2n ** 256n - 1n
    const changes = [
      { logs },
      ...[15n, 16n, 2n ** 32n - 1n, 2n ** 32n].map((gasUsed) => ({ gasUsed })),
      ...Array.from({ length: 40 }, (_, status) => ({
        status,
        gasUsed: most,
        remainGas: most,
        output: new Uint8Array(9000).fill(status),
      })),
    ]
    for (const change of changes) all.push({ ...first, receipt: { ...first.receipt, ...change } })
    for (const mined of all) {
      expect(receiptText(mined)).toBe(styledJson(receiptView(mined)))
    }
  })

  it('brings an empty receipt when no block took it', async () => {
    const { service, rpc, caller, receipts } = submitter('now')
    const { raw = '', hash = '' } = refusals[0] ?? {}
    await ask(rpc, 'sendRawTransaction', [1, raw], caller)
    service.pool.outcomes.get(hash.slice(2))?.({ type: 'dropped', status: 29 })
    expect(receipts).toMatchObject([{ status: '0x1d', statusMsg: 'TransactionRefused' }])
  })
})

function signed(nonce: number, signing: typeof suite = suite): Transaction {
  const fields = {
    nonce: BigInt(nonce),
    gasPrice: 1n,
    gas: 1n,
    blockLimit: 500n,
    to: undefined,
    value: 0n,
    data: Uint8Array.of(nonce),
    chainId: 1n,
    groupId: 1n,
    extraData: new Uint8Array(0),
  }
  return signTransaction(fields, suite.keyPair(new Uint8Array(32).fill(1 + (nonce % 3))), signing)
}

describe('a batch of submissions', () => {
  it.each([0, 15])('is answered alike from its bytes and its text: status %i', async (status) => {
    const [good, other] = [to0x(signed(1).raw), to0x(signed(2).raw)]
    const all = [
      [1, good],
      [2, good],
      [9, good],
      [1, '0x00'],
      [1, ''],
      [1, good],
      [1, other],
    ].map((params, id) => ({ jsonrpc: '2.0', id, method: 'sendRawTransaction', params }))
    const caller: RpcCaller = {
      refusals: 'now',
      admit: (_method, groupId) => {
        if (groupId === 2) throw new RpcError('RPC_OVER_LIMIT')
      },
    }
    const { rpc, service } = submitter('now')
    service.pool.result = { status, reason: 'refused' }
    for (const text of [all, ...all].map((one) => JSON.stringify(one))) {
      const answer = await answerRawBody(
        new TextEncoder().encode(text),
        caller,
        dispatchPartsOf(rpc)!,
      )
      expect(answer).toBe(await rpc.handle(text, caller))
    }
    // A program that wraps `handle` sees every request.
    rpc.handle = rpc.handle.bind(rpc)
    expect(dispatchPartsOf(rpc)).toBeUndefined()
  })

  it('is answered alike whether or not other cores check its signatures', async () => {
    const raws = Array.from({ length: 20 }, (_, i) => to0x(signed(i).raw))
    const forged = raws[0]!.replace(/..$/, (last) => (last === '11' ? '22' : '11'))
    // Another transaction with the signature of the first one, so both texts end alike.
    const copied = to0x(encodeSigned(signed(20), signed(0).signature))
    const texts = [...raws, forged, copied, '0x00', 'no hex', raws[1]!, copied]
    const requests = texts.map((text, id) => ({
      jsonrpc: '2.0',
      method: id % 2 === 0 ? 'sendRawTransaction' : 'sendRawTransactionAndGetProof',
      params: [1, text],
      id,
    }))
    const inline = inlineSignatureBatches(suite)
    let checked = 0
    const sharing: SignatureBatches = {
      ...inline,
      isSharing: true,
      recover: (batch) => {
        checked += batch.count
        return inline.recover(batch)
      },
    }
    const answers = await Promise.all(
      [undefined, sharing].map(async (signatures) => {
        const service = new TestService()
        const rpc = rpcOf(service, { signatures })
        let asked = 0
        const admit = (): void => {
          asked += 1
          if (asked === 4) throw new RpcError('RPC_OVER_LIMIT')
        }
        const answer = await rpc.handle(JSON.stringify(requests), { refusals: 'now', admit })
        const senders = service.pool.submitted.map((one) => one.sender(suite))
        return { answer, senders }
      }),
    )
    expect(answers[1]).toEqual(answers[0])
    expect(answers[0]?.senders).toHaveLength(texts.length - 3)
    // Each text once, and none that was refused or could not be read.
    expect(checked).toBe(new Set(texts).size - 3)
  })
})

describe('single submissions', () => {
  const request = (method: string, ...params: readonly unknown[]): string =>
    JSON.stringify({ jsonrpc: '2.0', method, params: [1, ...params], id: 1 })

  it('of one turn are verified together, and enter the pool in order when a later slice is faster', async () => {
    const all = Array.from({ length: 10 }, (_, i) => signed(i))
    const inline = inlineSignatureBatches(suite)
    const counts: number[] = []
    const finish: (() => void)[] = []
    const signatures: SignatureBatches = {
      ...inline,
      recover: (batch) => {
        counts.push(batch.count)
        return new Promise((resolve) => finish.push(() => resolve(inline.recover(batch))))
      },
    }
    const service = new TestService()
    const rpc = rpcOf(service, { signatures })
    const send = (one: Transaction) => ask(rpc, 'sendRawTransaction', [1, to0x(one.raw)])
    const answers = all.slice(0, 6).map(send)
    await eventually(() => expect(counts).toEqual([6]))
    answers.push(...all.slice(6).map(send))
    await eventually(() => expect(counts).toEqual([6, 4]))
    for (const one of finish.toReversed()) one()
    const hashes = all.map(({ hashText }) => hashText)
    expect((await Promise.all(answers)).map(({ result }) => result)).toEqual(
      hashes.map((hash) => `0x${hash}`),
    )
    expect(service.pool.submitted.map(({ hashText }) => hashText)).toEqual(hashes)
  })

  it('get their answers while other threads still verify later ones', async () => {
    const all = Array.from({ length: 130 }, (_, i) => signed(i))
    const inline = inlineSignatureBatches(suite)
    const finish: (() => void)[] = []
    const signatures: SignatureBatches = {
      ...inline,
      isSharing: true,
      recover: (batch) =>
        new Promise((resolve) => finish.push(() => resolve(inline.recover(batch)))),
    }
    const service = new TestService()
    const rpc = rpcOf(service, { signatures })
    const answers = all.map((one) => ask(rpc, 'sendRawTransaction', [1, to0x(one.raw)]))
    await eventually(() => expect(finish).toHaveLength(2))
    finish.shift()!()
    expect((await answers[0])?.result).toBe(`0x${all[0]!.hashText}`)
    for (const one of finish.toReversed()) one()
    await Promise.all(answers)
    expect(service.pool.submitted.map((one) => one.hashText)).toEqual(
      all.map((one) => one.hashText),
    )
  })

  it.each([
    ['java-sdk', 'ab'.repeat(64), true],
    ['go-sdk', 'ab'.repeat(64), false],
    ['java-sdk', undefined, false],
  ])(
    'of %s with key %s come before its next query; joined answers: %s',
    async (clientType, key, isJoined) => {
      const { time, nodes } = await channelNodes(1)
      const { listener, service } = nodes[0]!
      service.pool.size = () => service.pool.submitted.length
      const client = listener.connect(key)
      const seqOf = (i: number): string => String(i).padStart(32, '0')
      const handshake = JSON.stringify({ maximumSupport: 3, clientType })
      client.send({ type: ChannelType.handshake, seq: seqOf(0), result: 0, text: handshake })
      const texts = Array.from({ length: 5 }, (_, i) =>
        request('sendRawTransaction', to0x(signed(i).raw)),
      )
      texts.splice(3, 0, request('getPendingTxSize'))
      for (const [i, text] of texts.entries())
        client.send({ type: ChannelType.rpc, seq: seqOf(i + 1), result: 0, text })
      await time.pass(200)
      expect(client.received).toHaveLength(7)
      expect(client.received.find(({ seq }) => seq === seqOf(4))?.text).toContain('"0x3"')
      expect(Math.max(...client.writes) > 1).toBe(isJoined)
    },
  )
})
