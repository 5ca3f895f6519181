// @module-tag system
import { systemTimers, to0x } from '@bcos-ts/common'
import { until } from '@bcos-ts/common/internal/testing'
import type { TransactionFields } from '@bcos-ts/protocol'
import { describe, expect, it } from 'vitest'
import {
  type Client,
  failoverTransport,
  generateAccount,
  InvalidAnswerError,
  isNeverCommitted,
  isOutcomeUnknown,
  NativeAddress,
  NoConnectionError,
  RpcError,
  type Transport,
  type UnknownOutcome,
} from '../src/internal.ts'
import { atEnd, clientOf, setup, TRANSPORTS } from './support.ts'
import { suiteOf, testGroup } from './test-chain.ts'
import { startTestNode } from './test-node.ts'

const account = generateAccount(suiteOf('standard'))
const PAYMENT = { to: NativeAddress.dagTransfer, data: new Uint8Array(0) }
const SEND = 'sendRawTransaction'

const signed = (changes: Partial<TransactionFields>, by = account) =>
  Promise.resolve(
    by.sign({
      ...PAYMENT,
      nonce: 1n,
      gasPrice: 1n,
      gas: 1n,
      blockLimit: 500n,
      value: 0n,
      chainId: 1n,
      groupId: 1n,
      extraData: new Uint8Array(0),
      ...changes,
    }),
  )

type Fault = (method: string, pass: () => Promise<unknown>) => Promise<unknown>

/** A client of a real node behind a fault. Its time passes only in its pauses, which end at once. */
function behind({ transport }: Client, fault: Fault): Client {
  let nowMs = 0
  const after = (delayMs: number, run: () => void) => {
    nowMs += delayMs
    return systemTimers.after(0, run)
  }
  const faulty: Transport = {
    request: (method, params) => fault(method, () => transport.request(method, params)),
    close: () => Promise.resolve(),
  }
  return clientOf(faulty, { clock: { nowMs: () => nowMs }, timers: { after } })
}

async function unknownOf(sent: Promise<unknown>): Promise<UnknownOutcome> {
  const error: unknown = await sent.catch((thrown: unknown) => thrown)
  if (!isOutcomeUnknown(error)) throw new Error(`the outcome is known: ${String(error)}`)
  const isRefused = error.code === 'SDK_TRANSACTION_REFUSED'
  expect(error.message).toContain(error.details.hash)
  expect(error.message.includes('not known whether')).toBe(!isRefused)
  expect(error.message.includes('replace it with the same nonce')).toBe(isRefused)
  return error
}

async function expectOnce(client: Client, error: UnknownOutcome): Promise<void> {
  expect(await client.resend(error.raw!)).toMatchObject({ transactionHash: error.details.hash })
  expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 1 })
}

const refusal = (words: string) => new RpcError(SEND, -32_603, `INTERNAL_ERROR: ${words}`)
const lost = new NoConnectionError('node', 'timeout', { wasSent: true })

describe.each([
  ['a database', new RpcError('getTransactionReceipt', -32_603, 'the database is away')],
  ['a group', new RpcError('getTransactionReceipt', -40_001, 'GroupID does not exist')],
  ['a node', new NoConnectionError('node', 'ECONNREFUSED', { wasSent: false })],
  ['a proxy', new InvalidAnswerError('getTransactionReceipt', '502 Bad Gateway')],
])('an outage of %s', (_, failure) => {
  const failing = (count: number): Fault => {
    let left = count
    return (method, pass) =>
      method === 'getTransactionReceipt' && left-- > 0 ? Promise.reject(failure) : pass()
  }

  it('is waited out when it is short', async () => {
    const { client } = await setup()
    expect(await behind(client, failing(20)).transact(account, PAYMENT)).toMatchObject({
      blockNumber: 1,
    })
  })

  it('ends in its own code and class, with the transaction', async () => {
    const { client } = await setup()
    const error = await unknownOf(behind(client, failing(Infinity)).send(account, PAYMENT))
    expect(error).toBeInstanceOf(failure.constructor)
    expect(error).toMatchObject({ code: failure.code, details: { blockLimit: 500 } })
    expect(error.details['wasSent']).not.toBe(false)
    expect(isOutcomeUnknown(failure)).toBe(false)
    await expectOnce(client, error)
  })
})

