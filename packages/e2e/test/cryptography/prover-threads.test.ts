// @module-tag system
/** A program that pays many at once gets its proofs and exits, also when its threads are missing or end. */
import { spawnSync } from 'node:child_process'
import { buildSync } from 'esbuild'
import { expect, it } from 'vitest'

/** It only prepares payments of 0 from an empty account. */
const PROGRAM = `
const viewingKey = privacy.createViewingKey()
const key = Buffer.from(privacy.publicViewingKey(viewingKey)).toString('hex')
const account = [key, '00'.repeat(66), '00'.repeat(132), 0, 0, '']
const answers = { accountOf: account, standingOf: [0, '', 0, '', 0, ''] }
const read = async ({ signature }) => answers[signature.split('(')[0]] ?? ['', key, 0]
const contract = { account: { address: '11'.repeat(20) }, read, write: async () => {} }
const wallet = new privacy.HiddenWallet({ asset: 'cny', viewingKey, contract, hasQueue: true })
Promise.all(Array.from({ length: 10 }, () => wallet.pay('22'.repeat(20), 0n))).then(() => console.log('proved'))`
const COMMON_JS = `const privacy = require('@bcos-ts/privacy')${PROGRAM}`
const cwd = import.meta.dirname

function bundled(): string {
  const stdin = {
    contents: `import * as privacy from '@bcos-ts/privacy'${PROGRAM}`,
    resolveDir: cwd,
  }
  return buildSync({ stdin, bundle: true, platform: 'node', write: false, logLevel: 'error' })
    .outputFiles[0]!.text
}

it.each([
  ['as CommonJS', () => COMMON_JS, false],
  ['as a bundle', bundled, true],
  [
    'when its thread ends',
    () => `process.on('worker', (one) => one.terminate());${COMMON_JS}`,
    true,
  ],
])('a program proves a chain %s', (_, code, warns) => {
  const env = { ...process.env, BCOS_TS_CORES: '2' }
  const { status, stdout, stderr } = spawnSync(process.execPath, {
    cwd,
    env,
    input: code(),
    encoding: 'utf8',
  })
  expect(stderr).toMatch(warns ? /proved without threads/ : /^(?![^]*without threads)/)
  expect({ status, stdout }).toEqual({ status: 0, stdout: 'proved\n' })
})
