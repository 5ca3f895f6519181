import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { toHex } from '@bcos-ts/common'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { startDevNode } from '../../src/index.ts'

/** An empty temporary folder for this process, because other tests start such chains at the same time. */
function ownTemporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-own-'))
  // TEMP is the name on Windows.
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, folder)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  })
  return folder
}

describe('a chain for development', () => {
  it.each([
    { isGuomi: false, first: '8d28a8dd9b362a8866513e7681c6e35d8f144238' },
    { isGuomi: true, first: '995efe5c588e4982acd9de318c5621f334db52d1' },
  ])(
    'answers, always has the same accounts, and leaves nothing (guomi $isGuomi)',
    async ({ isGuomi, first }) => {
      const folder = ownTemporaryFolder()
      const chain = await startDevNode({ isGuomi, accountCount: 2 })
      const response = await fetch(chain.url, {
        method: 'POST',
        body: '{"jsonrpc":"2.0","id":1,"method":"getBlockNumber","params":[1]}',
      })
      expect(await response.json()).toMatchObject({ result: '0x0' })
      expect(chain.accounts).toHaveLength(2)
      expect(chain.accounts[0]?.address).toBe(first)
      expect(toHex(chain.accounts[0]?.secretKey ?? new Uint8Array())).toHaveLength(64)
      expect(readdirSync(folder)).toHaveLength(1)
      await chain.stop()
      expect(readdirSync(folder)).toEqual([])
    },
  )

  it.each([false, true])('names the remedy for newer instructions (guomi %s)', async (isGuomi) => {
    const chain = await startDevNode({ isGuomi })
    onTestFinished(() => chain.stop())
    const ask = async (method: string, data: string) => {
      const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params: [{ data }] })
      return (await fetch(chain.url, { method: 'POST', body })).text()
    }
    for (const method of ['eth_call', 'eth_estimateGas']) {
      const answer = await ask(method, '0x5f5ff3')
      expect(answer).toMatch(/PUSH0.*istanbul/)
      expect(answer.includes('dev --ethereum')).toBe(!isGuomi)
      expect(await ask(method, '0x605ffe5f')).toContain('"invalid opcode"')
      expect(await ask(method, '0x60016000f3')).toContain('"result"')
    }
  })

  it('serves metrics for Prometheus', async () => {
    const chain = await startDevNode()
    await fetch(chain.url, {
      method: 'POST',
      body: '{"jsonrpc":"2.0","id":1,"method":"getBlockNumber","params":[1]}',
    })
    const response = await fetch(`${chain.url}/metrics`)
    const text = await response.text()
    expect(response.headers.get('content-type')).toBe('text/plain; version=0.0.4')
    expect(text).toContain(
      '# HELP bcos_block_number Last committed block.\n# TYPE bcos_block_number gauge\nbcos_block_number{group="1"} 0\n',
    )
    expect(text).toContain('bcos_halted{group="1"} 0\n')
    expect(text).toMatch(/^bcos_sdk_bytes_total\{direction="in",group="1",kind="rpc"\} 63$/m)
    expect(text).toContain('bcos_rpc_request_seconds_count{group="1"} 1\n')
    expect(text).toContain('bcos_sync_packets_refused_total{group="1"} 0\n')
    for (const line of text.trimEnd().split('\n')) {
      expect(line).toMatch(/^(?:# (?:HELP|TYPE) .+|[a-z_]+(?:\{[^}]+\})? [\d.e+-]+)$/)
    }
    await chain.stop()
  })

  it('says that its port is taken', async () => {
    const chain = await startDevNode()
    const port = Number(new URL(chain.url).port)
    await expect(startDevNode({ port })).rejects.toMatchObject({ code: 'RPC_LISTEN_FAILED' })
    await chain.stop()
  })
})
