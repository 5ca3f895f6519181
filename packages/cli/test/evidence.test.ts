import { Buffer } from 'node:buffer'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { standardSuite } from '@bcos-ts/crypto'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import older from '@bcos-ts/fixtures/sdk/vectors/older-evidence.json' with { type: 'json' }
import { startMemoryChain } from '@bcos-ts/node'
import { Client, DagTransfer, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { expect, it, onTestFinished } from 'vitest'

it('exports evidence, and verifies it without the node', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-evidence-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const chain = await startMemoryChain({ folder, size: 1, isGuomi: false })
  const [url = ''] = chain.urls
  const client = new Client({ transport: httpTransport({ url }) })
  const { receipt } = await new DagTransfer({
    client,
    account: generateAccount(standardSuite),
  }).userAdd('alice', 5)
  const [genesis, sealers] = [await client.getBlockHashByNumber(0), await client.getSealerList()]
  const file = join(folder, 'evidence.json')
  const exported = await bcosTs([
    'evidence',
    'export',
    receipt.transactionHash,
    '--url',
    url,
    '-o',
    file,
  ])
  // No contract is at this address.
  const call = { to: 'ab'.repeat(20), data: new Uint8Array(4) }
  const account = generateAccount(standardSuite)
  const failed = await client.send(account, call).catch((error) => error.receipt)
  await bcosTs(['evidence', 'export', failed.transactionHash, '--url', url, '-o', `${file}.failed`])
  await chain.stop()
  expect(
    await bcosTs(['evidence', 'verify', `${file}.failed`, '--genesis', genesis]),
  ).toMatchObject({
    exitCode: 4,
    out: expect.stringMatching(/^PROVEN FAILURE/),
  })
  expect(exported.out).toContain(`block 0 ${genesis}`)
  const text = readFileSync(file, 'utf8')
  writeFileSync(file, Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`, 'utf16le'))
  const verify = (...anchor: readonly string[]) => bcosTs(['evidence', 'verify', file, ...anchor])
  for (const anchor of [
    ['--genesis', genesis.toUpperCase()],
    ['--genesis', join(folder, 'node0', 'conf', 'group.1.genesis')],
    ['--sealers', sealers.join()],
    ['--block', receipt.blockHash],
  ]) {
    expect(await verify(...anchor)).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^PROVEN[^]*"alice"[^]*trust anchor/),
    })
  }
  expect(await verify()).toMatchObject({ exitCode: 2, out: expect.stringMatching(/^NOT PROVEN/) })
  expect(await verify('--sealers', sealers.join(), '--group', '2')).toMatchObject({ exitCode: 1 })
  writeFileSync(`${file}.early`, JSON.stringify(older.cases.withoutSuccessor.evidence))
  expect(
    await bcosTs([
      'evidence',
      'verify',
      `${file}.early`,
      '--genesis',
      older.cases.withoutSuccessor.anchor,
    ]),
  ).toMatchObject({ exitCode: 3, out: expect.stringMatching(/^NOT FINAL.*Export it again/) })
  expect(await verify('--sealers', 'ab'.repeat(64))).toMatchObject({ exitCode: 1, out: '' })
  writeFileSync(file, text.replace('"value": "0"', '"value": "9"'))
  expect(await verify('--genesis', genesis)).toMatchObject({ exitCode: 1, out: '' })
})
