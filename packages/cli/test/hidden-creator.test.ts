// @module-tag system
/** What the console says when the chain does not take the sender for the creator of an asset of `asset create`. */
import { Buffer } from 'node:buffer'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { concatBytes, fromHex } from '@bcos-ts/common'
import { createNodeSuites } from '@bcos-ts/crypto/node'
import { bcosTs } from '@bcos-ts/fixtures/cli/run'
import { memoryNodes } from '@bcos-ts/node/internal'
import { encodeAbi } from '@bcos-ts/protocol/abi'
import { withKeys } from '@bcos-ts/protocol/internal/ini'
import { HttpServer } from '@bcos-ts/rpc/http'
import { Client, generateAccount, httpTransport } from '@bcos-ts/sdk'
import { SHIPPED } from '@bcos-ts/service/internal'
import { expect, it, onTestFinished } from 'vitest'

const LOST_KEY = fromHex('0256b328b30c8bf5839e24058747879408bdb36241dc9c2e7c619faa12b2920967')

/** Resolves with the refusal for a stranger, and the account that issues the asset. */
async function refusalIn(extensions: Readonly<Record<string, string>>) {
  const folder = mkdtempSync(join(tmpdir(), 'bcos-ts-creator-'))
  const suites = await createNodeSuites()
  const hidden = { hidden_transfers: 'true', hidden_assets_version: '2', hidden_settlement: 'true' }
  let server: HttpServer | undefined
  const [node] = memoryNodes({
    folder,
    size: 1,
    suites,
    suite: suites.standard,
    groups: { 1: [0] },
    alterGenesis: (text) => withKeys(text, 'extensions', { ...hidden, ...extensions }),
    servers: ({ rpc, logger }) => [
      (server = new HttpServer({ host: '127.0.0.1', port: 0 }, { rpc, logger })),
    ],
    onFailure: () => {},
  }).map((one) => one.create())
  onTestFinished(async () => {
    await node?.stop()
    rmSync(folder, { recursive: true })
  })
  await node?.start()
  const url = `http://127.0.0.1:${server?.port}`
  const issuer = generateAccount(suites.standard)
  const data = concatBytes(
    Buffer.from(SHIPPED['HiddenIssuer standard']!, 'base64'),
    encodeAbi(['string', 'uint8', 'bytes'], ['cny', 2, LOST_KEY]),
  )
  await new Client({ transport: httpTransport({ url }) }).send(issuer, { data })
  const [key, change] = [join(folder, 'new.pem'), join(folder, 'change.txt')]
  const places = ['--state', join(folder, 'state'), '--accounts', join(folder, 'account')]
  const commands = `newViewingKey ${key}; createAuditorChange cny ${key} ${change}; replaceHiddenAuditor cny ${change}`
  const { exitCode, err } = await bcosTs(['console', '--url', url, ...places, '-c', commands])
  expect(exitCode).toBe(1)
  return { err, issuer: issuer.address0x }
}

it('names the vote with which an older group gets the rule', async () => {
  expect((await refusalIn({})).err).toContain(
    'bcos-ts extension propose asset_creators -g 1 --folder alliance',
  )
})

it('names the account that issues the asset', async () => {
  const { err, issuer } = await refusalIn({ asset_creators: 'true' })
  expect(err).toContain(`The account ${issuer} issues cny.`)
  expect(err).toContain('two of three')
})