describe('a submission without a usable answer', () => {
  /** The node gets the first submission, but the client gets errors for all of them. */
  const answering = (first: Error, later: Error): Fault => {
    let count = 0
    return async (method, pass) => {
      if (!method.startsWith(SEND)) return pass()
      if (count++ > 0) throw later
      await pass()
      throw first
    }
  }

  it.each(['TransactionPoolIsFull', 'NodeIsSyncing', 'BlockLimitCheckFailed', 'NonceCheckFail'])(
    'is not called refused when its repetition gets %s',
    async (words) => {
      const { client, group } = await setup()
      group.hold(true)
      const sent = behind(client, answering(lost, refusal(words))).send(account, PAYMENT)
      const error = await unknownOf(sent)
      await group.mine()
      await expectOnce(client, error)
    },
  )

  it('stays in doubt when the node halts, and says why no receipt comes', async () => {
    const { client, group } = await setup()
    group.hold(true)
    const halting: Fault = async (method, pass) => {
      const answer = await pass()
      if (method !== SEND) return answer
      group.halt()
      throw lost
    }
    const error = await unknownOf(behind(client, halting).send(account, PAYMENT))
    expect(error.code).toBe('SDK_RECEIPT_TIMEOUT')
    expect(error.message).toMatch(/NodeIsHalted: .*use another node/)
    // The first copy is still committed, and the repetitions have added nothing.
    await group.mine()
    await expectOnce(client, error)
  })

  it.each([lost, refusal('the thread has ended'), new InvalidAnswerError(SEND, '504')])(
    'gets its receipt, or an unknown outcome from submit: $code',
    async (failure) => {
      const { client } = await setup()
      const faulty = () => behind(client, answering(failure, failure))
      const error = await unknownOf(faulty().submit(account, PAYMENT))
      expect(error.code).toBe(failure.code)
      await expectOnce(client, error)
      expect(await faulty().transact(account, PAYMENT)).toMatchObject({ blockNumber: 2 })
    },
  )

  it('is unknown after an abort of an own transport', async () => {
    const { client, group } = await setup()
    group.hold(true)
    const cause = new Error('aborted')
    const error = await unknownOf(behind(client, answering(cause, cause)).send(account, PAYMENT))
    expect(error).toMatchObject({ code: 'SDK_NO_CONNECTION', cause })
  })

  it('is unknown when the next node cannot be reached either', async () => {
    const { client, node, group } = await setup()
    group.hold(true)
    const { raw } = await client.sign(account, PAYMENT)
    const first = behind(client, async (method, pass) => {
      const answer = await pass()
      if (method !== SEND) return answer
      await node.stop()
      throw lost
    })
    const transport = failoverTransport([first.transport, client.transport])
    const both = behind(clientOf(transport), (_, pass) => pass())
    expect((await unknownOf(both.transactRaw(raw))).code).toBe('SDK_RECEIPT_TIMEOUT')
  })
})

