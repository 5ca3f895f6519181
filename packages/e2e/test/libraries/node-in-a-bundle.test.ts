// @module-tag system
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { folderOf } from '@bcos-ts/fixtures/packages'
import { build } from 'esbuild'
import { expect, it, onTestFinished } from 'vitest'

const LEVEL = join(folderOf('storage-crud'), 'node_modules/classic-level')

async function bundled(contents: string, format: 'cjs' | 'esm') {
  const cwd = mkdtempSync(join(tmpdir(), 'node-bundle-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const outfile = join(cwd, format === 'cjs' ? 'main.cjs' : 'main.mjs')
  const stdin = { contents, resolveDir: import.meta.dirname }
  await build({ stdin, bundle: true, platform: 'node', format, outfile, logLevel: 'silent' })
  const env = { ...process.env, NODE_PATH: '' }
  return {
    cwd,
    run: () => execFileSync(process.execPath, [outfile], { cwd, env, encoding: 'utf8' }),
  }
}

function installLevel(cwd: string): void {
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(realpathSync(LEVEL), join(cwd, 'node_modules', 'classic-level'), 'junction')
}

const CHAIN = `
import { startDevNode } from '@bcos-ts/node'
import { Client, generateAccount, httpTransport, Tables } from '@bcos-ts/sdk'

startDevNode().then(async (chain) => {
  const client = new Client({ transport: httpTransport({ url: chain.url }) })
  const tables = new Tables(client, generateAccount(await client.suite()))
  await tables.create('t_fruit', 'name', ['price'])
  await tables.insert('t_fruit', 'apple', { price: '5' })
  console.log((await tables.select('t_fruit', 'apple'))[0].price)
  await client.close()
  await chain.stop()
  require('node:fs').writeFileSync('parts.mjs', 'export default {}')
  await startDevNode({ parts: require('node:path').resolve('parts.mjs') }).catch((error) => console.log(error.message))
})`

it('a chain runs from one file in CommonJS, and what needs a thread names the remedy', async () => {
  const { cwd, run } = await bundled(CHAIN, 'cjs')
  installLevel(cwd)
  expect(run()).toMatch(/^5\n.*a module of parts.*--external:@bcos-ts\/\*\n$/)
})

const STORES = `
import { openRecordStore } from '@bcos-ts/storage-crud/level'
import { createPostgresStorage } from '@bcos-ts/storage-sql/postgres'

const report = (error) => console.log(error.code, error.message)
openRecordStore('records')
  .then((store) => store.put('vote', [7]).then(() => console.log(store.get('vote')[0])).then(store.close), report)
  .then(() => createPostgresStorage({}))
  .catch(report)`

it.each(['cjs', 'esm'] as const)(
  'storage-crud/level in %s finds classic-level beside the bundle, or asks for it',
  async (format) => {
    const { cwd, run } = await bundled(STORES, format)
    expect(run()).toMatch(
      /^STORAGE_OPEN_FAILED .*npm install classic-level.*\nSTORAGE_OPEN_FAILED .*--external/,
    )
    installLevel(cwd)
    expect(run()).toMatch(/^7\n/)
  },
)
