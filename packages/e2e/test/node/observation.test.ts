// @module-tag system
import { once } from 'node:events'
import { appendFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { until } from '@bcos-ts/chain-builder/internal'
import { HANG_MS } from '@bcos-ts/common/internal/testing'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import type { Span } from '@bcos-ts/telemetry/internal'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startTestChain, type TestChain } from '../support/chain-kit.ts'
import { account, allReach, DAG_TRANSFER } from '../support/load.ts'

/** What nodes send to an OpenTelemetry collector. */
interface Batch {
  readonly resourceSpans: readonly {
    readonly resource: { readonly attributes: readonly { readonly key: string }[] }
    readonly scopeSpans: readonly { readonly spans: readonly Span[] }[]
  }[]
}

const batches: Batch[] = []
const collector = createServer((request, response) => {
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the assertions below check the content
  void json(request).then((body) => batches.push(body as Batch))
  response.writeHead(request.url === '/v1/traces' ? 200 : 404).end('{}')
})
let chain: TestChain

beforeAll(async () => {
  await once(collector.listen(0, '127.0.0.1'), 'listening')
  const address = collector.address()
  const port = typeof address === 'object' ? address?.port : 0
  chain = await startTestChain({
    prepare: ({ nodes }) => {
      for (const { folder } of nodes) {
        const lines = [
          '[telemetry]',
          `trace_endpoint=http://127.0.0.1:${port}`,
          'trace_percent=100',
        ]
        appendFileSync(join(folder, 'config.ini'), `\n${lines.join('\n')}\n`)
      }
    },
  })
})

afterAll(async () => {
  await chain.dispose()
  collector.close()
})

const spansOf = (traceId: string): readonly Span[] =>
  batches
    .flatMap(({ resourceSpans }) => resourceSpans)
    .flatMap(({ scopeSpans }) => scopeSpans)
    .flatMap(({ spans }) => spans)
    .filter((span) => span.traceId === traceId)

async function probe(path: string): Promise<readonly [number, string]> {
  const response = await fetch(`http://127.0.0.1:${chain.endpoints[0]!.rpc}${path}`)
  return [response.status, await response.text()]
}

describe('an operator', () => {
  it('follows a transaction through all nodes', async () => {
    const [first] = chain.nodes
    const hash = await first!.client.submit(account, { to: DAG_TRANSFER, data: new Uint8Array(8) })
    const { blockNumber } = await first!.client.waitForReceipt(hash)
    await allReach(chain, blockNumber)
    const digits = hash.replace('0x', '')
    const wholes = (): readonly Span[] =>
      spansOf(digits.slice(0, 32)).filter(({ name }) => name.startsWith('transaction'))
    await until('all nodes have sent their spans', HANG_MS, () => wholes().length === 4)
    const rootId = digits.slice(32, 48)
    expect(wholes().filter(({ spanId }) => spanId === rootId)).toMatchObject([
      { name: 'transaction' },
    ])
    expect(wholes().filter(({ parentSpanId }) => parentSpanId === rootId)).toHaveLength(3)
    const steps = spansOf(digits.slice(0, 32)).filter(({ parentSpanId }) => parentSpanId === rootId)
    expect(steps.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['wait in the pool', 'execute the block', 'agree and write']),
    )
    for (const { startTimeUnixNano, endTimeUnixNano } of steps) {
      expect(BigInt(endTimeUnixNano)).toBeGreaterThanOrEqual(BigInt(startTimeUnixNano))
    }

    const times = await Promise.all(
      chain.nodes.map(({ client }) => client.request('getTransactionTimes', hash)),
    )
    expect(times[0]).toMatchObject({ from: null, blockNumber })
    expect(times[1]).toMatchObject({ from: expect.stringMatching(/^[0-9a-f]{128}$/), blockNumber })
    const unknown = `0x${'1'.repeat(64)}`
    expect(await first!.client.request('getTransactionTimes', unknown)).toBeNull()
  })

  it('learns which nodes can accept transactions', async () => {
    const [, , third, fourth] = chain.nodes
    expect(await probe('/ready')).toMatchObject([200, expect.stringContaining('"group":1')])
    expect(await probe('/ready?group=9')).toMatchObject([503, expect.any(String)])
    await Promise.all([third!.kill(), fourth!.kill()])
    await until('the first node is not ready', HANG_MS, async () => {
      const [status, text] = await probe('/ready')
      return status === 503 && text.includes('2 of 4 sealers connected')
    })
    expect((await probe('/health'))[0]).toBe(200)
  })

  it('learns of a stall from /ready, the metrics and the doctor', { tags: 'long' }, async () => {
    const [first, , third, fourth] = chain.nodes
    await Promise.all([third!.kill(), fourth!.kill()])
    await first!.client.submit(account, { to: DAG_TRANSFER, data: new Uint8Array(8) })
    await expect
      .poll(() => probe('/ready'))
      .toEqual([503, expect.stringContaining('"cause":"quorum"')])
    expect((await probe('/metrics'))[1]).toMatch(/^bcos_stall_seconds\{.*cause="quorum".*\} \d\d/m)
    const { exitCode, out } = await bcosTs(['doctor', first!.folder])
    expect(out).toMatch(
      /WRONG.*progress.*no block for \d+ s while transactions wait: too few sealers/,
    )
    expect(exitCode).toBe(1)
  })
})