describe('a transaction', () => {
  it('is sent again to a node that has lost its pool', async () => {
    const { client, node, group } = await setup()
    group.hold(true)
    let failures = 0
    const request: Transport['request'] = (method, params) =>
      client.transport.request(method, params).catch((error: unknown) => {
        failures += 1
        throw error
      })
    const sent = clientOf({ request, close: () => Promise.resolve() }).transact(account, PAYMENT)
    await until('it waits', () => group.group.pool.size() === 1)
    await node.stop()
    await until('the client notices it', () => failures > 0)
    const httpPort = Number(new URL(node.httpUrl).port)
    const restarted = await startTestNode({ groups: [await testGroup()], httpPort })
    atEnd(() => restarted.stop())
    expect(await sent).toMatchObject({ blockNumber: 1 })
  })

  it('has a known outcome only if it has not left the client, whatever a node answers', async () => {
    const { client } = await setup()
    const failing = (failure: Error) =>
      behind(client, (method, pass) => (method === SEND ? Promise.reject(failure) : pass()))
    const unsent = new NoConnectionError('node', 'ECONNREFUSED', { wasSent: false })
    const notHere = new RpcError(SEND, -40_001, 'GroupID does not exist')
    const both = failoverTransport([failing(notHere).transport, failing(unsent).transport])
    for (const send of ['send', 'submit'] as const) {
      await expect(failing(unsent)[send](account, PAYMENT)).rejects.toBe(unsent)
      await unknownOf(clientOf(both)[send](account, PAYMENT))
      for (const failure of [
        new RpcError(SEND, -40_011, 'over the limit'),
        refusal('InvalidSignature'),
        refusal('QueryServer: this server only answers queries, txHash=de0938e6...'),
        refusal('TransactionPoolIsFull'),
        refusal('TransactionTooMuchWork'),
        refusal('InvalidGroupId'),
        refusal('NonceCheckFail'),
        refusal('BlockLimitCheckFailed'),
      ]) {
        await unknownOf(failing(failure)[send](account, PAYMENT))
      }
    }
    await expect(client.waitForReceipt('zz')).rejects.toSatisfy((error) => !isOutcomeUnknown(error))
  })

  it('waits for the end of a pause, and once for a node that is behind a registration', async () => {
    const { client } = await setup()
    const refused = (times: number, words: string) =>
      behind(client, (method, pass) =>
        method === SEND && times-- > 0 ? Promise.reject(refusal(words)) : pass(),
      ).transact(account, PAYMENT)
    const reason = 'SenderNotRegistered: This group is closed.'
    await refused(9, 'SenderPaused: send again in 5 s')
    await refused(1, reason)
    expect((await unknownOf(refused(2, `${reason}, txHash=de0938e6...`))).details).toMatchObject({
      status: 25,
      reason,
    })
  })

  it('is refused for good after its block limit', async () => {
    const { client, group } = await setup()
    const { raw } = await signed({ blockLimit: 2n })
    await group.mine()
    // A height without its blocks proves nothing.
    const lying = behind(client, async (method, pass) => {
      if (method === SEND) throw refusal('BlockLimitCheckFailed')
      return method === 'getBlockNumber' ? '0x1f5' : pass()
    })
    await unknownOf(lying.resend(raw))
    await group.mine()
    const error: unknown = await client.resend(raw).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({ code: 'SDK_TRANSACTION_REFUSED', details: { never: 'expired' } })
    expect([isNeverCommitted(error), isOutcomeUnknown(error)]).toEqual([true, false])
  })

  it('is not signed again, or called expired, because a node that is behind has no receipt', async () => {
    const { client, group } = await setup()
    const { raw } = await signed({ blockLimit: 2n })
    await client.transactRaw(raw)
    await group.mine()
    const lagging = behind(client, async (method, pass) =>
      method === 'getTransactionReceipt' ? null : pass(),
    )
    await unknownOf(lagging.resend(raw))
    await unknownOf(lagging.send(account, PAYMENT))
    await until('it is committed', async () => (await client.getPendingTxSize()) === 0)
    expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 2 })
  })
})

it('keeps the reason of a refusal whose nonce a leader has used, and does not sign again', async () => {
  const { client, group } = await setup()
  const { pool } = group.group
  group.hold(true)
  const cancelling = behind(client, async (method, pass) => {
    const [first] = pool.pending()
    if (method === 'getTransactionReceipt' && first !== undefined) {
      pool.dropForWork(first.hashText)
      await group.mine([await signed({ nonce: first.nonce }, generateAccount(suiteOf('standard')))])
    }
    return pass()
  })
  await expect(cancelling.transact(account, PAYMENT)).rejects.toMatchObject({
    details: { status: 27, never: 'nonceUsed' },
  })
  expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 1 })
})

