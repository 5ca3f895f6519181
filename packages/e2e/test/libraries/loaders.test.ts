// @module-tag system
/** The SDK and the cryptography work, however a program loads them. */
import { exec, execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { startDevChain } from '@bcos-ts/dev-chain'
import { folderOf } from '@bcos-ts/fixtures/packages'
import type { DevNode } from '@bcos-ts/node'
import { build, type BuildOptions } from 'esbuild'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { installArchives } from '../support/install-archives.ts'

const HERE = import.meta.dirname
const WITH_COMMONJS = ['common', 'crypto', 'protocol', 'light-client', 'secure-link', 'sdk']
const JEST = 'jest@30.5.2'

/** Hashes and signs with each suite, and sends a transaction. `main` resolves with {@link RESULT}. */
function programFor({ platform, format }: BuildOptions): string {
  const isBrowser = platform === 'browser'
  // esbuild cannot put `ws` into an ES module.
  const transport =
    format === 'esm'
      ? 'sdk.httpTransport({ url })'
      : "require('@bcos-ts/sdk/websocket').webSocketTransport({ url: url.replace('http', 'ws') })"
  return `const [sdk, crypto] = [require('@bcos-ts/sdk'), require('@bcos-ts/crypto')]
    async function main(url) {
      const { standard, guomi } = ${isBrowser ? '{ standard: crypto.standardSuite, guomi: crypto.guomiSuite }' : "await require('@bcos-ts/crypto/node').createNodeSuites()"}
      const results = [[standard, crypto.standardSuite], [guomi, crypto.guomiSuite]].map(([suite, portable]) => {
        const digest = suite.hash(new TextEncoder().encode('abc'))
        const keys = suite.keyPair(digest)
        return [digest[0].toString(16), portable.verify(suite.sign(digest, keys), digest, keys.publicKey)]
      })
      for (const transport of [sdk.httpTransport({ url }), ${transport}]) {
        const client = new sdk.Client({ transport })
        results.push((await client.send(sdk.generateAccount(standard), { data: Uint8Array.of(0) })).status)
        await client.close()
      }
      return results.join()
    }\n`
}
const RESULT = '4e,true,66,true,0,0'
const BUNDLES: BuildOptions[] = [
  { platform: 'node', format: 'cjs' },
  { platform: 'node', format: 'esm' },
  { platform: 'browser', format: 'esm' },
]

let chain: DevNode
let folder = ''

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'bcos-ts-loaders-'))
  chain = await startDevChain({ accountCount: 1 })
})
afterAll(async () => {
  await chain.stop()
  rmSync(folder, { recursive: true })
})

async function node(cwd: string, ...args: string[]): Promise<string> {
  // With the search path of the test runner, a bundle would find the packages of this repository.
  const env = { ...process.env, NODE_PATH: '' }
  return (await promisify(execFile)(process.execPath, args, { cwd, env })).stdout.trim()
}

const scriptFor = (options: BuildOptions): string =>
  `${programFor(options)}main('${chain.url}').then(console.log)`

it.each(WITH_COMMONJS)('every entry of %s has a copy in CommonJS', (name) => {
  const { exports } = JSON.parse(readFileSync(join(folderOf(name), 'package.json'), 'utf8'))
  const entries = Object.keys(exports).filter((entry) => !/compliance|\.json$/.test(entry))
  expect(
    entries.filter((entry) => exports[entry].require?.['module-sync'] !== exports[entry].default),
  ).toEqual([])
})

it('works where `require` loads no ES module', async () => {
  expect(await node(HERE, '--no-experimental-require-module', '-e', `{${scriptFor({})}}`)).toBe(
    RESULT,
  )
})

it('gives `require` and `import` the same instance on Node.js', async () => {
  const script =
    "import('@bcos-ts/crypto/sm3').then(({ sm3 }) => console.log(String(sm3 === require('@bcos-ts/crypto/sm3').sm3)))"
  expect(await node(HERE, '-e', script)).toBe('true')
})

describe('installed from the archives', { tags: 'platform' }, () => {
  let project = ''

  beforeAll(async () => {
    project = join(folder, 'project')
    await installArchives(project, ['sdk'])
  })

  it.each(BUNDLES)('works in a bundle for $platform as $format', async (options) => {
    const outfile = join(folder, options.format === 'esm' ? 'bundle.mjs' : 'bundle.cjs')
    const stdin = { contents: scriptFor(options), resolveDir: project }
    const { metafile } = await build({
      ...options,
      stdin,
      outfile,
      bundle: true,
      metafile: true,
      logLevel: 'error',
    })
    expect(Object.keys(metafile.inputs).filter((file) => file.includes('/dist/cjs/'))).toEqual([])
    expect(await node(folder, outfile)).toBe(RESULT)
  })

  it('works in Jest without configuration', async () => {
    const test = `test('main', async () => expect(await main('${chain.url}')).toBe('${RESULT}'), 300000)`
    writeFileSync(join(project, 'package.json'), '{}')
    writeFileSync(join(project, 'main.test.js'), programFor({}) + test)
    // The registry needs the public certificate authorities, which other tests do without.
    const env = { ...process.env, NODE_OPTIONS: '', SSL_CERT_FILE: undefined }
    const { stdout } = await promisify(exec)(
      `npm exec --yes --prefer-offline --ignore-scripts -- ${JEST} --json`,
      { cwd: project, env },
    )
    expect(JSON.parse(stdout)).toMatchObject({ success: true, numPassedTests: 1 })
  })
})