describe.each(TRANSPORTS)('a transaction that leaves the pool, over %s', (name) => {
  async function waiting() {
    const all = await setup(name)
    all.group.hold(true)
    const sent = all.client.transact(account, PAYMENT)
    const { pool } = all.group.group
    await until('it waits', () => pool.size() === 1)
    return { ...all, pool, sent, first: pool.pending()[0]! }
  }

  it('is signed again when a leader has used its nonce', async () => {
    const { client, group, sent, first } = await waiting()
    const rival = await signed({ nonce: first.nonce }, generateAccount(suiteOf('standard')))
    await group.mine([rival])
    group.hold(false)
    expect(await sent).toMatchObject({ blockNumber: 2, from: `0x${account.address}` })
    await expect(client.resend(first.raw)).rejects.toMatchObject({
      details: { never: 'nonceUsed', usedBy: to0x(rival.hash) },
    })
    expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 2 })
  })

  it('is not signed again when its own account has replaced it', async () => {
    const { group, sent, first } = await waiting()
    const ended = sent.catch((error: unknown) => error)
    await group.mine([await signed({ nonce: first.nonce })])
    expect(await ended).toMatchObject({ details: { never: 'replaced' } })
  })

  it('is unknown after a drop, and runs once with its replacement', async () => {
    const { client, group, pool, sent, first } = await waiting()
    pool.dropForWork(first.hashText)
    const { code, raw } = await unknownOf(sent)
    expect(code).toBe('SDK_TRANSACTION_REFUSED')
    await unknownOf(client.resend(raw!))
    await expect(client.replace(generateAccount(suiteOf('standard')), raw!)).rejects.toMatchObject({
      code: 'SDK_INVALID_REPLACEMENT',
    })
    group.hold(false)
    const receipt = await client.replace(account, raw!)
    expect(pool.checkProposal([first])).toContain('Nonce')
    expect(await client.replace(account, raw!)).toEqual(receipt)
    await expect(client.resend(raw!)).rejects.toMatchObject({
      details: { never: 'replaced', usedBy: receipt.transactionHash },
    })
    expect(await client.getTotalTransactionCount()).toMatchObject({ txSum: 1 })
  })

  it('is the result of its replacement when a leader proposes it after all', async () => {
    const { client, group, pool, sent, first } = await waiting()
    pool.dropForWork(first.hashText)
    const replaced = client.replace(account, (await unknownOf(sent)).raw!)
    await until('the replacement waits', () => pool.size() === 1)
    await group.mine([first])
    expect(await replaced).toMatchObject({ transactionHash: to0x(first.hash) })
  })
})

describe.each(TRANSPORTS)('waiting transactions over %s', (name) => {
  it('have their own hashes when the client is closed', async () => {
    const { client, group } = await setup(name, { receiptTimeoutMs: 600_000 })
    group.hold(true)
    const both = [await client.sign(account, PAYMENT), await client.sign(account, PAYMENT)]
    const errors = both.map(({ raw }) => unknownOf(client.transactRaw(raw)))
    await until('both wait', () => group.group.pool.size() === 2)
    await client.close()
    expect((await Promise.all(errors)).map(({ details }) => details.hash)).toEqual(
      both.map(({ hash }) => to0x(hash)),
    )
  })

  it('get their receipt when they are sent again, also after a lost connection', async () => {
    const { client, group, node } = await setup(name)
    group.hold(true)
    const { raw } = await client.sign(account, PAYMENT)
    const first = client.transactRaw(raw)
    await until('it waits', () => group.group.pool.size() === 1)
    node.dropClients()
    const second = client.resend(raw)
    await until('the client is connected', () =>
      client.getBlockNumber().then(
        () => true,
        () => false,
      ),
    )
    const third = client.transactRaw(raw)
    await client.getBlockNumber()
    await group.mine()
    expect([await second, await third]).toEqual([await first, await first])
  })
})
